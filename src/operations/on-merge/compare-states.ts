/** Compares the default branch and the nodes with what the cluster remembers, and keeps that record up to date. */

import { compareFields, isChange } from "../../diff/compare-fields.ts";
import { openKeyedHash } from "../../diff/keyed-hash.ts";
import { recordedCommand } from "../continue-operation.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { type Conflict, findConflicts, recordFor, withGit } from "../rules/last-applied.ts";
import { findStopCause, withStopped } from "../rules/stopped-changes.ts";
import type { LastApplied, Push, Stop } from "../state/merge-schema.ts";
import { isStopped } from "../state/operation-record.ts";
import { definitionOf } from "../table.ts";
import { lastRefusal, listOutcomes } from "./find-push.ts";
import type { SyncContext } from "./merge-ports.ts";
import { planSync, tryPlanSync } from "./plan-sync.ts";

export interface Comparison {
  /** The record, with what this comparison has found. Undefined if no control plane node has given the key. */
  readonly applied: LastApplied | undefined;
  readonly conflicts: readonly Conflict[];
  readonly hasChanges: boolean;
}

/** Compares a plan with a record, as if its commit were the head of the default branch. */
export function compareStates(plan: OperationPlan, stored: LastApplied | undefined): Comparison {
  const hash = openKeyedHash(plan.configs);
  if (hash === undefined) return { applied: undefined, conflicts: [], hasChanges: false };

  const nodes = compareFields(plan.configs, hash);
  const applied = withGit(recordFor(stored, hash), nodes);
  const idle = new Set(plan.nodes.flatMap(({ node, unchanged }) => (unchanged ? node.name : [])));
  const conflicts = findConflicts(applied, nodes).filter(({ node }) => !idle.has(node));
  return { applied, conflicts, hasChanges: nodes.some(({ fields }) => fields.some(isChange)) };
}

/** Compares the plan of the default branch with the cluster's record, and stores the result. */
export async function recordComparison(plan: OperationPlan, context: SyncContext): Promise<Comparison> {
  const { cluster, lock, sha } = context;
  const { applied: stored } = await lock.readMerges(context);
  const comparison = compareStates(plan, stored);
  if (comparison.applied === undefined || cluster.onMerge !== "sync") return comparison;

  const hasMatched = !comparison.hasChanges && plan.configs.every(({ desired, live }) => desired && live);
  const applied = { ...comparison.applied, matched: hasMatched ? sha : undefined };
  if (JSON.stringify(applied) !== JSON.stringify(stored)) await lock.saveMerges({ applied }, context);
  return comparison;
}

/** An abort or a failure, with the commit that was to be synced. `at` is in Unix milliseconds. */
interface Stopping extends Pick<Stop, "cause"> {
  readonly at: number;
  readonly sha: string;
  /** A command has started it, perhaps on a pull request. */
  readonly isTrial?: boolean;
}

/**
 * Records the stops that no operation could: an `abort` while the sync only waited, a run that was cancelled, and a
 * failure while the Kubernetes API was down.
 */
export async function recordStops(context: SyncContext): Promise<void> {
  const { abortedAt = 0, journal, recent, stored } = context;
  const since = stored?.applied?.stoppedAt ?? 0;

  const stoppings = (await Promise.all(recent.map((push) => listStoppings(push, context)))).flat();
  if (journal?.approval && isStopped(journal) && definitionOf(recordedCommand(journal)).traits.setsParts) {
    const { state, revision: sha, approval } = journal;
    stoppings.push({ cause: causeOf(state), at: approval.at, sha, isTrial: approval.kind === "command" });
  }
  const headAtAbort = recent.findLast(({ at }) => at > abortedAt)?.before ?? context.sha;
  stoppings.push({ cause: "aborted", at: abortedAt, sha: headAtAbort });

  const news = stoppings.filter(({ at }) => at > since).sort((a, b) => a.at - b.at);
  for (const stopping of news) await recordStop(stopping, context);
}

/** Reads from a push's check runs when its sync has failed or was aborted. */
export async function listStoppings(push: Push, context: SyncContext): Promise<Stopping[]> {
  return (await listOutcomes(push, context)).flatMap(({ outcome, at }) =>
    outcome === "failed" || outcome === "cancelled" ? { cause: causeOf(outcome), at, sha: push.sha } : [],
  );
}

const causeOf = (state: "failed" | "cancelled") => (state === "failed" ? state : "aborted");

/**
 * Records the changes of one commit as stopped, so that no sync starts them by itself.
 *
 * For example, Alice aborts a Talos upgrade that waits for Sunday, and then pushes a sysctl. No process was running
 * that could record the abort. So the next run plans the commit that was the head at the time of the abort, and stops
 * what the nodes lack of it: the upgrade, but not the sysctl.
 */
async function recordStop({ cause, at, sha, isTrial }: Stopping, context: SyncContext): Promise<void> {
  const { lock, ports, recent, stored = {} } = context;
  // If that commit can't be rendered although the head can, everything that waits counts as stopped.
  const head = await planSync(context);
  const old = sha === context.sha ? head : await tryPlanSync({ ...context, sha });
  const { configs } = old && openKeyedHash(old.configs) ? old : head;
  const hash = openKeyedHash(configs);
  if (hash === undefined) return;

  const applied = recordFor((await lock.readMerges(context)).applied, hash);
  const compared = compareFields(configs, hash);
  const stopCauseOf = findStopCause(applied.stops, compared);
  const free = compared.map(({ node, fields }) => ({ node, fields: fields.filter((field) => !stopCauseOf(field)) }));
  // An operation that has recorded its failure knows better what has failed.
  const isKnown = cause === "failed" && compared.some(({ fields }) => fields.filter(isChange).some(stopCauseOf));
  const stops = withStopped(applied.stops, isKnown ? [] : free, { cause, wasInGit: !isTrial });

  // Nobody knows what an aborted push has for a node that is off. Without its record, the sync asks.
  const pushes = recent.filter((push) => push.at <= at).slice(0, 1);
  const hasAbortedPush = cause === "aborted" && lastRefusal(pushes, stored) === pushes[0]?.at;
  const unread = hasAbortedPush ? configs.flatMap(({ desired, live }) => (live ? [] : desired?.node.address)) : [];
  const nodes = Object.fromEntries(Object.entries(applied.nodes).filter(([address]) => !unread.includes(address)));

  // Others can forge the time. One in the future must not hide the next abort.
  const stoppedAt = Math.min(at, ports.clock.now());
  await lock.saveMerges({ applied: { ...applied, nodes, stops, stoppedAt, matched: undefined } }, context);
}
