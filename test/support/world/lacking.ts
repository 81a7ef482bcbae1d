/** A cluster whose Nodes are all Ready, but lack something that pods need. */

import type { OperationResult } from "../../../src/operations/operate.ts";
import type { Skill } from "./node-work.ts";
import { operateScene, type SceneOptions } from "./operate-scene.ts";
import { needsNoReboot, syncing, versionedConfig } from "./sync-configs.ts";
import type { World, WorldNode } from "./world.ts";

export const nodesNamed = (...names: readonly string[]) =>
  names.map((name) => ({ name, role: name.startsWith("m") ? ("controlplane" as const) : ("worker" as const) }));
export const sysctl = syncing({}, { machine: needsNoReboot });
export const upgrade = syncing({}, { talos: "v1.13.9" });

export const hasChange = ({ config, runs }: WorldNode) =>
  String(config).includes("max_map") || runs.version === "v1.13.9";
export const changedIn = ({ nodes }: World) => nodes.filter(hasChange).map(({ node }) => node.name);
export const writesIn = ({ log }: World, kinds: RegExp) => log.filter((line) => kinds.test(line));
export const outcomeOf = (result: OperationResult | undefined) =>
  result?.progress.reason?.code ?? result?.progress.state;
export const hasRebooted = ({ node }: WorldNode, { log }: World) => log.includes(`reboot ${node.name}`);

/** Three control plane nodes that lack these skills while the condition holds. m2 changes first. */
export async function lacking(
  options: SceneOptions,
  skills: readonly Skill[] = [],
  when: (one: WorldNode, world: World) => boolean = hasChange,
) {
  const settings = `    acceptDowntime: true\n${options.settings ?? ""}`;
  const current = { nodes: nodesNamed("m1", "m2", "m3"), ...options, settings };
  const scene = await operateScene(current);
  scene.world.work.addNetworkAgent();
  scene.world.work.lacks = (one, asked) => skills.includes(asked) && when(one, scene.world);
  const commit = (...state: Parameters<typeof versionedConfig>) =>
    Object.assign(current, { desired: versionedConfig(...state) });
  return { ...scene, commit };
}
