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
import { findSymptoms } from "../../../health/node-conditions.ts";
import { apps, resources } from "../../../health/node-probes/pods.ts";
import { parseProbeTargets } from "../../../health/node-probes/probe-node.ts";
import { isRevertOf } from "../../rules/rollout-scope.ts";
import { hasRecordedCordon, hasSentComponent, mayHaveRebooted } from "../../state/node-attempt.ts";
import { type NodeEvent, newEntry, transition } from "../../state/node-lifecycle.ts";
import {
  type Baseline,
  type Carryover,
  emptyCarryover,
  hasUnverifiedChange,
  isSameHash,
  type NodeRecord,
  type OperationRecord,
  unverifiedBaseline,
  workOf,
} from "../../state/operation-record.ts";
import { stateOf } from "../../state/operation-status.ts";
import { bindParts } from "./bind-plan.ts";
import { revertsPart } from "./compare-digests.ts";
import { type ExecutablePlan, type Inheritance, kubernetesVersionsOf } from "./executable-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";
import { findAcceptedUnhealthyNodes } from "./plan-repair.ts";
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
  { previous: resumed }: OperationSpec,
  { found, ...context }: TakeoverContext & { readonly found: OperationRecord | undefined },
): ExecutablePlan {
  if (resumed !== undefined) {
    const { nodesToRevert, replacedNodes, carryover } = resumed;
    return { ...plan, nodesToRevert, replacedNodes, carryover };
  }
  if (found === undefined) return plan;

  const inheritance = inheritFrom(found, plan, context);
  // A revert skips some waits, so the approval must cover which nodes count as reverted.
  const reverted = inheritance.nodesToRevert.toSorted().join();
  const prepared = reverted === "" ? plan.prepared : bindParts(plan.prepared, [[revertsPart, reverted]]);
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
 * For example, a sysctl on m01 makes Ceph unhealthy, and the sync pauses. With a new baseline, the next sync would
 * treat that as an existing problem, and apply the sysctl to m02. With the old baseline, it waits for Ceph.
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
 * For example, Ceph has been unhealthy since the change of m02. Any other config for m02 may be the fix, if it needs no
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

function hasSameDesiredConfig(name: string, found: OperationRecord, { digest }: ExecutablePlan["prepared"]): boolean {
  return isSameHash(found.digestParts[`desired/${name}`], digest.parts[`desired/${name}`]);
}

/**
 * Returns a new journal entry for each node that the old operation changed but didn't verify.
 *
 * Two kinds of unhealthy node aren't inherited: one outside the plan, which the gates deal with, and one that the
 * command accepts with `--allow unhealthy-nodes`.
 */
function inheritNodes(plan: ExecutablePlan, found: OperationRecord): readonly NodeRecord[] {
  const accepted = findAcceptedUnhealthyNodes(plan);
  const verifiable = new Set([...plan.intent.nodes.map(({ node }) => node.name), ...findVerifiableNodes(plan)]);

  return found.nodes.flatMap((entry) => {
    const { name } = entry;
    const before = unverifiedBaseline(entry);
    if (before === undefined || accepted.includes(name) || !verifiable.has(name)) return [];

    const event = toInheritEvent(name, inheritBaseline(entry, before, plan, found), plan);
    return transition(newEntry(name, workOf(plan.rounds)), event);
  });
}

/**
 * Builds the `inherit` event for a node. The node's probes are deferred until the failed change is reverted on all
 * nodes, unless the node's own revert is the only step.
 *
 * For example, m02 has lost its pod network, and only recovers when m01 has its previous MTU too.
 */
function toInheritEvent(name: string, before: Baseline, plan: ExecutablePlan): NodeEvent {
  if (!plan.nodesToRevert?.length || isSingleRevertStep(name, plan)) return { kind: "inherit", before };

  // `mustLead` would test the new version of a controller, which the revert removes.
  const duringRevert = { ...before, probeTargets: undefined, mustLead: undefined };
  return { kind: "inherit", before: duringRevert, deferredBaseline: { ...before, mustLead: undefined } };
}

/** Checks whether the whole plan is one step, which reverts this node. */
function isSingleRevertStep(name: string, plan: ExecutablePlan): boolean {
  const { nodesToRevert = [], rounds = [] } = plan;
  const revertRounds = rounds.filter((round) => round.isRevert);
  // A Kubernetes round has one step for each component.
  const hasOneStep = revertRounds.length <= 1 && revertRounds[0]?.kind !== "kubernetes";
  const isOnlyNode = nodesToRevert.every((one) => one === name);
  return isOnlyNode && hasOneStep && onlyReverts(plan);
}

/**
 * Returns the baseline with the probes that the node must still pass. For example, a Talos release left m02 short of
 * memory:
 * - If the next push only sets a sysctl, m02 keeps the release and must pass all its probes. Otherwise, the bad release
 *   would count as verified, and be installed on m03.
 * - If the push only reverts the release, m02 skips the probes `apps` and `resources`, because an unrelated app failure
 *   must not block the revert.
 * - If the push replaces a failed Kubernetes release, m02 skips all old probes. Components change one at a time, so m02
 *   would otherwise fail after the first component, before the fix is applied.
 */
function inheritBaseline(entry: NodeRecord, before: Baseline, plan: ExecutablePlan, found: OperationRecord): Baseline {
  if (before.probeTargets === undefined) return before;

  const hasRebooted = before.probeTargets.hasRebooted || mayHaveRebooted(entry);
  const probeTargets = { ...before.probeTargets, hasRebooted };
  const isReverted = plan.nodesToRevert?.includes(entry.name);
  if (isReverted && onlyReverts(plan)) {
    const required = parseProbeTargets(probeTargets.keys).filter(({ probe }) => probe !== apps && probe !== resources);
    return { ...before, probeTargets: { ...probeTargets, keys: required.map(({ key }) => key) } };
  }
  if (!isReverted && hasWork(entry.name, plan) && getsOtherKubernetes(entry, plan, found)) {
    return { ...before, probeTargets: undefined, mustLead: undefined };
  }
  return { ...before, probeTargets };
}

/** Checks whether all of the plan's work is a revert. Any other work could spread part of the failed change. */
function onlyReverts({ rollouts = [], rounds, nodesToRevert = [] }: ExecutablePlan): boolean {
  // A sync has one rollout for each round, and `isRevertOf` takes the first of `rounds` as the current round.
  return rollouts.every(({ tasks }, index) =>
    tasks.every(
      ({ intent, unchanged }) =>
        unchanged || isRevertOf(intent.node.name, { nodesToRevert, rounds: rounds?.slice(index) }),
    ),
  );
}

function hasWork(name: string, { rollouts = [] }: ExecutablePlan): boolean {
  return rollouts.some(({ tasks }) => tasks.some(({ intent, unchanged }) => intent.node.name === name && !unchanged));
}

/** Checks whether the node's unverified change is a Kubernetes version that the plan no longer wants. */
function getsOtherKubernetes(entry: NodeRecord, { prepared, rounds = [] }: ExecutablePlan, found: OperationRecord) {
  if (hasSameDesiredConfig(entry.name, found, prepared) || !hasSentComponent(entry)) return false;

  const [failedVersion] = kubernetesVersionsOf(found.rounds);
  const wanted = kubernetesVersionsOf(rounds);
  // `upgrade-k8s` has no rounds, so its version is unknown, and any other desired state counts.
  return failedVersion === undefined || (wanted.length > 0 && !wanted.includes(failedVersion));
}

/**
 * Names the nodes that the operation can verify even if its plan doesn't change them: the healthy ones.
 *
 * An operation without a rollout, such as `restore`, can verify none.
 */
function findVerifiableNodes({ rollouts, prepared: { observation } }: ExecutablePlan): ReadonlySet<string> {
  const healthy = observation.nodes.filter((observed) => findSymptoms(observed, observation.kubernetes).length === 0);
  return new Set(rollouts === undefined ? [] : healthy.map(({ node }) => node.name));
}
