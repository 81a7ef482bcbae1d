import { findSymptoms } from "../../../health/node-conditions.ts";
import { apps, resources } from "../../../health/node-probes/pods.ts";
import { parseProbeTargets } from "../../../health/node-probes/probe-node.ts";
import { isRevertOf } from "../../rules/rollout-scope.ts";
import { hasSentComponent, mayHaveRebooted } from "../../state/node-attempt.ts";
import { type NodeEvent, newEntry, transition } from "../../state/node-lifecycle.ts";
import {
  type Baseline,
  isSameHash,
  type NodeRecord,
  type OperationRecord,
  unverifiedBaseline,
  workOf,
} from "../../state/operation-record.ts";
import { changingTasks, type ExecutablePlan, kubernetesVersionsOf } from "./executable-plan.ts";
import { findAcceptedUnhealthyNodes } from "./plan-repair.ts";

/**
 * Returns a new journal entry for each node that the old operation changed but didn't verify.
 *
 * Two kinds of unhealthy node aren't inherited: one outside the plan, which the gates deal with, and one that the
 * command accepts with `--allow unhealthy-nodes`.
 */
export function inheritNodes(plan: ExecutablePlan, found: OperationRecord): readonly NodeRecord[] {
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
 * Names the nodes that the operation can verify even if its plan doesn't change them: the healthy ones.
 *
 * An operation without a rollout, such as `restore`, can verify none.
 */
function findVerifiableNodes({ rollouts, prepared: { observation } }: ExecutablePlan): ReadonlySet<string> {
  const healthy = observation.nodes.filter((observed) => findSymptoms(observed, observation.kubernetes).length === 0);
  return new Set(rollouts === undefined ? [] : healthy.map(({ node }) => node.name));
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
  return isOnlyNode && hasOneStep && isWholePlanRevert(plan);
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
  if (isReverted && isWholePlanRevert(plan)) {
    const required = parseProbeTargets(probeTargets.keys).filter(({ probe }) => probe !== apps && probe !== resources);
    return { ...before, probeTargets: { ...probeTargets, keys: required.map(({ key }) => key) } };
  }
  const hasWork = changingTasks(plan).some(({ intent }) => intent.node.name === entry.name);
  if (!isReverted && hasWork && getsOtherKubernetes(entry, plan, found)) {
    return { ...before, probeTargets: undefined, mustLead: undefined };
  }
  return { ...before, probeTargets };
}

/** Checks whether all of the plan's work is a revert. Any other work could spread part of the failed change. */
function isWholePlanRevert({ rollouts = [], rounds, nodesToRevert = [] }: ExecutablePlan): boolean {
  // A sync has one rollout for each round, and `isRevertOf` takes the first of `rounds` as the current round.
  return rollouts.every(({ tasks }, index) =>
    tasks.every(
      ({ intent, unchanged }) =>
        unchanged || isRevertOf(intent.node.name, { nodesToRevert, rounds: rounds?.slice(index) }),
    ),
  );
}

/** Checks whether the node's unverified change is a Kubernetes version that the plan no longer wants. */
function getsOtherKubernetes(entry: NodeRecord, { prepared, rounds = [] }: ExecutablePlan, found: OperationRecord) {
  if (hasSameDesiredConfig(entry.name, found, prepared) || !hasSentComponent(entry)) return false;

  const [failedVersion] = kubernetesVersionsOf(found.rounds);
  const wanted = kubernetesVersionsOf(rounds);
  // `upgrade-k8s` has no rounds, so its version is unknown, and any other desired state counts.
  return failedVersion === undefined || (wanted.length > 0 && !wanted.includes(failedVersion));
}

/** Checks whether the plan has the same desired config for the node as the unfinished operation. */
export function hasSameDesiredConfig(
  name: string,
  found: OperationRecord,
  { digest }: ExecutablePlan["prepared"],
): boolean {
  return isSameHash(found.digestParts[`desired/${name}`], digest.parts[`desired/${name}`]);
}
