/** Finds out what a node can do before its change. Only that is asked of it afterwards. */

import { podStart } from "../../../health/abilities/new-pod.ts";
import { openSource } from "../../../health/abilities/open-source.ts";
import { listAbilities, type TestedAbility, testAbilities } from "../../../health/abilities/probe-node.ts";
import { canDrain } from "../../../health/repair.ts";
import type { Execution } from "../../execution/execution.ts";
import { factsOf, type NodeTask, type NodeView } from "../../execution/node-task.ts";
import { readUntilSure, sampleMs } from "../../execution/poll.ts";
import { openTestPods } from "../../steps/run-test-pod.ts";

/** A pod that has crashed this recently may crash again by itself. */
const steadySeconds = 600;

/**
 * Lists the probes that the node passes. The others are tried again, so that one lost answer leaves nothing unguarded.
 *
 * @param servesApi the node's own API server answers the runner
 */
export async function readAbilities(task: NodeTask, view: NodeView, servesApi: boolean, execution: Execution) {
  const { node, reading, observation } = view;
  const at = execution.clock.now();
  // If the change was taken off this node, its pods may have crashed because of it.
  const isSecondAttempt = execution.journal.entry(node.name)?.wasInDoubt;
  const subject = {
    node,
    facts: factsOf(node, reading),
    steadySince: isSecondAttempt ? at : at - steadySeconds * 1000,
    server: servesApi ? node : undefined,
    runTestPod: concernsPods(task) && canDrain(observation, node.name) ? openTestPods(execution) : undefined,
  };

  const read = async () => {
    const source = await openSource(subject, execution);
    const abilities = listAbilities(source).filter(({ probe }) => servesApi || !probe.needsRoute);
    const tested = await testAbilities(source, abilities);
    const again = tested.filter(({ state, probe }) => state === "fails" || (state === "unknown" && probe.podChecks));
    return [...tested, ...(await testAbilities(source, again))];
  };
  const lacksAnswer = (all: readonly TestedAbility[]) =>
    observation.kubernetes.kind === "read" && all.some(isUnanswered);

  const tested = (await readUntilSure(() => outlastRefusal(read, execution), lacksAnswer, execution)).flat();
  const keys = tested.flatMap(({ key, state }) => (state === "works" ? [key] : []));
  noteUnchecked(
    tested.filter(({ key, state }) => state !== "gone" && !keys.includes(key)),
    execution,
  );
  return { keys, at };
}

const webhookMs = 20_000;

/** Reads again while a webhook may only be restarting. A policy refuses the pod for good, so only the canary waits. */
async function outlastRefusal(read: () => Promise<readonly TestedAbility[]>, { clock, journal, signal }: Execution) {
  const isCanary = !journal.nodes().some(({ verified }) => verified);
  const endsAt = clock.now() + (isCanary ? webhookMs : 0);
  for (;;) {
    const tested = await read();
    const isRefused = tested.findLast(({ probe }) => probe === podStart)?.isByApiServer;
    if (!isRefused || clock.now() >= endsAt) return tested;
    await clock.sleep(sampleMs, signal);
  }
}

/** A test pod names its node and has no controller, so a new scheduler or controller manager can't affect it. */
function concernsPods({ restartsKubernetes, restarts = [] }: NodeTask): boolean {
  return !restartsKubernetes || restarts.some((component) => component === "kube-apiserver" || component === "kubelet");
}

/** If it is known why the test pod didn't run, no answer was lost. */
function isUnanswered({ state, probe, text }: TestedAbility): boolean {
  return state === "unknown" && (probe.podChecks === undefined || (probe === podStart && text === undefined));
}

/** The sentences name no node, so that the report has each only once. */
function noteUnchecked(lacking: readonly TestedAbility[], { progress, cluster }: Execution): void {
  const first = lacking.find(({ probe }) => probe.podChecks);
  if (first === undefined) return;

  const { lockNamespace } = cluster.operations;
  const note =
    first.probe === podStart
      ? `New pods weren't checked on every node, because ${first.text ?? "the test pod doesn't run"}, even without the change.`
      : `The network and DNS of new pods weren't fully checked, because the test pod lacked some of that before the change too. A network policy in the namespace ${lockNamespace} can cause this.`;
  progress.note(note);
}
