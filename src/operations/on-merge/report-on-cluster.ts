/**
 * Tells the clusters that come after this one whether it runs the default branch, is healthy, and since when.
 * The answer comes from its nodes, so it doesn't matter whether a push, a command or the CLI has synced them.
 *
 * The cluster holds the start of its soak, and an interruption removes it. So a lost record can only cause a delay.
 */

import { checkJobsOf, guardsAll } from "../../desired/cluster/cluster.ts";
import { isAbsence } from "../../health/absent-workers.ts";
import { errorsOf } from "../../health/gate.ts";
import { gateCluster } from "../../health/gates/gate-cluster.ts";
import { runChecks } from "../../health/gates/run-checks.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import type { Push, Soak } from "../state/merge-schema.ts";
import { baselineOf, isScheduled, type OperationRecord } from "../state/operation-record.ts";
import { isStopped, stateOf } from "../state/operation-status.ts";
import { findHold } from "./find-hold.ts";
import { isFor, nameOf, readPushes } from "./find-push.ts";
import { checkedSha, type FleetReport, type OnMergeContext, type SoakStatus } from "./merge-ports.ts";
import { planSync } from "./plan-sync.ts";
import { openSigner } from "./signatures.ts";

/**
 * Reports on the cluster, and starts or ends its soak. It changes no node.
 *
 * @param soakMs Until a soak is this old, no node is asked and no secret is read.
 */
export async function reportOnCluster(context: OnMergeContext, soakMs: number): Promise<FleetReport> {
  const { cluster, sha, ports } = context;
  const soakStatus = await findSoakStatus(context, soakMs);
  return { ...soakStatus, cluster: cluster.name, sha, at: ports.clock.now() };
}

async function findSoakStatus(context: OnMergeContext, soakMs: number): Promise<SoakStatus> {
  const { history, lock, ports } = context;
  const { stored, recent } = await readPushes(context);
  const [push] = recent;
  if (stored === undefined) {
    if (push && soakMs > 0) await history.showOutcome(push, "outage");
    return held("has no working Kubernetes API");
  }

  const { handled, soak } = stored;
  if (push && (push.id !== handled?.push.id || handled.status.kind === "open"))
    return held(`hasn't finished the sync of ${nameOf(push)}`);

  // Commits that change none of the cluster's files leave its soak alone.
  const isSoaking = soak && soak.push?.id === push?.id && ports.clock.now() < soak.since + soakMs;
  if (isSoaking) return { kind: "soaking", since: soak.since };

  const hold = await findHold(context);
  if (hold !== undefined) return held(`is waiting too: ${hold}`);

  const result = await examine(
    push,
    handled?.status.kind === "waiting-for-workers" ? handled.status.workers : [],
    context,
  );
  if (result.kind === "healthy") return { kind: "confirmed", since: await keepSoak(soak, push, result, context) };
  if (result.kind === "broken" && soak) await lock.saveMerges({ soak: null }, context);
  return held(result.reason);
}

function held(reason: string): SoakStatus {
  return { kind: "held", reason };
}

/** Only `broken` interrupts a soak. */
type Examination =
  | { readonly kind: "busy"; readonly reason: string }
  | { readonly kind: "broken"; readonly reason: string }
  | { readonly kind: "healthy"; readonly desired: string };

const failed = { kind: "broken", reason: "has failed to sync this commit" } as const;

