/**
 * Verifies a changed node: the change must be in effect, and the node must stay healthy for the stabilization time.
 *
 * A symptom is any sign that the node is unhealthy. A regression is a probe that only passed before the change.
 *
 * For example, with a stabilization time of 30 s, a worker's kubelet is healthy from 0:10, and fails again at 0:25.
 * That ends one attempt (`findFirstSymptoms`). `waitUntilStable` starts another, which again needs the full 30 s. A
 * regression doesn't end an attempt. It prolongs the attempt until the probe passes, or exceeds its own time limit.
 */

import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import { lacksApiServer } from "../../health/api-outage.ts";
import { adviseOnPod, isNetworkAgent } from "../../health/daemon-pods.ts";
import { podTitle } from "../../health/drained-pods.ts";
import { matchesName } from "../../health/gates/gate-identity.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import { hasRebooted } from "../../health/node-state.ts";
import {
  isMismatch,
  isRegression,
  isUnreachableSymptom,
  kubernetesUnreachableSymptom,
  type Symptom,
  stateOf,
} from "../../health/node-symptoms.ts";
import type { KubernetesReading, NodeFacts, NodeReading, ObservedNode } from "../../health/observation.ts";
import { observeInKubernetes } from "../../health/observe-cluster.ts";
import type { LogSource } from "../../health/probes.ts";
import { revertHint } from "../../health/repair.ts";
import { unknownPods, withMirrorPods } from "../../health/static-pods.ts";
import { UserError } from "../../shared/errors.ts";
import { durationText, shortList } from "../../shared/plain-text.ts";
import type { Execution } from "../execution/execution.ts";
import type { WaitContext } from "../execution/node-task.ts";
import { type NoteState, poll, sampleMs } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import { UnhealthyNodeError } from "../execution/unhealthy-node.ts";
import { keyOf } from "../rules/classify-failure.ts";
import type { Baseline } from "../state/operation-record.ts";
import { sampleEffects } from "./verify-effects.ts";
import type { FindRegressions } from "./watch-regressions.ts";

/** `before` is the state before the change. `kubernetesName` is undefined if the task started without Kubernetes. */
export type NodeWatch = Pick<
  WaitContext,
  "node" | "ports" | "limits" | "kubernetesName" | "before" | "clock" | "signal"
> &
  Partial<Pick<WaitContext, "holdLock"> & Pick<Execution, "isPublished">>;

/**
 * How often Talos refreshes the status of static pods.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/kubelet_static_pod.go.
 */
const podStatusSeconds = 15;

const unusableApi: Symptom = {
  kind: "static-pod",
  name: "kube-apiserver",
  text: "kube-apiserver is running, but no longer responds to requests",
};

const podsUnknown: Symptom = {
  kind: "kubernetes-silent",
  text: "neither Talos nor Kubernetes can tell whether its static pods are ready",
};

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
  const attempt = async (noteState: NoteState) => {
    symptoms = await findFirstSymptoms(context, detail, options);
    noteState(stateOf(symptoms));
    detail(symptoms[0]?.text ?? describeHealthy(watchSeconds(node, limits)));
    throwIfFinal(symptoms);
    return symptoms.length === 0 ? true : undefined;
  };
  if (await poll(attempt, context, limits.restartSeconds, options.endsAt)) return;

  throw unhealthy(node, symptoms, "restartTimeout");
}

const describeHealthy = (seconds: number) => (seconds === 0 ? "healthy" : `healthy for ${seconds} s`);

/** How long an `isFinal` symptom is tolerated. During boot, services can fail and a DHCP hostname can be late. */
const finalSeconds = 30;

/**
 * Returns a function to call on each poll. The function throws UnhealthyNodeError once a symptom looks permanent.
 *
 * For example, if the kubelet exits at each start because of an unknown flag, the wait ends after 30 seconds instead of
 * timing out. Three crashes of a static pod also end the wait. Symptoms from before the change are ignored, because a
 * repaired node still reports its earlier failures for a while.
 */
