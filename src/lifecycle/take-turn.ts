/** One node's turn: observe it, skip it if it is done, pass the gates, do the work. */

import { findKubernetesNode } from "../health/kubernetes-objects.ts";
import { canDrain, isOnlyEtcdDown, isRepair } from "../health/repair.ts";
import { awaitGates } from "./await-gates.ts";
import { uncordon } from "./disrupt-node.ts";
import { type Execution, setState } from "./execution.ts";
import { guardedWrite } from "./guarded-write.ts";
import {
  bootedSystem,
  type NodeTurn,
  type NodeView,
  type NodeWork,
  rebootedSince,
  viewOf,
  type WorkStatus,
} from "./node-work.ts";
import { bootSecondsLeft, observeSettled } from "./observe-settled.ts";
import type { Reason, StepName } from "./operation.ts";
import type { NodeRecord } from "./operation-record.ts";
import { snapshotOnce } from "./take-snapshot.ts";
import { waitUntilBack } from "./wait-for-node.ts";

/** The last gate waits only briefly, because the node is already drained. */
const lastGateSeconds = 60;
/** How long a resumed operation waits for something that is overdue already. */
const resumeSeconds = 60;
/** A window can close while the gates wait. */
const longCheckMs = 2000;
const disruptive: ReadonlySet<StepName> = new Set(["reboot", "reset", "rollback", "shutdown", "upgrade"]);

/** @returns the reason if the operation has to pause instead. @throws UserError that includes the node's state */
export async function takeTurn(
  work: NodeWork,
  execution: Execution,
  reasonToPause: () => Promise<Reason | undefined>,
): Promise<Reason | undefined> {
  const { progress, journal, pace } = execution;
  const { node, disrupts } = work.intent;
  progress.node(node.name, "running");
  const left = journal.previous(node.name);
  const started = left?.step === undefined ? undefined : left;
  const startedAt = pace.now();
  const { view, status } = await checkNode(work, started, execution);
  const reason = status === "pending" && pace.now() - startedAt > longCheckMs ? await reasonToPause() : undefined;
  if (reason !== undefined) return reason;
  const turn = createTurn(work, view, startOf(work, view, status), execution);
  if (status !== "done") await work.run(turn);
  const lastStep = journal.nodes().find(({ name }) => name === node.name)?.step;
  if (status === "done" || lastStep !== "uncordon") await returnToService(await afterOutage(turn, execution));
  const state = status === "done" && started === undefined ? "unchanged" : "done";
  if ((disrupts || execution.intent.repairs?.includes(node.name)) && state === "done") execution.hasDisrupted = true;
  setState(node, state, execution);
  return undefined;
}

/** Work that is done already needs no gate. */
function checkNode(work: NodeWork, started: NodeRecord | undefined, execution: Execution) {
  const { progress, ports, journal, cluster, signal } = execution;
  const { node } = work.intent;
  const assess = async (view: NodeView) => ({ view, status: await work.status(view, ports, { signal }) });
  return progress.step(node.name, "check", async (detail) => {
    const found = await assess(await observeSettled(work.intent, started, execution, detail));
    if (found.status !== "pending") return found;
    const first = found.view.observation;
    const firstNodeSeconds = journal.previous(node.name) === undefined ? 0 : resumeSeconds;
    const waitSeconds = execution.hasDisrupted ? cluster.operations.rebootSeconds : firstNodeSeconds;
    const checked = await awaitGates(execution, node, { first, waitSeconds, detail });
    // The node may have finished while the gates waited.
    return checked === first ? found : assess(viewOf(node.name, checked, started));
  });
}

type Start = Omit<NodeRecord, "name" | "state">;

/** The recorded start is the only proof that a node has rebooted. It stays, unless the reboot didn't do the work. */
function startOf({ image, intent: { node } }: NodeWork, view: NodeView, status: WorkStatus): Start {
  const isNewAttempt = view.started?.bootTime === undefined || (status === "pending" && rebootedSince(view));
  if (!isNewAttempt || view.reading.kind !== "read") return {};
  const { facts } = view.reading;
  const known = findKubernetesNode({ node, reading: view.reading }, view.observation.kubernetes);
  return {
    bootTime: facts.bootTime,
    ran: bootedSystem(facts),
    // A failure has to name a cordon that an earlier attempt left.
    steps: known?.cordon && known.unschedulable ? ["cordon"] : [],
    disruptedAt: undefined,
    ...(image && { image }),
  };
}

function createTurn(work: NodeWork, view: NodeView, start: Start, execution: Execution): NodeTurn {
  const { id, cluster, ports, progress, journal, ownPod, pace, signal } = execution;
  const { node } = work.intent;
  const { name } = node;
  const { observation, reading } = view;
  const repairs = isRepair(observation, name, execution.intent);
  let unwritten = start;
  return {
    ...view,
    node,
    work: repairs && !canDrain(observation, name) ? { ...work, intent: { ...work.intent, drains: false } } : work,
    pace,
    ports,
    limits: cluster.operations,
    operation: id,
    kubernetesName: findKubernetesNode({ node, reading }, observation.kubernetes)?.name,
    ownPod,
    signal,
    step: (step, run) => progress.step(name, step, run),
    write: (step, run) => {
      const time = disruptive.has(step) && { disruptedAt: pace.now() };
      return guardedWrite(execution, { ...unwritten, ...time, name, step }, (detail) => {
        unwritten = {};
        return run(detail);
      });
    },
    holdLock: () => journal.hold({ signal }),
    skip: (step, detail) => progress.skip(name, step, detail),
    gate: () =>
      progress.step(name, "check", (detail) => awaitGates(execution, node, { waitSeconds: lastGateSeconds, detail })),
    snapshot: async () => {
      if (repairs && isOnlyEtcdDown(observation)) return progress.skip(undefined, "snapshot", "etcd is down");
      if (node.role === "controlplane") await snapshotOnce(observation, execution);
    },
  };
}

/** A repair that has brought the Kubernetes API back acquires the lock, and can now see the node's cordon. */
async function afterOutage(turn: NodeTurn, execution: Execution): Promise<NodeTurn> {
  const { node, observation, work } = turn;
  if (observation.kubernetes.kind === "read" || !isRepair(observation, node.name, execution.intent)) return turn;

  await execution.journal.open(execution);
  return createTurn(work, await observeSettled(work.intent, undefined, execution, () => undefined), {}, execution);
}

/** An interrupted operation, this one or an earlier one, may have left the node cordoned or booting. */
async function returnToService(turn: NodeTurn): Promise<void> {
  const { observation, reading, started, work, limits } = turn;
  const { node, staysAway } = work.intent;
  const isCordoned = findKubernetesNode({ node, reading }, observation.kubernetes)?.cordon !== undefined;
  if (!isCordoned && started?.disruptedAt === undefined) return;
  if (staysAway !== true || reading.kind === "read") {
    const seconds = Math.max(resumeSeconds, bootSecondsLeft(started, limits, turn.pace.now()));
    await turn.step("wait", (detail) => waitUntilBack(turn, { seconds, detail }));
  }
  if (isCordoned) await uncordon(turn);
}
