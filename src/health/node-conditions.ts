/**
 * Defines a node's health as a list of conditions, modeled on those of Cluster API.
 *
 * Reports, notifications, gates and verification all use these conditions, and differ only in how they react.
 */

import { pendingInstall } from "../diff/install-record.ts";
import type { NodeProblem } from "../diff/live-nodes.ts";
import { shortList } from "../shared/plain-text.ts";
import { describeDaemon, findFailedDaemons, isNetworkAgent } from "./daemon-pods.ts";
import { whyUnhealthy } from "./etcd-members.ts";
import { errorsOf, type GateCode, type GateFinding } from "./gate.ts";
import { findKubernetesNode, podsOn, workloadOf } from "./kubernetes-objects.ts";
import { apiServerClosed, kubernetesUnreachableSymptom, type Symptom } from "./node-symptoms.ts";
import type { KubernetesPod, KubernetesReading, NodeFacts, ObservedNode, StaticPodFacts } from "./observation.ts";
import { failedPods, findMirror, withMirrorPods } from "./static-pods.ts";

/**
 * The consequence of an unmet condition.
 *
 * - `down`: the node is unavailable, so no other node may go down.
 * - `no-pods`: the node runs, but can't take the pods of a drain.
 * - `none`: the condition is reported, but no operation waits for it.
 */
export type Impact = "down" | "no-pods" | "none";

/** All conditions. Their names are part of the result JSON. After a change, run `npm run generate:docs`. */
export const conditionTypes = {
  Reachable: { impact: "down", holds: "Talos is reachable and has a config" },
  MachineReady: { impact: "down", holds: "Talos has finished booting and reports that it is ready" },
  ServicesHealthy: { impact: "down", holds: "The services that Talos needs are healthy" },
  EtcdMemberHealthy: { impact: "down", holds: "Its etcd member votes, has a leader and reports no errors" },
  StaticPodsReady: { impact: "down", holds: "Its control plane pods are ready, with the active config" },
  NodeReady: { impact: "down", holds: "Its Kubernetes Node is Ready" },
  PodNetworkReady: { impact: "no-pods", holds: "Its network agents, such as Cilium or kube-proxy, are ready" },
  ResourcesAvailable: { impact: "no-pods", holds: "The kubelet reports no pressure on disk, memory or processes" },
  Schedulable: { impact: "no-pods", holds: "It isn't cordoned" },
  DaemonSetsReady: { impact: "none", holds: "The pods of its other DaemonSets are ready" },
  OtherServicesHealthy: { impact: "none", holds: "Its other services, such as those of extensions, are healthy" },
  InstallBooted: { impact: "none", holds: "No staged upgrade is waiting for a reboot" },
  ProbesPassed: { impact: "none", holds: "It passes the probes that every cluster has to pass" },
  ConfigAccepted: { impact: "none", holds: "Talos accepts the config of the kubelet and the control plane" },
  VersionsSupported: { impact: "none", holds: "Kubernetes supports the versions of its components" },
  ChangeVerified: { impact: "none", holds: "No operation stopped before verifying its change to the node" },
  ChangeGood: { impact: "none", holds: "It has no change that failed on another node" },
} as const satisfies Record<string, { readonly impact: Impact; readonly holds: string }>;

export type ConditionType = keyof typeof conditionTypes;

/** One way in which a node fails a condition, or may fail it. */
export interface Condition extends Symptom {
  readonly type: ConditionType;
  /** The condition can't be evaluated, which counts as neither healthy nor faulty. */
  readonly isUnknown?: boolean;
  /** More detail than `text`. Unlike `text`, it may differ from one reading to the next. */
  readonly evidence?: readonly string[];
}

/**
 * Lists the conditions that a node doesn't meet, causes before their effects. A healthy node has none.
 *
 * @param kubernetes undefined to evaluate the node by Talos alone. Only the pods that the reading has can count.
 * @param findings what further reads, such as the probes, have found in the cluster
 */
export function nodeConditions(
  observed: ObservedNode,
  kubernetes: KubernetesReading | undefined,
  findings: readonly GateFinding[] = [],
): readonly Condition[] {
  return [
    ...machineConditions(withMirrorPods(observed, kubernetes), kubernetes),
    ...(kubernetes ? hostConditions(observed, kubernetes) : []),
    ...errorsOf(findings).flatMap((finding) => toCondition(finding, observed) ?? []),
  ];
}

/** Checks whether failing a condition has this impact. */
const hasImpact = ({ type }: Condition, impact: Impact) => conditionTypes[type].impact === impact;

/** Leaves out the conditions about which nothing is known. */
export const faultsIn = (conditions: readonly Condition[]) => conditions.filter(({ isUnknown }) => !isUnknown);

