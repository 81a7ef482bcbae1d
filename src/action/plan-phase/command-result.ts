import type { SafeAnswer } from "../../report/answers/render-answers.ts";
import type { ApprovalPolicy } from "../command/approval-policy.ts";
import { environmentOf } from "../command/approval-policy.ts";
import type { PlannedOperation } from "../command/planned-operation.ts";
import type { ClusterDiff } from "./present-diff.ts";

/** What the plan phase produces for one command. */
export interface CommandResult {
  /** The answers for the single reply that all commands of the event share. Plans have their own comments. */
  readonly answers?: readonly SafeAnswer[];
  readonly diffs?: readonly ClusterDiff[];
  readonly summary?: string;
  /** The operation to execute, which becomes a job of the operate phase. */
  readonly operation?: PlannedOperation;
}

/** Builds the result for an operation that runs in this workflow run, after a review if the policy needs one. */
export function scheduled(operation: Omit<PlannedOperation, "environment">, policy: ApprovalPolicy): CommandResult {
  return { operation: { ...operation, environment: environmentOf(policy) } };
}
