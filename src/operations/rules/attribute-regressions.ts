/**
 * Decides whether a change caused a failed probe. The changed node is compared with its own baseline, and with
 * *reference nodes*: other nodes that run the same probe now.
 */

import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import { causesFirst, isNetworkAgent } from "../../health/daemon-pods.ts";
import type { Consents } from "../../health/intent.ts";
import { names, registries } from "../../health/node-probes/egress.ts";
import { clusterNames, outsideNames, podNetwork, podStart, searchList } from "../../health/node-probes/new-pod.ts";
import { podLimit } from "../../health/node-probes/pod-limit.ts";
import { daemonSets } from "../../health/node-probes/pods.ts";
import type { Probe } from "../../health/node-probes/probe.ts";
import { describeProbeFailure, type ProbeResult, type ProbeTarget } from "../../health/node-probes/probe-node.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { type NodeRecord, openChangeOf } from "../state/operation-record.ts";
import { acceptsAll, limitOf } from "./obstacles.ts";

/** Checks whether a probe that passed before the change has to pass afterwards too. A consent can waive that. */
export function mustStillPass({ probe }: ProbeTarget, { allow = [] }: Pick<Consents, "allow">): boolean {
  return !acceptsAll(["ability_lost"], { allow }) && !probe.consents?.some((name) => allow.includes(name));
}

/** Maps a probe to the other probes whose failure it would explain. */
const effectsByCause = new Map<Probe, readonly Probe[]>([
  [names, [outsideNames, searchList]],
  [registries, [daemonSets]],
  [podLimit, [daemonSets]],
  [podStart, [podNetwork, clusterNames, outsideNames, searchList]],
  [podNetwork, [clusterNames, outsideNames, searchList]],
  [clusterNames, [searchList]],
  [outsideNames, [searchList]],
]);

/**
 * Checks whether one failed probe is the likely reason for another. `effectsByCause` has most of the pairs.
 *
 * For example, if no new pod starts on m02, no new pod can resolve a name there either. A failing network agent, such
 * as Cilium, explains every test pod and every pod on the pod network.
 */
function explains(cause: ProbeResult, effect: ProbeResult): boolean {
  if (cause.probe === daemonSets && cause.pod !== undefined && isNetworkAgent(cause.pod)) {
    return effect.probe.podChecks !== undefined || (effect.pod !== undefined && !effect.pod.hostNetwork);
  }

  // An unknown result is too weak to explain a definite failure.
  if (cause.state !== "fails" && effect.state !== "unknown") return false;
  return effectsByCause.get(cause.probe)?.includes(effect.probe) === true;
}

/** Removes the failures that another failure explains, leaving only the root causes. */
export function onlyRootCauses(failed: readonly ProbeResult[]): readonly ProbeResult[] {
  return failed.filter((effect) => !failed.some((cause) => explains(cause, effect)));
}

/** Checks whether the same test on other nodes could tell whether the change has caused a regression. */
export function needsReferenceNode({ state, otherCause, probe }: ProbeResult): boolean {
  return state === "fails" && otherCause === undefined && !probe.isShared;
}

const maxReferenceNodes = 2;

/**
 * Chooses up to two reference nodes that don't have the change, preferring nodes with the same role.
 *
 * If all other nodes have the change, chooses among the verified nodes. A node that is still changing is never chosen.
 */
export function chooseReferenceNodes(
  changed: Node,
  nodes: readonly Node[],
  entries: readonly NodeRecord[],
): readonly Node[] {
  const entryOf = new Map(entries.map((entry) => [entry.name, entry]));
  const others = nodes.filter(({ name }) => name !== changed.name && openChangeOf(entryOf.get(name)) === undefined);
  const unchanged = others.filter(({ name }) => entryOf.get(name)?.attempt === undefined);

  const distance = ({ role }: Node) => Number(role !== changed.role);
  return (unchanged.length > 0 ? unchanged : others)
    .toSorted((one, other) => distance(one) - distance(other))
    .slice(0, maxReferenceNodes);
}

/** A test that a changed node has to pass, and hasn't passed since its change. */
export interface Regression extends Symptom {
  /** How long to wait for the test to pass if there is no progress. */
  readonly seconds: number;
  /** The setting that `seconds` comes from. */
  readonly limit?: "rebootTimeout" | "restartTimeout";
  readonly probe?: Probe;
}

export interface Comparison {
  /** The results of the same probes on the reference nodes. */
  readonly onReferenceNodes: readonly ProbeResult[];
  /** When the change began, in Unix milliseconds. */
  readonly changedAt: number;
  readonly hasRebooted: boolean;
  readonly settings: OperationSettings;
}

/**
 * Attributes each regression to the change (kind `ability`) or to another or unknown cause (kind `elsewhere`).
 * Returns the root causes with their consequences. Those that are blamed on the change come first.
 * @param notPassing the definite failures (state `fails`) and the inconclusive results
 */
