/** The operations that the law of interruptions is tested on. */

import { needsNoReboot, needsReboot } from "../../support/world/sync-configs.ts";
import { threeAndOne, type World, type WorldNode, type WorldOptions } from "../../support/world/world.ts";

export interface Subject {
  readonly name: string;
  /** Default: a push, which the schedule resumes. A command is resumed with `continue`. */
  readonly command?: string;
  readonly change: {
    readonly talos?: string;
    readonly kubernetes?: string;
    readonly sysctl?: number;
    readonly machine?: string;
  };
  /** The Talos version at the start. */
  readonly from?: string;
  /** Default: three control plane nodes and a worker. They go in the order w1, m2, m3, m1, but Kubernetes gets to w1 last. */
  readonly nodes?: WorldOptions["nodes"];
  readonly settings?: string;
  /** Makes the change a bad one. */
  readonly spoil?: (world: World) => void;
}

type Part = ReturnType<World["defects"]>[number]["part"];

const has = (text: string) => (one: WorldNode) => String(one.config).includes(text);
const hasSysctl = has('count: "2"');
const runsNewTalos = ({ runs }: WorldNode) => runs.version === "v1.13.9";
const onlyOn = (name: string, isBad: (one: WorldNode) => boolean) => (one: WorldNode) =>
  one.node.name === name && isBad(one);

const breaks = (part: Part, isBad: (one: WorldNode) => boolean) => (world: World) => {
  world.defects = (one) => (isBad(one) ? [{ part }] : []);
};

/** m2 passes with the change, and breaks when m3 gets it too. */
const breaksLate = (part: Part, isBad: (one: WorldNode) => boolean) => (world: World) => {
  world.defects = (one) => {
    if (one.node.name === "m3") world.time.after(0, () => world.follow(world.at("m2")));
    return one.node.name === "m2" && isBad(one) && isBad(world.at("m3")) ? [{ part }] : [];
  };
};

const breaksCheck = (isBad: (one: WorldNode) => boolean) => ({
  settings: "    checks: [{ apiVersion: v1, kind: Ingress, expr: status.ok, onFailure: revert }]\n",
  spoil: (world: World) => {
    world.resources = () => [{ status: { ok: !world.nodes.some(isBad) } }];
  },
});

/** The other nodes have the problem too, so only the revert shows that the config is the cause. */
function breaksAllPods(world: World): void {
  world.work.lacks = (_, skill) => skill === "pod-network" && world.nodes.some(hasSysctl);
}

/** The world's faults happen once, and this one has to happen at each attempt. */
function neverBoots(world: World): void {
  Object.defineProperty(world.at("m2"), "fault", { get: () => "rolls-back", set: () => undefined });
}

const sysctl = { sysctl: 2, machine: needsNoReboot };
const reboots = { machine: needsReboot };
const talos = { talos: "v1.13.9" };
const kubernetes = { kubernetes: "v1.34.2" };
const oneNode = threeAndOne.slice(0, 1);
const workers = {
  nodes: [...oneNode, ...["w1", "w2", "w3"].map((name) => ({ name, role: "worker" as const }))],
  settings: "    operations: { maxUnavailable: 2 }\n",
};

export const subjects: readonly Subject[] = [
  { name: "config", change: sysctl },
  { name: "config by apply", command: "apply all", change: sysctl },
  { name: "config with a reboot", command: "apply all", change: reboots },
  { name: "reboot", command: "reboot all", change: {} },
  { name: "Talos", change: talos },
  { name: "Talos by upgrade", command: "upgrade all", change: talos },
  { name: "Talos 1.12", command: "sync", from: "v1.12.5", change: { talos: "v1.12.6" } },
  { name: "Talos on workers side by side", command: "sync workers", change: talos, ...workers },
  { name: "Kubernetes", change: kubernetes },
  { name: "Kubernetes 1.35 by upgrade-k8s", command: "upgrade-k8s", change: { kubernetes: "v1.35.0" } },
  {
    name: "everything on one node",
    command: "sync --accept-downtime",
    change: { ...sysctl, ...talos, ...kubernetes },
    nodes: oneNode,
  },

  { name: "bad config", change: sysctl, spoil: breaks("kubelet", hasSysctl) },
  { name: "bad config for the network", command: "apply all", change: sysctl, spoil: breaks("network", hasSysctl) },
  { name: "bad config on the last node", change: sysctl, spoil: breaks("kubelet", onlyOn("m1", hasSysctl)) },
  { name: "bad config for a check", change: sysctl, ...breaksCheck(hasSysctl) },
  { name: "bad config for the pods of all nodes", change: sysctl, spoil: breaksAllPods },
  { name: "bad config with a reboot", command: "sync", change: reboots, spoil: breaks("kubelet", has("needs-reboot")) },
  { name: "bad Talos", change: talos, spoil: breaks("kubelet", runsNewTalos) },
  { name: "bad Talos for etcd", command: "upgrade all", change: talos, spoil: breaks("etcd", runsNewTalos) },
  { name: "bad Talos that fails late", change: talos, spoil: breaksLate("kubelet", runsNewTalos) },
  {
    name: "bad Talos that doesn't boot",
    change: talos,
    spoil: neverBoots,
  },
  { name: "bad Talos for a check", change: talos, ...breaksCheck(runsNewTalos) },
  { name: "bad API server", change: kubernetes, spoil: breaks("kube-apiserver", has("kube-apiserver:v1.34.2")) },
  {
    name: "bad controller manager that fails late",
    change: kubernetes,
    spoil: breaksLate("kube-controller-manager", has("kube-controller-manager:v1.34.2")),
  },
  {
    name: "bad scheduler",
    command: "upgrade-k8s",
    change: kubernetes,
    spoil: breaks("kube-scheduler", has("kube-scheduler:v1.34.2")),
  },
  {
    name: "bad kubelet on the worker",
    change: kubernetes,
    spoil: breaks("kubelet", onlyOn("w1", has("kubelet:v1.34.2"))),
  },
];
