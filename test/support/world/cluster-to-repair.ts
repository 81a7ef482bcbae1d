/** Three nodes with Longhorn, of which some are unhealthy. The repository has the config that repairs them. */

import { defectsIn } from "../../../simulators/defects.ts";
import { nodesNamed, upgrade } from "./lacking.ts";
import { Longhorn, longhornCheck } from "./longhorn.ts";
import { operateScene } from "./operate-scene.ts";
import { needsReboot, versionedConfig } from "./sync-configs.ts";

export const storageChecks = [longhornCheck];
export const schedulers = { m1: "kube-scheduler", m2: "kube-scheduler", m3: "kube-scheduler" };

export interface Damage {
  /** The broken part of each unhealthy node. A node with a broken scheduler still runs pods. */
  readonly parts?: Readonly<Record<string, string>>;
  readonly checks?: readonly unknown[];
  /** The rest of the repair's config. By default, it needs a reboot. */
  readonly machine?: string;
}

export async function clusterToRepair(damage: Damage = {}) {
  const { parts = schedulers, checks = storageChecks, machine = needsReboot } = damage;
  const settings = `    checks: ${JSON.stringify(checks)}\n`;
  const config = versionedConfig({ machine });
  const repository = { config, desired: config, nodes: nodesNamed("m1", "m2", "m3"), settings };
  const scene = await operateScene(repository);
  const { world } = scene;
  for (const [name, part] of Object.entries(parts)) {
    const config = versionedConfig({ machine: `  nodeLabels: { a: breaks-${part} }\n` });
    world.follow(Object.assign(world.at(name), { config: Buffer.from(config) }));
    await world.time.elapse(60_000);
  }
  world.violations.length = 0;
  return { ...scene, repository, longhorn: new Longhorn(world) };
}

/** Like `clusterToRepair`, but the parts are broken by the running Talos, and the repository has the next release. */
export async function clusterToUpdate(parts: Readonly<Record<string, string>>, settings = "") {
  const repository = {
    ...upgrade,
    nodes: nodesNamed("m1", "m2", "m3"),
    settings: `    checks: ${JSON.stringify(storageChecks)}\n${settings}`,
  };
  const scene = await operateScene(repository);
  const { world } = scene;
  world.defects = ({ node, runs }) =>
    runs.version === "v1.13.8" ? defectsIn(Buffer.from(`breaks-${parts[node.name]}`)) : [];
  for (const one of world.nodes) world.follow(one);
  await world.time.elapse(60_000);
  world.violations.length = 0;
  return { ...scene, repository, longhorn: new Longhorn(world) };
}
