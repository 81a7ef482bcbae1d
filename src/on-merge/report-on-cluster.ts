/**
 * Tells the clusters that come after this one whether it runs the default branch, is healthy, and since when.
 * The answer comes from its nodes, so it doesn't matter whether a merge, a command or the CLI has synced them.
 *
 * Only the start of a soak is recorded, and an interruption removes it. So a lost record can only cause a delay.
 */
import { isAbsence } from "../health/absent-workers.ts";
import { errorsOf } from "../health/gate.ts";
import { gateCluster } from "../health/gates/gate-cluster.ts";
import { runChecks } from "../health/gates/run-checks.ts";
import type { OperationPlan } from "../operations/engine/planning/operation-spec.ts";
import { isStopped, type OperationRecord } from "../operations/state/operation-record.ts";
import { UserError } from "../shared/errors.ts";
import { keepUnreachable } from "./decide-sync.ts";
import { findHold } from "./find-hold.ts";
import type { ClusterReport, Merge, OnMergeContext, Soak, Standing } from "./merge-ports.ts";
import { planSync, tryPlanSync } from "./plan-sync.ts";
import { openSigner, type Signer } from "./signatures.ts";
import { findLatestMerge } from "./verify-merge.ts";

/**
 * Reports on the cluster, and starts or ends its soak. It changes no node.
 *
 * @param soakMs Until a soak is this old, no node is asked and no secret is read.
 */
export async function reportOnCluster(context: OnMergeContext, soakMs: number): Promise<ClusterReport> {
  const { cluster, sha, ports } = context;
  const standing = await findStanding(context, soakMs);
  return { ...standing, cluster: cluster.name, sha, at: ports.clock.now() };
}

async function findStanding(context: OnMergeContext, soakMs: number): Promise<Standing> {
  const { history, ports } = context;
  const merge = await findLatestMerge(context);
  if (merge && !(await isFinished(merge, context))) return held(`hasn't finished the sync of #${merge.number}`);

  // Commits that change none of the cluster's files leave its soak alone.
  const { value: place } = await listPlaces(context).next();
  const soak = place && (await history.readSoak(place));
  if (soak && ports.clock.now() < soak.since + soakMs) return { kind: "soaking", since: soak.since };

  const hold = await findHold(context);
  if (hold !== undefined) return held(`is held too: ${hold}`);

  const result = await examine(merge, context);
  if (result.kind === "busy") return held(result.reason);
  if (result.kind === "broken") {
    await removeSoaks(context);
    return held(result.reason);
  }

  if (place) return { kind: "confirmed", since: await keepSoak(place, soak, result.signer, context) };
  if (soakMs > 0) return held("has no merged pull request on which to record its soak");
  return { kind: "confirmed", since: ports.clock.now() };
}

/** Checks that a merge has ended, or only waits for workers that are off. */
async function isFinished(merge: Merge, { history }: OnMergeContext): Promise<boolean> {
  return (await history.hasOutcome(merge)) || (await history.readLeftOut(merge)) !== undefined;
}

function held(reason: string): Standing {
  return { kind: "held", reason };
}

/** Only `broken` interrupts a soak. */
type Examination =
  | { readonly kind: "busy"; readonly reason: string }
  | { readonly kind: "broken"; readonly reason: string }
  | { readonly kind: "healthy"; readonly signer: Signer };

const failed = { kind: "broken", reason: "has failed to sync this commit" } as const;

/** Reads the lock first, because that needs no secret. */
async function examine(merge: Merge | undefined, context: OnMergeContext): Promise<Examination> {
  const lock = await context.lock.read(context).catch(keepUnreachable);
  if (lock instanceof UserError) return { kind: "broken", reason: "has no working Kubernetes API" };
  if (lock.kind === "person") return { kind: "busy", reason: "is locked" };

  const { record } = lock;
  const isRunning = lock.kind === "operation" && !lock.expired;
  if (isRunning || (record && !isStopped(record))) return { kind: "busy", reason: "has an unfinished operation" };

  const failure = record?.state === "failed" ? record.approval : undefined;
  if (merge && failure?.pullRequest === merge.number) return failed;
  // The CLI and most commands store no approval.
  if (record?.state === "failed" && [context.sha, merge?.sha].includes(record.revision)) return failed;

  const plan = await planSync(context);
  return examineNodes(plan, { failure, excused: await findExcused(plan, merge, context) }, context);
}

