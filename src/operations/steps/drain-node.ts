/**
 * Drains a cordoned node by evicting its pods. Blocked pods are deleted only if the approved plan allows that.
 *
 * Each round of `evictAll` lists the node's pods, updates the map `leaving`, and sends the evictions that are due. When
 * the map is empty, a *scan* refills it from the list. The drain is done when a scan finds nothing to evict.
 */

import pMap from "p-map";
import { adviseOnBlocked } from "../../health/advise-on-blocked.ts";
import { type DrainExceptions, whyRemaining } from "../../health/drained-pods.ts";
import type { DisruptionBudget, KubernetesPod } from "../../health/observation.ts";
import type { Abortable, PodName } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import {
  type Drained,
  describeDrain,
  describeLeaving,
  isBlocked,
  type LeavingPod,
  type RemainingPod,
} from "../execution/drain-pods.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { StorageGuard } from "../execution/storage-guard.ts";
import type { Clock } from "../ports/clock.ts";
import type { Eviction, KubernetesControl } from "../ports/kubernetes-control.ts";
import {
  deadlineOf,
  decideAfterTimeout,
  isStuck,
  nextToLeave,
  overruleTimeOf,
  servesCopies,
  updateLeavingPod,
} from "./drain-rules.ts";

export interface DrainPorts extends DrainExceptions {
  readonly control: Pick<KubernetesControl, "podsOn" | "evict" | "deletePod">;
  readonly clock: Clock;
  /** Called right before each eviction and deletion. @throws UserError `lock_held` */
  readonly holdLock: () => Promise<void>;
  /** Called before a pod that serves copies of volumes is evicted or deleted. */
  readonly requireSpare: StorageGuard["requireSpare"];
  /** How long the drain may go without progress. */
  readonly seconds: number;
  /** Label selectors. A pod that matches any of them is deleted if it is still blocked after the timeout. */
  readonly delete?: readonly string[];
  /** The disruption budgets, as observed before the drain. */
  readonly budgets?: readonly DisruptionBudget[];
  /** Called when the progress text changes. */
  readonly onDetail?: Detail;
}

const concurrency = 8;
/** The most scans that can add pods to evict. The first scan can miss pods that were bound just before the cordon. */
const maxScans = 3;
const listBackOff = { firstMs: 25, factor: 1.6, maxMs: 2_000 };
const evictionBackOff = { firstMs: 1_000, factor: 2, maxMs: 15_000 };
const maxRetrySeconds = 60;
/** How long to wait before repeating an accepted eviction whose pod isn't terminating. */
const repeatEvictionMs = 10_000;

/**
 * Evicts the pods of a cordoned node, and waits until they are gone.
 *
 * Blocked evictions and API outages are retried until the timeout, which restarts whenever a pod leaves.
 * @throws UserError `drain_blocked`, `kubernetes_failed`, `kubernetes_unreachable`, or NodeHeld
 */
export async function drainNode(nodeName: string, ports: DrainPorts, { signal }: Abortable): Promise<Drained> {
  const ended = new AbortController();
  const drain = { ...ports, nodeName, progressAt: ports.clock.now(), signal: AbortSignal.any([signal, ended.signal]) };

  try {
    const pods = { leaving: new Map(), stuck: new Set<string>(), evicted: [], deleted: [] };
    return await evictAll({ ...drain, ...pods, scans: 0, detail: "" });
  } finally {
    // When one eviction fails, the others must stop retrying.
    ended.abort();
  }
}

interface Drain extends DrainPorts, Abortable {
  readonly nodeName: string;
  /** The pods that still have to leave, by UID. A replacement pod can have the same name. */
  readonly leaving: Map<string, LeavingPod>;
  /** The UIDs of the stuck pods that the drain no longer waits for. */
  readonly stuck: Set<string>;
  readonly evicted: PodName[];
  readonly deleted: PodName[];
  /** When a pod was last evicted or deleted, or no longer had to leave, in Unix milliseconds. */
  progressAt: number;
  scans: number;
  detail: string;
}

