/** Adds missed failures and aborts ("stops") to the last-applied record, and resumes automatic sync after an abort. */

import { compareFields, isChange } from "../../diff/compare-fields.ts";
import { openKeyedHash } from "../../diff/keyed-hash.ts";
import { isAbsence } from "../../health/absent-workers.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { recordedCommand } from "../recorded-command.ts";
import { matchFailures, withFailed } from "../rules/failed-changes.ts";
import { recordFor } from "../rules/last-applied.ts";
import { suspendedSince, withCancel, withResumption } from "../rules/suspension.ts";
import { isAborted } from "../state/approval.ts";
import type { FailureReport, LastApplied, Push } from "../state/merge-schema.ts";
import { isRevertRound, namesWithFault } from "../state/operation-record.ts";
import { isStopped, stateOf } from "../state/operation-status.ts";
import { definitionOf } from "../table.ts";
import { compareStates } from "./compare-states.ts";
import { lastRefusal, listOutcomes } from "./find-push.ts";
import type { SyncContext } from "./merge-ports.ts";
import { planSync, tryPlanSync } from "./plan-sync.ts";

/** An abort or a failure, with the commit that was to be synced. `at` is in Unix milliseconds. */
interface Stop {
  readonly state: "failed" | "cancelled";
  readonly at: number;
  readonly sha: string;
  /** The operation was started by a command, possibly on a pull request. */
  readonly isTrial?: boolean;
  /** The check run that shows the stop. */
  readonly url?: string;
}

/**
 * Records canceled or killed runs, and failures or aborts that happened during a Kubernetes API outage.
 * Then ends the suspension of automatic sync, if the abort left nothing unfinished.
 *
 * @returns the time of the abort that still suspends automatic sync, if any
 */
export async function recordStops(context: SyncContext): Promise<number | undefined> {
  const { abortedAt = 0, ports, stored } = context;
  const { failedAt = 0, cancelledAt = 0 } = stored?.applied ?? {};
  // A check run's time can be forged. Cap it, so that a time in the future can't hide the next stop.
  const stops = (await listAllStops(context)).map((stop) => ({ ...stop, at: Math.min(stop.at, ports.clock.now()) }));

  const failures = stops.filter(({ state, at }) => state === "failed" && at > failedAt);
  // Oldest first, because each call overwrites `failedAt`.
  for (const failure of failures.sort((a, b) => a.at - b.at))
    await recordFailure(failure, reportFailure(failure, failures, context), context);

  const lastCancel = Math.max(0, ...stops.flatMap(({ state, at }) => (state === "cancelled" ? at : [])));
  if (lastCancel > cancelledAt) await updateLastApplied(context, (applied) => withCancel(applied, lastCancel));

  const since = suspendedSince(stored?.applied, Math.max(abortedAt, lastCancel));
  if (since === undefined) return undefined;

  const hasResumed = await resumeIfEqual(since, context);
  return hasResumed ? undefined : since;
}

async function listAllStops(context: SyncContext): Promise<readonly Stop[]> {
  const { abortedAt, journal, recent } = context;
  // Skip aborts that the Lease already has. Their check runs can be written late, even after the next command.
  const listUnrecordedStops = async (push: Push) =>
    (await listStops(push, context)).filter(({ state }) => state === "failed" || !isAborted(push.at, abortedAt));
  const fromCheckRuns = (await Promise.all(recent.map(listUnrecordedStops))).flat();
  if (!journal?.approval || !isStopped(journal)) return fromCheckRuns;

  const setsVersionOrConfig = definitionOf(recordedCommand(journal)).traits.setsParts !== undefined;
  if (!setsVersionOrConfig) return fromCheckRuns;

  // The journal has no stop time, so use the earliest possible time, just after the approval.
  const { revision: sha, approval } = journal;
  const state = stateOf(journal) === "failed" ? "failed" : "cancelled";
  return [...fromCheckRuns, { state, at: approval.at + 1, sha, isTrial: approval.kind === "command" }];
}

/** Reads from a push's check runs when its sync has failed or was aborted. */
export async function listStops(push: Push, context: SyncContext): Promise<readonly Stop[]> {
  return (await listOutcomes(push, context)).flatMap(({ outcome: state, at, url }) =>
    state === "failed" || state === "cancelled" ? { state, at, sha: push.sha, url } : [],
  );
}

