import { posix } from "node:path";
import type { Cluster } from "../../cluster/cluster.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

/** Lists the files outside a talconfig's folder that it refers to. A path with a variable is cut to its fixed folder. */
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
