/** The result of `status`, `health` and `etcd status`: an observation and its findings. */
import type { Role } from "../talos/role.ts";
import type { GateFinding } from "./gate.ts";
import type { ConditionType } from "./node-conditions.ts";
import type { LiveState } from "./node-state.ts";

export interface ClusterReport {
  readonly cluster: string;
  /** There are no errors, and every selected node is healthy. */
  readonly healthy: boolean;
  /** The selected nodes, in the order of the settings. */
  readonly nodes: readonly NodeReport[];
  readonly etcd: EtcdReport;
  readonly kubernetes: KubernetesReport;
  readonly credential: CredentialReport;
  readonly lock?: LockReport;
  /** How many checks the settings have. 0 if the command runs none. */
  readonly checks: number;
  /** The replicated storage that the storage rule protects. Undefined if none was found, or the command reads none. */
  readonly storage?: readonly string[];
  /** Errors first. */
  readonly findings: readonly GateFinding[];
}

/** A node's state in a report. `invalid` means that the repository doesn't provide the node's role and address. */
export type ReportedState = LiveState | "invalid";

/** A condition that a node doesn't meet, with the field names of Kubernetes. */
export interface ConditionReport {
  readonly type: ConditionType;
  readonly status: "False" | "Unknown";
  readonly message: string;
}

export interface NodeReport {
  readonly name: string;
  readonly state: ReportedState;
  /** All states that apply, starting with `state`. */
  readonly states: readonly ReportedState[];
  /** No condition is false. An outdated version doesn't make a node unhealthy. */
  readonly healthy: boolean;
  /** Missing for an invalid node. */
  readonly conditions?: readonly ConditionReport[];
  readonly role?: Role;
  readonly address?: string;
  readonly stage?: string;
  readonly version?: string;
  readonly desiredVersion?: string;
  readonly schematicId?: string;
  readonly desiredSchematicId?: string;
  readonly kubernetesVersion?: string;
  /** Only for control plane nodes. */
  readonly etcd?: "leader" | "learner" | "member" | "none" | "split" | "unhealthy" | "unknown";
  readonly notes: readonly string[];
}

export interface EtcdReport {
  readonly members: readonly EtcdMemberReport[];
  /** The number of voting members or, if etcd returns no member list, the number of control plane nodes. */
  readonly voters: number;
  readonly healthy: number;
  readonly quorum: number;
}

export interface EtcdMemberReport {
  /** The member ID in hexadecimal. */
  readonly id: string;
  /** The node's name. Default: the member's hostname. */
  readonly name: string;
  readonly leader: boolean;
  readonly learner: boolean;
  readonly healthy: boolean;
  readonly problem?: string;
  readonly databaseBytes?: number;
  /** Decimal text, because it can be too large for a JSON number. */
  readonly raftIndex?: string;
  /** Entries that the member has received but not applied. */
  readonly unapplied?: number;
  /** The number of entries by which the member lags behind the most recent member. */
  readonly behind?: number;
  readonly alarms: readonly ("NOSPACE" | "CORRUPT")[];
}

export interface KubernetesReport {
  readonly version?: string;
  readonly nodes: number;
  readonly ready: number;
  readonly pods: number;
  readonly budgets: number;
  readonly problem?: string;
}

export interface CredentialReport {
  readonly endpoints: readonly string[];
  readonly roles: readonly string[];
  readonly daysLeft: number;
}

export type LockReport =
  | { readonly kind: "unknown" }
  /** `unfinished` is the command of an operation that can be resumed, and `state` says what it waits for. */
  | { readonly kind: "free"; readonly unfinished?: string; readonly state?: string }
  /** `expired`: the operation has stopped renewing the lock. */
  | {
      readonly kind: "operation";
      readonly by: string;
      /** ISO 8601. */
      readonly since: string;
      readonly expired: boolean;
      readonly command?: string;
    }
  | { readonly kind: "person"; readonly by: string; readonly since: string; readonly reason?: string };
