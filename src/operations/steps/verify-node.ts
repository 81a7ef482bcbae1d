/**
 * Verifies a changed node: the change must be in effect, and the node must stay healthy for the stabilization time.
 *
 * A symptom is any sign that the node is unhealthy. A regression is a probe that only passed before the change.
 *
 * For example, with a stabilization time of 30 s, a worker's kubelet is healthy from 0:10, and fails again at 0:25.
 * That ends one attempt (`watchOnce`). `waitUntilStable` starts another, which again needs the full 30 s. A
 * regression doesn't end an attempt. It prolongs the attempt until the probe passes, or exceeds its own time limit.
 */

import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import { hasRebooted } from "../../health/node-state.ts";
import { type Symptom, stateOf } from "../../health/node-symptoms.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { type Deadline, type NoteState, poll, sampleMs } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { Regression } from "../rules/attribute-regressions.ts";
import { type NodeWatch, sampleHealth } from "./read-symptoms.ts";
import { unhealthy } from "./unhealthy.ts";
import { sampleEffects } from "./verify-effects.ts";
import { watchForFinal } from "./watch-for-final.ts";
import type { FindRegressions } from "./watch-regressions.ts";

/**
 * How often Talos refreshes the status of static pods.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/kubelet_static_pod.go.
 */
const podStatusSeconds = 15;

/** Returns how long a node must look healthy. The lag of the static pod status can double the stabilization time. */
export function watchSeconds({ role }: Pick<Node, "role">, { stabilizationSeconds }: OperationSettings): number {
  const lagSeconds = role === "controlplane" ? Math.min(podStatusSeconds, stabilizationSeconds) : 0;
  return stabilizationSeconds + lagSeconds;
}

export interface WatchOptions {
  /** A hard deadline, as for `poll`. A stabilization time that has started by then may still finish. */
  readonly endsAt?: number;
  /** Checks leader elections. Called on every poll while the node is healthy. */
  readonly findNonLeaders?: FindRegressions;
  /** Runs the probes. Called on the last poll of the stabilization time, and on every later poll. */
  readonly findRegressions?: FindRegressions;
}

/**
 * Waits until the node has been continuously healthy for the stabilization time, and has no regressions.
 *
 * A symptom restarts the stabilization time. The wait fails if a symptom is permanent, or the node stops making
 * progress.
 * @throws UnhealthyNodeError `node_timeout`
 */
export async function waitUntilStable(context: NodeWatch, detail: Detail, options: WatchOptions = {}) {
  const { node, limits } = context;
  const throwIfFinal = watchForFinal(context);
  let symptoms: readonly Symptom[] = [];
  const attempt = async (noteState: NoteState, deadline: Deadline) => {
    symptoms = await watchOnce(context, detail, options);
    noteState(stateOf(symptoms));
    if (symptoms[0]) detail(symptoms[0].text, deadline());
    else detail(describeHealthy(watchSeconds(node, limits)));
    throwIfFinal(symptoms);
    return symptoms.length === 0 ? true : undefined;
  };
  if (await poll(attempt, context, limits.restartSeconds, options.endsAt)) return;

  throw unhealthy(node, symptoms, "restartTimeout");
}

const describeHealthy = (seconds: number) => (seconds === 0 ? "healthy" : `healthy for ${seconds} s`);

/**
 * How many `restartTimeout`s a change may take if it restarts Kubernetes components.
 *
 * An API server starts, its mirror pod is replaced, and then its clients end their back-off. Each can take minutes.
 */
export const restartStages = 3;

/**
 * Makes one attempt: watches the node until the stabilization time is over and no regression is left.
 * Returns the first symptoms that appear, or none on success. Effects are read at the start and at the end.
 */