export function attributeRegressions(
  notPassing: readonly ProbeResult[],
  comparison: Comparison,
): readonly Regression[] {
  // Without DNS, a lookup through the search list fails too, but not because of a search domain.
  const possibleConsequences = notPassing.filter(({ state, probe }) => state === "fails" && probe !== searchList);
  const byProbe = [...Map.groupBy(onlyRootCauses(notPassing), ({ probe }) => probe).values()];
  const causes = byProbe.flatMap((alike) => alike.sort(likeliestPodFirst));

  const regressions = causes.map((cause) => ({
    ...toRegression(cause, comparison),
    testPod: notPassing.find(({ probe }) => probe === podStart)?.testPod,
    consequences: possibleConsequences.filter((effect) => explains(cause, effect)).map(describeProbeFailure),
  }));
  return regressions.sort((one, other) => Number(one.kind !== "ability") - Number(other.kind !== "ability"));
}

/** Sorts the pods that can break other pods first, and the results without a pod last. */
function likeliestPodFirst({ pod }: ProbeResult, other: ProbeResult): number {
  return pod && other.pod ? causesFirst(pod, other.pod) : Number(!pod) - Number(!other.pod);
}

function toRegression(result: ProbeResult, comparison: Comparison): Regression {
  const { probe, pod } = result;
  const { blamesChange, doubt } = assignBlame(result, comparison);
  const kind = blamesChange ? "ability" : "elsewhere";
  const text = doubt === undefined ? describeProbeFailure(result) : `${describeProbeFailure(result)}, ${doubt}`;
  return { kind, text, probe, pod, advice: probe.advice, ...chooseLimit(kind, probe, comparison) };
}

/**
 * Decides whether to blame the change for a probe's result. If not, `doubt` can end the message with the reason.
 *
 * For example, m02 can't pull from ghcr.io after its change. If the reference node m03 can, the change is to blame. If
 * m03 can't either, the registry may be down. If no reference node answers, m02 isn't blamed, because this probe needs
 * an outside host.
 */
function assignBlame(result: ProbeResult, comparison: Comparison): { blamesChange: boolean; doubt?: string } {
  const { key, probe, otherCause } = result;
  if (result.state !== "fails") return { blamesChange: false };
  if (otherCause !== undefined) return { blamesChange: false, doubt: otherCause };

  const references = comparison.onReferenceNodes.filter((other) => other.key === key);
  const passesOnReference = references.some(({ state }) => state === "works");
  const mayBeHostOutage = probe.needsOtherHost && !result.hasOtherHostAnswered;
  const usesTestPod = probe.podChecks !== undefined;
  // A passing reference node outweighs a failing one here, because a test pod can't tell how old a failure is.
  if (usesTestPod && passesOnReference && !mayBeHostOutage) return { blamesChange: true };

  // Ignore failures from before the change, such as a pod that has crashed for days. An unknown age counts as new.
  const isNewFailure = ({ state, since }: ProbeResult) =>
    state === "fails" && (since === undefined || since >= comparison.changedAt);
  if (references.some(isNewFailure)) return { blamesChange: false, doubt: "and other nodes have the same problem" };

  // This probe connects to pods on other nodes, and only healthy nodes return reference results.
  if (probe === podNetwork && references.length === 0)
    return { blamesChange: false, doubt: "and the other nodes are down" };

  // An API server that reports a failure, such as by refusing the test pod, may be the cause itself.
  if ((mayBeHostOutage || result.isByApiServer) && !passesOnReference)
    return { blamesChange: false, doubt: "and the probe couldn't be confirmed to pass on another node" };
  return { blamesChange: true };
}

/** The timeout for a probe that doesn't wait for a program to start, and so recovers within seconds or never. */
export const quickSeconds = 30;

/**
 * Chooses how long to wait for a regression to clear.
 *
 * A rebooted node gets the full `rebootTimeout`, because the reference nodes can't show the normal effects of a reboot.
 * For example, a storage agent that crashes five times after each boot spends 310 seconds in the kubelet's back-off,
 * with either Talos version.
 */
function chooseLimit(
  kind: Regression["kind"],
  probe: Probe,
  { hasRebooted, settings }: Comparison,
): Pick<Regression, "seconds" | "limit"> {
  const { rebootSeconds, restartSeconds } = settings;
  if (hasRebooted) return { seconds: rebootSeconds, limit: "rebootTimeout" };
  if (kind === "elsewhere") return { seconds: limitOf("broken_elsewhere", settings) };
  return probe.isSlow ? { seconds: restartSeconds, limit: "restartTimeout" } : { seconds: quickSeconds };
}

/**
 * Checks whether another node has rebooted since a change began, which could explain both a failure and its recovery.
 * @param changedAt Unix milliseconds
 */
export function hasOtherRebooted(changed: Node, changedAt: number, { nodes }: ClusterObservation): boolean {
  return nodes.some(
    ({ node, reading }) =>
      node.name !== changed.name && reading.kind === "read" && reading.facts.bootTime >= Math.floor(changedAt / 1000),
  );
}
