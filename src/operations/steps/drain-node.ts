/** Drains a cordoned node. It evicts pods and never deletes them. */

import pMap from "p-map";
import { covers, type DrainExceptions, whyRemaining } from "../../health/drained-pods.ts";
import type { DisruptionBudget, KubernetesPod } from "../../health/observation.ts";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import {
  describeDrain,
  describeLeaving,
  type LeavingPod,
  type PodName,
  type RemainingPod,
} from "../execution/drain-pods.ts";
import type { Clock } from "../ports/clock.ts";
import type { Eviction, KubernetesControl } from "../ports/kubernetes-control.ts";

export interface DrainPorts extends DrainExceptions {
  readonly control: Pick<KubernetesControl, "podsOn" | "evict">;
  readonly clock: Clock;
  /** Called right before each eviction. @throws UserError `lock_held` */
  readonly holdLock: () => Promise<void>;
  /** Timeout for the whole drain. */
  readonly seconds: number;
  /** As observed before the drain. */
  readonly budgets?: readonly DisruptionBudget[];
  /** Called when the progress text changes. */
  readonly onDetail?: (detail: string) => void;
}

export interface Drained {
  readonly evicted: readonly PodName[];
  /** Pods that may stay on the node. */
  readonly remaining: readonly RemainingPod[];
}

const concurrency = 8;
/** Pods that were bound just before the cordon can be missing from the first list. */
const maxScans = 3;
const listing = { firstMs: 25, factor: 1.6, maxMs: 2_000 };
const backOff = { firstMs: 1_000, factor: 2, maxMs: 15_000 };
const maxRetrySeconds = 60;
/** Repeats an accepted eviction if the pod isn't terminating after this time. */
const grantedMs = 10_000;

/**
 * Evicts the pods of a cordoned node, and waits until they are gone.
 *
 * Retries blocked evictions and unanswered calls until the timeout.
 * @throws UserError `node_timeout`, `kubernetes_failed`, `kubernetes_unreachable`
 */
export async function drainNode(nodeName: string, ports: DrainPorts, { signal }: Abortable): Promise<Drained> {
  const ended = new AbortController();
  const deadline = ports.clock.now() + ports.seconds * 1000;
  const drain = { ...ports, nodeName, deadline, signal: AbortSignal.any([signal, ended.signal]) };

  try {
    return await evictAll({ ...drain, leaving: new Map(), evicted: [], scans: 0, detail: "" });
  } finally {
    // When one eviction fails, the others must stop retrying.
    ended.abort();
  }
}

interface Drain extends DrainPorts, Abortable {
  readonly nodeName: string;
  readonly deadline: number;
  /** By uid: a pod with the same name but another uid is a new pod. */
  readonly leaving: Map<string, LeavingPod>;
  readonly evicted: PodName[];
  scans: number;
  detail: string;
}

async function evictAll(drain: Drain): Promise<Drained> {
  const { leaving, evicted, clock, control, signal } = drain;
  const evict = async (entry: LeavingPod) => {
    const answer = await retry(() => drain.holdLock().then(() => control.evict(entry.pod, { signal })), drain);
    leaving.set(entry.pod.uid, afterEviction(entry, answer, clock.now()));
  };

  for (let round = 0; ; round++) {
    const pods = await retry(() => control.podsOn(drain.nodeName, { signal }), drain);
    updateLeaving(pods, drain);
    const staying = addNewPods(pods, drain);
    if (leaving.size === 0) return { evicted, remaining: staying };

    const due = nextToLeave(drain).filter(({ pod, nextAt }) => !pod.deleting && nextAt <= clock.now());
    if (due.length > 0) round = 0;
    await pMap(due, evict, { concurrency });

    report(describeDrain([...leaving.values()]), drain);
    if (clock.now() >= drain.deadline) throw timedOut(drain);
    await sleep(delay(round, listing), drain);
  }
}

