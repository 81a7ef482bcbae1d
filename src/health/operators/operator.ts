/** What we know about a Kubernetes operator whose pods hold data. `table.ts` lists the operators. */

import type * as z from "zod/mini";
import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import type { StorageName } from "../../shared/storage-names.ts";
import type { DisruptionBudget, KubernetesFacts, KubernetesNode, KubernetesPod } from "../observation.ts";
import type { PodRequest } from "../probes.ts";
import type { StorageState } from "./storage-state.ts";

export interface Operator {
  readonly budget?: BudgetRules;
  readonly storage?: StorageSystem;
}

/** How an operator changes its disruption budgets during a drain. */
export interface BudgetRules {
  /** Checks whether this operator manages the pod's budget. */
  readonly guards: (pod: KubernetesPod) => boolean;
  /** Checks whether the operator will allow the eviction, although the budget allows no disruption now. */
  readonly willLift: (pod: KubernetesPod, budget: DisruptionBudget, cluster: KubernetesFacts) => boolean;
  /** The kind that owns the operator's pods, if they can be evicted ahead of the node's other pods. */
  readonly independentOwner?: string;
  /** The operator keeps the budget until the node's other pods have released their volumes. */
  readonly waitsForVolumes?: boolean;
  /** Checks whether the operator keeps the pod's budget until another pod has left the same node. */
  readonly waitsForPod?: (pod: KubernetesPod, other: KubernetesPod) => boolean;
  /** The hint to show if the eviction stays blocked. */
  readonly advice: string;
}

/** How to read one kind of replicated storage. `askStorage` decides what its state means for a node. */
export interface StorageSystem {
  /** The storage's name in messages. */
  readonly name: StorageName;
  /** An API path that exists exactly if the system is installed. It is only asked for once. Default: always read. */
  readonly installedPath?: string;
  /**
   * Reads the live state. Undefined if the cluster has no data in this storage.
   * @param earlier the operation's previous reading
   * @throws UserError if a read fails
   */
  readonly read: (source: StorageSource, earlier: StorageState | undefined) => Promise<StorageState | undefined>;
  /** Checks whether evicting the pod stops the copies on its node. */
  readonly servesCopies: (pod: KubernetesPod) => boolean;
  /** Matches `<pod>` or `<pod>/<container>` of a pod that serves copies, for when only a node's folders can be read. */
  readonly podName: RegExp;
  /** Matches the path of a folder that holds a copy. Undefined if the copies are on block devices. */
  readonly copyFolder?: RegExp;
  /** How long to wait for a recovery. */
  readonly recoverySeconds: number;
  /** Set if a drain can move the controller that reports the state. How long a drained node waits for it to return. */
  readonly restartSeconds?: number;
  /** Checks whether a user's health check reads the health of this storage, although it doesn't set `storage`. */
  readonly isCoveredBy?: (check: HealthCheck) => boolean;
  /** Set if the operator only updates the status at an interval. */
  readonly refresh?: {
    /** The progress message of the wait. */
    readonly awaited: string;
    /** The average wait for the next refresh with the operator's default settings. */
    readonly typicalSeconds: number;
  };
}

/** The reads that a storage system may use. Each one throws a UserError if it fails. */
export interface StorageSource {
  /** The current time in Unix milliseconds. Without it, a status never counts as too old. */
  readonly now: number | undefined;
  /** Lists and parses objects. The list is empty if the cluster has no such kind. An invalid object fails the read. */
  list<Value>(query: ObjectQuery, schema: z.ZodMiniType<Value>): Promise<readonly Value[]>;
  podsIn(namespace: string): Promise<readonly KubernetesPod[]>;
  /** Sends a GET request to a pod through the API server's proxy, and parses the JSON. An invalid answer fails the read. */
  askPod<Value>(request: PodRequest, schema: z.ZodMiniType<Value>): Promise<Value>;
  readNodes(): Promise<readonly KubernetesNode[]>;
  /** Returns when a node booted, in Unix milliseconds. Undefined if the node wasn't reached. Never throws. */
  bootedAt(node: string): number | undefined;
}

export interface ObjectQuery {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  /** A label selector. */
  readonly labels?: string;
  /** Fails the read if the cluster has no such kind. */
  readonly requiresKind?: boolean;
}

export const invalidObjectHint =
  "Repair or delete the object. If it is valid, check whether a newer talos-chatops supports this version.";
