import type { Revisions } from "../../desired/cluster/repository-files.ts";
import { readVersions } from "../../desired/layouts/versions/read-versions.ts";
import { noteVersionChange } from "../../diff/note-version-change.ts";
import { isAboutFiles, type Note, UserError } from "../../shared/errors.ts";
import type { PlanRequest } from "../plan-request.ts";

/** Notes the version changes of a cluster without configs. It is an error if the head makes a version unreadable. */
export async function compareVersions(
  { cluster, baseCluster = cluster }: PlanRequest,
  { head, base }: Revisions,
  signal: AbortSignal,
): Promise<readonly Note[]> {
  const read = ({ config: { versions = {} } }: PlanRequest["cluster"], files: Revisions["head"]) =>
    readVersions(versions, { files, signal }).catch(keepFileError);
  const [inHead, inBase] = await Promise.all([read(cluster, head), read(baseCluster, base)]);

  if (inHead instanceof UserError) {
    const { code, message, hint, location } = inHead;
    return [{ code, severity: inBase instanceof UserError ? "warning" : "error", message, hint, location }];
  }
  if (inBase instanceof UserError)
    return [{ code: "base_invalid", severity: "info", message: "This change makes the versions readable" }];

  const pairs = [
    ["Talos", inBase.talos, inHead.talos],
    ["Kubernetes", inBase.kubernetes, inHead.kubernetes],
  ] as const;
  return pairs.flatMap(([product, from, to]) => {
    if (from === undefined || to === undefined || from.version === to.version) return [];
    return noteVersionChange({ product, from: from.version.slice(1), to: to.version.slice(1), location: to.location });
  });
}

function keepFileError(error: unknown): UserError {
  if (isAboutFiles(error)) return error;
  throw error;
}
