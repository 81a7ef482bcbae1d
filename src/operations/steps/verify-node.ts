/** A change is done when it is in effect, and the node has stayed healthy for the stabilization time. */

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
  isMissingAnswer,
  isRegression,
  kubernetesSilent,
  type Symptom,
  stateOf,
} from "../../health/node-symptoms.ts";
import type { KubernetesReading, NodeFacts, NodeReading, ObservedNode } from "../../health/observation.ts";
import { observeInKubernetes } from "../../health/observe-cluster.ts";
import type { LogSource } from "../../health/probes.ts";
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
import { revertHint } from "../state/revert-hint.ts";
import { sampleEffects } from "./verify-effects.ts";
import type { FindRegressions } from "./watch-regressions.ts";

export type NodeWatch = Pick<
  WaitContext,
  "node" | "ports" | "limits" | "kubernetesName" | "before" | "clock" | "signal"
> &
  Partial<Pick<WaitContext, "holdLock"> & Pick<Execution, "isPublished">>;

/** How often Talos asks the kubelet about the static pods. */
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

/** Returns how long a node has to look healthy. A crash at the end of the stabilization time must still be seen. */
export function watchSeconds({ role }: Pick<Node, "role">, { stabilizationSeconds }: OperationSettings): number {
  const lagSeconds = role === "controlplane" ? Math.min(podStatusSeconds, stabilizationSeconds) : 0;
  return stabilizationSeconds + lagSeconds;
}

export interface WatchOptions {
  /** When to give up in spite of progress, as for `poll`. A stabilization time that has begun by then is finished. */
  readonly endsAt?: number;
  /** Asked at each look at the healthy node. */
  readonly findNonLeaders?: FindRegressions;
  /** Asked from the last look of the stabilization time on. */
  readonly findRegressions?: FindRegressions;
}

/**
 * Waits until the node has been healthy without a break for the stabilization time, and does what it did before.
 *
 * A symptom only starts the stabilization time again, until it is final or the node has made no progress for too long.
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

/** While the machine boots, a service can fail a few times, and the hostname from DHCP can arrive late. */
const finalSeconds = 30;

/**
 * Returns a function for each attempt of a wait. It throws UnhealthyNodeError as soon as waiting longer is of no use.
 *
 * For example, the kubelet exits at each start because of an unknown flag. The wait then ends after 30 seconds, and not
 * at its timeout. A static pod that crashes three times ends it too. A symptom that the node had before its change
 * never does, because a repaired node still reports its earlier failures for a while.
 */
export function watchForFinal({ node, before, clock }: Pick<NodeWatch, "node" | "before" | "clock">) {
  const finalSince = new Map<string, number>();
  const findCrashLoop = watchForCrashLoop();
  return (symptoms: readonly Symptom[]): void => {
    const crashing = findCrashLoop(symptoms);
    if (crashing && !before?.symptoms.includes(keyOf(crashing))) throw unhealthy(node, [crashing]);

    // During each new start, the service is only unhealthy.
    for (const key of finalSince.keys())
      if (!symptoms.some((symptom) => keyOf(symptom) === key)) finalSince.delete(key);

    for (const symptom of symptoms.filter((one) => one.isFinal && !before?.symptoms.includes(keyOf(one)))) {
      const since = finalSince.get(keyOf(symptom)) ?? clock.now();
      finalSince.set(keyOf(symptom), since);
      if (clock.now() - since >= finalSeconds * 1000) throw unhealthy(node, [symptom]);
    }
  };
}

/** With the kubelet's back-off, so many restarts take at least 30 seconds. */
const maxCrashes = 3;

/** Returns a function that finds a static pod that has kept crashing while nothing else was wrong, which could explain it. */
function watchForCrashLoop(): (symptoms: readonly Symptom[]) => Symptom | undefined {
  let first: Symptom | undefined;
  return (symptoms) => {
    // Talos also counts the pod among the conditions of the machine.
    const [only, ...others] = symptoms.filter(({ kind }) => kind !== "machine");
    if (others.length > 0) first = undefined;
    if (others.length > 0 || only?.restarts === undefined) return undefined;

    // A pod with a new manifest counts from zero.
    if (first?.name !== only.name || only.restarts < (first?.restarts ?? 0)) first = only;
    const crashes = only.restarts - (first?.restarts ?? 0);
    return crashes >= maxCrashes ? { ...only, text: `${only.name} is crash-looping` } : undefined;
  };
}

export const effectHint =
  "Fix or revert the change, then run `<command>`. To keep a config that isn't in effect, run `<command> --allow no-effect`.";

