/** Gives a node's work its steps, writes, gates and verification. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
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
  type Verification,
} from "../../execution/node-task.ts";
import type { Detail } from "../../execution/record-progress.ts";
import { isRevertOf } from "../../rules/board.ts";
import { judgeGates } from "../../rules/judge-gates.ts";
import type { StepName } from "../../state/operation.ts";
import { baselineOf, hasStarted, type NodeRecord } from "../../state/operation-record.ts";
import type { TaskStatus } from "../../state/planned-task.ts";
import { snapshotOnce } from "../../steps/take-snapshot.ts";
import { verifyNode } from "../../steps/verify-config.ts";
import { watchLeaders } from "../../steps/verify-leader.ts";
import { watchNewPods } from "../../steps/verify-new-pods.ts";
import { completeAbilities } from "./read-abilities.ts";
import { noteReadyApps } from "./track-apps.ts";
import { watchInService } from "./watch-in-service.ts";

const disruptive: ReadonlySet<StepName> = new Set(["reboot", "reset", "rollback", "shutdown", "upgrade"]);

type Start = Omit<NodeRecord, "name" | "phase">;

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
    lastSave: facts.lastSave,
    // A failure has to name a cordon that an earlier attempt left.
    steps: known?.cordon && known.unschedulable ? ["cordon"] : [],
    disruptedAt: undefined,
  };
  if (image) return { ...start, image };

  // A resumed sync can apply a config in the round that has upgraded the node. The upgrade stays if the config is reverted.
  return hasStarted(view.started, "install", "upgrade") ? { ...start, changedEarlier: true } : start;
}

interface ContextOptions {
  /** It is stored with the first write. */
  readonly start?: Start;
  /** The result of `needsWatch`. */
  readonly isWatched?: boolean;
  readonly awaitCordons?: NodeContext["awaitCordons"];
  readonly endPreparation?: NodeContext["endPreparation"];
}

/** Creates the node context. */
export function createNodeContext(
  task: NodeTask,
  view: NodeView,
  {
    start = {},
    isWatched = true,
    awaitCordons = async () => undefined,
    endPreparation = () => undefined,
  }: ContextOptions,
  execution: Execution,
): NodeContext {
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
    before: baselineOf(journal.entry(name)),
    noteTry: (revertsAt) => {
      const phase = journal.entry(name)?.phase;
      if (phase?.kind === "changing") journal.note(name, { phase: { ...phase, revertsAt } });
    },
    completeBaseline: () => completeAbilities(view, execution),
    whyCordoned: watchNewPods(view, execution),
    isPublished: execution.isPublished,
    isVerifying: () => verifying !== undefined,
    verify: (options) => {
      verifying ??= verifyChange(context, options, isWatched, execution);
      return verifying;
    },
    holdLock: () => journal.hold({ signal }),
    skip: (step, detail) => progress.skip(name, step, detail),
    gate: (seconds = cluster.operations.rebootSeconds) =>
      progress.step(name, "check", (detail) => awaitNodeGates(view, execution, seconds, detail)),
    endPreparation,
    noteApps: () => noteReadyApps(context, execution),
    awaitCordons,
    snapshot: async () => {
      if (repairs && isOnlyEtcdDown(observation)) return progress.skip(undefined, "snapshot", "etcd is down");
      if (node.role === "controlplane") await snapshotOnce(observation, execution);
    },
  };
  return context;
}

function verifyChange(
  context: NodeContext,
  options: Verification | undefined,
  isWatched: boolean,
  execution: Execution,
) {
  const { node, limits } = context;
  // The journal also has what was added after the drain.
  const before = baselineOf(execution.journal.entry(node.name));
  const findNonLeaders = watchLeaders(node, before, execution);
  const stabilizationSeconds = isWatched ? limits.stabilizationSeconds : 0;
  return verifyNode(
    { ...context, limits: { ...limits, stabilizationSeconds } },
    { ...options, findNonLeaders, findLosses: watchInService(context, before, execution) },
  );
}

function awaitNodeGates({ node, started }: NodeView, execution: Execution, seconds: number, detail: Detail) {
  const { observer, intent, cluster, underWay, journal } = execution;
  const judge = (observation: ClusterObservation) =>
    judgeGates(node, {
      cluster: observation,
      intent,
      settings: cluster.operations,
      underWay: [...underWay],
      formerHosts: journal.current().formerHosts,
      entries: [started, journal.entry(node.name)],
      isRevert: isRevertOf(node.name, journal.current()),
    });
  return awaitGates(judge, execution, { seconds, detail, observe: () => observer.around([node]) });
}
