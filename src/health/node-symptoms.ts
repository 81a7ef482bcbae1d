/** A symptom is a condition that a node fails, or something that only the comparison with its earlier state shows. */

import type { KubernetesPod } from "./observation.ts";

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
  /** The pod that fails, unless it is a static one. */
  readonly pod?: KubernetesPod;
  /** How to find its usual cause. */
  readonly advice?: string;
  /** What fails because of it, in the form of `text`. */
  readonly consequences?: readonly string[];
}

export const kubernetesSilent: Symptom = { kind: "kubernetes-silent", text: "the Kubernetes API is unreachable" };

export const apiServerClosed: Symptom = {
  kind: "static-pod",
  name: "kube-apiserver",
  text: "kube-apiserver isn't accepting connections",
};

/** Checks for silence. It isn't health, but it doesn't prove that the node is broken either. */
export const isMissingAnswer = ({ kind }: Symptom) => kind === "silent" || kind === "kubernetes-silent";

/** Checks for a symptom of a node that may be healthy, but whose config isn't in effect. */
export const isMismatch = (symptom: Symptom | undefined) =>
  ["backing-off", "controller", "effect"].includes(symptom?.kind ?? "");

/** Checks for something that a probe has found on a node that is up. */
export const isRegression = (symptom: Symptom | undefined) =>
  symptom?.kind === "ability" || symptom?.kind === "elsewhere";

/** Sums up the symptoms in one text, which differs whenever one of them does. */
export const stateOf = (symptoms: readonly Symptom[]): string => symptoms.map(({ text }) => text).join("; ");
