/** The commands that fault schedules run, each with what its success has to mean. */
import { isDeepStrictEqual } from "node:util";
import { parseAllDocuments } from "yaml";
import type { Versions } from "../support/terraform-versions.ts";
import { nextImage, type SceneOptions } from "../support/world/operate-scene.ts";
import {
  firstVersions,
  needsNoReboot,
  needsReboot,
  since112,
  syncing,
  versionedConfig,
} from "../support/world/sync-configs.ts";
import type { World, WorldNode } from "../support/world/world.ts";

export interface Scenario {
  readonly command: string;
  readonly options?: SceneOptions;
  /** How often the command may take a node down. Default: once. */
  readonly reboots?: (node: string) => number;
  /** @param disruptions how often this operation took the node down */
  readonly isDone: (node: WorldNode, disruptions: number, world: World) => boolean;
}

type Goal = Scenario["isDone"];

const config = `version: v1alpha1
machine:
  type: controlplane
  sysctls:
    vm.max_map_count: "1"
cluster:
  clusterName: main
`;
const desired = config.replace('"1"', '"2"');
const withReboot = desired.replace("  sysctls:", "  env:\n    MARK: needs-reboot\n  sysctls:");
const withKubernetes = `machine:
  kubelet:
    image: ghcr.io/siderolabs/kubelet:v1.34.1
cluster:
  apiServer:
    image: registry.k8s.io/kube-apiserver:v1.34.1
  controllerManager:
    image: registry.k8s.io/kube-controller-manager:v1.34.1
  scheduler:
    image: registry.k8s.io/kube-scheduler:v1.34.1
  proxy:
    image: registry.k8s.io/kube-proxy:v1.34.1
`;

const isUp = (node: WorldNode) => node.phase === "running" && node.kubeletReady;
const runs = (version: string) => (node: WorldNode) => isUp(node) && node.runs.version === version;
const isRebooted: Goal = (node, disruptions) => isUp(node) && disruptions > 0;
const isApplied: Goal = (node) => isUp(node) && node.staged === undefined && Buffer.from(node.config).includes('"2"');
const isGone: Goal = (node, disruptions) => node.phase !== "running" && disruptions > 0;
const isWiped: Goal = (node, _, { members }) => node.phase === "maintenance" && !members.has(node.memberId ?? "");

export const scenarios: readonly Scenario[] = [
  { command: "reboot all", isDone: isRebooted },
  { command: "reboot controlplane", isDone: isRebooted },
  {
    command: "reboot m1 --accept-downtime",
    options: { nodes: [{ name: "m1", role: "controlplane" }] },
    isDone: isRebooted,
  },
  { command: "rollback m1 --allow lose-fallback", isDone: runs("v1.13.7") },
  { command: "rollback w1 --allow lose-fallback", isDone: runs("v1.13.7") },
  { command: `upgrade all --image ${nextImage}`, isDone: runs("v1.13.9") },
  {
    command: `upgrade all --image ${nextImage}`,
    options: { version: "v1.12.6", config: withKubernetes },
    isDone: runs("v1.13.9"),
  },
  {
    command: `upgrade all --stage --image ${nextImage}`,
    isDone: (node) => node.isPending && node.other?.version === "v1.13.9",
  },
  { command: "apply all", options: { config, desired }, isDone: isApplied },
  { command: "apply all", options: { config, desired: withReboot }, isDone: isApplied },
  { command: "apply m2 w1 --mode try --for 5m", options: { config, desired }, isDone: isApplied },
  { command: "shutdown m2", isDone: isGone },
  { command: "reset w1 --partitions EPHEMERAL", isDone: isRebooted },
  { command: "reset w1 --no-reboot", isDone: isGone },
  { command: "reset m2 --no-graceful --partitions EPHEMERAL", isDone: isRebooted },
  { command: "reset m1", isDone: isWiped },
  { command: "reset m2 --no-graceful", isDone: isWiped },
  {
    command: "upgrade-k8s v1.34.2",
    options: { config: withKubernetes },
    isDone: ({ components }) =>
      [...components.values()].every(({ image, ready }) => ready && image.endsWith(":v1.34.2")),
  },
];

const documentsOf = (text: string) => parseAllDocuments(text).map((document) => document.toJS());