/** Creates the error for a node whose first symptom hasn't gone away. */
export function unhealthy(node: Node, symptoms: readonly Symptom[], limit?: UnhealthyNodeError["limit"]) {
  const [first] = symptoms;
  const { lead, hint } = introduce(node.name, first);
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

function introduce(name: string, symptom: Symptom | undefined) {
  if (isMismatch(symptom)) return { lead: `The config of ${name} isn't in effect`, hint: effectHint };
  if (symptom?.kind === "ability")
    return {
      lead: `${name} is degraded after the change`,
      hint: `${revertHint} ${intendedRegressionHint}`,
    };
  if (symptom?.kind === "elsewhere") return { lead: `Cannot verify ${name}`, hint: elsewhereHint };
  return { lead: `${name} is unhealthy`, hint: unhealthyHint };
}

export const intendedRegressionHint = "If the loss of functionality is intended, run `<command> --allow no-effect`.";

export const elsewhereHint =
  "Run `continue` when the problem is resolved. To proceed anyway, run `<command> --allow no-effect`. If a commit caused it, revert the commit and run `sync`.";

/**
 * How many times `restartTimeout` a try lasts if it restarts Kubernetes components.
 *
 * An API server starts, its mirror pod is replaced, and then its clients end their back-off. Each can take minutes.
 */
export const restartStages = 3;

export const unhealthyHint = `${revertHint} Otherwise fix the node and run \`continue\`.`;

/** Returns the first symptoms that appear within the stabilization time. Effects are read at its start and its end. */
async function findFirstSymptoms(context: NodeWatch, detail: Detail, options: WatchOptions) {
  const { node, limits, clock, signal } = context;
  const first = await sampleHealth(context, 1);
  if (first.kind === "unhealthy") return first.symptoms;

  const { symptoms, mismatches } = await sampleEffects(context, first.facts);
  if (symptoms.length > 0) return symptoms;

  const seconds = watchSeconds(node, limits);
  const stableAt = clock.now() + seconds * 1000;
  const findPending = trackRegressions(context, stableAt, options, detail);
  if (seconds > 0) detail(`must stay healthy for ${seconds} s`);

  for (let { facts } = first; ; ) {
    const [pending] = await findPending(facts);
    const remainingMs = stableAt - clock.now();
    if (pending === undefined && remainingMs <= 0) {
      return facts === first.facts ? [] : (await sampleEffects(context, facts, mismatches)).symptoms;
    }

    await clock.sleep(remainingMs > 0 ? Math.min(sampleMs, remainingMs) : sampleMs, signal);
    // One lost answer is asked for again. A restart in between would still show.
    const sample = await sampleHealth(context, 2);
    if (sample.kind === "unhealthy") return sample.symptoms;

    const restarts = findRestarts(first.facts, sample.facts);
    if (restarts.length > 0) return restarts;
    facts = sample.facts;
  }
}

/**
 * Returns a function that lists what a healthy node has yet to do. It throws UnhealthyNodeError if that takes too long.
 *
 * The probes start just before the end of the stabilization time: as late as they can without adding to it.
 */
function trackRegressions(
  { node, limits, clock }: NodeWatch,
  stableAt: number,
  options: WatchOptions,
  detail: Detail,
): FindRegressions {
  const endsAt = (options.endsAt ?? Number.POSITIVE_INFINITY) + watchSeconds(node, limits) * 1000;
  const firstSeen = new Map<string, number>();

  return async (facts) => {
    const finders = [clock.now() >= stableAt - sampleMs ? options.findRegressions : undefined, options.findNonLeaders];
    const regressions = (await Promise.all(finders.map((find) => find?.(facts) ?? []))).flat();

    const now = clock.now();
    if (!firstSeen.has(stateOf(regressions))) firstSeen.set(stateOf(regressions), now);
    const idleMs = now - Math.max(...firstSeen.values());
    const overdue = regressions.filter(({ seconds }) => idleMs >= seconds * 1000 || now >= Math.max(endsAt, stableAt));
    const [shown] = now >= stableAt ? [...overdue, ...regressions] : overdue;
    if (shown !== undefined) detail(overdue.length === 0 ? describeWaitFor(shown, shown.seconds) : shown.text);
    if (overdue.length === 0) return regressions;
    throw unhealthy(node, overdue, overdue[0]?.limit);
  };
}

/** Says what a step waits for. A node that fails a probe looks idle, so the reader learns how long that may last. */
export function describeWaitFor(symptom: Symptom, seconds: number): string {
  return isRegression(symptom) ? `${symptom.text} (limit: ${durationText(seconds * 1000)})` : symptom.text;
}

type HealthSample =
  | { readonly kind: "healthy"; readonly facts: NodeFacts }
  | { readonly kind: "unhealthy"; readonly symptoms: readonly Symptom[] };

/** @param attempts how often to ask if an answer is missing */
async function sampleHealth(context: NodeWatch, attempts: number): Promise<HealthSample> {
  const { node, ports, signal } = context;
  const { symptoms, reading } = await examine(context, await ports.probes.nodes.observe(node, { signal }));
  if (attempts > 1 && symptoms.some(isMissingAnswer)) return sampleHealth(context, attempts - 1);
  if (symptoms.length > 0 || reading.kind !== "read") return { kind: "unhealthy", symptoms };

  // The task began without the Kubernetes API, and this node may have brought it back.
  if (context.kubernetesName === undefined) await context.holdLock?.();
  return { kind: "healthy", facts: reading.facts };
}

/** Lists what is wrong with the node. It asks Kubernetes only if Talos reports no cause. */
export async function readSymptoms(context: NodeWatch, reading: NodeReading): Promise<readonly Symptom[]> {
  return (await examine(context, reading)).symptoms;
}

interface Examination {
  readonly symptoms: readonly Symptom[];
  /** With the static pods that only Kubernetes knows about. */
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

/** Evaluates a node that Kubernetes has said nothing about since its task began. */
function findWithoutKubernetes(observed: ObservedNode, kubernetes: KubernetesReading): readonly Symptom[] {
  const { node, reading } = observed;
  // A repair that began during an outage isn't done while Talos still confirms that outage.
  const isStillDown = kubernetes.kind === "problem" && node.role === "controlplane" && lacksApiServer(observed);
  if (isStillDown) return [unusableApi];

  return reading.kind === "read" && unknownPods(reading.facts).length > 0 ? [podsUnknown] : [];
}

/**
 * Reports an API server that answered before the change, and no longer does.
 *
 * Before Talos 1.14, the API server's pod has no probes. It is ready as long as its process runs.
 */
async function findUnusableApi({ node, before, ports, signal }: NodeWatch): Promise<readonly Symptom[]> {
  if (!before?.servedApi || (await ports.probes.kubernetes.isServing(node, { signal }))) return [];

  // This runner may just have lost its connection.
  const kubernetes = await ports.probes.kubernetes.observe({ signal, node: before.kubernetesName, podsOn: [] });
  return [kubernetes.kind === "read" ? unusableApi : kubernetesSilent];
}

/**
 * Reports a node whose Kubernetes name or etcd member has changed.
 *
 * A node may take the name that it has in the settings. That is how you rename it on purpose.
 */
function findNewIdentity(node: Node, before: Baseline | undefined, reading: NodeReading): readonly Symptom[] {
  if (before === undefined || reading.kind !== "read") return [];
  const { kubernetesName: name, etcd } = reading.facts;

  const isRenamed = name !== undefined && name !== (before.kubernetesName ?? name) && !matchesName(name, node.name);
  if (isRenamed) {
    const text = `its name changed from ${before.kubernetesName} to ${name}`;
    const advice = `Set the hostname in the node's config. Once the node has its old name again, check \`kubectl get nodes\` for a leftover Node named ${name}.`;
    return [{ kind: "identity", text, advice, isFinal: true }];
  }

  const isNewMember = etcd !== undefined && etcd.memberId !== (before.memberId ?? etcd.memberId);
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

/** Quotes what the node says about its symptoms, or the last log lines of what failed. Undefined if there are none, or the node doesn't give them. */
export async function readFailureLog(context: NodeWatch, symptoms: readonly Symptom[]): Promise<string | undefined> {
  const { node, ports, signal } = context;
  const details = symptoms.flatMap(({ text, detail }) => (detail === undefined ? [] : [`${text}: ${detail}`]));
  if (details.length > 0) {
    const lines = await ports.redactLog(node, details.slice(0, maxDetails).join("\n").split("\n"), { signal });
    return [`Reported by ${node.name}:`, ...lines].join("\n");
  }

  const agents = listAgentLogs(context, symptoms);
  for (const source of [...agents, ...listSystemLogs(context, symptoms)]) {
    try {
      const log = await ports.components.logTail(node, source, { signal });
      const lines = await (agents.includes(source)
        ? redactPodLog(log, context)
        : ports.redactLog(node, log, { signal }));
      if (lines.length > 0) return [`Last log lines of ${source.name} on ${node.name}:`, ...lines].join("\n");
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
    }
  }
  return undefined;
}

/** A rollback replaces the pod and its log. But the log may hold secrets that no config has, so it is never published. */
function listAgentLogs({ isPublished }: NodeWatch, [first]: readonly Symptom[]): readonly LogSource[] {
  const pod = first?.pod;
  if (pod === undefined || !isNetworkAgent(pod) || isPublished !== false) return [];
  return Object.keys(pod.images).map((name) => ({ name, pod: podTitle(pod) }));
}

/** Like a Job, a pod can print the secrets of any node. */
async function redactPodLog(log: readonly string[], { ports, signal }: NodeWatch): Promise<readonly string[]> {
  const text = await ports.redactJobText(log, { signal });
  return text.kind === "redacted" ? text.lines.filter((line) => line.trim() !== "") : [];
}

function listSystemLogs(
  { node, kubernetesName = node.name }: NodeWatch,
  symptoms: readonly Symptom[],
): readonly LogSource[] {
  const failed = symptoms.find(({ name, kind }) => name !== undefined || kind === "node");
  if (failed === undefined) return [];

  const name = failed.name ?? "kubelet";
  // If a pod has no container, the kubelet knows why.
  const podSources = [{ name, pod: `kube-system/${name}-${kubernetesName}` }, { name: "kubelet" }];
  return failed.kind === "static-pod" ? podSources : [{ name }];
}