/** Names the absent workers that don't count. One that went off after it got the commit may have failed with it. */
async function findExcused({ findings }: OperationPlan, merge: Merge | undefined, { history }: OnMergeContext) {
  const leftOut = (merge && (await history.readLeftOut(merge))) ?? [];
  return findings
    .filter(isAbsence)
    .flatMap(({ code, node = "" }) => (code === "node_off" && !leftOut.includes(node) ? [] : [node]));
}

async function examineNodes(
  plan: OperationPlan,
  { failure, excused }: { readonly failure: OperationRecord["approval"]; readonly excused: readonly string[] },
  context: OnMergeContext,
): Promise<Examination> {
  const checks = await runChecks(context.cluster.checks, context.ports.access.kubernetes, context);
  const health = gateCluster(plan.observation).filter(({ node = "" }) => !excused.includes(node));
  const errors = errorsOf([...health, ...checks]);
  if (errors.length > 0) {
    // Messages can quote a node. Codes are safe to publish.
    const codes = new Set(errors.map(({ code }) => code));
    return { kind: "broken", reason: `is unhealthy (${[...codes].join(", ")})` };
  }

  // No control plane node can show what a commit does to a worker.
  const workers = plan.observation.nodes.filter(({ node }) => node.role === "worker");
  const lacksWorkers = workers.length > 0 && workers.every(({ node }) => excused.includes(node.name));
  if (lacksWorkers) return { kind: "broken", reason: "has left out all its workers" };

  const signer = openSigner(plan.evidence);
  const isCompared = plan.evidence.every(({ name, desired, live }) => (desired && live) || excused.includes(name));
  const isSynced = isCompared && plan.nodes.every(({ unchanged }) => unchanged) && errorsOf(plan.findings).length === 0;
  if (!isSynced || signer === undefined) return { kind: "broken", reason: "doesn't match the default branch" };

  // The last node can fail after it has got its config.
  return failure?.desired === signer.state.desired ? failed : { kind: "healthy", signer };
}

/** Hashes the desired state. It depends on the commit, so that two merges can't compare a guessed secret. */
function stateAt(commit: string, { sign, state }: Signer): string {
  return sign("soak", commit, state.desired);
}

/** Each merge without a record costs a plan. */
const maxMergesBack = 10;

/** Lists the merges that can have the record of a soak, newest first. Those of other files stand in if there is none. */
async function* listPlaces(context: OnMergeContext): AsyncGenerator<Merge, undefined> {
  const { history, sha } = context;
  const merges = (await findLatestMerge(context)) ? history.list(sha) : history.listAll(sha);

  let count = 0;
  for await (const merge of merges) {
    yield merge;
    if (++count > maxMergesBack) return;
  }
}

/** Removes each record that this merge or a later one could inherit. */
async function removeSoaks(context: OnMergeContext): Promise<void> {
  for await (const merge of listPlaces(context)) await context.history.removeSoak(merge);
}

/** Records the soak of a healthy cluster on the latest merge, unless it is there already. Returns its start. */
async function keepSoak(latest: Merge, soak: Soak | undefined, signer: Signer, context: OnMergeContext) {
  const state = stateAt(latest.sha, signer);
  if (soak?.state === state) return soak.since;

  const earlier = soak === undefined ? await findEarlierSoak(latest, signer, context) : undefined;
  const since = earlier?.since ?? context.ports.clock.now();
  // An older record would count again if a writer deleted the new one.
  await removeSoaks(context);
  await context.history.saveSoak(latest, { state, since });
  return since;
}

/** Finds the soak of an earlier merge that goes on, because no merge since then has changed the desired state. */
async function findEarlierSoak(latest: Merge, signer: Signer, context: OnMergeContext): Promise<Soak | undefined> {
  for await (const merge of listPlaces(context)) {
    if (merge.number === latest.number) continue;

    const { sha } = merge;
    const soak = await context.history.readSoak(merge);
    if (soak) return soak.state === stateAt(sha, signer) ? soak : undefined;

    const plan = await tryPlanSync({ ...context, sha });
    if (openSigner(plan?.evidence ?? [])?.state.desired !== signer.state.desired) break;
  }
  return undefined;
}