export function watchForFinal({ node, before, clock }: Pick<NodeWatch, "node" | "before" | "clock">) {
  const finalSince = new Map<string, number>();
  const findCrashLoop = watchForCrashLoop();
  const isNew = (symptom: Symptom) => !before?.symptoms.includes(keyOf(symptom));
  return (symptoms: readonly Symptom[]): void => {
    const crashing = findCrashLoop(symptoms);
    if (crashing && isNew(crashing)) throw unhealthy(node, [crashing]);

    // Reset a timer only when its symptom is gone. While a service restarts, the symptom briefly isn't final.
    const currentKeys = symptoms.map(keyOf);
    for (const key of finalSince.keys()) {
      if (!currentKeys.includes(key)) finalSince.delete(key);
    }

    for (const symptom of symptoms.filter((one) => one.isFinal && isNew(one))) {
      const since = finalSince.get(keyOf(symptom)) ?? clock.now();
      finalSince.set(keyOf(symptom), since);
      if (clock.now() - since >= finalSeconds * 1000) throw unhealthy(node, [symptom]);
    }
  };
}

/** The number of restarts that counts as a crash loop. With the kubelet's back-off, they take at least 30 seconds. */
const maxCrashes = 3;

/** Returns a function that detects a crash-looping static pod, unless another symptom could explain the crashes. */
function watchForCrashLoop(): (symptoms: readonly Symptom[]) => Symptom | undefined {
  let countingFrom: Symptom | undefined;
  return (symptoms) => {
    // Talos also reports an unready static pod as an unmet machine condition.
    // See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/machine_status.go.
    const [symptom, ...others] = symptoms.filter(({ kind }) => kind !== "machine");
    if (others.length > 0) {
      countingFrom = undefined;
      return undefined;
    }
    // Keep counting, because the pod can look healthy between two crashes.
    if (symptom?.restarts === undefined) return undefined;

    const isOtherPod = countingFrom?.name !== symptom.name;
    const wasResetByNewManifest = symptom.restarts < (countingFrom?.restarts ?? 0);
    if (isOtherPod || wasResetByNewManifest) countingFrom = symptom;
    const crashes = symptom.restarts - (countingFrom?.restarts ?? 0);
    return crashes >= maxCrashes ? { ...symptom, text: `${symptom.name} is crash-looping` } : undefined;
  };
}

export const effectHint =
  "Fix or revert the change, then run `<command>`. To keep a config that isn't in effect, run `<command> --allow no-effect`.";

/** Creates the error for a node whose first symptom hasn't gone away. */
export function unhealthy(node: Node, symptoms: readonly Symptom[], limit?: UnhealthyNodeError["limit"]) {
  const [first] = symptoms;
  const { lead, hint } = leadAndHintFor(node.name, first);
  const message = `${lead}: ${first?.text}${describeFurtherRegressions(symptoms)}`;
  return new UnhealthyNodeError(message, {
    code: "node_timeout",
    hint: withPodAdvice(first, hint),
    node,
    symptoms,
    limit,
  });
}

const maxRegressions = 6;

function describeFurtherRegressions(symptoms: readonly Symptom[]): string {
  const [, ...further] = symptoms
    .filter(isRegression)
    .flatMap(({ text, consequences = [] }) => [text, ...consequences]);
  return further.length === 0 ? "" : `. Also, ${shortList([...new Set(further)], maxRegressions)}`;
}

/** Starts a hint with the command for the log of the symptom's pod, or else with the symptom's own advice. */
export function withPodAdvice(symptom: Symptom | undefined, hint: string): string {
  const advice = symptom?.pod ? adviseOnPod(symptom.pod) : symptom?.advice;
  return advice ? `${advice} ${hint}` : hint;
}

function leadAndHintFor(name: string, symptom: Symptom | undefined) {
  if (isMismatch(symptom)) return { lead: `The config of ${name} isn't in effect`, hint: effectHint };
  // A regression has the kind `ability` if it is blamed on the change, and `elsewhere` if it may have another cause.
  if (symptom?.kind === "ability")
    return {
      lead: `${name} is degraded after the change`,
      hint: `${revertHint} ${intendedRegressionHint}`,
    };
  if (symptom?.kind === "elsewhere") return { lead: `Cannot verify ${name}`, hint: elsewhereHint };
  return { lead: `${name} is unhealthy`, hint: unhealthyHint };
}

