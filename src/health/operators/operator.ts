/** What we know about a Kubernetes operator whose pods hold data. `table.ts` lists the operators. */
import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../gate.ts";
import type { DisruptionBudget, KubernetesFacts, KubernetesPod } from "../observation.ts";

export interface Operator {
  readonly budget: BudgetRules;
  readonly storage?: StorageRules;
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

/** How to tell that replicated storage has recovered. Each `object` is one of the kind that `check` selects. */
export interface StorageRules {
  /** The storage's name in messages. */
  readonly name: string;
  /** Matches the files in a repository that install the storage. */
  readonly installPattern: RegExp;
  /** The health check that `init` proposes. */
  readonly check: HealthCheck;
  /** Checks whether a user's health check reads the health of this storage. */
  readonly isCoveredBy: (check: HealthCheck) => boolean;
  /** Checks whether a failing object may only be recovering from a reboot, which can take the check's whole timeout. */
  readonly recoversSlowly?: (object: unknown) => boolean;
  /** Checks whether the object keeps data on the cluster's own nodes. */
  readonly usesNodes: (object: unknown) => boolean;
  /** Returns a name that users know better than the object's own name. */
  readonly aliasOf?: (object: unknown) => string | undefined;
  /** Lists the problems that the object's status reports. */
  readonly listProblems: (object: unknown) => readonly StorageProblem[];
  /** Says that some data is unavailable, without quoting the objects. Undefined if it isn't. */
  readonly describeOutage: (objects: readonly unknown[]) => string | undefined;
  /** The hint to show while the health check is false. */
  readonly advice: string;
  /** Finds the faults that fail the check even if the objects look healthy. @throws UserError if a read fails */
  readonly findHiddenFaults?: (objects: readonly unknown[], list: ListObjects) => Promise<readonly HiddenFault[]>;
  /** Explains why the object's status is outdated. @throws UserError if the pods can't be listed */
  readonly findStaleness: (object: unknown, source: StatusSource) => Promise<Staleness | undefined>;
  /** Set if the operator only updates the status at an interval. */
  readonly refresh?: RefreshRules;
  /** Warns of the data that will block the drain of these Kubernetes Nodes. @throws UserError if a read fails */
  readonly gateDrains?: (
    objects: readonly unknown[],
    nodeNames: readonly string[],
    list: ListObjects,
  ) => Promise<readonly GateFinding[]>;
}

export interface StorageProblem {
  /** The storage's own name for the problem, such as `OSD_DOWN`. It never has free text. */
  readonly code: string;
  /** How many daemons have the problem, or 1 if it isn't counted. A higher count is a worse result. */
  readonly count: number;
}

export interface HiddenFault {
  /** Identifies the fault, so that a new one makes the check worse. Without a key, it only blocks disruptive work. */
  readonly key?: string;
  /** Set if the fault only blocks the work on this Kubernetes Node. */
  readonly node?: string;
  readonly text: string;
  readonly hint: string;
  /** Any reboot can cause this fault, so it doesn't point to a faulty change. */
  readonly recoversSlowly: boolean;
}

export interface StatusSource {
  /** The current time in Unix milliseconds. Without it, a refresh is never overdue. */
  readonly now: number | undefined;
  readonly podsIn: (namespace: string) => Promise<readonly KubernetesPod[]>;
}

export interface Staleness {
  /** Names what should have updated the status, such as the node of its manager. */
  readonly source: string;
  /** Unless the status is overdue, this includes the time of the restart, and no other part that changes. */
  readonly reason: string;
  readonly hint: string;
  /** The operator has stopped updating the status. Otherwise, the next refresh is still expected. */
  readonly isOverdue: boolean;
}

export interface RefreshRules {
  /** Completes "waiting" in a progress message. */
  readonly awaited: string;
  /** The average wait for the next refresh with the operator's default settings. */
  readonly typicalSeconds: number;
  /** The age at which a refresh is overdue with the operator's default settings. */
  readonly defaultMaxAgeSeconds: number;
  /** Describes the last refresh of the object's status. Returns undefined if there is no status yet. */
  readonly lastOf: (object: unknown, now: StatusSource["now"]) => Refresh | undefined;
}

export interface Refresh {
  readonly namespace: string;
  /** The time of the refresh, by the operator's clock. */
  readonly lastChecked: string;
  /** The age at which the next refresh is overdue. */
  readonly maxAgeSeconds: number;
  readonly isOverdue: boolean;
}

/** Lists the objects of a kind in the operator's API group. The list is empty if the cluster has no such kind. */
export type ListObjects = (kind: string, name?: string) => Promise<readonly unknown[]>;
