/**
 * Taking a failed change back comes first. The previous values go to one node after the other, and only then is the
 * harm of that change looked at again. What protects etcd's quorum or data still applies.
 */

import type { NodeIntent } from "../../health/intent.ts";
import { isFinished } from "../state/operation-record.ts";
import { awaitApps } from "./await-apps.ts";
import { awaitChecks, toWait } from "./failing-checks.ts";
import type { Decision, FailedCheck, Wait } from "./rollout.ts";
import { type ClusterAndActions, idleNodes, isFixOf, isRevertOf, type RolloutScope } from "./rollout-scope.ts";
import { findOverdue } from "./wait-or-pause.ts";

/** Checks whether a failed change has yet to come off a node. A sync always has an ordinary round after its reverts. */
export function isReverting({ journal: { rounds, nodesToRevert }, nodes }: RolloutScope<ClusterAndActions>): boolean {
  if (rounds !== undefined) return rounds[0]?.isRevert === true;
  return nodesToRevert.some((name) => nodes.get(name)?.task !== undefined && !isFinished(nodes.get(name)?.entry));
}

/** After the last revert, the nodes that the failed change had harmed have to pass their verification. */
export function reopenDeferred(scope: RolloutScope): Decision | undefined {
  const nodes = idleNodes(scope).flatMap(({ name, entry }) => (entry.deferredBaseline ? name : []));
  return nodes.length === 0 || isReverting(scope) ? undefined : { kind: "reopen", nodes };
}

/** Checks whether a node's work replaces its unverified change, or reverts it without a reboot. No check delays that. */
export function isRemedy({ node, disrupts }: NodeIntent, journal: Parameters<typeof isFixOf>[1]): boolean {
  return isFixOf(node.name, journal) || (isRevertOf(node.name, journal) && !disrupts);
}

/** Checks whether the reboot of a revert waits for a failing check. See `awaitBeforeRevert`. */
export const guardsRevert = (check: FailedCheck["check"] | undefined) => check?.onFailure !== "revert";

const guardHint =
  "The rollback is waiting, because its next reboot could put data at risk. If the change itself makes the check fail, and your storage can tolerate losing another node, run `<command> --allow failing-checks`.";

/**
 * Lists what a revert waits for before it takes a working node down.
 *
 * A check may guard data. For example, m03 has just gone back, and Ceph still recovers from that reboot. Only a check
 * with `onFailure: revert` is known to show the harm of a change, so it holds nothing up.
 */
export function awaitBeforeRevert(scope: RolloutScope, now: number): readonly Wait[] {
  const { checks } = scope.state;
  if (checks === undefined) return awaitChecks(scope, { isDisruptive: true });

  const guards = checks.filter(({ check }) => guardsRevert(check));
  if (guards.length === 0) return awaitMovedApps(scope, now);
  return guards.map((failed) => ({ ...toWait(failed), hint: guardHint }));
}

/** The apps that the revert itself has moved get their time. But they never pause it, because they may need its end. */
function awaitMovedApps(scope: RolloutScope, now: number): readonly Wait[] {
  const mayRecover = scope.state.apps?.filter(({ app, pod }) => !app.isOverdue && !awaitsRevert(pod?.node, scope));
  const waits = awaitApps(mayRecover);
  return findOverdue(waits, scope, now) ? [] : waits.map((wait) => ({ ...wait, seconds: Number.POSITIVE_INFINITY }));
}

function awaitsRevert(kubernetesName: string | undefined, { nodes, journal }: RolloutScope): boolean {
  return [...nodes.values()].some(({ name, entry, observed: { reading } }) => {
    const isHost = reading.kind === "read" && (reading.facts.kubernetesName ?? name) === kubernetesName;
    return isHost && isRevertOf(name, journal) && !isFinished(entry);
  });
}
