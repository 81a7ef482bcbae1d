/**
 * Detects regressions on a node that looks healthy, by rerunning the probes that passed before its change.
 *
 * For example, m02 could reach ghcr.io before its change, and now can't. The same probe then runs on other nodes, the
 * *reference nodes*. If it fails there too, the registry may be down. `attributeRegressions` makes that decision.
 */
import type { Node } from "../../desired/cluster/cluster.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import { openSource, type ProbeSubject } from "../../health/node-probes/open-source.ts";
import {
  type ProbeResult,
  type ProbeTarget,
  parseProbeTargets,
  runProbes,
} from "../../health/node-probes/probe-node.ts";
import type { NodeFacts } from "../../health/observation.ts";
import type { Execution } from "../execution/execution.ts";
import {
  attributeRegressions,
  chooseReferenceNodes,
  mustStillPass,
  needsReferenceNode,
  onlyRootCauses,
  type Regression,
} from "../rules/attribute-regressions.ts";
import { mayHaveRebooted } from "../state/node-attempt.ts";
import { type Baseline, openChangeOf } from "../state/operation-record.ts";
import { noteUntested } from "./note-untested.ts";
import { openTestPods } from "./run-test-pod.ts";

/** Lists the node's current regressions, root causes first. @throws UserError `lock_held` */
export type FindRegressions = (facts: NodeFacts) => Promise<readonly Regression[]>;

interface RegressionWatch {
  /** Selects the probe targets to test. Default: all. */
  readonly isWanted?: (probeTarget: ProbeTarget) => boolean;
  /** Called if the pod limit left no room for a test pod, which isn't a regression. Default: adds a note. */
  readonly onNoRoom?: () => void;
}

const describeNoRoom = ({ name }: Node) =>
  `New pods weren't fully checked on ${name}, because the pod limit (maxPods) left no room for the test pod.`;

/** Returns a polling function that lists the node's regressions. A probe that has passed isn't repeated. */
export function watchRegressions(
  node: Node,
  before: Pick<Baseline, "probeTargets" | "servedApi"> | undefined,
  execution: Execution,
  { isWanted = () => true, onNoRoom = () => execution.progress.note(describeNoRoom(node)) }: RegressionWatch = {},
): FindRegressions {
  const { journal, intent, cluster, clock } = execution;
  // The baseline's probes ran just before the change, so their time counts as its start.
  const { keys = [], at: changedAt = 0, lacksRoom: lackedRoomBefore } = before?.probeTargets ?? {};
  const wasRebootedByEarlierOperation = before?.probeTargets?.hasRebooted;
  const hadRouteToApiServer = before?.servedApi;
  const server = hadRouteToApiServer ? node : undefined;
  // An unknown result is a failure too, unless the probe needs a route that this runner may never have had.
  const mayLackRoute = ({ probe }: ProbeTarget) => probe.needsRoute && !hadRouteToApiServer;
  const countsAsFailure = (one: ProbeResult) =>
    one.state === "fails" || (one.state === "unknown" && !mayLackRoute(one));
  let targetsToTest = parseProbeTargets(keys).filter(
    (probeTarget) => isWanted(probeTarget) && mustStillPass(probeTarget, intent.consents),
  );
  let failed: ProbeResult[] = [];

  return withGrowingPauses(clock, async (facts) => {
    if (lackedRoomBefore) onNoRoom();
    if (targetsToTest.length === 0) return [];

    const hasRebooted = wasRebootedByEarlierOperation || mayHaveRebooted(journal.entry(node.name));
    const tested = await testOn({ node, facts, server, hasRebooted }, targetsToTest, execution);
    const passedOrUntested = tested.filter((one) => !countsAsFailure(one));
    noteUntested(passedOrUntested, execution);
    if (passedOrUntested.some(({ state }) => state === "no-room")) onNoRoom();
    failed = tested.map((one) => keepFailure(one, failed)).filter(countsAsFailure);
    targetsToTest = failed;

    const targetsToCompare = onlyRootCauses(failed).filter(needsReferenceNode);
    const elsewhere = await testOnReferenceNodes(node, facts, targetsToCompare, execution);
    return attributeRegressions(failed, {
      onReferenceNodes: elsewhere,
      changedAt,
      hasRebooted,
      settings: cluster.operations,
    });
  });
}