export const intendedRegressionHint = "If the loss of functionality is intended, run `<command> --allow no-effect`.";

export const elsewhereHint = `Run \`continue\` when the problem is resolved. To proceed anyway, run \`<command> --allow no-effect\`. ${revertHint}`;

/**
 * How many `restartTimeout`s a change may take if it restarts Kubernetes components.
 *
 * An API server starts, its mirror pod is replaced, and then its clients end their back-off. Each can take minutes.
 */
export const restartStages = 3;

export const unhealthyHint = `${revertHint} Otherwise fix the node and run \`continue\`.`;

/**
 * Makes one attempt: watches the node until the stabilization time is over and no regression is left.
 * Returns the first symptoms that appear, or none on success. Effects are read at the start and at the end.
 */
async function findFirstSymptoms(context: NodeWatch, detail: Detail, options: WatchOptions) {
  const { node, limits, clock, signal } = context;
  const initial = await sampleHealth(context, { attempts: 1 });
  if (initial.kind === "unhealthy") return initial.symptoms;

  const { symptoms, mismatches } = await sampleEffects(context, initial.facts);
  if (symptoms.length > 0) return symptoms;

  const seconds = watchSeconds(node, limits);
  const stableAt = clock.now() + seconds * 1000;
  const listRegressionsOrThrow = trackRegressions(context, stableAt, options, detail);
  if (seconds > 0) detail(`must stay healthy for ${seconds} s`);

  let { facts } = initial;
  for (;;) {
    const [regression] = await listRegressionsOrThrow(facts);
    const remainingMs = stableAt - clock.now();
    if (regression === undefined && remainingMs <= 0) {
      const isInitialSample = facts === initial.facts;
      if (isInitialSample) return []; // Its effects were read above.
      return (await sampleEffects(context, facts, mismatches)).symptoms;
    }

    await clock.sleep(remainingMs > 0 ? Math.min(sampleMs, remainingMs) : sampleMs, signal);
    // Tolerate one lost response. `findRestarts` still detects a restart in between.
    const sample = await sampleHealth(context, { attempts: 2 });
    if (sample.kind === "unhealthy") return sample.symptoms;

    const restarts = findRestarts(initial.facts, sample.facts);
    if (restarts.length > 0) return restarts;
    facts = sample.facts;
  }
}

/**
 * Returns a function that lists a healthy node's regressions, and throws UnhealthyNodeError if one is overdue.
 *
 * The probes start just before `stableAt`, which is as late as possible without prolonging the wait.
 */
function trackRegressions(
  { node, limits, clock }: NodeWatch,
  stableAt: number,
  options: WatchOptions,
  detail: Detail,
): FindRegressions {
  // Extend `endsAt`, so that a stabilization time that starts just before it can finish.
  const extendedEndsAt = (options.endsAt ?? Number.POSITIVE_INFINITY) + watchSeconds(node, limits) * 1000;
  const firstSeenByState = new Map<string, number>();

  return async (facts) => {
    const areProbesDue = clock.now() >= stableAt - sampleMs;
    const finders = [areProbesDue ? options.findRegressions : undefined, options.findNonLeaders];
    const regressions = (await Promise.all(finders.map((find) => find?.(facts) ?? []))).flat();

    // Only a new set of regressions is progress, so a node that alternates between two sets still times out.
    const now = clock.now();
    const state = stateOf(regressions);
    if (!firstSeenByState.has(state)) firstSeenByState.set(state, now);
    const msSinceProgress = now - Math.max(...firstSeenByState.values());
    const isPastDeadline = now >= Math.max(extendedEndsAt, stableAt);
    const overdue = regressions.filter(({ seconds }) => msSinceProgress >= seconds * 1000 || isPastDeadline);
    if (overdue[0] !== undefined) {
      detail(overdue[0].text);
      throw unhealthy(node, overdue, overdue[0].limit);
    }

    const [awaited] = regressions;
    if (awaited !== undefined && now >= stableAt) detail(describeWaitFor(awaited, awaited.seconds));
    return regressions;
  };
}

