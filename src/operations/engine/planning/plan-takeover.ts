/** Decides what the harm of an unfinished operation means for the one that takes over. */

import type { Cluster } from "../../../desired/cluster/cluster.ts";
import type { ChangedValues } from "../../../diff/changed-values.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import { hasCordoned } from "../../state/node-attempt.ts";
import { isSameHash, type OperationRecord, unverifiedOf } from "../../state/operation-record.ts";
import { bindParts } from "./bind-plan.ts";
import { revertsPart } from "./compare-digests.ts";
import type { ExecutablePlan } from "./executable-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";
import { findReverts } from "./plan-revert.ts";

interface Takeover {
  /** The journal of the unfinished operation. */
  readonly found: OperationRecord | undefined;
  readonly failedValues: ChangedValues | undefined;
  readonly isUnattended: boolean | undefined;
}

/** Adds what the plan takes back, and what it inherits. A resumed operation has that in its own journal. */
export function withTakeover(plan: ExecutablePlan, spec: OperationSpec, takeover: Takeover): ExecutablePlan {
  const { found } = takeover;
  if (spec.previous !== undefined) {
    const { reverts, fixes, evictedApps } = spec.previous;
    return { ...plan, reverts, fixes, evictedApps };
  }
  if (found === undefined) return plan;

  const reverts = findReverts(plan, found, takeover.failedValues);
  return {
    ...plan,
    prepared: reverts.length > 0 ? bindParts(plan.prepared, [[revertsPart, reverts.toSorted().join()]]) : plan.prepared,
    reverts: unlessEmpty(reverts),
    fixes: unlessEmpty(findFixes(plan, reverts, found)),
    evictedApps: unlessEmpty(inheritApps(reverts, takeover)),
    knownFailures: inheritFailures(found, spec.cluster),
  };
}

const unlessEmpty = <Item>(items: readonly Item[]) => (items.length > 0 ? items : undefined);

/**
 * Returns the apps that the new operation waits for, so that a second `sync` doesn't drain the next node either.
 *
 * A person goes on without the apps that a pause has named by stopping that operation, and then giving a command.
 */
function inheritApps(reverts: readonly string[], { found, isUnattended }: Takeover) {
  const isAccepted = !isUnattended && (found?.givenUpBy !== undefined || found?.state === "cancelled");
  const apps = found?.evictedApps?.filter(({ isOverdue }) => !(isOverdue && isAccepted)) ?? [];
  return reverts.length > 0 ? apps.map((app) => ({ ...app, isOverdue: true })) : apps;
}

/**
 * Returns the `knownFailures` of the unfinished operation, if its last changes may have broken a check.
 *
 * For example, a sysctl on m01 makes Ceph unhealthy, and the sync pauses. A new sync would find Ceph unhealthy at its
 * start, take that for an old problem, and give the sysctl to m02. With the inherited failures, Ceph counts as worse.
 *
 * A change with a reboot can't spread in that way, because it waits for every failing check. So after such a change,
 * the failures are inherited only if a check has `onFailure: revert`, which needs them to blame the change.
 */
export function inheritFailures(
  found: OperationRecord | undefined,
  { checks }: Cluster,
): readonly string[] | undefined {
  const suspects = found?.nodes.filter(unverifiedOf) ?? [];
  const canBlame = checks.some(({ onFailure }) => onFailure === "revert");
  return suspects.some((entry) => canBlame || !hasCordoned(entry)) ? found?.knownFailures : undefined;
}

/**
 * Names the nodes whose unverified change the plan replaces.
 *
 * For example, Ceph has been unhealthy since the change of m02. Any other config for m02 may be the fix, if it needs no
 * reboot. Work with a reboot counts only if it is the revert.
 */
function findFixes({ intent, prepared }: ExecutablePlan, reverts: readonly string[], found: OperationRecord) {
  const unverified = new Set(found.nodes.filter(unverifiedOf).map(({ name }) => name));
  const onlyAppliesConfigs = intent.traits.appliesConfig && !prepared.taskKinds?.includes("kubernetes");
  const changing = new Set(prepared.nodes.flatMap(({ node, unchanged }) => (unchanged ? [] : node.name)));

  const isFix = ({ node: { name }, disrupts }: NodeIntent) => {
    if (reverts.includes(name)) return true;

    // The unfinished operation may have been the fix itself.
    const part = `desired/${name}`;
    const isOtherConfig =
      !isSameHash(found.digestParts[part], prepared.digest.parts[part]) || found.fixes?.includes(name);
    return onlyAppliesConfigs && !disrupts && changing.has(name) && isOtherConfig;
  };
  return intent.nodes
    .filter((planned) => unverified.has(planned.node.name) && isFix(planned))
    .map(({ node }) => node.name);
}