/**
 * Keeps a probe's earlier failure if the node has become too full to run the probe again.
 *
 * The failure may have been temporary, so `otherCause` keeps it from being attributed to the change.
 */
function keepFailure(current: ProbeResult, earlier: readonly ProbeResult[]): ProbeResult {
  const failure = earlier.find(({ key, state }) => key === current.key && state === "fails");
  if (current.state !== "no-room" || failure === undefined) return current;
  // `no-room` comes from the kubelet, so the pod got past the API server. Its earlier refusal is therefore over.
  if (failure.isByApiServer) return current;
  return { ...failure, otherCause: "and its pod limit (maxPods) leaves no room for another test pod" };
}

const maxPauseMs = 30_000;

/**
 * Throttles `find`, and repeats its last result during a pause. A pause is a tenth of the time since the first call.
 *
 * Each call can start three pods, and a regression may last 15 minutes.
 */
function withGrowingPauses(clock: Execution["clock"], find: FindRegressions): FindRegressions {
  let regressions: readonly Regression[] = [];
  let firstAt: number | undefined;
  let nextAt = Number.NEGATIVE_INFINITY;

  return async (facts) => {
    if (clock.now() < nextAt) return regressions;

    regressions = await find(facts);
    firstAt ??= clock.now();
    nextAt = clock.now() + Math.min(maxPauseMs, (clock.now() - firstAt) / 10);
    return regressions;
  };
}

/** Runs the probes on one node. The `suspects` are the Nodes with an unverified change. */
async function testOn(
  subject: Omit<ProbeSubject, "steadySince">,
  probeTargets: readonly ProbeTarget[],
  execution: Execution,
) {
  const unverified = execution.journal.nodes().flatMap((entry) => openChangeOf(entry)?.before?.kubernetesName ?? []);
  const suspects = [...unverified, ...(subject.suspects ?? [])];
  const source = await openSource(
    { ...subject, steadySince: steadySince(execution), suspects, runTestPod: openTestPods(execution) },
    execution,
  );
  return runProbes(source, probeTargets);
}

/** Runs the probes on other nodes for comparison, avoiding the changed node's API server and pods. */
async function testOnReferenceNodes(
  changed: Node,
  facts: NodeFacts,
  probeTargets: readonly ProbeTarget[],
  execution: Execution,
) {
  const { nodes, intent, journal, ports, signal } = execution;
  if (probeTargets.length === 0) return [];

  const present = nodes.filter(({ name }) => !intent.absent?.includes(name));
  const server = await findOtherServer(changed, execution);
  const test = async (node: Node) => {
    const reading = await ports.probes.nodes.observe(node, { signal });
    // An unhealthy node is useless as a reference, because it can fail for unrelated reasons.
    if (reading.kind !== "read" || findSymptoms({ node, reading }, undefined).length > 0) return [];

    const suspects = [facts.kubernetesName ?? changed.name];
    return testOn({ node, facts: reading.facts, server, suspects }, probeTargets, execution);
  };

  const tested = (await Promise.all(chooseReferenceNodes(changed, present, journal.nodes()).map(test))).flat();
  // A failure that the changed node's API server may have reported doesn't show that the cause is elsewhere.
  const mayHaveUsedChangedServer = server === undefined && changed.role === "controlplane";
  return tested.filter(({ isByApiServer }) => !(isByApiServer && mayHaveUsedChangedServer));
}

/** Finds another control plane node whose API server the runner can reach, if there is one. */
async function findOtherServer(changed: Node, { nodes, journal, ports, signal }: Execution): Promise<Node | undefined> {
  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  const candidates = chooseReferenceNodes(changed, controlPlane, journal.nodes());
  const areServing = await Promise.all(candidates.map((node) => ports.probes.kubernetes.isServing(node, { signal })));
  return candidates.find((_, index) => areServing[index]);
}

/** Returns the time since which a pod must have run to count as stable, in Unix milliseconds. */
export function steadySince({ clock, cluster }: Execution): number {
  return clock.now() - cluster.operations.stabilizationSeconds * 1000;
}
