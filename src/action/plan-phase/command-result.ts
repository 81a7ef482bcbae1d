import type { SafeAnswer } from "../../report/answers/render-answers.ts";
import type { UserError } from "../../shared/errors.ts";
import type { ApprovalPolicy } from "../command/approval-policy.ts";
import { environmentOf } from "../command/approval-policy.ts";
import type { PlannedOperation } from "../command/planned-operation.ts";
import type { PhaseOutcome } from "../job/outputs.ts";
import { outcomeOfError } from "../job/outputs.ts";
import type { ClusterDiff } from "./present-diff.ts";

/** What the plan phase produces for one command. */
export interface CommandResult {
  /** For the reply that all commands of the event share. Plans have their own comments. */
  readonly answers?: readonly SafeAnswer[];
  readonly diffs?: readonly ClusterDiff[];
  readonly summary?: string;
  /** Becomes a job of the operate phase. */
  readonly operation?: PlannedOperation;
  /** Default: answered. */
  readonly outcome?: PhaseOutcome;
}

/** Builds the result for an operation that runs in this workflow run, after a review if the policy needs one. */
export function scheduled(operation: Omit<PlannedOperation, "environment">, policy: ApprovalPolicy): CommandResult {
  const approval = policy.kind === "environment" ? "environment" : "none";
  return {
    operation: { ...operation, environment: environmentOf(policy) },
    outcome: { outcome: "planned", approval, digest: operation.digest },
  };
}

/**
 * Builds the result for a plan that needs approval by comment.
 *
 * This run ends. The bot starts another one after `/talos approve`.
 */
export function awaitingComment(digest: string, copy: PhaseOutcome["copy"]): CommandResult {
  return { outcome: { outcome: "planned", approval: "comment", digest, copy } };
}

/**
 * Converts a command's result to the run note for the bot.
 *
 * A command isn't answered if its answer couldn't be posted.
 */
export function outcomeOfPlan({ outcome, diffs }: CommandResult, [problem]: readonly UserError[]): PhaseOutcome {
  if (outcome !== undefined) return outcome;
  const failed = diffs?.find((diff) => diff.kind === "failed");
  if (failed !== undefined) return { ...outcomeOfError(failed.error), outcome: "failed" };
  return problem === undefined ? { outcome: "answered" } : { outcome: "failed", code: problem.code };
}
