import { belongsToNeighbor } from "../cluster/neighbors.ts";
import { isTalosFile, mayBeTalosFile } from "../config/talos-files.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import { ignoreUserError, type Note } from "../shared/errors.ts";
import { selectsAll } from "./open-revision.ts";
import type { PlanRequest } from "./plan-request.ts";

/** Names the changed Talos files that a live plan hasn't read. Its diff is exact, so they reach no node. */
export async function noteUnusedFiles(
  { cluster, files, selectors, changedPaths = [] }: PlanRequest,
  { nodes, read }: { readonly nodes: readonly NodeDiff[]; readonly read: ReadonlySet<string> },
  { signal }: { readonly signal: AbortSignal },
): Promise<readonly Note[]> {
  // A node that fails may not have got to its files.
  if (!selectsAll(cluster, selectors) || nodes.some(({ kind }) => kind === "invalid")) return [];

  const noteFile = async (file: string): Promise<readonly Note[]> => {
    // The path of an unreadable file can still show that it is a Talos file.
    const text = await files.read(file, { signal }).catch((error: unknown) => ignoreUserError(error) ?? "");
    if (text === undefined || !isTalosFile(file, text)) return [];

    const message = "No node reads this changed file, so the plan doesn't show it";
    const hint = "If the nodes should get it, add it to the settings on the default branch.";
    return [{ code: "file_unused", severity: "warning", message, hint, location: { file } }];
  };

  const unread = changedPaths.filter((path) => !read.has(path) && !belongsToNeighbor(cluster, path));
  return (await Promise.all(unread.filter(mayBeTalosFile).map(noteFile))).flat();
}
