/** The journal as it is stored in the cluster. It has all that `continue` needs. */
import type { NodeState, OperationState, StepName } from "./operation.ts";

export interface OperationRecord {
  readonly version: 1;
  readonly id: string;
  /** In canonical form. `continue` parses it again. */
  readonly command: string;
  readonly cluster: string;
  /** The commit of the desired config. */
  readonly revision: string;
  readonly requester: string;
  readonly startedAt: number;
  readonly state: OperationState;
  /** The approved plan's digest and its parts, see `digestPlan`. */
  readonly digest: string;
  readonly digestParts: Readonly<Record<string, string>>;
  /** In execution order. */
  readonly nodes: readonly NodeRecord[];
  /** What is left of a sync. The steps in `nodes` belong to the first round. */
  readonly rounds?: readonly Round[];
}

/** One pass of a sync over some nodes. */
export type Round = { readonly nodes: readonly string[] } & (
  | { readonly kind: "config" | "nodes" | "try" } // `nodes` installs the desired image too; `try` is for a canary
  | { readonly kind: "kubernetes" | "talos"; readonly version: string } // `talos` is a version on the way
  | { readonly kind: "watch"; readonly ran: string } // waits for the checks after a canary; `ran` as in NodeRecord
  | { readonly kind: "revert"; readonly ran: string; readonly cause: string }
);

export interface NodeRecord {
  readonly name: string;
  readonly state: NodeState;
  /** The latest step. It is stored before it starts. */
  readonly step?: StepName;
  /** All steps started since `bootTime` was recorded. Resuming repeats early steps, so `step` can go backwards. */
  readonly steps?: readonly StepName[];
  /** When the call that takes the node down was about to be sent, Unix milliseconds. */
  readonly disruptedAt?: number | undefined;
  /** Boot time before the first step, in Unix seconds. */
  readonly bootTime?: number;
  /** Talos version and schematic before the first step: `v1.13.8 3765…`. */
  readonly ran?: string;
  /** The target image. */
  readonly image?: string;
  /** An earlier round of a sync has changed the node. */
  readonly changedEarlier?: boolean;
  /** SHA-256 of each config that a sync has sent. */
  readonly sent?: readonly string[];
}

/** Whether any of these steps was started. It may not have reached the node. */
export function hasStarted(record: NodeRecord | undefined, ...steps: readonly StepName[]): boolean {
  return steps.some((step) => record?.steps?.includes(step));
}
