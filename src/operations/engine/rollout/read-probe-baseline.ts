/** Finds the probes that a node passes before its change. Only those probes must pass afterward. */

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
import { mayHaveRebooted } from "../../state/node-attempt.ts";
import { baselineOf, type NodeRecord } from "../../state/operation-record.ts";
import { noteLeftOut } from "../../steps/note-untested.ts";
import { openTestPods } from "../../steps/run-test-pod.ts";
import { awaitVerified } from "./await-verified.ts";

/** How long a pod must have run without crashing. A less stable pod may crash again regardless of the change. */
const steadySeconds = 600;
/** How long an admission webhook or a DNS pod may take to restart. */
const hiccupMs = 20_000;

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
  const owed = listOwed(execution.journal.entry(node.name));
  const runTestPod = concernsPods(task) ? openTestPods(execution) : undefined;
  const canRunPods = canDrain(observation, node.name);
  const isSecondTry = execution.journal
    .current()
    .carryover.inconclusiveAttempts.some((attempt) => attempt.node === node.name);
  const subject = {
    node,
    facts: factsOf(node, reading),
    // On a retry, ignore earlier crashes, because the first attempt of this change may have caused them.
    steadySince: isSecondTry ? at : at - steadySeconds * 1000,
    server: servesApi ? node : undefined,
    runTestPod: canRunPods ? runTestPod : undefined,
  };

  // Only wait for a transient failure on the first node, because a policy may block test pods permanently.
  const awaitsHiccup = owed.length === 0 && !execution.journal.nodes().some(({ verified }) => verified);
  const test = () => testUntilSure(subject, { owed, observation, awaitsHiccup }, execution);
  const first = await test();
  const isNew = ({ key }: ProbeTarget) => !owed.includes(key);
  const hasWaited = await awaitVerified([...first.lacking, ...first.withoutRoom].filter(isNew), execution);
  const { keys, lacking, withoutRoom, withoutRoute } = hasWaited ? await test() : first;
  noteLeftOut(lacking.filter(isNew), withoutRoute.filter(isNew), execution);

  const unchecked = lacking.filter(isNew);
  noteUnchecked(unchecked, execution);
  if (runTestPod && !canRunPods && owed.length === 0) execution.progress.note(downNote);
  const lacksRoom = withoutRoom.some(isNew) || undefined;
  return {
    keys: [...new Set([...owed, ...keys])],
    at,
    hasOlderRegression: unchecked.length < lacking.length,
    lacksRoom,
  };
}

/**
 * Lists the keys of the probes that the node must still pass for an earlier, unverified change.
 * After a reboot, `apps` is omitted: the drain has moved the apps away, and the rollout waits for them separately.
 */
function listOwed(entry: NodeRecord | undefined): readonly string[] {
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
  const subject = {
    node,
    facts: reading.facts,
    steadySince: probeTargets.at,
    server,
    runTestPod: openTestPods(execution),
  };
  // The drain may just have moved a webhook or a DNS pod.
  const options = { owed: [], observation, awaitsHiccup: true, onlyTestPod: true };
  const { keys, lacking, withoutRoom } = await testUntilSure(subject, options, execution);
  noteUnchecked(lacking, execution);

  const completed = {
    ...probeTargets,
    keys: [...new Set([...probeTargets.keys, ...keys])],
    lacksRoom: withoutRoom.length > 0,
  };
  execution.journal.note(node.name, { kind: "extend-baseline", before: { ...phase.before, probeTargets: completed } });
}

interface BaselineTest {
  readonly owed: readonly string[];
  readonly observation: ClusterObservation;
  readonly awaitsHiccup: boolean;
  readonly onlyTestPod?: boolean;
}

/**
 * Runs the probes and retries the failures, because a probe that fails now is skipped after the change.
 *
 * For example, one lost DNS response would let a config with a dead nameserver pass. A failing probe therefore gets two
 * attempts, and a probe without a response gets four if Kubernetes is reachable. With `awaitsHiccup`, a failing test
 * pod is retried for 20 seconds, in case a webhook or a DNS pod is restarting.
 */
async function testUntilSure(
  subject: ProbeSubject,
  { owed, observation: { kubernetes }, awaitsHiccup, onlyTestPod }: BaselineTest,
  execution: Execution,
) {
  const { clock, signal } = execution;
  const keys: string[] = [];
  const lacksRoute = ({ probe }: ProbeTarget) => probe.needsRoute && subject.server === undefined;
  const isOpen = (one: ProbeTarget) => !keys.includes(one.key) && !lacksRoute(one);
  const hiccupEndsAt = clock.now() + hiccupMs;

  const needsAnother = (one: ProbeResult, attempts: number) => {
    // Don't wait for probes that need an external host, because many clusters never resolve external names.
    const mayBeHiccup = one.state === "fails" && one.probe.podChecks && !one.probe.needsOtherHost;
    if (mayBeHiccup && awaitsHiccup && clock.now() < hiccupEndsAt) return true;
    return attempts < (isUnanswered(one) && kubernetes.kind === "read" ? 4 : 2);
  };

  for (let attempts = 1; ; attempts++) {
    const source = await openSource(subject, execution);
    const all = parseProbeTargets([...new Set([...listProbeTargets(source).map(({ key }) => key), ...owed])]);
    const wanted = all.filter(({ probe }) => probe.podChecks || !onlyTestPod);
    const tested = await runProbes(source, wanted.filter(isOpen));
    keys.push(...tested.filter(({ state }) => state === "works").map(({ key }) => key));

    const lacking = tested.filter(({ state }) => state === "fails" || state === "unknown");
    const withoutRoom = tested.filter(({ state }) => state === "no-room");
    const withoutRoute = all.filter(lacksRoute);
    if (!lacking.some((one) => needsAnother(one, attempts))) return { keys, lacking, withoutRoom, withoutRoute };
    if (attempts > 1) await clock.sleep(sampleMs, signal);
  }
}

/**
 * Checks whether the task can affect a test pod.
 * A new scheduler or controller manager can't, because a test pod is bound to its node and has no controller.
 */
function concernsPods({ restartsKubernetes, restarts = [] }: NodeTask): boolean {
  return !restartsKubernetes || restarts.some((component) => component === "kube-apiserver" || component === "kubelet");
}

/**
 * Checks whether a probe's result is unknown because a response was lost.
 *
 * A probe that was skipped for a known reason doesn't count, unless it needs the node's API server. Such a probe only
 * runs if that server has just responded.
 */
function isUnanswered({ state, probe, text, whyUntested }: ProbeResult): boolean {
  if (whyUntested !== undefined && !probe.needsRoute) return false;
  return state === "unknown" && (probe.podChecks === undefined || (probe === podStart && text === undefined));
}

/** Notes which test pod probes are skipped. The text omits the node name, so that the report shows it only once. */
function noteUnchecked(lacking: readonly ProbeResult[], { progress, cluster }: Execution): void {
  const first = lacking.find(({ probe }) => probe.podChecks);
  if (first !== undefined) progress.note(describeUnchecked(first, cluster.operations.lockNamespace));
}

function describeUnchecked({ probe, text }: ProbeResult, namespace: string): string {
  if (probe === podStart)
    return `New pods weren't checked on every node, because ${text ?? "the test pod doesn't run"}, even without the change.`;
  if (probe === searchList)
    return "Search domains weren't checked on every node, because a search domain had a wildcard record or didn't answer with NXDOMAIN, even without the change.";
  return `The network and DNS of new pods weren't fully checked, because the test pod already failed some of these probes before the change. A network policy in the namespace ${namespace} can cause this.`;
}
