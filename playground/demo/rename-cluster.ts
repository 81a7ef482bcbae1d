import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

/** The example calls its cluster `main`, which a visitor could take for the branch. */
export const clusterName = "homelab";

/** Gives that name to the cluster in a copy of the example, and to its talosconfig context and its environment. */
export async function renameCluster(root: string): Promise<void> {
  for (const path of [".github/talos-chatops.yaml", "talos/machineconfig.yaml.j2"]) {
    const file = join(root, path);
    await writeFile(file, (await readFile(file, "utf8")).replace(/\bmain\b/g, clusterName));
  }
}
