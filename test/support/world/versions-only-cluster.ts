/** A world whose repository has Terraform's variables, and no configs. */

import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { planChanges } from "../../../src/plan/plan-changes.ts";
import { memoryFiles } from "../memory-files.ts";
import { versionSources } from "../terraform-versions.ts";
import { operateScene, portsOf, type SceneOptions } from "./operate-scene.ts";
import { versionedConfig } from "./sync-configs.ts";
import { World } from "./world.ts";

const bothVersions = `    versions: ${JSON.stringify(versionSources)}\n`;

/** The defaults are what a new world runs. */
export function terraformFiles({ talos = "v1.13.8", kubernetes = "1.34.1" } = {}) {
  return {
    "infra/main.tf": 'resource "talos_machine_secrets" "orchard" {}\n',
    "infra/variables.tf": `variable "talos_version" {
  default = "${talos}"
}

variable "kubernetes_version" {
  default = "${kubernetes}"
}
`,
  };
}

/** @param options.settings takes the place of the setting `versions` */
export async function versionsOnlyCluster(files: Readonly<Record<string, string>>, given: SceneOptions = {}) {
  const { settings = bothVersions, ...options } = { config: versionedConfig(), version: "v1.13.8", ...given };
  const nodes = new World(options).nodes.map(
    ({ node: { name, address, role } }) => `      ${name}: { address: ${address}, role: ${role} }\n`,
  );
  const text = `clusters:\n  main:\n${settings}    nodes:\n${nodes.join("")}`;
  const [cluster] = (await readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }))).clusters;
  if (cluster === undefined) throw new Error("the settings have no cluster");

  const scene = await operateScene({ ...options, repository: { cluster, files } });
  const diff = async (request: Partial<Parameters<typeof planChanges>[0]> = {}) => {
    const { access } = portsOf(scene.world, scene.world.process("diff"), {});
    const planning = planChanges(
      { cluster, files: memoryFiles(files), selectors: ["all"], command: "diff all", ...request },
      { openAccess: async () => ({ ...access, stores: [] }), hidesLiveOnlyText: true },
      { signal: new AbortController().signal },
    );
    return (await planning).safe;
  };
  return { ...scene, cluster, diff };
}
