/**
 * Finds the probes that a node passes before its change. Only those probes must pass afterward.
 *
 * A *probe* tests one ability of a node, such as resolving a name, and some probes run in a short-lived *test pod*. The
 * journal stores the keys of the passed probes. Keys are *inherited* if an earlier change to the node is unverified.
 */

import { isApiDown } from "../../../health/api-outage.ts";
import { podStart, searchList } from "../../../health/node-probes/new-pod.ts";
import { openSource, type ProbeSubject } from "../../../health/node-probes/open-source.ts";
import { apps } from "../../../health/node-probes/pods.ts";
import {
  listProbeTargets,
  type ProbeResult,
  type ProbeTarget,
  parseProbeTargets,
  runProbes,
} from "../../../health/node-probes/probe-node.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import { canDrain } from "../../../health/repair.ts";
import type { Execution } from "../../execution/execution.ts";
import { factsOf, type NodeTask, type NodeView } from "../../execution/node-task.ts";
import { sampleMs } from "../../execution/poll.ts";
import { isCordonedSinceReboot } from "../../rules/rollout-scope.ts";
import { mayHaveRebooted } from "../../state/node-attempt.ts";
import { baselineOf, type NodeRecord } from "../../state/operation-record.ts";
import { noteLeftOut } from "../../steps/note-untested.ts";
import { openTestPods } from "../../steps/run-test-pod.ts";
import { awaitVerified } from "./await-verified.ts";

/** How long a pod must have run without crashing. A less stable pod may crash again regardless of the change. */
const steadySeconds = 600;
/** How long an admission webhook or a DNS pod may take to restart. */
const podRestartMs = 20_000;

const downNote =
  "New pods weren't checked on every node, because the kubelet or Kubernetes was down before the change.";

/**
 * Lists the probes that the node passes now, plus those that it must still pass for an earlier, unverified change.
 *
 * @param servesApi the runner can reach the node's own API server
 * @throws UserError `waiting`
 */
export async function readProbeBaseline(task: NodeTask, view: NodeView, servesApi: boolean, execution: Execution) {
  const { node, reading, observation } = view;
  const at = execution.clock.now();
  const inheritedKeys = listInheritedKeys(execution.journal.entry(node.name));
  const runTestPod = concernsPods(task) ? openTestPods(execution) : undefined;
  const canRunPods = canDrain(observation, node.name);
  const { inconclusiveAttempts } = execution.journal.current().carryover;
  const isSecondTry = inconclusiveAttempts.some((attempt) => attempt.node === node.name);
  const subject = {
    node,
    facts: factsOf(node, reading),
    // During an outage, every further read would hang until it times out.
    reading: isApiDown(observation) ? observation.kubernetes : undefined,
    // On a retry, ignore earlier crashes, because the first attempt of this change may have caused them.
    steadySince: isSecondTry ? at : at - steadySeconds * 1000,
    server: servesApi ? node : undefined,
    runTestPod: canRunPods ? runTestPod : undefined,
  };

  // Waiting for test pods on every node would be slow if a policy blocks them permanently.
  const isFirstChange = inheritedKeys.length === 0 && !execution.journal.nodes().some(({ verified }) => verified);
  const options = { inheritedKeys, observation, awaitsPodRestart: isFirstChange };
  const test = () => runProbesWithRetries(subject, options, execution);
  const first = await test();
  const isNew = ({ key }: ProbeTarget) => !inheritedKeys.includes(key);
  // If a node that passed these probes earlier fails them too, wait for it to recover, and then test this node again.
  const hasWaited = await awaitVerified([...first.failing, ...first.withoutRoom].filter(isNew), execution);
  const { keys, failing, withoutRoom, withoutRoute } = hasWaited ? await test() : first;

  // A probe that already fails can't test this change, so the report says that it is skipped.
  const skipped = failing.filter(isNew);
  noteLeftOut(skipped, withoutRoute.filter(isNew), execution);
  noteSkippedPodProbes(skipped, execution);
  if (runTestPod && !canRunPods && inheritedKeys.length === 0) execution.progress.note(downNote);

  return {
    keys: [...new Set([...inheritedKeys, ...keys])],
    at,
    hasOlderRegression: failing.some(({ key }) => inheritedKeys.includes(key)),
    // Undefined leaves the field out of the journal.
    lacksRoom: withoutRoom.some(isNew) || undefined,
    // The node must keep its cordon if it returns to `decide` before its next reboot.
    hasRebooted: (task.intent.disrupts && isCordonedSinceReboot(view.entry, view, observation)) || undefined,
  };
}

/**
 * Lists the keys of the probes that the node must still pass for an earlier, unverified change.
 * After a reboot, `apps` is omitted: the drain has moved the apps away, and the rollout waits for them separately.
 */
function listInheritedKeys(entry: NodeRecord | undefined): readonly string[] {
  const { keys = [], hasRebooted } = baselineOf(entry)?.probeTargets ?? {};
  if (!hasRebooted && !mayHaveRebooted(entry)) return keys;
  return parseProbeTargets(keys).flatMap(({ key, probe }) => (probe === apps ? [] : key));
}