/** Lists the unmet or unknown conditions that take a node down. A changed node must have none. Probes test the rest. */
export function findSymptoms(observed: ObservedNode, kubernetes: KubernetesReading | undefined): readonly Condition[] {
  return nodeConditions(observed, kubernetes).filter((condition) => hasImpact(condition, "down"));
}

/** Lists the conditions that keep new pods from being scheduled on the node, or from working there. */
export function whyNoPods(observed: ObservedNode, kubernetes: KubernetesReading): readonly Condition[] {
  return nodeConditions(observed, kubernetes).filter((condition) => !hasImpact(condition, "none"));
}

function unmet(type: ConditionType, text: string, more: Partial<Condition> = {}): Condition {
  return { type, kind: "machine", text, ...more };
}

function machineConditions(observed: ObservedNode, kubernetes: KubernetesReading | undefined): readonly Condition[] {
  const { node, reading } = observed;
  if (reading.kind === "maintenance") {
    return [unmet("Reachable", "it is in maintenance mode", { kind: "silent", evidence: ["has no config"] })];
  }
  if (reading.kind === "problem") {
    return [
      unmet("Reachable", describeNoReading(reading.problem), { kind: "silent", evidence: [reading.problem.message] }),
    ];
  }

  const { facts } = reading;
  return [
    ...(facts.stage === "running" ? [] : [stageCondition(facts)]),
    ...serviceConditions(facts),
    ...(node.role === "controlplane" ? etcdConditions(observed, facts) : []),
    ...failedPods(facts).map(({ name, state, restarts }) => failingPod(name, `is ${state}`, restarts)),
    ...(kubernetes ? kubernetesConditions(observed, facts, kubernetes) : []),
    ...readinessConditions(facts),
    ...(pendingInstall(facts) ? [unmet("InstallBooted", "a staged upgrade is waiting for a reboot")] : []),
  ];
}

function describeNoReading({ kind, message }: NodeProblem): string {
  if (kind === "rebooting") return "its Talos API isn't responding";
  return kind === "credential" || kind === "maintenance" ? message : "it is unreachable";
}

/** If one of these fails, the node is down even while Kubernetes reports it as Ready. */
const essentialServices = ["apid", "containerd", "cri", "etcd", "kubelet", "machined", "trustd", "udevd"];

/**
 * The number of failed starts that counts as a crash loop. Talos restarts a failed service every five seconds.
 * See Talos v1.13.9, internal/app/machined/pkg/system/runner/restart/restart.go.
 */
const maxFailedStarts = 3;

/**
 * Returns a condition for each unhealthy service. A nonessential service only counts as `down` if Talos isn't ready.
 */
function serviceConditions({ services, ready }: NodeFacts): readonly Condition[] {
  const unhealthy = services.filter(isUnhealthy);
  return unhealthy.map(({ id, state, failedStarts = 0 }) => {
    const isEssential = essentialServices.includes(id);
    // Only an essential service's crash loop is final. An extension may fail until its device or the network is there.
    const isFinal = (isEssential && failedStarts >= maxFailedStarts) || undefined;
    const type = isEssential || !ready ? "ServicesHealthy" : "OtherServicesHealthy";
    const text = `${id} ${isFinal ? "is crash-looping" : "is not healthy"}`;
    return unmet(type, text, { kind: "service", name: id, isFinal, evidence: [`${id} is ${state}`] });
  });
}

function isUnhealthy({ healthy, state }: NodeFacts["services"][number]): boolean {
  return !healthy && state !== "Finished" && state !== "Skipped";
}

function etcdConditions(observed: ObservedNode, { etcd }: NodeFacts): readonly Condition[] {
  const isListed = etcd?.members?.some(({ id }) => id === etcd.memberId);
  const problem = whyUnhealthy(observed) ?? (isListed ? undefined : "not a member");
  if (problem === undefined) return [];

  const text = problem.startsWith("etcd") ? problem : `its etcd member isn't healthy (${problem})`;
  return [unmet("EtcdMemberHealthy", text, { kind: "service", name: "etcd" })];
}

function failingPod(name: string, problem: string, restarts?: number): Condition {
  return unmet("StaticPodsReady", `${name} ${problem}`, { kind: "static-pod", name, restarts });
}

function kubernetesConditions(
  observed: ObservedNode,
  facts: NodeFacts,
  kubernetes: KubernetesReading,
): readonly Condition[] {
  if (kubernetes.kind === "problem") {
    // If the node's own KubePrism reaches no API server either, the problem isn't just our connection.
    if (facts.reachesApi === false) return [{ ...apiServerClosed, type: "StaticPodsReady" }];
    return [{ ...kubernetesUnreachableSymptom, type: "NodeReady", isUnknown: true }];
  }

  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  // A kubelet with `skipNodeRegistration` has no name.
  if (kubernetesNode === undefined && facts.kubernetesName === undefined) return [];
  if (!kubernetesNode?.ready) {
    const detail = kubernetesNode
      ? `Kubernetes node ${kubernetesNode.name} is not Ready`
      : `Kubernetes has no node ${facts.kubernetesName}`;
    return [unmet("NodeReady", "its Kubernetes node is not Ready", { kind: "node", evidence: [detail] })];
  }

  const readyForTalos = facts.staticPods?.filter(({ state }) => state === "ready") ?? [];
  return readyForTalos.flatMap((pod) => {
    const problem = whyNotCurrent(pod, findMirror(pod, observed, kubernetes));
    return problem === undefined ? [] : [failingPod(pod.name, problem)];
  });
}

