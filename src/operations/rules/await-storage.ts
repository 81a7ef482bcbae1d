/**
 * Decides which repairs wait for the storage checks.
 *
 * A repair skips the checks, because it may be what fixes them. But an unhealthy node can still have working replicas.
 * For example, a Talos bug makes m01 and m02 report that they aren't ready. The repair of m01 starts at once, and m02
 * then waits until the replicas of m01 are rebuilt.
 *
 * A node that can't be drained doesn't wait either. The plan decides both exemptions, and an observation can only end
 * them: it can't tell a dead kubelet from one that restarts, and the node may have a volume's last replica.
 */

import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { canDrain, isAutomaticRevertOf } from "../../health/repair.ts";
import type { Wait } from "./rollout.ts";
import {
  type ClusterAndActions,
  isFixOf,
  isRevertOf,
  type RolloutJournal,
  type RolloutNode,
  type RolloutScope,
} from "./rollout-scope.ts";

/** The prefix of the digest parts that each name a repair whose node couldn't be drained when it was planned. */
export const undrainablePrefix = "undrainable/";

/** The prefix of the digest parts that each name a repair that was planned to wait for the storage. */
export const storageWaitPrefix = "storage-wait/";

/**
 * Checks whether a planned repair has to wait for the storage checks before it reboots its node. The Git revert of an
 * unverified change counts as a repair, because it skips the checks for the same reason.
 */
export function awaitsStorage({ name, task }: RolloutNode, scope: RolloutScope<ClusterAndActions>): boolean {
  const { plan, journal, state } = scope;
  const isRepair = plan.intent.repairs?.includes(name) || isFixOf(name, journal);
  const reboots = task?.intent.disrupts && !task.unchanged;
  if (!plan.checksStorage || !isRepair || !reboots || isAutomaticRevertOf(name, plan.intent)) return false;

  return !staysUndrainable(name, journal, state.cluster) && isLaterRepair(name, journal);
}

/** Checks that the node couldn't be drained when its repair was planned, and still can't. */
export function staysUndrainable(
  name: string,
  { digestParts }: Pick<RolloutJournal, "digestParts">,
  cluster: ClusterObservation,
): boolean {
  return `${undrainablePrefix}${name}` in digestParts && !canDrain(cluster, name);
}

/** Drops the exemption of each node that can be drained again, so that its next failure doesn't count as permanent. */
export function withoutRecovered(parts: RolloutJournal["digestParts"], cluster: ClusterObservation) {
  const hasRecovered = (part: string) =>
    part.startsWith(undrainablePrefix) && canDrain(cluster, part.slice(undrainablePrefix.length));
  return Object.fromEntries(Object.entries(parts).filter(([part]) => !hasRecovered(part)));
}

/**
 * Returns a wait if a node that has to wait for the storage would reboot without a drain at the moment.
 * The storage's disruption budgets only protect a node's replicas during a drain.
 */
export function waitsForDrain(node: RolloutNode, scope: RolloutScope): readonly Wait[] {
  const { name } = node;
  const { plan, state } = scope;
  if (plan.intent.consents.drain?.skip || !wouldLoseDrain(node, scope)) return [];

  const cause = state.cluster.kubernetes.kind === "read" ? `the kubelet of ${name}` : "the Kubernetes API";
  const message = `Cannot drain ${name}, because ${cause} is unavailable`;
  const hint = `If ${cause} stays down, run \`<command>\` for a new plan, which reboots ${name} without a drain and without waiting for the storage, at the risk of losing data.`;
  return [{ obstacle: "no_answer", message, hint }];
}

function wouldLoseDrain(node: RolloutNode, scope: RolloutScope): boolean {
  const { plan, state, journal } = scope;
  if (awaitsStorage(node, scope)) return !canDrain(state.cluster, node.name);

  // A revert tolerates an unhealthy node and still drains it, but that requires its Node.
  const { kubernetes } = state.cluster;
  const lacksNode = kubernetes.kind === "read" && findKubernetesNode(node.observed, kubernetes) === undefined;
  const reboots = node.task?.intent.disrupts && !node.task.unchanged;
  // If the Node stays missing, only a command that makes repairs gets past this wait with a new plan.
  const isGuarded = plan.checksStorage && plan.intent.traits.appliesConfig;
  return Boolean(isGuarded && isRevertOf(node.name, journal) && reboots && lacksNode);
}

/**
 * Checks whether the repair was planned to wait, or the operation may have taken down a node other than this one. The
 * journal doesn't say how an earlier round of a sync changed a node, so any such change counts.
 *
 * The last reboot of an operation that this one has taken over counts too, so that repeating a paused command doesn't
 * skip the wait.
 */
export function isLaterRepair(
  name: string,
  { nodes, digestParts, carryover: { lastDisruptedNode } }: Pick<RolloutJournal, "nodes" | "digestParts" | "carryover">,
): boolean {
  // The node that was planned to go first may look healthy for a moment, and lose its turn.
  if (`${storageWaitPrefix}${name}` in digestParts) return true;
  if (lastDisruptedNode !== undefined && lastDisruptedNode !== name) return true;
  return nodes.some(
    (entry) => entry.name !== name && (entry.attempt?.disruption !== undefined || entry.changedEarlier),
  );
}