/** Adds the test pod's probes to the baseline of a node that was full until its drain. Call it before the reboot. */
export async function completeProbeBaseline({ node, reading, observation }: NodeView, execution: Execution) {
  const phase = execution.journal.entry(node.name)?.phase;
  if (phase?.kind !== "changing" || !phase.before?.probeTargets?.lacksRoom || reading.kind !== "read") return;

  const { probeTargets, servedApi } = phase.before;
  const server = servedApi ? node : undefined;
  const runTestPod = openTestPods(execution);
  const subject = { node, facts: reading.facts, steadySince: probeTargets.at, server, runTestPod };
  // The drain may just have moved a webhook or a DNS pod.
  const options = { inheritedKeys: [], observation, awaitsPodRestart: true, onlyTestPod: true };
  const { keys, failing, withoutRoom } = await runProbesWithRetries(subject, options, execution);
  noteSkippedPodProbes(failing, execution);

  const completed = {
    ...probeTargets,
    keys: [...new Set([...probeTargets.keys, ...keys])],
    lacksRoom: withoutRoom.length > 0,
  };
  execution.journal.note(node.name, { kind: "extend-baseline", before: { ...phase.before, probeTargets: completed } });
}

interface BaselineTest {
  readonly inheritedKeys: readonly string[];
  readonly observation: ClusterObservation;
  readonly awaitsPodRestart: boolean;
  readonly onlyTestPod?: boolean;
}

/**
 * Runs the probes and retries the failures, because a probe that fails now is skipped after the change.
 * For example, one lost DNS response would let a config with a dead nameserver pass.
 * @returns the `keys` that passed, the probes that failed or have no result, and those that couldn't run: for lack of
 * room for the test pod, or of a route to the node's API server
 */
async function runProbesWithRetries(
  subject: ProbeSubject,
  { inheritedKeys, observation, awaitsPodRestart, onlyTestPod }: BaselineTest,
  execution: Execution,
) {
  const { clock, signal } = execution;
  const keys: string[] = [];
  const lacksRoute = ({ probe }: ProbeTarget) => probe.needsRoute && subject.server === undefined;
  const needsRun = (one: ProbeTarget) => !keys.includes(one.key) && !lacksRoute(one);
  const restartEndsAt = clock.now() + podRestartMs;
  const isAwaitingRestart = () => awaitsPodRestart && clock.now() < restartEndsAt;

  for (let attempts = 1; ; attempts++) {
    const source = await openSource(subject, execution);
    const all = parseProbeTargets([...new Set([...listProbeTargets(source).map(({ key }) => key), ...inheritedKeys])]);
    const wanted = onlyTestPod ? all.filter(usesTestPod) : all;
    const tested = await runProbes(source, wanted.filter(needsRun));
    keys.push(...tested.filter(({ state }) => state === "works").map(({ key }) => key));

    const failing = tested.filter(({ state }) => state === "fails" || state === "unknown");
    const withoutRoom = tested.filter(({ state }) => state === "no-room");
    const withoutRoute = all.filter(lacksRoute);
    const hasAttemptsLeft = failing.some((one) => attempts < maxAttempts(one, observation));
    const mayRecover = failing.some(mayPassAfterPodRestart) && isAwaitingRestart();
    if (!hasAttemptsLeft && !mayRecover) return { keys, failing, withoutRoom, withoutRoute };
    // The first retry is immediate.
    if (attempts > 1) await clock.sleep(sampleMs, signal);
  }
}

function maxAttempts(result: ProbeResult, { kubernetes }: ClusterObservation): number {
  return isUnanswered(result) && kubernetes.kind === "read" ? 4 : 2;
}

/** Checks whether a probe's result is unknown because a response was lost. */
function isUnanswered(result: ProbeResult): boolean {
  const { state, probe, lacksImage, whyUntested } = result;
  if (state !== "unknown" || lacksImage) return false;
  // A known reason is final, unless the probe needs the node's API server, which has just responded.
  if (whyUntested !== undefined && !probe.needsRoute) return false;
  // The test pod's probes share one pod, so `podStart` stands for all of them.
  return probe === podStart || !usesTestPod(result);
}

/** Excludes the probes that need an external host, because many clusters never resolve external names. */
function mayPassAfterPodRestart(result: ProbeResult): boolean {
  return result.state === "fails" && usesTestPod(result) && !result.probe.needsOtherHost;
}

const usesTestPod = ({ probe }: ProbeTarget) => probe.podChecks !== undefined;

/**
 * Checks whether the task can affect a test pod.
 * A new scheduler or controller manager can't, because a test pod is bound to its node and has no controller.
 */
function concernsPods({ restartsKubernetes, restarts = [] }: NodeTask): boolean {
  return !restartsKubernetes || restarts.some((component) => component === "kube-apiserver" || component === "kubelet");
}

/** Notes which test pod probes are skipped. The text omits the node name, so that the report shows it only once. */
function noteSkippedPodProbes(failing: readonly ProbeResult[], { progress, cluster }: Execution): void {
  const first = failing.find(usesTestPod);
  if (first !== undefined) progress.note(describeSkipped(first, cluster.operations.lockNamespace));
}

function describeSkipped({ probe, text }: ProbeResult, namespace: string): string {
  if (probe === podStart)
    return `New pods weren't checked on every node, because ${text ?? "the test pod doesn't run"}, even without the change.`;
  if (probe === searchList)
    return "Search domains weren't checked on every node, because a search domain had a wildcard record or didn't answer with NXDOMAIN, even without the change.";
  return `The network and DNS of new pods weren't fully checked, because the test pod already failed some of these probes before the change. A network policy in the namespace ${namespace} can cause this.`;
}