/** Collects what the journal and the check runs know about a commit's failure. */
function reportFailure({ sha }: Stop, failures: readonly Stop[], { journal }: SyncContext): FailureReport {
  const url = failures.findLast((failure) => failure.sha === sha && failure.url)?.url;
  if (journal?.revision !== sha || stateOf(journal) !== "failed") return { nodes: [], url };

  // The journal has no reason, so it can only rule out the change of a revert.
  const isChangeSuspected = isRevertRound(journal) ? false : undefined;
  return { nodes: namesWithFault("failed", journal), isChangeSuspected, url };
}

/** Records a commit's unapplied changes as failed, so that they aren't retried automatically. */
async function recordFailure({ at, sha, isTrial }: Stop, report: FailureReport, context: SyncContext): Promise<void> {
  const { lock } = context;
  const head = await planSync(context);
  const failedPlan = sha === context.sha ? head : await tryPlanSync({ ...context, sha });
  // If the failed commit has no plan or no hash key, all unapplied changes of the head count as failed.
  const { configs } = failedPlan && openKeyedHash(failedPlan.configs) ? failedPlan : head;
  const hash = openKeyedHash(configs);
  // The key comes from a control plane node. Without it, `failedAt` stays as it is, so the next run tries again.
  if (hash === undefined) return;

  const applied = recordFor((await lock.readMerges(context)).applied, hash);
  const nodes = compareFields(configs, hash);
  const failureOf = matchFailures(applied.failures, nodes);
  // If the operation recorded its own failure, keep that record, which is more precise.
  const isRecorded = nodes.some(({ fields }) => fields.filter(isChange).some(failureOf));
  const failures = withFailed(applied.failures, isRecorded ? [] : nodes, { wasInGit: !isTrial, report });
  await lock.saveMerges({ applied: { ...applied, failures, failedAt: at, syncedCommit: undefined } }, context);
}

/**
 * Resumes automatic sync, and returns true, if the nodes match a commit that has been the head since the abort.
 *
 * For example, Alice aborts a `reboot`, and pushes a sysctl an hour later. No run checked the nodes in between, but
 * they match the commit before her push, so the abort left nothing unfinished.
 */
async function resumeIfEqual(suspendedAt: number, context: SyncContext): Promise<boolean> {
  const { history, lock, openPush, ports, recent } = context;
  const laterPushes = openPush ? recent.filter(({ at }) => at > suspendedAt) : [];
  const formerHeads = laterPushes.flatMap(({ before }) => before || []);
  // Only use this run's commit if it is still the head. The run may predate both the aborted push and the abort.
  const isHead = (await history.readHead()) === context.sha;

  for (const sha of isHead ? [...formerHeads, context.sha] : formerHeads) {
    const plan = await tryPlanSync({ ...context, sha });
    if (plan === undefined || !matchesAllNodes(plan)) continue;
    const hash = openKeyedHash(plan.configs);
    if (hash === undefined) continue;

    const stored = recordFor((await lock.readMerges(context)).applied, hash);
    const applied = withoutUnread(stored, plan, suspendedAt, context);
    await lock.saveMerges({ applied: withResumption(applied, Math.min(suspendedAt, ports.clock.now())) }, context);
    return true;
  }
  return false;
}

/** Checks that a plan has nothing to do, and has compared all nodes but the workers that may be absent. */
function matchesAllNodes(plan: OperationPlan): boolean {
  const absent = plan.findings.filter(isAbsence).map(({ node }) => node);
  const isCompared = plan.configs.every(({ name, desired, live }) => desired && (live || absent.includes(name)));
  return (
    isCompared && plan.nodes.every(({ unchanged }) => unchanged) && compareStates(plan, undefined).changes.size === 0
  );
}

/**
 * Removes unreachable workers from the record after an aborted push, so that their sync requires confirmation.
 *
 * These workers can't be compared, so the aborted push may still contain changes for them.
 */
function withoutUnread(
  applied: LastApplied,
  { configs }: OperationPlan,
  suspendedAt: number,
  context: SyncContext,
): LastApplied {
  const earlier = context.recent.filter(({ at }) => at <= suspendedAt);
  const hasUnsyncedPush = lastRefusal(earlier, context.stored ?? {}) > (applied.resumedAt ?? 0);
  if (!hasUnsyncedPush) return applied;

  const unread = configs.flatMap(({ desired, live }) => (live ? [] : desired?.node.address));
  return {
    ...applied,
    nodes: Object.fromEntries(Object.entries(applied.nodes).filter(([address]) => !unread.includes(address))),
  };
}

/** Updates the last-applied record if it exists. Without a record, every sync requires confirmation anyway. */
async function updateLastApplied(context: SyncContext, change: (applied: LastApplied) => LastApplied): Promise<void> {
  const { applied } = await context.lock.readMerges(context);
  if (applied) await context.lock.saveMerges({ applied: change(applied) }, context);
}
