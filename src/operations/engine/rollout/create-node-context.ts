/** Creates the context through which a task accesses its steps, writes, gates and verification. */

import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { canDrain, isRepair, isSoleMemberDown } from "../../../health/repair.ts";
import { awaitGates } from "../../execution/await-gates.ts";
import { createStepContext } from "../../execution/create-step-context.ts";
import { createStorageGuard } from "../../execution/create-storage-guard.ts";
import type { Execution } from "../../execution/execution.ts";
import {
  type NodeContext,
  type NodeTask,
  type NodeView,
  rebootedSince,
  type Verification,
} from "../../execution/node-task.ts";
import { showAnyWait } from "../../execution/show-any-wait.ts";
import { hasOurCordon } from "../../rules/rollout-scope.ts";
import { bootedSystem } from "../../state/booted-system.ts";
import type { Write } from "../../state/node-lifecycle.ts";
import { baselineOf } from "../../state/operation-record.ts";
import type { TaskStatus } from "../../state/planned-task.ts";
import { cordonAndDrain } from "../../steps/cordon-and-drain.ts";
import { pullOne } from "../../steps/pull-first.ts";
import { snapshotOnce } from "../../steps/take-snapshot.ts";
import { verifyNode } from "../../steps/verify-config.ts";
import { watchLeaders } from "../../steps/verify-leader.ts";
import { watchNewPods } from "../../steps/verify-new-pods.ts";
import { completeProbeBaseline } from "./read-probe-baseline.ts";
import { noteReadyApps } from "./track-apps.ts";
import { watchInService } from "./watch-in-service.ts";

/**
 * Returns the node's starting state for the journal, or undefined to keep the recorded state.
 *
 * The recorded boot time is the only proof that a node has rebooted. It is only replaced if the node has rebooted and
 * its task is still pending.
 */
export function startOf({ image }: NodeTask, view: NodeView, status: TaskStatus): Write["first"] {
  const isNewAttempt = view.entry?.attempt?.start === undefined || (status === "pending" && rebootedSince(view));
  if (!isNewAttempt || view.reading.kind !== "read") return undefined;

  const { facts } = view.reading;
  return {
    start: { bootTime: facts.bootTime, system: bootedSystem(facts), lastSave: facts.lastSave },
    image: image || undefined,
    // Record a cordon from an earlier attempt too, so that a failure report mentions it.
    cordon: hasOurCordon(view, view.observation) ? "set" : "none",
  };
}

interface ContextOptions {
  readonly awaitCordons?: () => Promise<void>;
  /** The node's starting state, from `startOf`. */
  readonly first?: Write["first"];
  /** Whether the node must stay healthy for the stabilization time. See `needsWatch`. */
  readonly isWatched?: boolean;
  /** Throws if the decision to start the node is too old. */
  readonly requireFreshDecision?: () => void;
}

/** Creates the context in which a task runs. */
export function createNodeContext(
  task: NodeTask,
  view: NodeView,
  options: ContextOptions,
  execution: Execution,
): NodeContext {
  const { first, isWatched = true, awaitCordons, requireFreshDecision } = options;
  const { cluster, intent, progress, journal } = execution;
  const { node } = task.intent;
  const { name } = node;
  const { observation } = view;
  const isRepairing = isRepair(observation, name, intent);
  const drains = task.intent.drains && (!isRepairing || canDrain(observation, name));

  const context: NodeContext = {
    ...view,
    ...createStepContext(node, execution, first),
    task: { ...task, intent: { ...task.intent, drains } },
    kubernetesName: findKubernetesNode(view, observation.kubernetes)?.name,
    before: baselineOf(journal.entry(name)),
    whyCordoned: watchNewPods(view, execution),
    verify: (verification) => verifyChange(context, verification, isWatched, execution),
    gate: (seconds = cluster.operations.rebootSeconds) =>
      context.step("check", (detail) => awaitGates(view, execution, seconds, detail)),
    endPreparation: async () => {
      requireFreshDecision?.();
      if (task.intent.disrupts) await noteReadyApps(context, execution);
    },
    storage: createStorageGuard(task, view, execution),
    cordonAndDrain: async () => {
      await cordonAndDrain(context, execution, awaitCordons);
      await completeProbeBaseline(view, execution);
    },
    pullAhead: async (image) => {
      // An unhealthy node may be unable to pull, and the upgrade may be what repairs it.
      if (!isRepairing) await showAnyWait(progress, (detail) => pullOne({ node, image }, execution, detail));
    },
    snapshot: async () => {
      if (isRepairing && isSoleMemberDown(observation)) return progress.skip(undefined, "snapshot", "etcd is down");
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
  // Read the baseline from the journal, because `completeProbeBaseline` may have extended it after the drain.
  const before = baselineOf(execution.journal.entry(node.name));
  const findNonLeaders = watchLeaders(node, before, execution);
  const stabilizationSeconds = isWatched ? limits.stabilizationSeconds : 0;
  return verifyNode(
    { ...context, limits: { ...limits, stabilizationSeconds } },
    { ...options, findNonLeaders, findRegressions: watchInService(context, before, execution) },
  );
}
