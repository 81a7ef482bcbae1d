/**
 * Reports whether a cluster runs the default branch and is healthy, for the clusters that list it under `after`.
 *
 * The *soak* is how long both have been true. For example, staging is first found synced and healthy at 10:00, and
 * production requires two hours. Staging reports `soaking` until 12:00. It is then examined again, and reports
 * `confirmed` or `held`. The first healthy examination is `confirmed` too, so the reader must always compare `since`.
 * The cluster stores the start of its soak, so losing that record only causes a delay.
 */

import { checkJobsOf, guardsAll, type HealthCheck } from "../../desired/cluster/cluster.ts";
import { isAbsence } from "../../health/absent-workers.ts";
import { errorsOf } from "../../health/gate.ts";
import { gateCluster } from "../../health/gates/gate-cluster.ts";
import { runChecks } from "../../health/gates/run-checks.ts";
import { findCheckedStorage } from "../../health/operators/table.ts";
import { findStorageOutage, surveyStorage } from "../../health/storage/storage-health.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import type { LockState } from "../ports/cluster-lock.ts";
import type { Push, Soak } from "../state/merge-schema.ts";
import { baselineOf, isScheduled, type OperationRecord } from "../state/operation-record.ts";
import { isStopped, stateOf } from "../state/operation-status.ts";
import { findHold } from "./find-hold.ts";
import { formatPush, isApprovalFor, readPushes } from "./find-push.ts";
import { checkedSha, type FleetReport, type OnMergeContext, type SoakStatus } from "./merge-ports.ts";
import { planSync } from "./plan-sync.ts";
import { openSigner } from "./signatures.ts";

/**
 * A `broken` cluster loses its soak.
 * A `busy` cluster keeps it. The reason follows the cluster's name in a sentence.
 */
type Obstacle = { readonly kind: "busy" | "broken"; readonly reason: string };
type Examination = Obstacle | { readonly kind: "healthy"; readonly desiredStateHash: string };

const busy = (reason: string): Obstacle => ({ kind: "busy", reason });
const broken = (reason: string): Obstacle => ({ kind: "broken", reason });
const held = (reason: string): SoakStatus => ({ kind: "held", reason });
const failedSync = broken("failed to sync this commit");

/** Reports on the cluster, and starts or ends its soak. No node or secret is read during a soak's first `soakMs`. */
export async function reportOnCluster(context: OnMergeContext, soakMs: number): Promise<FleetReport> {
  const soakStatus = await updateSoakStatus(context, soakMs);
  return { ...soakStatus, cluster: context.cluster.name, sha: context.sha, at: context.ports.clock.now() };
}

async function updateSoakStatus(context: OnMergeContext, soakMs: number): Promise<SoakStatus> {
  const { history, lock, ports } = context;
  const { stored, recent } = await readPushes(context);
  const [push] = recent;
  if (stored === undefined) {
    // The soak can't be removed without the Kubernetes API, so leave a check run for `hadOutage`.
    if (push && soakMs > 0) await history.showOutcome(push, "outage");
    return held("has no working Kubernetes API");
  }

  const { handled, soak } = stored;
  const isSyncPending = push && (push.id !== handled?.push.id || handled.status.kind === "open");
  if (isSyncPending) return held(`hasn't finished the sync of ${formatPush(push)}`);

  // Only pushes that change the cluster's files are listed, so other commits don't affect the soak.
  const isSoaking = soak && soak.push?.id === push?.id && ports.clock.now() < soak.since + soakMs;
  if (isSoaking) return { kind: "soaking", since: soak.since };

  const hold = await findHold(context);
  if (hold !== undefined) return held(`is waiting too: ${hold}`);

  const offDuringSync = handled?.status.kind === "waiting-for-workers" ? handled.status.workers : [];
  const result = await examine(push, offDuringSync, context);
  if (result.kind === "broken" && soak) await lock.saveMerges({ soak: null }, context);
  if (result.kind !== "healthy") return held(result.reason);
  return { kind: "confirmed", since: await saveSoak(soak, push, result.desiredStateHash, context) };
}

/** Examines the lock and the journal, which need no secrets, and then the nodes. Returns the first obstacle. */
async function examine(
  push: Push | undefined,
  offDuringSync: readonly string[],
  context: OnMergeContext,
): Promise<Examination> {
  const lock = await context.lock.read(context);
  const record = lock.kind === "person" ? undefined : lock.record;
  const obstacle = checkLock(lock) ?? (record && checkLastOperation(record, push, context));
  if (obstacle) return obstacle;

  const plan = await planSync(context);
  const ignored = listIgnoredWorkers(plan, offDuringSync);
  return (await checkHealth(plan, ignored, context)) ?? compareWithGit(plan, ignored, record);
}

function checkLock(lock: LockState): Obstacle | undefined {
  if (lock.kind === "person") return busy("is locked");
  // The original journal may have recorded a failed sync.
  if (lock.hasInvalidJournal)
    return broken("can't be checked, because the stored progress of its last operation was changed or deleted");

  const isRunning = lock.kind === "operation" && !lock.expired;
  return isRunning || (lock.record && !isStopped(lock.record)) ? busy("has an unfinished operation") : undefined;
}

