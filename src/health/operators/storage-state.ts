/** The state of replicated storage, in the terms that all storage systems share. Nodes have their Kubernetes names. */

export interface StorageState {
  readonly volumes: readonly Volume[];
  readonly faults: readonly StorageFault[];
  /** Says that some data is unavailable, without quoting the cluster. Undefined if all data is available. */
  readonly outage?: string;
  /** The latest updates of a status that the operator only refreshes at an interval. Overdue ones are left out. */
  readonly refreshes?: readonly Refresh[];
  /** The controller that reports this state is starting, as after a drain. Its holds may be gone in a moment. */
  readonly isRestarting?: boolean;
  /** The node on which each daemon was last seen, for the next reading. */
  readonly places?: ReadonlyMap<string, string>;
}

/** Any data that has copies on nodes, such as a Longhorn volume, a Ceph pool or the state of Ceph's monitors. */
export interface Volume {
  /** Stays the same while the volume exists. */
  readonly id: string;
  /** Names the volume and its state: `pvc-1 (claim media/photos) has 1 of 2 healthy replicas, on m02`. */
  readonly summary: string;
  readonly copies: readonly Copy[];
  /** How many healthy copies have to stay up. */
  readonly neededCopies: number;
  /** How many daemons are down, if one copy stands for several. Those that a drain has stopped don't count. */
  readonly lostCopies?: number;
  /** The volume is meant to be unavailable while one of its nodes is down. */
  readonly isSingle: boolean;
  /** The nodes on which a missing copy is being rebuilt, or is about to be. */
  readonly recoversOn: readonly string[];
  /** The reasons why the states of the copies may be outdated. */
  readonly staleness: readonly Staleness[];
  /** How to get the missing copies back. */
  readonly advice: string;
  /** Set if the storage's disruption budget keeps a single copy from being drained. Says how to allow the drain. */
  readonly drainAdvice?: string;
}

export interface Copy {
  readonly node: string;
  /**
   * - `healthy`: the copy is current, and can take over.
   * - `unconfirmed`: the copy may be the only current one, but others can't rely on it, as on a node that isn't Ready.
   * - `failed`: the copy is outdated, stopped or still being rebuilt, so only a wipe can make things worse.
   */
  readonly state: "healthy" | "unconfirmed" | "failed";
  /** The folder on the node. Undefined if it is unknown. */
  readonly folder?: string;
}

export interface Staleness {
  /** Identifies the cause. A later restart has another ID, and a status that stays overdue keeps its ID. */
  readonly id: string;
  readonly text: string;
  readonly hint: string;
  /** The operator has stopped updating the status. Otherwise, the next update is still expected. */
  readonly isOverdue: boolean;
  /** Set if only the state of this node's own copies is in doubt, which doesn't matter when that node goes down. */
  readonly node?: string;
}

/** A problem that the storage reports. A new one means that the storage has become worse. */
export interface StorageFault {
  readonly id: string;
  /** How many copies or daemons have the problem. A higher count is worse. Default: 1. */
  readonly count?: number;
  readonly text: string;
  readonly hint: string | undefined;
  /** Any reboot can cause this fault, and the storage is expected to recover from it. */
  readonly isRecovering: boolean;
  /** The ID of the volume that has the problem. */
  readonly volume?: string;
  /** Some data is unavailable. */
  readonly isOutage?: boolean;
  /** The nodes that must stay up while the fault lasts, whatever copies they have. */
  readonly holds?: readonly string[];
  /** The fault is an object that we can't understand, so its effect is unknown. */
  readonly isUnreadable?: boolean;
  /** The fault is a failing check that answers for the storage. */
  readonly isFromCheck?: boolean;
}

export interface Refresh {
  /** Identifies the object and the time of its refresh, by the operator's clock. */
  readonly id: string;
  /** The age at which the next refresh is overdue. */
  readonly maxAgeSeconds: number;
}