/** Reads the lock first, because that needs no secret. */
async function examine(push: Push | undefined, off: readonly string[], context: OnMergeContext): Promise<Examination> {
  const lock = await context.lock.read(context);
  if (lock.kind === "person") return { kind: "busy", reason: "is locked" };

  // It may have said that the sync has failed.
  if (lock.hasInvalidJournal)
    return {
      kind: "broken",
      reason: "can't be checked, because the stored progress of its last operation was changed or deleted",
    };

  const { record } = lock;
  const isRunning = lock.kind === "operation" && !lock.expired;
  if (isRunning || (record && !isStopped(record))) return { kind: "busy", reason: "has an unfinished operation" };

  const failure = record && stateOf(record) === "failed" && isScheduled(record) ? record.approval : undefined;
  if (push && isFor(failure, push)) return failed;
  if (record && stateOf(record) === "failed" && [context.sha, push?.sha].includes(record.revision)) return failed;

  // Only an operation runs the check Jobs, so its journal has their last word.
  const isUnchecked = checkJobsOf(context.cluster).some(guardsAll) && record?.nodes.some(baselineOf);
  if (isUnchecked) return { kind: "broken", reason: "has a change that its check Jobs haven't passed" };
  if (record?.carryover.evictedApps.length && record.status.kind !== "discarded")
    return { kind: "broken", reason: "has apps that aren't ready again since a drain" };
  if (record?.carryover.afterJobsDue) return { kind: "broken", reason: "has yet to run its Jobs after an operation" };

  const plan = await planSync(context);
  return examineNodes(plan, { failure, tolerated: findTolerated(plan, off) }, context);
}

/** Names the absent workers that don't count. One that went off after it got the commit may have failed with it. */
function findTolerated({ findings }: OperationPlan, off: readonly string[]): readonly string[] {
  return findings
    .filter(isAbsence)
    .flatMap(({ code, node = "" }) => (code === "node_off" && !off.includes(node) ? [] : [node]));
}

async function examineNodes(
  plan: OperationPlan,
  { failure, tolerated }: { readonly failure: OperationRecord["approval"]; readonly tolerated: readonly string[] },
  context: OnMergeContext,
): Promise<Examination> {
  const checks = await runChecks(context.cluster.checks.filter(guardsAll), context.ports.access.kubernetes, context);
  const health = gateCluster(plan.observation).filter(({ node = "" }) => !tolerated.includes(node));
  const errors = errorsOf([...health, ...checks]);
  if (errors.length > 0) {
    // Messages can quote a node. Codes are safe to publish.
    const codes = new Set(errors.map(({ code }) => code));
    return { kind: "broken", reason: `is unhealthy (${[...codes].join(", ")})` };
  }

  // No control plane node can show what a commit does to a worker.
  const workers = plan.observation.nodes.filter(({ node }) => node.role === "worker");
  const lacksWorkers = workers.length > 0 && workers.every(({ node }) => tolerated.includes(node.name));
  if (lacksWorkers) return { kind: "broken", reason: "has left out all its workers" };

  const signer = openSigner(plan.configs);
  const isCompared = plan.configs.every(({ name, desired, live }) => (desired && live) || tolerated.includes(name));
  const isSynced = isCompared && plan.nodes.every(({ unchanged }) => unchanged) && errorsOf(plan.findings).length === 0;
  if (!isSynced || signer === undefined) return { kind: "broken", reason: "doesn't match the default branch" };

  // The last node can fail after it has got its config.
  return failure?.desiredStateHash === signer.desired ? failed : { kind: "healthy", desired: signer.desired };
}

/** Records the soak of a healthy cluster, and returns its start. It goes on while the desired state is the same. */
async function keepSoak(
  soak: Soak | undefined,
  latest: Push | undefined,
  { desired: state }: { readonly desired: string },
  context: OnMergeContext,
): Promise<number> {
  const goesOn = soak?.desiredStateHash === state && !(await hadOutage(soak, latest, context));
  if (goesOn && soak.push?.id === latest?.id) return soak.since;

  const since = goesOn ? soak.since : context.ports.clock.now();
  const push = latest && { id: latest.id, checkedSha: checkedSha(latest) };
  await context.lock.saveMerges({ soak: { desiredStateHash: state, since, push } }, context);
  return since;
}

/** Without its Kubernetes API, a cluster can't remove its soak. The run that saw the outage has left a check run. */
async function hadOutage({ push, since }: Soak, latest: Push | undefined, { history }: OnMergeContext) {
  const commits = new Set([push?.checkedSha, latest && checkedSha(latest)].filter((sha) => sha !== undefined));
  const outcomes = await Promise.all([...commits].map((sha) => history.listOutcomes(sha)));
  return outcomes.flat().some(({ outcome, at }) => outcome === "outage" && at > since - 1000);
}
