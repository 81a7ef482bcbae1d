/** The pull request that the demo opens with. It updates Talos, as the one in the tutorial does. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

export const updateTalos = {
  branch: "update-talos",
  title: "Update Talos to v1.11.5",
  body: "The nodes run v1.11.4.",
  edit: (template: string) => template.replace(":v1.11.4", ":v1.11.5"),
};

/** Takes a copy of the example back to the version before the update. */
export async function undoUpdate(root: string): Promise<void> {
  const file = join(root, "talos", "machineconfig.yaml.j2");
  await writeFile(file, (await readFile(file, "utf8")).replace(":v1.11.5", ":v1.11.4"));
}
