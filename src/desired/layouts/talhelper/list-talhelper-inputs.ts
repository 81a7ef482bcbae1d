import { posix } from "node:path";
import type { Cluster } from "../../cluster/cluster.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

/** Lists the patches and files that a talconfig names outside its folder. A path with a variable ends before it. */
export async function listTalhelperInputs(
  { config: { base: file } }: Cluster,
  files: RepositoryFiles,
): Promise<readonly string[]> {
  const text = (await files.read(file)) ?? "";
  const paths = text.match(/(?<=["'@\s])(?:\.\/)?\.\.\/[^\s"',\]]*/g) ?? [];
  return paths
    .map((path) => posix.join(posix.dirname(file), path))
    .map((path) => (path.includes("$") ? posix.dirname(path.replace(/\$.*/, "any")) : path));
}