function sync(command: string, ...[live, desired]: Parameters<typeof syncing>): Scenario {
  const options = syncing(live, desired);
  const isDone: Goal = (node) =>
    runs(desired.talos ?? options.version)(node) &&
    node.staged === undefined &&
    isDeepStrictEqual(documentsOf(String(node.config)), documentsOf(options.desired)) &&
    [...node.components.values()].every(({ image }) => options.desired.includes(image));
  return { command, options, isDone };
}

export const syncScenarios: readonly Scenario[] = [
  sync("sync", {}, { talos: "v1.13.9", machine: needsReboot }),
  sync("sync", { talos: "v1.12.6" }, { talos: "v1.13.9", kubernetes: "v1.35.1" }),
  sync("sync", { talos: "v1.11.6" }, { talos: "v1.12.6", documents: since112 }),
  sync("sync", { talos: "v1.12.6", kubernetes: "v1.30.1" }, { talos: "v1.13.9", kubernetes: "v1.31.1" }),
  { ...sync("sync", { talos: "v1.11.6" }, { talos: "v1.13.9" }), reboots: () => 2 },
  sync("sync --canary m2", {}, { machine: needsNoReboot }),
  { ...sync("sync --canary m2", {}, { talos: "v1.13.9" }), reboots: (node) => (node === "m2" ? 2 : 1) },
];

/** The nodes keep a schematic and a config that Git doesn't know. Only their Kubernetes images may change. */
function withoutConfigs(command: string, before: Partial<Versions>, change: Partial<Versions>): Scenario {
  const live = { ...firstVersions, ...before };
  const versions = { ...live, ...change };
  const schematicId = "b".repeat(64);
  const configWith = (kubernetes: string) => versionedConfig({ talos: live.talos, kubernetes, machine: needsReboot });
  const config = configWith(live.kubernetes);
  const expected = {
    controlplane: configWith(versions.kubernetes),
    worker: config.replace(`kubelet:${live.kubernetes}`, `kubelet:${versions.kubernetes}`),
  };

  const isDone: Goal = (node) =>
    runs(versions.talos)(node) &&
    node.runs.schematicId === schematicId &&
    node.staged === undefined &&
    isDeepStrictEqual(documentsOf(String(node.config)), documentsOf(expected[node.node.role])) &&
    [...node.components.values()].every(({ image }) => image.endsWith(`:${versions.kubernetes}`));
  const options = { version: live.talos, schematicId, config, versions };
  return { command, options, isDone };
}

/** The commands of a repository that has only versions. */
export const versionScenarios: readonly Scenario[] = [
  withoutConfigs("upgrade all", {}, { talos: "v1.13.9" }),
  withoutConfigs("upgrade all", { talos: "v1.12.6" }, { talos: "v1.13.9" }),
  withoutConfigs("upgrade-k8s", {}, { kubernetes: "v1.34.2" }),
  withoutConfigs("sync", {}, { talos: "v1.13.9" }),
  withoutConfigs("sync", {}, { kubernetes: "v1.34.2" }),
  withoutConfigs("sync", { talos: "v1.12.6" }, { talos: "v1.13.9", kubernetes: "v1.35.1" }),
  withoutConfigs("sync", { talos: "v1.12.6", kubernetes: "v1.30.1" }, { talos: "v1.13.9", kubernetes: "v1.31.1" }),
  { ...withoutConfigs("sync", { talos: "v1.11.6" }, { talos: "v1.13.9" }), reboots: () => 2 },
  { ...withoutConfigs("sync --canary m2", {}, { talos: "v1.13.9" }), reboots: (node) => (node === "m2" ? 2 : 1) },
];

/** The commands that change all workers. */
export const batchScenarios: readonly Scenario[] = [
  ...scenarios.filter(({ command }) => / all|^upgrade-k8s/.test(command)),
  ...syncScenarios.filter(({ command }) => command === "sync"),
  { command: "reboot workers", isDone: isRebooted },
  sync("sync --canary w1", {}, { machine: needsNoReboot }),
];

/** What a second operator starts. */
export const rivalScenarios: readonly Scenario[] = [
  { command: "reboot m3", isDone: isRebooted },
  { command: "reboot m1 w1", isDone: isRebooted },
  { command: "etcd snapshot", isDone: () => true },
];
