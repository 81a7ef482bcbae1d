/** Finds talhelper's default env and secret files. Node discovery needs them too: node names can use variables. */
import { posix } from "node:path";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";

/** Finds the files next to a talconfig that talhelper reads by default, in its order. */
export async function findBeside(
  talconfig: string,
  name: "talenv" | "talsecret",
  files: RepositoryFiles,
): Promise<readonly string[]> {
  const paths = defaultPaths(talconfig, name);
  const texts = await Promise.all(paths.map((path) => files.read(path)));
  return paths.filter((_, index) => texts[index] !== undefined);
}

/** Lists the paths that `findBeside` tries. */
export function defaultPaths(talconfig: string, name: "talenv" | "talsecret"): readonly string[] {
  const endings = ["yaml", "sops.yaml", "yml", "sops.yml"];
  return endings.map((ending) => posix.join(posix.dirname(talconfig), `${name}.${ending}`));
}
