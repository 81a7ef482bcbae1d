/** Compares the default branch and the nodes with the cluster's last-applied record, and updates the record. */

import { type ComparedField, compareFields, isChange, isOfSystem, type NodeFields } from "../../diff/compare-fields.ts";
import { openKeyedHash } from "../../diff/keyed-hash.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { findRetriedFailures, type RetriedFailure } from "../rules/failed-changes.ts";
import { type Conflict, findConflicts, recordFor, withDeliveries, withGit } from "../rules/last-applied.ts";
import type { LastApplied } from "../state/merge-schema.ts";
import type { SyncContext } from "./merge-ports.ts";

export interface Comparison {
  /** The updated last-applied record. Undefined if the hash key couldn't be read from any control plane node. */
  readonly applied: LastApplied | undefined;
  readonly conflicts: readonly Conflict[];
  /** The failed changes that Git still has, and that some nodes lack. */
  readonly failures: readonly RetriedFailure[];
  /** The nodes that differ from Git, by name. `trial` means that all differences come from applied pull requests. */
  readonly changes: ReadonlyMap<string, "trial" | "other">;
  /** Every node was compared, and none differs. */
  readonly isEqual: boolean;
}

type Compared = Pick<OperationPlan, "configs" | "deliveries"> & Partial<Pick<OperationPlan, "nodes">>;

/** Compares a plan or diff with the last-applied record, treating its commit as the head of the default branch. */
export function compareStates(
  { configs, deliveries, nodes: planned = [] }: Compared,
  stored: LastApplied | undefined,
): Comparison {
  const hash = openKeyedHash(configs);
  if (hash === undefined)
    return { applied: undefined, conflicts: [], failures: [], changes: new Map(), isEqual: false };

  const nodes = compareFields(configs, hash);
  const applied = withGit(withDeliveries(recordFor(stored, hash), nodes, deliveries), nodes);
  // A sync can't overwrite anything on a node that its plan leaves alone.
  const untouched = new Set(planned.flatMap(({ node, unchanged }) => (unchanged ? node.name : [])));
  const conflicts = findConflicts(applied, nodes, deliveries).filter(({ node }) => !untouched.has(node));

  const differing = nodes.filter(({ fields }) => fields.some(isChange));
  const changes = new Map(
    differing.map((one) => [one.node.name, isOnlyTrial(one, conflicts) ? "trial" : "other"] as const),
  );
  const failures = findRetriedFailures(applied.failures, nodes);
  return { applied, conflicts, failures, changes, isEqual: changes.size === 0 && nodes.length === configs.length };
}

/**
 * Checks whether all of a node's differences come from a trial, which is a pull request applied before its merge.
 *
 * An outdated installer image, as left by `upgrade`, is ignored because it doesn't affect the running system.
 */
function isOnlyTrial({ node, fields }: NodeFields, conflicts: readonly Conflict[]): boolean {
  const tried = conflicts.flatMap((conflict) => (conflict.node === node.name && conflict.trial ? conflict.field : []));
  const isInstaller = (field: ComparedField) => field.part === "talos" && !isOfSystem(field);
  return tried.length > 0 && fields.filter(isChange).every((field) => tried.includes(field.name) || isInstaller(field));
}

/** Compares the plan of the default branch with the cluster's record. With automatic sync, also updates the record. */
export async function recordComparison(plan: OperationPlan, context: SyncContext): Promise<Comparison> {
  const { cluster, lock, sha } = context;
  const { applied: stored } = await lock.readMerges(context);
  const comparison = compareStates(plan, stored);
  if (comparison.applied === undefined || cluster.onMerge !== "sync") return comparison;

  const applied = { ...comparison.applied, syncedCommit: comparison.isEqual ? sha : undefined };
  if (JSON.stringify(applied) !== JSON.stringify(stored)) await lock.saveMerges({ applied }, context);
  return comparison;
}
