/** Gives a node's work its steps, writes, gates and verification. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { canDrain, isOnlyEtcdDown, isRepair } from "../../../health/repair.ts";
import { awaitGates } from "../../execution/await-gates.ts";
import type { Execution } from "../../execution/execution.ts";
import { guardedWrite } from "../../execution/guarded-write.ts";
import {
  bootedSystem,
  type NodeContext,
  type NodeTask,
  type NodeView,
  rebootedSince,
  type TaskStatus,
} from "../../execution/node-task.ts";
import type { StepName } from "../../state/operation.ts";
import type { NodeRecord } from "../../state/operation-record.ts";
import { snapshotOnce } from "../../steps/take-snapshot.ts";
import { verifyNode } from "../../steps/verify-config.ts";

/** The last gate waits only briefly, because the node is already drained. */
const lastGateSeconds = 60;
const disruptive: ReadonlySet<StepName> = new Set(["reboot", "reset", "rollback", "shutdown", "upgrade"]);

type Start = Omit<NodeRecord, "name" | "state">;

/**
 * Returns what the journal records about a node before its first step.
 *
 * The recorded start is the only proof that a node has rebooted. It stays, unless the reboot didn't do the work.
 */
export function startOf({ image, intent: { node } }: NodeTask, view: NodeView, status: TaskStatus): Start {
  const isNewAttempt = view.started?.bootTime === undefined || (status === "pending" && rebootedSince(view));
  if (!isNewAttempt || view.reading.kind !== "read") return {};

  const { facts } = view.reading;
  const known = findKubernetesNode({ node, reading: view.reading }, view.observation.kubernetes);
  const start: Start = {
    bootTime: facts.bootTime,
    ran: bootedSystem(facts),
    // A failure has to name a cordon that an earlier attempt left.
    steps: known?.cordon && known.unschedulable ? ["cordon"] : [],
    disruptedAt: undefined,
  };
  return image ? { ...start, image } : start;
}

/** Creates the node context. `start` is stored with its first write. */
export function createNodeContext(task: NodeTask, view: NodeView, start: Start, execution: Execution): NodeContext {
  const { id, cluster, ports, progress, journal, runnerPod, clock, signal } = execution;
  const { node } = task.intent;
  const { name } = node;
  const { observation, reading } = view;
  const repairs = isRepair(observation, name, execution.intent);
  const skipsDrain = repairs && !canDrain(observation, name);
  let unwritten = start;
  let verifying: Promise<void> | undefined;

  const context: NodeContext = {
    ...view,
    node,
    task: skipsDrain ? { ...task, intent: { ...task.intent, drains: false } } : task,
    clock,
    ports,
    limits: cluster.operations,
    operation: id,
    kubernetesName: findKubernetesNode({ node, reading }, observation.kubernetes)?.name,
    runnerPod,
    drain: execution.intent.consents.drain,
    signal,
    step: (step, run) => progress.step(name, step, run),
    write: (step, run) => {
      const entry = { ...unwritten };
      if (disruptive.has(step)) entry.disruptedAt = clock.now();

      return guardedWrite(execution, { ...entry, name, step }, (detail) => {
        unwritten = {};
        return run(detail);
      });
    },
    before: journal.entry(name)?.before,
    note: (change) => journal.note(name, change),
    verify: (options) => {
      verifying ??= verifyNode(context, options);
      return verifying;
    },
    holdLock: () => journal.hold({ signal }),
    skip: (step, detail) => progress.skip(name, step, detail),
    gate: () =>
      progress.step(name, "check", (detail) => awaitGates(execution, node, { waitSeconds: lastGateSeconds, detail })),
    awaitCordons: () => execution.batch.meet(node, "cordoned"),
    snapshot: async () => {
      if (repairs && isOnlyEtcdDown(observation)) return progress.skip(undefined, "snapshot", "etcd is down");
      if (node.role === "controlplane") await snapshotOnce(observation, execution);
    },
  };
  return context;
}
