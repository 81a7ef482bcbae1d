/** A symptom is an unmet node condition, or a problem found by comparing a node with its state before a change. */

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
  /** The node's own message. It can contain secrets, so redact it like a log. */
  readonly detail?: string;
  /** The problem won't resolve on its own, so there is no point in waiting. */
  readonly isFinal?: boolean;
  /** How often the static pod has restarted. */
  readonly restarts?: number;
  /** The pod that fails, unless it is a static one. */
  readonly pod?: KubernetesPod;
  /** How to diagnose the usual cause. */
  readonly advice?: string;
  /** Other failures that this problem causes, phrased like `text`. */
  readonly consequences?: readonly string[];
}

export const kubernetesSilent: Symptom = { kind: "kubernetes-silent", text: "the Kubernetes API is unreachable" };

export const apiServerClosed: Symptom = {
  kind: "static-pod",
  name: "kube-apiserver",
  text: "kube-apiserver isn't accepting connections",
};

/** Checks whether the node or Kubernetes is unreachable, which proves neither that the node is healthy nor broken. */
export const isMissingAnswer = ({ kind }: Symptom) => kind === "silent" || kind === "kubernetes-silent";

/** Checks for a symptom of a node that may be healthy, but whose config isn't in effect. */
export const isMismatch = (symptom: Symptom | undefined) =>
  ["backing-off", "controller", "effect"].includes(symptom?.kind ?? "");

/** Checks for something that a probe has found on a node that is up. */
export const isRegression = (symptom: Symptom | undefined) =>
  symptom?.kind === "ability" || symptom?.kind === "elsewhere";

/** Joins the symptoms into one string, which changes whenever a symptom's text changes. */
export const stateOf = (symptoms: readonly Symptom[]): string => symptoms.map(({ text }) => text).join("; ");
