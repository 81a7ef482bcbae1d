/** What etcd does on one node. The adapter decides this when it observes the node, and all other code reads it. */
import type { NodeOutput } from "../shared/node-output.ts";

export type EtcdState =
  /** The node isn't a control plane node. */
  | { readonly kind: "none" }
  /** `isHealthy` is the result of Talos' last health check. */
  | { readonly kind: "running"; readonly isHealthy: boolean }
  | StoppedEtcd;

/** An etcd that isn't running on a control plane node. */
export type StoppedEtcd = EtcdDiagnosis &
  /** Talos confirms that the node has no data, and waits to be bootstrapped or to join. */
  (
    | { readonly kind: "waiting" }
    /** `hasData`: Talos confirms that the node has etcd data or has accepted a bootstrap. False proves nothing. */
    | { readonly kind: "down"; readonly hasData: boolean }
    /** A read failed, so etcd may be either waiting or down. */
    | { readonly kind: "unknown" }
  );

export interface EtcdDiagnosis {
  /** Our description, which starts with "etcd" and stays the same from one reading to the next. */
  readonly reason: string;
  /** Talos lists the etcd service. Talos 1.15 only does so once it has tried to start etcd. */
  readonly hasService: boolean;
  /** The last attempt to start etcd or to restore a snapshot has failed, and Talos won't repeat it. */
  readonly hasFailed?: boolean;
  /** Talos' own words, which can quote the node's config. */
  readonly output?: NodeOutput;
  /** More about the cause, safe to show: a failed call, or `output` once `redactObservation` has redacted it. */
  readonly detail?: string;
}

/** Checks that a control plane node's etcd isn't running. */
export function isStopped(state: EtcdState | undefined): state is StoppedEtcd {
  return state !== undefined && state.kind !== "none" && state.kind !== "running";
}

/** Checks that etcd runs and passes Talos' health check. */
export function isHealthy(state: EtcdState | undefined): boolean {
  return state?.kind === "running" && state.isHealthy;
}

/** Checks that a control plane node's etcd is stopped, or fails Talos' health check. False for an unread node. */
export function isFailing(state: EtcdState | undefined): boolean {
  return isStopped(state) || (state?.kind === "running" && !state.isHealthy);
}

/** Describes a stopped etcd with its details. Returns undefined for any other state. */
export function explainStopped(state: EtcdState | undefined): string | undefined {
  if (!isStopped(state)) return undefined;
  return state.detail ? `${state.reason} (${state.detail})` : state.reason;
}

/** Returns the ID of the Talos log that explains the state. Without an etcd service, the controllers have the answer. */
export function etcdLogId(state: EtcdState | undefined): "etcd" | "controller-runtime" {
  return isStopped(state) && !state.hasService ? "controller-runtime" : "etcd";
}