/** Describes what a step waits for. A regression includes its time limit, because the node looks idle meanwhile. */
export function describeWaitFor(symptom: Symptom, seconds: number): string {
  return isRegression(symptom) ? `${symptom.text} (limit: ${durationText(seconds * 1000)})` : symptom.text;
}

type HealthSample =
  | { readonly kind: "healthy"; readonly facts: NodeFacts }
  | { readonly kind: "unhealthy"; readonly symptoms: readonly Symptom[] };

/** Reads the node's health, trying up to `attempts` times if a response is missing. */
async function sampleHealth(context: NodeWatch, { attempts }: { readonly attempts: number }): Promise<HealthSample> {
  const { node, ports, signal } = context;
  const { symptoms, reading } = await examine(context, await ports.probes.nodes.observe(node, { signal }));
  if (attempts > 1 && symptoms.some(isUnreachableSymptom)) return sampleHealth(context, { attempts: attempts - 1 });
  if (symptoms.length > 0 || reading.kind !== "read") return { kind: "unhealthy", symptoms };

  // The task started without the Kubernetes API. This node may have restored the API, so try to get the lock.
  if (context.kubernetesName === undefined) await context.holdLock?.();
  return { kind: "healthy", facts: reading.facts };
}

/** Lists the node's symptoms. Kubernetes is only queried if Talos reports none. */
export async function readSymptoms(context: NodeWatch, reading: NodeReading): Promise<readonly Symptom[]> {
  return (await examine(context, reading)).symptoms;
}

interface Examination {
  readonly symptoms: readonly Symptom[];
  /** The node's reading, extended with the static pods that only Kubernetes knows about. */
  readonly reading: NodeReading;
}

async function examine(context: NodeWatch, reading: NodeReading): Promise<Examination> {
  const { node, before, ports, signal } = context;
  const fromTalos = [
    ...findNewIdentity(node, before, reading),
    ...findSymptoms({ node, reading }, undefined),
    ...findLostExtensions(before, reading),
  ];
  if (fromTalos.length > 0) return { symptoms: fromTalos, reading };

  const kubernetes = await observeInKubernetes({ node, reading }, ports.probes, { signal });
  const observed = withMirrorPods({ node, reading }, kubernetes);
  return { symptoms: await findInKubernetes(context, observed, kubernetes), reading: observed.reading };
}

async function findInKubernetes(
  context: NodeWatch,
  observed: ObservedNode,
  kubernetes: KubernetesReading,
): Promise<readonly Symptom[]> {
  const isInKubernetes = context.kubernetesName !== undefined || findKubernetesNode(observed, kubernetes) !== undefined;
  if (!isInKubernetes) return findWithoutKubernetes(observed, kubernetes);

  const symptoms = findSymptoms(observed, kubernetes);
  return symptoms.length > 0 ? symptoms : findUnusableApi(context);
}

/** Lists the symptoms of a node that hasn't been seen in Kubernetes since its task started. */
function findWithoutKubernetes(observed: ObservedNode, kubernetes: KubernetesReading): readonly Symptom[] {
  const { node, reading } = observed;
  // A repair that began during an outage isn't done while Talos still confirms that outage.
  const isStillDown = kubernetes.kind === "problem" && node.role === "controlplane" && lacksApiServer(observed);
  if (isStillDown) return [unusableApi];

  return reading.kind === "read" && unknownPods(reading.facts).length > 0 ? [podsUnknown] : [];
}

/**
 * Reports an API server that has stopped responding since the change.
 *
 * Before Talos 1.14, the API server's pod has no probes, so the pod is ready as long as its process runs.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go.
 */
async function findUnusableApi({ node, before, ports, signal }: NodeWatch): Promise<readonly Symptom[]> {
  if (!before?.servedApi || (await ports.probes.kubernetes.isServing(node, { signal }))) return [];

  // This runner may just have lost its connection.
  const kubernetes = await ports.probes.kubernetes.observe({ signal, node: before.kubernetesName, podsOn: [] });
  return [kubernetes.kind === "read" ? unusableApi : kubernetesUnreachableSymptom];
}

/**
 * Reports a node whose Kubernetes name or etcd member ID has changed.
 *
 * A change to the name in the settings is allowed, so that users can rename a node.
 */