/** Explains why a static pod isn't ready with its latest manifest. Only the mirror pod shows which manifest runs. */
function whyNotCurrent({ manifestVersion }: StaticPodFacts, mirror: KubernetesPod | undefined): string | undefined {
  if (mirror === undefined) return "is absent";
  if (manifestVersion !== undefined && mirror.manifestVersion !== manifestVersion) return "still has its old config";
  return mirror.ready ? undefined : "is not ready";
}

function stageCondition({ stage, unmetConditions: [first], services }: NodeFacts): Condition {
  if (stage !== "booting") return unmet("MachineReady", stageTexts.get(stage) ?? `it is ${stage}`);
  if (first === undefined) return unmet("MachineReady", "it is still booting");

  // Talos lists the conditions in boot order, so the first one holds up the others.
  const starting = first.name === "services" ? services.filter(isUnhealthy).map(({ id }) => id) : [];
  const awaited = shortList(starting, 3) || describeAwaited(first.name);
  return unmet("MachineReady", `it is still booting and waiting for ${awaited}`, { waitsFor: [first.name] });
}

const stageTexts = new Map([
  ["maintenance", "it is in maintenance mode"],
  ["unknown", "Talos hasn't reported its status yet"],
]);

/** Talos' readiness conditions. See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/machine_status.go. */
const awaitedTexts = new Map([
  ["time", "time sync"],
  ["network", "its network"],
  ["services", "its services"],
  ["staticPods", "its static pods"],
  ["nodeReady", "its Kubernetes node to become Ready"],
]);

const describeAwaited = (condition: string) => awaitedTexts.get(condition) ?? `the condition ${condition}`;

function readinessConditions({ ready, unmetConditions }: NodeFacts): readonly Condition[] {
  if (ready) return [];

  const waitsFor = unmetConditions.map(({ name }) => name);
  const text =
    waitsFor.length === 0 ? "Talos is not ready" : `it is waiting for ${waitsFor.map(describeAwaited).join(" and ")}`;
  const evidence = ["Talos is not ready", ...unmetConditions.map(({ name, reason }) => `${name}: ${reason}`)];
  return [unmet("MachineReady", text, { evidence, waitsFor })];
}

/** Lists the faults that affect a node's pods even though its Node can still be Ready. */
function hostConditions(observed: ObservedNode, kubernetes: KubernetesReading): readonly Condition[] {
  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  if (kubernetesNode === undefined) return [];

  // Skip a Node that isn't Ready, because Kubernetes marks all of its pods as not ready.
  const daemons = kubernetesNode.ready ? findFailedDaemons(podsOn(kubernetesNode.name, kubernetes)) : [];
  return [
    ...daemons.map((pod) =>
      unmet(isNetworkAgent(pod) ? "PodNetworkReady" : "DaemonSetsReady", describeDaemon(workloadOf(pod)), { pod }),
    ),
    ...(kubernetesNode.pressure
      ? [unmet("ResourcesAvailable", `it reports ${kubernetesNode.pressure.join(" and ")}`)]
      : []),
    ...(kubernetesNode.unschedulable ? [unmet("Schedulable", "it is cordoned")] : []),
  ];
}

const typesByCode: Partial<Record<GateCode, ConditionType>> = {
  config_not_in_effect: "ConfigAccepted",
  etcd_foreign_member: "EtcdMemberHealthy",
  etcd_split: "EtcdMemberHealthy",
  kubernetes_skew: "VersionsSupported",
  node_keeps_bad_change: "ChangeGood",
  node_unverified: "ChangeVerified",
  probe_failed: "ProbesPassed",
  revert_needs_reboot: "ChangeGood",
};

/** Converts a finding about this node to a condition. A finding without a node applies to all control plane nodes. */
function toCondition(
  { code, node: name, message, evidence, hint }: GateFinding,
  { node }: ObservedNode,
): Condition | undefined {
  const type = typesByCode[code];
  const isAboutNode = name === undefined ? node.role === "controlplane" : name === node.name;
  if (type === undefined || !isAboutNode) return undefined;

  const description = evidence.length === 0 ? message : `${message} (${evidence.join("; ")})`;
  return unmet(type, message, { evidence: [hint ? `${description}. ${hint}` : description] });
}
