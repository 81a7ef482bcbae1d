import type { Cluster } from "../../cluster/cluster.ts";
import { type RepositoryFiles, recordReads } from "../../cluster/repository-files.ts";
import { pathOf, plainAt, readTopfFile } from "./topf-file.ts";

/** Lists topf.yaml, the files that it includes, and its patch folder, secrets bundle and schematics. */
export async function listTopfInputs({ config }: Cluster, files: RepositoryFiles): Promise<readonly string[]> {
  const used = new Map<string, string | undefined>();
  const topf = await readTopfFile(config.base, recordReads(files, used));

  const schematics = [topf.root, ...topf.nodes].map((map) => plainAt(map, "schematicId")?.text.split("@")[1]);
  const named = [...["patchesDir", "secretsPath"].map((key) => plainAt(topf.root, key)?.text), ...schematics];
  return [...used.keys(), ...named.flatMap((text) => (text === undefined ? [] : pathOf(topf, { text })))];
}