function findNewIdentity(node: Node, before: Baseline | undefined, reading: NodeReading): readonly Symptom[] {
  if (before === undefined || reading.kind !== "read") return [];
  const { kubernetesName: name, etcd } = reading.facts;

  const hasChanged = (old: string | undefined, current: string) => old !== undefined && old !== current;
  const isRenamed = name !== undefined && hasChanged(before.kubernetesName, name) && !matchesName(name, node.name);
  if (isRenamed) {
    const text = `its name changed from ${before.kubernetesName} to ${name}`;
    const advice = `Set the hostname in the node's config. Once the node has its old name again, check \`kubectl get nodes\` for a leftover Node named ${name}.`;
    return [{ kind: "identity", text, advice, isFinal: true }];
  }

  const isNewMember = etcd !== undefined && hasChanged(before.memberId, etcd.memberId);
  return isNewMember ? [{ kind: "identity", text: "its etcd member ID changed" }] : [];
}

function findLostExtensions(before: Baseline | undefined, reading: NodeReading): readonly Symptom[] {
  if (reading.kind !== "read") return [];

  const running = reading.facts.extensions.map(({ name }) => name);
  const lost = before?.extensions?.filter((name) => !running.includes(name)) ?? [];
  return lost.map((name) => ({ kind: "machine", text: `its new image is missing the extension ${name}` }));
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

const maxDetails = 5;

/** Returns the symptoms' details, or else the last log lines of the failed component, if any. Both are redacted. */
export async function readFailureLog(context: NodeWatch, symptoms: readonly Symptom[]): Promise<string | undefined> {
  const { node, ports, signal } = context;
  const details = symptoms.flatMap(({ text, detail }) => (detail === undefined ? [] : [`${text}: ${detail}`]));
  if (details.length > 0) {
    const lines = await ports.redactLog(node, details.slice(0, maxDetails).join("\n").split("\n"), { signal });
    return [`Reported by ${node.name}:`, ...lines].join("\n");
  }

  const agentLogs = listAgentLogs(context, symptoms);
  for (const source of [...agentLogs, ...listSystemLogs(context, symptoms)]) {
    try {
      const log = await ports.components.logTail(node, source, { signal });
      const lines = await (agentLogs.includes(source)
        ? redactPodLog(log, context)
        : ports.redactLog(node, log, { signal }));
      if (lines.length > 0) return [`Last log lines of ${source.name} on ${node.name}:`, ...lines].join("\n");
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
    }
  }
  return undefined;
}

/**
 * Lists the logs of a failing network agent, which would be lost when a rollback replaces the pod.
 *
 * Returns nothing for a public report, because the logs may contain secrets that aren't in any config.
 */
function listAgentLogs({ isPublished }: NodeWatch, [first]: readonly Symptom[]): readonly LogSource[] {
  const pod = first?.pod;
  const isKnownPrivate = isPublished === false;
  if (pod === undefined || !isNetworkAgent(pod) || !isKnownPrivate) return [];
  return Object.keys(pod.images).map((name) => ({ name, pod: podTitle(pod) }));
}

/** Redacts a pod's log like a Job's log, because a pod can print the secrets of any node. */
async function redactPodLog(log: readonly string[], { ports, signal }: NodeWatch): Promise<readonly string[]> {
  const text = await ports.redactJobText(log, { signal });
  return text.kind === "redacted" ? text.lines.filter((line) => line.trim() !== "") : [];
}

function listSystemLogs(
  { node, kubernetesName = node.name }: NodeWatch,
  symptoms: readonly Symptom[],
): readonly LogSource[] {
  // Only services and static pods have a `name`. For a symptom of the Kubernetes Node, read the kubelet's log.
  const failed = symptoms.find(({ name, kind }) => name !== undefined || kind === "node");
  if (failed === undefined) return [];

  const name = failed.name ?? "kubelet";
  // If the container never started, the kubelet's log has the reason.
  const podSources = [{ name, pod: `kube-system/${name}-${kubernetesName}` }, { name: "kubelet" }];
  return failed.kind === "static-pod" ? podSources : [{ name }];
}
