/**
 * A new operation that finds the journal of an unfinished operation *takes over*: its own journal replaces the old one.
 * `inheritFrom` decides what survives. In contrast, `continue` resumes the old operation with its whole journal.
 *
 * For example, a run is killed right after it applied a config to m02, and Alice then runs `reboot m03`. The new
 * operation inherits the baseline of m02, and verifies m02 before it touches m03.
 */

import type { Cluster } from "../../../desired/cluster/cluster.ts";
import type { ChangedValues } from "../../../diff/changed-values.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import { hasRecordedCordon, listRemovedMembers } from "../../state/node-attempt.ts";
import {
  type Carryover,
  emptyCarryover,
  hasUnverifiedChange,
  type OperationRecord,
} from "../../state/operation-record.ts";
import { stateOf } from "../../state/operation-status.ts";
import { bindParts } from "./bind-plan.ts";
import { revertsPart } from "./compare-digests.ts";
import type { ExecutablePlan, Inheritance, PlanInputs } from "./executable-plan.ts";
import { hasSameDesiredConfig, inheritNodes } from "./inherit-nodes.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";
import { failedChangeOf, findReverts } from "./plan-revert.ts";

interface TakeoverContext {
  readonly cluster: Pick<Cluster, "checks">;
  /**
   * The hashes of `Inheritance.failedChange`, unless a pull request could use a comparison with them to guess a secret.
   */
  readonly failedValues: ChangedValues | undefined;
  /** The new operation is an automatic sync. */
  readonly isUnattended: boolean | undefined;
}

/** Adds the inheritance to a plan, so that the gates can describe it. A resumed operation has it in its own journal. */
export function withTakeover(
  plan: ExecutablePlan,
  { previous: resumed, cluster }: OperationSpec,
  { found, failedValues }: PlanInputs,
  { isUnattended }: PreparePorts,
): ExecutablePlan {
  if (resumed !== undefined) {
    const { nodesToRevert, replacedNodes, carryover } = resumed;
    return { ...plan, nodesToRevert, replacedNodes, carryover };
  }
  if (found === undefined) return plan;

  const inheritance = inheritFrom(found, plan, { cluster, failedValues, isUnattended });
  // The reverts affect the order of the nodes and their waits.
  const reverts = inheritance.nodesToRevert.toSorted().join();
  const prepared = reverts === "" ? plan.prepared : bindParts(plan.prepared, [[revertsPart, reverts]]);
  return { ...plan, ...inheritance, prepared };
}

/** Returns everything that a new operation inherits from the unfinished operation that it has found. It is pure. */
export function inheritFrom(found: OperationRecord, plan: ExecutablePlan, context: TakeoverContext): Inheritance {
  const nodesToRevert = findReverts(plan, found, context.failedValues);
  // After a user has discarded the operation, its earlier attempts no longer count against a new change.
  const { formerPodHosts, inconclusiveAttempts } = found.status.kind === "discarded" ? emptyCarryover : found.carryover;

  return {
    nodesToRevert,
    replacedNodes: findReplacedNodes(plan, nodesToRevert, found),
    unverifiedNodes: inheritNodes({ ...plan, nodesToRevert }, found),
    failedChange: failedChangeOf(found),
    carryover: {
      checkBaseline: inheritCheckBaseline(found, context),
      evictedApps: inheritApps(found, nodesToRevert.length > 0, context),
      formerPodHosts,
      removedMembers: listRemovedMembers(found),
      inconclusiveAttempts,
      // `withJobs` drops these Jobs with a warning if the new operation is unable to run them.
      afterJobsDue: found.carryover.afterJobsDue,
      runningHook: found.carryover.runningHook,
    },
  };
}

/**
 * Returns the evicted apps that the new operation waits for before it drains another node.
 *
 * An app is overdue once an operation has paused for it.
 * If the old operation was aborted or interrupted before this command, don't wait for the overdue apps again. An
 * automatic sync still waits. A revert marks all apps as overdue, so that it only waits for them after it has finished.
 */
function inheritApps(found: OperationRecord, isRevert: boolean, { isUnattended }: TakeoverContext) {
  const skipsOverdue = !isUnattended && (found.status.kind === "discarded" || stateOf(found) === "cancelled");
  const awaited = found.carryover.evictedApps.filter(({ isOverdue }) => !(isOverdue && skipsOverdue));
  return isRevert ? awaited.map((app) => ({ ...app, isOverdue: true })) : awaited;
}

/**
 * Returns the old operation's check baseline if its unverified changes may have broken a check.
 *
 * For example, a sysctl on m01 makes a check fail, and the sync pauses. With a new baseline, the next sync would
 * treat that as an existing problem, and apply the sysctl to m02. With the old baseline, it waits for the check.
 *
 * A change that drains nodes can't spread in this way, because it waits for every failing check. It only needs the old
 * baseline if a check has `onFailure: revert`, which compares with the baseline to blame the change.
 */
function inheritCheckBaseline(found: OperationRecord, { cluster }: TakeoverContext): Carryover["checkBaseline"] {
  const canBlame = cluster.checks.some(({ onFailure }) => onFailure === "revert");
  const isNeeded = found.nodes.filter(hasUnverifiedChange).some((entry) => canBlame || !hasRecordedCordon(entry));
  return isNeeded ? found.carryover.checkBaseline : { kind: "not-recorded" };
}

/**
 * Names the nodes whose unverified change the plan replaces.
 *
 * For example, a check has failed since the change of m02. Any other config for m02 may be the fix, if it needs no
 * reboot. Work with a reboot counts only if it is the revert.
 */
function findReplacedNodes({ intent, prepared }: ExecutablePlan, reverts: readonly string[], found: OperationRecord) {
  const unverified = new Set(found.nodes.filter(hasUnverifiedChange).map(({ name }) => name));
  const onlyAppliesConfigs = intent.traits.appliesConfig && !prepared.taskKinds?.includes("kubernetes");
  const changing = new Set(prepared.nodes.flatMap(({ node, unchanged }) => (unchanged ? [] : node.name)));

  const getsAnotherChange = ({ node: { name }, disrupts }: NodeIntent) => {
    if (reverts.includes(name)) return true;

    if (!onlyAppliesConfigs || disrupts || !changing.has(name)) return false;

    // The same config counts too if the unfinished operation was already applying it as the fix.
    return !hasSameDesiredConfig(name, found, prepared) || found.replacedNodes.includes(name);
  };
  return intent.nodes
    .filter((planned) => unverified.has(planned.node.name) && getsAnotherChange(planned))
    .map(({ node }) => node.name);
}
