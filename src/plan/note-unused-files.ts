import { belongsToNeighbor } from "../desired/cluster/neighbors.ts";
import { hasConfigs } from "../desired/cluster/require-configs.ts";
import { mayBeTalosFile, talosFileKind } from "../desired/config/talos-files.ts";
import { versionsOf } from "../diff/files/compare-file.ts";
import { differsOnlyInVersions, findNewVersions, maySetVersion } from "../diff/files/find-version-changes.ts";
import { noteVersionChange } from "../diff/note-version-change.ts";
import { ignoreUserError, type Note } from "../shared/errors.ts";
import { noteUpgrades } from "./note-upgrades.ts";
import type { Coverage } from "./offline/compare-by-file.ts";
import { selectsAll } from "./open-revision.ts";
import type { PlanRequest } from "./plan-request.ts";

const unused = {
  message: "No node uses this changed file, so the plan doesn't show it",
  hint: "To apply the file to the nodes, add it to the settings on the default branch.",
};

const leftToOwner = {
  message: "The plan compares only versions, so it doesn't show this changed file",
  hint: "Apply the change with the tool that builds your configs.",
};

/** Warns about changed Talos files and versions that a live plan didn't read, and so won't apply. */
export async function noteUnusedFiles(
  { cluster, files, defaultBranch, selectors, changedPaths = [] }: PlanRequest,
  { nodes, built, read }: Coverage,
  { signal }: { readonly signal: AbortSignal },
): Promise<readonly Note[]> {
  // A node that failed to render may not have read all of its files.
  if (!selectsAll(cluster, selectors) || nodes.some(({ kind }) => kind === "invalid")) return [];

  const noteFile = async (file: string): Promise<readonly Note[]> => {
    // The path of an unreadable file can still show that it is a Talos file.
    const text = await files.read(file, { signal }).catch((error: unknown) => ignoreUserError(error) ?? "");
    const isDeleted = text === undefined;
    if (isDeleted) return [];

    const kind = talosFileKind(file, text);
    const hasVersion = findNewVersions(file, "", text).length > 0;
    // The base is only needed to compare versions, so don't read it for a file without any.
    const baseText = hasVersion ? await defaultBranch?.read(file, { signal }).catch(ignoreUserError) : text;
    const change = { head: { path: file, text, kind }, base: { path: file, text: baseText ?? "", kind } };
    const versionNotes = await noteUpgrades([change], { cluster, nodes: built, files, read, signal });
    if (read.has(file)) return versionNotes;
    // tuppr may apply its own objects, so report their versions instead of calling the file unused.
    if (kind === "tuppr") return [...versionsOf(change).flatMap(noteVersionChange), ...versionNotes];

    const isExplained = versionNotes.length > 0 && differsOnlyInVersions(change.base.text, text);
    const isTalosFile = kind !== undefined;
    if (!isTalosFile || isExplained) return versionNotes;

    return [
      ...versionNotes,
      { code: "file_unused", severity: "warning", ...(hasConfigs(cluster) ? unused : leftToOwner), location: { file } },
    ];
  };

  // A cluster without configs reads only one key of a file, so the file's other versions still need checking.
  const isRendered = (path: string) => hasConfigs(cluster) && read.has(path);
  const paths = changedPaths
    .filter((path) => !isRendered(path) && !belongsToNeighbor(cluster, path))
    .filter((path) => mayBeTalosFile(path) || maySetVersion(path));
  return (await Promise.all(paths.map(noteFile))).flat();
}
