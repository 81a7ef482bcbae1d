/** The definition of a healthy node: Talos, etcd and Kubernetes agree that everything runs, with the active config. */

import { hasLeader } from "./etcd-members.ts";
import { findKubernetesNode } from "./kubernetes-objects.ts";
import { essentialServices, unhealthyServices } from "./node-state.ts";
import type { KubernetesPod, KubernetesReading, NodeFacts, ObservedNode, StaticPodFacts } from "./observation.ts";
import { failedPods, findMirror, withMirrorPods } from "./static-pods.ts";

/** One thing that is wrong with a node. */
export interface Symptom {
  readonly kind:
    | "ability"
    | "backing-off"
    | "check"
    | "controller"
    | "crash"
    | "effect"
    | "elsewhere"
    | "identity"
    | "kubernetes-silent"
    | "locked-out"
    | "machine"
    | "node"
    | "service"
    | "silent"
    | "static-pod"
    | "system";
  /** The service or static pod. */
  readonly name?: string;
  /** Completes "The node is unhealthy: …". */
  readonly text: string;
  /** What the node says about it. It can contain secrets, so redact it as a log. */
  readonly detail?: string;
  /** It doesn't go away by itself, so waiting is of no use. */
  readonly isFinal?: boolean;
  /** How often the static pod has restarted. */
  readonly restarts?: number;
}

export const kubernetesSilent: Symptom = { kind: "kubernetes-silent", text: "the Kubernetes API does not answer" };

export const apiServerClosed: Symptom = {
  kind: "static-pod",
  name: "kube-apiserver",
  text: "kube-apiserver accepts no connections",
};

/** Checks for silence. It isn't health, but it doesn't prove that the node is broken either. */
export const isMissingAnswer = ({ kind }: Symptom) => kind === "silent" || kind === "kubernetes-silent";

/** Checks for a symptom of a node that may be healthy, but whose config isn't in effect. */
export const isMismatch = (symptom: Symptom | undefined) =>
  ["backing-off", "controller", "effect"].includes(symptom?.kind ?? "");

/** Sums up the symptoms in one text, which differs whenever one of them does. */
export const stateOf = (symptoms: readonly Symptom[]): string => symptoms.map(({ text }) => text).join("; ");

/**
 * Lists what is wrong with a node, causes before their effects.
 * @param kubernetes undefined to judge the node without Kubernetes
 */
export function findSymptoms(observed: ObservedNode, kubernetes: KubernetesReading | undefined): readonly Symptom[] {
  const { node, reading } = withMirrorPods(observed, kubernetes);
  if (reading.kind === "maintenance") return [{ kind: "silent", text: "it is in maintenance mode" }];
  if (reading.kind === "problem") {
    return [{ kind: "silent", text: reading.problem.kind === "rebooting" ? "it is rebooting" : "it does not answer" }];
  }

  const { facts } = reading;
  return [
    ...stageSymptoms(facts),
    ...serviceSymptoms(facts),
    ...(node.role === "controlplane" ? etcdSymptoms(facts) : []),
    ...staticPodSymptoms(facts),
    ...(kubernetes ? kubernetesSymptoms(observed, facts, kubernetes) : []),
    ...conditionSymptoms(facts),
  ];
}

function stageSymptoms({ stage }: NodeFacts): readonly Symptom[] {
  return stage === "running" ? [] : [{ kind: "machine", text: `stage ${stage}` }];
}

/**
 * Lists the essential services that are unhealthy.
 *
 * Talos' ready flag decides whether the other services, such as those of extensions, have to run.
 */
function serviceSymptoms(facts: NodeFacts): readonly Symptom[] {
  return unhealthyServices(facts)
    .filter(({ id }) => essentialServices.has(id) || !facts.ready)
    .map(({ id, failedStarts = 0 }) => {
      // The service of an extension may fail until its device or the network is there.
      const isFinal = (essentialServices.has(id) && failedStarts >= maxFailedStarts) || undefined;
      return {
        kind: "service",
        name: id,
        text: `${id} ${isFinal ? "exits at each start" : "is not healthy"}`,
        isFinal,
      };
    });
}

/** Talos starts a service again every five seconds. */
const maxFailedStarts = 3;

function etcdSymptoms(facts: NodeFacts): readonly Symptom[] {
  const text = whyNotMember(facts);
  return text === undefined ? [] : [{ kind: "service", name: "etcd", text }];
}

function whyNotMember({ etcd }: NodeFacts): string | undefined {
  if (etcd === undefined) return "etcd does not answer";
  if (!hasLeader(etcd)) return "etcd has no leader";
  if (etcd.isLearner) return "its etcd member is still a learner";
  if (etcd.errors.length > 0) return "its etcd member reports errors";
  if (etcd.members === undefined || etcd.alarms === undefined) return "etcd doesn't list its members and alarms";
  return etcd.members.some(({ id }) => id === etcd.memberId) ? undefined : "it isn't an etcd member";
}

/** Lists the static pods that are absent or not ready. Talos' ready flag covers only pods that exist. */
export function staticPodSymptoms(facts: NodeFacts): readonly Symptom[] {
  return failedPods(facts).map(({ name, state, restarts }) => ({
    kind: "static-pod",
    name,
    text: `${name} is ${state}`,
    restarts,
  }));
}

function kubernetesSymptoms(
  observed: ObservedNode,
  facts: NodeFacts,
  kubernetes: KubernetesReading,
): readonly Symptom[] {
  if (kubernetes.kind === "problem") return [facts.reachesApi === false ? apiServerClosed : kubernetesSilent];

  const kubernetesNode = findKubernetesNode(observed, kubernetes);
  if (kubernetesNode?.ready !== true) return [{ kind: "node", text: "its Kubernetes node is not Ready" }];

  return (facts.staticPods ?? []).flatMap((pod): readonly Symptom[] => {
    const problem = whyNotCurrent(pod, findMirror(pod, observed, kubernetes));
    return problem === undefined ? [] : [{ kind: "static-pod", name: pod.name, text: `${pod.name} ${problem}` }];
  });
}

/**
 * Explains why a static pod isn't ready with its current manifest.
 *
 * Only the mirror pod shows which manifest the kubelet runs.
 */
function whyNotCurrent({ manifestVersion }: StaticPodFacts, mirror: KubernetesPod | undefined): string | undefined {
  if (mirror === undefined) return "is absent";
  if (manifestVersion !== undefined && mirror.manifestVersion !== manifestVersion) return "still has its old config";
  return mirror.ready ? undefined : "is not ready";
}

function conditionSymptoms({ ready, unmetConditions }: NodeFacts): readonly Symptom[] {
  if (ready) return [];
  const names = unmetConditions.map(({ name }) => name).join(", ");
  return [{ kind: "machine", text: `waiting for ${names || "its services"}` }];
}
