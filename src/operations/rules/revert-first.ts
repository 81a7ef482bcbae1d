/**
 * Gives priority to the Git revert of a failed change.
 *
 * The previous values are applied to one node at a time, and the problems that the change caused are only rechecked
 * afterward. The gates that protect etcd's quorum and the user's data still apply.
 */

import type { NodeIntent } from "../../health/intent.ts";
import { isFinished } from "../state/operation-record.ts";
import { waitsForApps } from "./await-apps.ts";
import { toWait, waitsForChecks } from "./failing-checks.ts";
import type { Decision, FailedCheck, Wait } from "./rollout.ts";
import { type ClusterAndActions, idleNodes, isFixOf, isRevertOf, type RolloutScope } from "./rollout-scope.ts";
import { waitBriefly } from "./wait-or-pause.ts";

/** Checks whether any node still has to be reverted. A sync always has a regular round after its revert rounds. */
export function isReverting({ journal: { rounds, nodesToRevert }, nodes }: RolloutScope<ClusterAndActions>): boolean {
  if (rounds !== undefined) return rounds[0]?.isRevert === true;
  return nodesToRevert.some((name) => nodes.get(name)?.task !== undefined && !isFinished(nodes.get(name)?.entry));
}

/** Resumes the deferred verification of the nodes that the failed change broke, once the last revert is done. */
export function reopenDeferred(scope: RolloutScope): Decision | undefined {
  const nodes = idleNodes(scope).flatMap(({ name, entry }) => (entry.deferredBaseline ? name : []));
  return nodes.length === 0 || isReverting(scope) ? undefined : { kind: "reopen", nodes };
}

/** Checks whether work skips the checks, because it replaces an unverified change or is a revert without a reboot. */
export function isRemedy({ node, disrupts }: NodeIntent, journal: Parameters<typeof isFixOf>[1]): boolean {
  return isFixOf(node.name, journal) || (isRevertOf(node.name, journal) && !disrupts);
}

/** Checks whether the reboot of a revert waits for a failing check. See `waitsBeforeRevert`. */
export const guardsRevert = (check: FailedCheck["check"] | undefined) => check?.onFailure !== "revert";

const guardHint =
  "The rollback is waiting, because its next reboot could put data at risk. If the change itself makes the check fail, and you accept that another reboot can lose data, run `<command> --allow failing-checks`.";

/**
 * Lists what a revert waits for before it takes a healthy node down.
 *
 * A check may protect data. For example, m03 was just reverted, and a database is still recovering from that reboot.
 * Only checks with `onFailure: revert` are ignored, because they are known to fail as a result of a faulty change.
 */
export function waitsBeforeRevert(scope: RolloutScope, now: number): readonly Wait[] {
  if (scope.state.failedChecks === undefined) return waitsForChecks(scope);

  const guards = scope.state.failedChecks.filter(({ check }) => guardsRevert(check));
  if (guards.length === 0) return waitsForMovedApps(scope, now);
  return guards.map((failed) => ({ ...toWait(failed, scope), hint: guardHint }));
}

/**
 * Returns the waits for the apps that the revert itself evicted.
 * A timeout ends the wait without a pause, because the apps may only recover once the revert is complete.
 */
function waitsForMovedApps(scope: RolloutScope, now: number): readonly Wait[] {
  const mayRecover = scope.state.apps?.filter(({ app, pod }) => !app.isOverdue && !awaitsRevert(pod?.node, scope));
  return waitBriefly(waitsForApps(mayRecover), scope, now);
}

function awaitsRevert(kubernetesName: string | undefined, { nodes, journal }: RolloutScope): boolean {
  return [...nodes.values()].some(({ name, entry, observed: { reading } }) => {
    const isHost = reading.kind === "read" && (reading.facts.kubernetesName ?? name) === kubernetesName;
    return isHost && isRevertOf(name, journal) && !isFinished(entry);
  });
}