async function evictAll(drain: Drain): Promise<Drained> {
  const { leaving, evicted, deleted, budgets = [], clock, control, signal } = drain;

  for (let idleRounds = 0; ; idleRounds++) {
    const pods = await retry(() => control.podsOn(drain.nodeName, { signal }), drain);
    const listedAt = clock.now();
    updateLeaving(pods, drain);
    if (leaving.size === 0) {
      const remaining = refillLeaving(pods, drain);
      if (leaving.size === 0) return { evicted, deleted, remaining };
    }

    const next = nextToLeave(entriesOf(drain), budgets);
    // The storage is asked one last time, so that a short timeout doesn't end the drain before a consent applies.
    const isLastTry = listedAt >= deadline(drain) && next.some(servesCopies);
    const due = next.filter(({ pod, nextAt }) => !pod.deleting && (nextAt <= clock.now() || isLastTry));
    if (due.length > 0) idleRounds = 0;
    if (due.some(servesCopies)) await evictStoragePods(due, drain);
    else await pMap(due, (entry) => evict(entry, drain), { concurrency });

    report(describeDrain(entriesOf(drain)), drain);
    // Time out only on a list from after the deadline, because the pods may have left since an earlier list.
    if (listedAt >= deadline(drain)) await deleteBlockedOrFail(pods, drain);
    await sleep(delay(idleRounds, listBackOff), drain);
  }
}

/** Refreshes the pods that have to leave, and counts those that are gone. */
function updateLeaving(pods: readonly KubernetesPod[], drain: Drain): void {
  const { leaving, stuck, clock } = drain;
  for (const [uid, before] of leaving) {
    const pod = pods.find((candidate) => candidate.uid === uid);
    if (pod === undefined) {
      countAsGone(before, drain);
      continue;
    }

    const entry = updateLeavingPod(before, pod, clock.now());
    if (isStuck(entry, clock.now(), drain.seconds)) stuck.add(uid);

    // A terminating pod holds its volumes until it is gone, even after it has finished.
    const isLeaving = pod.deleting ? !stuck.has(uid) : whyRemaining(pod, drain) === undefined;
    if (isLeaving) {
      leaving.set(uid, entry);
      continue;
    }

    leaving.delete(uid);
    drain.progressAt = clock.now();
  }
}

function countAsGone({ pod, wasDeleted }: LeavingPod, drain: Drain): void {
  drain.leaving.delete(pod.uid);
  (wasDeleted ? drain.deleted : drain.evicted).push(nameOf(pod));
  drain.progressAt = drain.clock.now();
}

/** Scans for more pods to evict, and returns the pods that stay on the node. */
function refillLeaving(pods: readonly KubernetesPod[], drain: Drain): readonly RemainingPod[] {
  drain.scans++;

  const staying: RemainingPod[] = [];
  for (const pod of pods) {
    const state = pod.deleting ? "found-terminating" : "untouched";
    const entry = updateLeavingPod({ pod, state, tries: 0, nextAt: 0 }, pod, drain.clock.now());
    const why = whyRemaining(pod, drain) ?? whySkipped(entry, drain);
    if (why !== undefined) staying.push({ ...nameOf(pod), why });
    else drain.leaving.set(pod.uid, entry);
  }
  return staying;
}

function whySkipped(entry: LeavingPod, drain: Drain): RemainingPod["why"] | undefined {
  const { pod } = entry;
  if (drain.stuck.has(pod.uid) || isStuck(entry, drain.clock.now(), drain.seconds)) return "stuck";

  // A pod that returns to a cordoned node tolerates the cordon. Evicting it again would never end.
  const gone = [...drain.evicted, ...drain.deleted];
  const isBack = gone.some(({ namespace, name }) => namespace === pod.namespace && name === pod.name);
  return isBack || drain.scans > maxScans ? "came-back" : undefined;
}

async function evict(entry: LeavingPod, drain: Drain): Promise<void> {
  const { leaving, control, clock, signal } = drain;
  const response = await retry(() => drain.holdLock().then(() => control.evict(entry.pod, { signal })), drain);
  leaving.set(entry.pod.uid, afterEviction(entry, response, clock.now()));

  // Only the first accepted eviction is progress. Otherwise a pod that ignores them would keep the drain going.
  if (response.kind !== "blocked" && entry.state !== "evicted") drain.progressAt = clock.now();
}

/** Asks the storage, and evicts its pods. If the user has accepted the loss, a pod that stays blocked is deleted. */
async function evictStoragePods(entries: readonly LeavingPod[], drain: Drain): Promise<void> {
  const overruled = await drain.requireSpare();
  const isTime = drain.clock.now() >= overruleTimeOf(drain.progressAt, drain.seconds);
  const mayDelete = (entry: LeavingPod) =>
    isTime && isBlocked(entry) && !entry.wasDeleted && overruled.some((system) => system.servesCopies(entry.pod));
  await pMap(entries, (entry) => (mayDelete(entry) ? deletePod(entry, drain) : evict(entry, drain)), { concurrency });
}

