/** A symptom is an unmet node condition, or a problem found by comparing a node with its state before a change. */

import type { KubernetesPod } from "./observation.ts";
import type { PodName } from "./probes.ts";

/** One thing that is wrong with a node. */
export interface Symptom {
  readonly kind:
    | "ability" // A probe that passed before the change fails now.
    | "backing-off" // A failed Talos controller hasn't tried the new config yet.
    | "check" // A check from the settings fails.
    | "controller" // A Talos controller fails.
    | "crash" // The node rebooted unexpectedly.
    | "effect" // What runs on the node differs from its config.
    | "elsewhere" // Something fails, but the cause may not be on this node.
    | "identity" // The Node's name or the etcd member ID has changed.
    | "kubernetes-silent" // The Kubernetes API is unreachable.
    | "locked-out" // The node refuses new connections from the runner.
    | "machine" // Any other problem, such as Talos not being ready.
    | "node" // The Kubernetes Node isn't Ready.
    | "service" // A Talos service is unhealthy.
    | "silent" // The node can't be read, is shutting down, or is in maintenance mode.
    | "static-pod" // A control plane pod is unhealthy.
    | "system"; // The node booted the wrong Talos version or schematic.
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
  /** A test pod that didn't start on the node. */
  readonly testPod?: PodName;
  /** The unmet conditions in Talos' machine status, such as `time` or `nodeReady`. */
  readonly waitsFor?: readonly string[];
  /** How to diagnose the usual cause. */
  readonly advice?: string;
  /** Other failures that this problem causes, phrased like `text`. */
  readonly consequences?: readonly string[];
}

export const kubernetesUnreachableSymptom: Symptom = {
  kind: "kubernetes-silent",
  text: "the Kubernetes API is unreachable",
};

export const apiServerClosed: Symptom = {
  kind: "static-pod",
  name: "kube-apiserver",
  text: "kube-apiserver isn't accepting connections",
};

/** Checks for a symptom that leaves the node's health unknown, because the node or Kubernetes isn't available. */
export const isUnreachableSymptom = ({ kind }: Symptom) => kind === "silent" || kind === "kubernetes-silent";

/** Checks for a symptom of a node that may be healthy, but whose config isn't in effect. */
export const isMismatch = (symptom: Symptom | undefined) =>
  ["backing-off", "controller", "effect"].includes(symptom?.kind ?? "");

/** Checks for something that a probe has found on a node that is up. */
export const isRegression = (symptom: Symptom | undefined) =>
  symptom?.kind === "ability" || symptom?.kind === "elsewhere";

/** Checks for a node that can't start etcd or the kubelet, whatever its version, until a time server responds. */
export const waitsForTime = (symptom: Symptom | undefined) => symptom?.waitsFor?.includes("time") === true;

/** Joins the symptoms into one string, which changes whenever a symptom's text changes. */
export const stateOf = (symptoms: readonly Symptom[]): string => symptoms.map(({ text }) => text).join("; ");