/** Finds obstacles that only the journal shows, such as failed check Jobs, which only run during an operation. */
function checkLastOperation(record: OperationRecord, push: Push | undefined, { cluster, sha }: OnMergeContext) {
  if (push && isApprovalFor(approvalOfFailedSync(record), push)) return failedSync;
  if (stateOf(record) === "failed" && [sha, push?.sha].includes(record.revision)) return failedSync;

  // A node keeps its baseline until its change has passed every check.
  const awaitsCheckJobs = checkJobsOf(cluster).some(guardsAll) && record.nodes.some(baselineOf);
  if (awaitsCheckJobs) return broken("has a change that its check Jobs haven't passed");
  const awaitsApps = record.carryover.evictedApps.length > 0 && record.status.kind !== "discarded";
  if (awaitsApps) return broken("has apps that haven't recovered from a drain");
  return record.carryover.afterJobsDue ? broken("hasn't run the final Jobs of an operation yet") : undefined;
}

const approvalOfFailedSync = (record: OperationRecord | undefined) =>
  record && stateOf(record) === "failed" && isScheduled(record) ? record.approval : undefined;

/** Lists the absent workers to ignore. A worker that went down after its sync counts: the commit may be at fault. */
function listIgnoredWorkers({ findings }: OperationPlan, offDuringSync: readonly string[]): readonly string[] {
  const isIgnored = (code: string, node: string) => code === "node_left_out" || offDuringSync.includes(node);
  return findings.filter(isAbsence).flatMap(({ code, node = "" }) => (isIgnored(code, node) ? node : []));
}

async function checkHealth(
  plan: OperationPlan,
  ignored: readonly string[],
  { cluster, ports, signal }: OnMergeContext,
) {
  const { observation, storage = [] } = plan;
  const held = surveyStorage(storage, observation);
  // Neither a rebuild nor an outdated status shows that anything is broken, so the soak continues.
  const recovering = held.filter(({ holds }) => holds.every(({ mayClear }) => mayClear));
  const isExplained = (check: HealthCheck) => recovering.some(({ system }) => system === findCheckedStorage(check));
  const checks = cluster.checks.filter((check) => guardsAll(check) && !isExplained(check));

  const failures = await runChecks(checks, ports.access.kubernetes, { signal });
  const health = gateCluster(observation).filter(({ node = "" }) => !ignored.includes(node));
  // Messages can quote a node, so only the codes are safe to publish.
  const codes = new Set<string>(errorsOf([...health, ...failures]).map(({ code }) => code));
  if (held.length > recovering.length) codes.add("storage_needs_node");
  if (findStorageOutage(storage)?.kind === "lacks-storage") codes.add("storage_degraded");
  if (codes.size > 0) return broken(`is unhealthy (${[...codes].join(", ")})`);
  if (held.some(({ code }) => code === "storage_needs_node")) return busy("has storage that hasn't recovered yet");
  if (held.length > 0) return busy("has storage whose status is outdated or unreadable");

  // Healthy control plane nodes don't prove that the commit is safe for workers.
  const workers = observation.nodes.filter(({ node }) => node.role === "worker");
  const lacksWorkers = workers.length > 0 && workers.every(({ node }) => ignored.includes(node.name));
  return lacksWorkers ? broken("skipped all its workers") : undefined;
}

function compareWithGit(plan: OperationPlan, ignored: readonly string[], record?: OperationRecord): Examination {
  const desiredStateHash = openSigner(plan.configs)?.desiredStateHash;
  const isCompared = plan.configs.every(({ name, desired, live }) => (desired && live) || ignored.includes(name));
  const isSynced = isCompared && plan.nodes.every(({ unchanged }) => unchanged) && errorsOf(plan.findings).length === 0;
  if (!isSynced || desiredStateHash === undefined) return broken("doesn't match the default branch");

  // All nodes also match Git if the last node failed after its config was applied.
  const hasFailed = approvalOfFailedSync(record)?.desiredStateHash === desiredStateHash;
  return hasFailed ? failedSync : { kind: "healthy", desiredStateHash };
}

/** Stores the soak of a healthy cluster, and returns its start. A new desired state or an outage restarts the soak. */
async function saveSoak(soak: Soak | undefined, latest: Push | undefined, hash: string, context: OnMergeContext) {
  const continues = soak?.desiredStateHash === hash && !(await hadOutage(soak, latest, context));
  if (continues && soak.push?.id === latest?.id) return soak.since;

  const since = continues ? soak.since : context.ports.clock.now();
  const push = latest && { id: latest.id, checkedSha: checkedSha(latest) };
  await context.lock.saveMerges({ soak: { desiredStateHash: hash, since, push } }, context);
  return since;
}

/** Checks whether a run recorded a Kubernetes API outage during the soak. Check runs have times in whole seconds. */
async function hadOutage({ push, since }: Soak, latest: Push | undefined, { history }: OnMergeContext) {
  const commits = new Set([push?.checkedSha, latest && checkedSha(latest)].filter((sha) => sha !== undefined));
  const outcomes = await Promise.all([...commits].map((sha) => history.listOutcomes(sha)));
  return outcomes.flat().some(({ outcome, at }) => outcome === "outage" && at > since - 1000);
}