async function deletePod(entry: LeavingPod, drain: Drain): Promise<void> {
  const { leaving, control, clock, signal } = drain;
  await retry(() => drain.holdLock().then(() => control.deletePod(entry.pod, { signal })), drain);
  leaving.set(entry.pod.uid, { ...entry, state: "evicted", wasDeleted: true, nextAt: clock.now() + repeatEvictionMs });
  drain.progressAt = clock.now();
}

/** Deletes the blocked pods, and restarts the timeout. @throws UserError `drain_blocked` if that isn't allowed */
async function deleteBlockedOrFail(pods: readonly KubernetesPod[], drain: Drain): Promise<void> {
  const next = nextToLeave(entriesOf(drain), drain.budgets ?? []);
  const decision = decideAfterTimeout(next, drain.delete ?? []);
  if (decision.kind === "give-up") throw timeoutError(decision.blocked, pods, drain);

  for (const entry of decision.pods) await deletePod(entry, drain);
}

/** Repeats a call while Kubernetes is unreachable, until the drain's deadline. */
async function retry<Value>(call: () => Promise<Value>, drain: Drain): Promise<Value> {
  for (;;) {
    drain.signal.throwIfAborted();
    try {
      return await call();
    } catch (error) {
      drain.signal.throwIfAborted();
      const isOutage = error instanceof UserError && error.code === "kubernetes_unreachable";
      if (!isOutage || drain.clock.now() >= deadline(drain)) throw error;
    }

    report("Kubernetes is unreachable", drain);
    await sleep(evictionBackOff.firstMs, drain);
  }
}

const terminationHint =
  "Find out why the pods aren't terminating with `kubectl describe pod`, or raise `operations.drainTimeout`. " +
  "To proceed without waiting for terminating pods whose grace period has ended, run `continue`.";

function timeoutError(blocked: readonly LeavingPod[], pods: readonly KubernetesPod[], drain: Drain): UserError {
  const { nodeName, seconds, budgets = [], exclude } = drain;
  const remaining = nextToLeave(entriesOf(drain), budgets).map(describeLeaving);
  const message = `Cannot drain ${nodeName}: ${remaining.join("; ")} (no progress for ${seconds} s)`;

  const blockedPods = blocked.map(({ pod }) => pod);
  const denied = blocked.flatMap(({ pod, denial }) => (denial === undefined ? [] : pod));
  const hint = blocked.length > 0 ? adviseOnBlocked(blockedPods, { pods, budgets, exclude, denied }) : terminationHint;
  return new UserError(message, { code: "drain_blocked", hint });
}

function deadline(drain: Drain): number {
  return deadlineOf(entriesOf(drain), drain.progressAt, drain.seconds);
}

function sleep(ms: number, drain: Drain): Promise<void> {
  return drain.clock.sleep(Math.max(0, Math.min(ms, deadline(drain) - drain.clock.now())), drain.signal);
}

function report(detail: string, drain: Drain): void {
  if (detail !== drain.detail) drain.onDetail?.(detail, deadline(drain));
  drain.detail = detail;
}

/** Returns a pod's new state, with the earliest time for another eviction. */
function afterEviction(entry: LeavingPod, response: Eviction, now: number): LeavingPod {
  if (response.kind !== "blocked") return { ...entry, state: "evicted", nextAt: now + repeatEvictionMs };

  const { tries } = entry;
  const { budget, hasSeveralBudgets, denial, retryAfterSeconds = 0 } = response;
  const waitMs =
    retryAfterSeconds > 0 ? Math.min(retryAfterSeconds, maxRetrySeconds) * 1000 : delay(tries, evictionBackOff);
  return { ...entry, state: "blocked", tries: tries + 1, nextAt: now + waitMs, budget, hasSeveralBudgets, denial };
}

function delay(round: number, { firstMs, factor, maxMs }: typeof listBackOff): number {
  return Math.min(maxMs, firstMs * factor ** round);
}

const entriesOf = ({ leaving }: Drain): readonly LeavingPod[] => [...leaving.values()];

const nameOf = ({ namespace, name }: KubernetesPod): PodName => ({ namespace, name });
