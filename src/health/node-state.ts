import { runsVersion } from "../diff/runs-version.ts";
import { runsSchematic } from "../talos/schematic/compare-schematics.ts";
import type { NodeTarget } from "./intent.ts";
import type { Condition, ConditionType } from "./node-conditions.ts";
import type { KubernetesNode, NodeFacts, NodeReading, ObservedNode } from "./observation.ts";

/** A node's state in `status`. Don't rename these values, which are part of the result JSON. */
export type LiveState =
  | "booting"
  | "config-refused"
  | "cordoned-by-other"
  | "cordoned-by-us"
  | "degraded"
  | "fails-probe"
  | "installed-not-rebooted"
  | "keeps-bad-change"
  | "maintenance"
  | "no-pod-network"
  | "not-ready"
  | "ready"
  | "running-old"
  | "running-target"
  | "running-target-wrong-schematic"
  | "unreachable"
  | "unverified"
  | "version-skew";

/** The tolerance in seconds. The boot time shifts when the clock is set during a boot (proc_stat(5), btime). */
const bootTimeTolerance = 2;

/** Checks whether two boot times, in Unix seconds, belong to different boots. */
export function hasRebooted(before: number, now: number): boolean {
  return Math.abs(now - before) > bootTimeTolerance;
}

const statesByType: Readonly<Record<ConditionType, LiveState>> = {
  Reachable: "unreachable",
  MachineReady: "not-ready",
  ServicesHealthy: "not-ready",
  EtcdMemberHealthy: "not-ready",
  StaticPodsReady: "not-ready",
  NodeReady: "not-ready",
  PodNetworkReady: "no-pod-network",
  ResourcesAvailable: "degraded",
  Schedulable: "cordoned-by-other",
  DaemonSetsReady: "degraded",
  OtherServicesHealthy: "degraded",
  InstallBooted: "installed-not-rebooted",
  ProbesPassed: "fails-probe",
  ConfigAccepted: "config-refused",
  VersionsSupported: "version-skew",
  ChangeVerified: "unverified",
  ChangeGood: "keeps-bad-change",
};

/**
 * Maps a node's faults and version to the states that `status` shows, most important first.
 * @param kubernetesNode undefined if Kubernetes is unreachable or doesn't know the node
 */
export function nodeState(
  { reading }: ObservedNode,
  faults: readonly Condition[],
  { kubernetesNode, target }: { readonly kubernetesNode?: KubernetesNode; readonly target?: NodeTarget },
): readonly [LiveState, ...LiveState[]] {
  const notRunningState = notRunningStateOf(reading);
  const states = faults.map(({ type }) => {
    if (type !== "Schedulable") return notRunningState ?? statesByType[type];
    return kubernetesNode?.cordon === undefined ? statesByType.Schedulable : "cordoned-by-us";
  });

  const isRunning = reading.kind === "read" && notRunningState === undefined;
  const versionState = isRunning && target ? compareWithTarget(reading.facts, target) : undefined;
  // A node without faults is `ready` if it runs its target or, by the default below, if it has no target.
  if (faults.length === 0 && versionState === "running-target") states.push("ready");
  if (versionState !== undefined) states.push(versionState);

  const [primary = "ready", ...others] = new Set(states);
  return [primary, ...others];
}

/** Returns the single state that replaces the many faults of a node that isn't running. Undefined if it is running. */
function notRunningStateOf(reading: NodeReading): LiveState | undefined {
  if (reading.kind === "maintenance") return "maintenance";
  if (reading.kind === "problem") return reading.problem.kind === "maintenance" ? "maintenance" : "unreachable";
  if (reading.facts.stage === "maintenance") return "maintenance";
  return reading.facts.stage === "running" ? undefined : "booting";
}

function compareWithTarget(facts: NodeFacts, target: NodeTarget): LiveState {
  const { version, image } = target;
  if (version !== undefined && !runsVersion(facts, { version, image })) return "running-old";
  return runsSchematic(facts, target) ? "running-target" : "running-target-wrong-schematic";
}

/** Checks that the node runs the target's version and schematic. Fields that the target omits are ignored. */
export const runsTarget = (facts: NodeFacts, target: NodeTarget) =>
  compareWithTarget(facts, target) === "running-target";

/** Checks whether the node is running and ready. While it boots, it can look as if it had no config. */
export function isSettled(reading: ObservedNode["reading"]): boolean {
  return reading.kind === "read" && reading.facts.stage === "running" && reading.facts.ready;
}