async function watchOnce(context: NodeWatch, detail: Detail, options: WatchOptions): Promise<readonly Symptom[]> {
  const initial = await sampleHealth(context, { attempts: 1 });
  if (initial.kind === "unhealthy") return initial.symptoms;
  await acquireMissingLock(context);

  const { symptoms, mismatches } = await sampleEffects(context, initial.facts);
  if (symptoms.length > 0) return symptoms;

  const checkStability = startStabilization(context, detail, options);
  let stability = await checkStability(initial.facts);
  if (stability.kind === "stable") return [];

  for (;;) {
    await context.clock.sleep(stability.nextSampleInMs, context.signal);
    // Tolerate one lost response. `findRestarts` still detects a restart in between.
    const sample = await sampleHealth(context, { attempts: 2 });
    if (sample.kind === "unhealthy") return sample.symptoms;
    await acquireMissingLock(context);

    const restarts = findRestarts(initial.facts, sample.facts);
    if (restarts.length > 0) return restarts;

    stability = await checkStability(sample.facts);
    if (stability.kind === "stable") return (await sampleEffects(context, sample.facts, mismatches)).symptoms;
  }
}

/** Tries to get the lock if the task started without the Kubernetes API, which a healthy node may have restored. */
async function acquireMissingLock(context: NodeWatch): Promise<void> {
  if (context.kubernetesName === undefined) await context.holdLock?.();
}

type Stability = { readonly kind: "stable" } | { readonly kind: "waiting"; readonly nextSampleInMs: number };

/** Starts the stabilization time. The returned check throws UnhealthyNodeError if a regression is overdue. */
function startStabilization({ node, limits, clock }: NodeWatch, detail: Detail, options: WatchOptions) {
  const seconds = watchSeconds(node, limits);
  const stableAt = clock.now() + seconds * 1000;
  const extendedEndsAt = (options.endsAt ?? Number.POSITIVE_INFINITY) + seconds * 1000;
  const findDeadlines = watchDeadlines(Math.max(extendedEndsAt, stableAt));
  if (seconds > 0) detail(`must stay healthy for ${seconds} s`);

  return async (facts: NodeFacts): Promise<Stability> => {
    // Start the probes as late as possible without prolonging the wait.
    const areProbesDue = clock.now() >= stableAt - sampleMs;
    const finders = [areProbesDue ? options.findRegressions : undefined, options.findNonLeaders];
    const regressions = (await Promise.all(finders.map((find) => find?.(facts) ?? []))).flat();

    const now = clock.now();
    const deadlineOf = findDeadlines(regressions, now);
    const overdue = regressions.filter((regression) => now >= deadlineOf(regression));
    if (overdue[0] !== undefined) {
      detail(overdue[0].text);
      throw unhealthy(node, overdue, overdue[0].limit);
    }
    if (now < stableAt) return { kind: "waiting", nextSampleInMs: Math.min(sampleMs, stableAt - now) };

    const [awaited] = regressions;
    if (awaited === undefined) return { kind: "stable" };
    detail(awaited.text, deadlineOf(awaited));
    return { kind: "waiting", nextSampleInMs: sampleMs };
  };
}

function watchDeadlines(deadline: number) {
  const firstSeenByState = new Map<string, number>();
  return (regressions: readonly Regression[], now: number) => {
    // Only a new set of regressions is progress, so a node that alternates between two sets still times out.
    const state = stateOf(regressions);
    if (!firstSeenByState.has(state)) firstSeenByState.set(state, now);
    const progressAt = Math.max(...firstSeenByState.values());
    return ({ seconds }: Regression) => Math.min(progressAt + seconds * 1000, deadline);
  };
}

/**
 * Reports a reboot or a restarted static pod between two samples.
 *
 * A program that crashes can be up again by the next sample.
 */
function findRestarts(first: NodeFacts, now: NodeFacts): readonly Symptom[] {
  if (hasRebooted(first.bootTime, now.bootTime)) return [{ kind: "machine", text: "it rebooted" }];

  return (now.staticPods ?? [])
    .filter(({ name, restarts }) => first.staticPods?.some((pod) => pod.name === name && pod.restarts < restarts))
    .map(({ name }) => ({ kind: "static-pod", name, text: `${name} keeps restarting` }));
}