/** Refreshes the pods that have to leave, and counts those that are gone as evicted. */
function updateLeaving(pods: readonly KubernetesPod[], { leaving, evicted, runnerPod, exclude }: Drain): void {
  for (const [uid, entry] of leaving) {
    const pod = pods.find((candidate) => candidate.uid === uid);
    if (pod === undefined) evicted.push(nameOf(entry.pod));

    // A terminating pod holds its volumes until it is gone, even after it has finished.
    const isLeaving = pod !== undefined && (pod.deleting || whyRemaining(pod, { runnerPod, exclude }) === undefined);
    if (isLeaving) leaving.set(uid, { ...entry, pod });
    else leaving.delete(uid);
  }
}

/**
 * Once all known pods are gone, adds the others that must go.
 *
 * @returns the pods that stay
 */
function addNewPods(pods: readonly KubernetesPod[], drain: Drain): readonly RemainingPod[] {
  if (drain.leaving.size > 0) return [];

  const isLastScan = drain.scans >= maxScans;
  drain.scans++;

  const staying: RemainingPod[] = [];
  for (const pod of pods) {
    // A pod that returns to a cordoned node tolerates the cordon. Evicting it again would never end.
    const isBack = drain.evicted.some(({ namespace, name }) => namespace === pod.namespace && name === pod.name);
    const why = whyRemaining(pod, drain) ?? (isLastScan || isBack ? "came-back" : undefined);
    if (why !== undefined) staying.push({ ...nameOf(pod), why });
    else drain.leaving.set(pod.uid, { pod, state: "untouched", tries: 0, nextAt: 0 });
  }
  return staying;
}

/** `Cluster` is CloudNativePG's. Other operators, such as Longhorn, lift their budget only when the other pods are gone. */
const independentOwners = new Set([undefined, "ReplicaSet", "StatefulSet", "Cluster"]);

/**
 * Chooses the pods to evict now.
 *
 * Pods whose budget allows no disruption go first, so that a drain that can't finish disturbs no other pod.
 */
function nextToLeave({ leaving, budgets = [] }: Drain): readonly LeavingPod[] {
  const exhausted = budgets.filter(({ disruptionsAllowed }) => disruptionsAllowed === 0);
  const first = [...leaving.values()]
    .filter(({ pod, state }) => state !== "evicted" && !pod.deleting && independentOwners.has(pod.owner))
    .filter(({ pod }) => exhausted.some((budget) => covers(budget, pod)));
  return first.length > 0 ? first : [...leaving.values()];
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
      if (!isOutage || drain.clock.now() >= drain.deadline) throw error;
    }

    report("Kubernetes does not answer", drain);
    await sleep(backOff.firstMs, drain);
  }
}

function timedOut(drain: Drain): UserError {
  const { nodeName, seconds } = drain;
  const pods = nextToLeave(drain);
  const hint = pods.some(({ state }) => state === "blocked")
    ? "Add a replica, or allow one disruption in the budget. To stop the pod with its node, add `--drain-exclude <selector>`."
    : "Find out why they don't terminate with `kubectl describe pod`. Then try again.";
  const message = `Cannot drain ${nodeName} within ${seconds} s: ${pods.map(describeLeaving).join("; ")}`;
  return new UserError(message, { code: "node_timeout", hint });
}

function sleep(ms: number, { clock, deadline, signal }: Drain): Promise<void> {
  return clock.sleep(Math.max(0, Math.min(ms, deadline - clock.now())), signal);
}

function report(detail: string, drain: Drain): void {
  if (detail !== drain.detail) drain.onDetail?.(detail);
  drain.detail = detail;
}

/** Returns a pod's new state, with the earliest time for another eviction. */
function afterEviction({ pod, tries }: LeavingPod, answer: Eviction, now: number): LeavingPod {
  if (answer.kind !== "blocked") return { pod, state: "evicted", tries, nextAt: now + grantedMs };

  const { budget, retryAfterSeconds = 0 } = answer;
  const waitMs = retryAfterSeconds > 0 ? Math.min(retryAfterSeconds, maxRetrySeconds) * 1000 : delay(tries, backOff);
  return { pod, state: "blocked", tries: tries + 1, nextAt: now + waitMs, budget };
}

function delay(round: number, { firstMs, factor, maxMs }: typeof listing): number {
  return Math.min(maxMs, firstMs * factor ** round);
}

const nameOf = ({ namespace, name }: KubernetesPod): PodName => ({ namespace, name });
