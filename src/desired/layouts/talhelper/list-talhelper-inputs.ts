import { posix } from "node:path";
import type { Cluster } from "../../cluster/cluster.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

/** Matches a path that leaves the folder, such as `../patches/a.yaml` in `"@../patches/a.yaml"`. */
const parentPath = /(?<=["'@\s])(?:\.\/)?\.\.\/[^\s"',\]]*/g;

/** Lists the files outside a talconfig's folder that it refers to. For `../patches/$NAME.yaml`, lists the folder. */
export async function listTalhelperInputs(
  { config: { base: file } }: Cluster,
  files: RepositoryFiles,
): Promise<readonly string[]> {
  const text = (await files.read(file)) ?? "";
  const paths = text.match(parentPath) ?? [];
  return paths
    .map((path) => posix.join(posix.dirname(file), path))
    .map((path) => (path.includes("$") ? posix.dirname(path.replace(/\$.*/, "any")) : path));
}
