/** The operate phase doesn't trust its inputs. It reads the comment, permissions, commit and approval again. */

import type { DispatchedRun } from "../../adapters/github/dispatch-workflow.ts";
import type { Command, Risk } from "../../chatops/command.ts";
import { riskOf } from "../../chatops/command-table.ts";
import { headMoved } from "../../chatops/refusals.ts";
import { requireOwnComment } from "../../chatops/require-own-comment.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { OperatePorts } from "../../operations/engine/planning/operation-spec.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { type ApprovalPolicy, choosePolicy, environmentOf } from "../command/approval-policy.ts";
import type { CommandContext } from "../command/command-context.ts";
import { requirePermission } from "../command/command-context.ts";
import { approvalEndedError, type ResumeSubject, whyNeedsNewApproval } from "../command/earlier-approval.ts";
import { authorizeResume, requireResumable } from "../command/lock-state.ts";
import type { PlannedOperation } from "../command/planned-operation.ts";
import { refuseOutdated } from "../command/refuse-outdated.ts";
import { requireApproval } from "../command/require-approval.ts";
import {
  planChangedError,
  refuseFork,
  requireNamedCommit,
  verifyCommand,
  verifyRun,
} from "../command/verify-command.ts";
import { refuseCommentedAbort } from "./refuse-abort.ts";

export interface VerifiedOperation {
  readonly operation: PlannedOperation;
  readonly context: CommandContext;
  readonly command: Command;
  readonly cluster: Cluster;
  readonly approvedBy: readonly string[];
  /** The id of an operation whose signed approval the sync workflow has verified. Setting it skips `verifyResume`. */
  readonly resumes?: string;
  /** The sync workflow's ports, which are used instead of `commandPorts`. */
  readonly ports?: Partial<OperatePorts>;
  /** Starts the sync workflow again, which resumes an operation automatically. Set only in that workflow. */
  readonly runAgain?: () => Promise<DispatchedRun | undefined>;
  /** Repeats every check with fresh data. */
  verifyAgain(): Promise<void>;
}

/**
 * Checks a planned operation against GitHub: the run, comment, permission, commit and approval.
 *
 * For `continue`, the result is provisional, because the risk depends on the operation that is resumed. The caller must
 * also call `verifyResume` before any write.
 *
 * @param openContext must return a new context each time, so that `verifyAgain` reads fresh data
 * @throws UserError with a code that says what changed since the plan
 */
export async function verifyOperation(
  operation: PlannedOperation,
  openContext: () => CommandContext,
): Promise<VerifiedOperation> {
  const eventContext = openContext();
  const { event, repository } = eventContext;
  const requestedTarget = await eventContext.target();
  verifyRun(repository.run, requestedTarget.defaultBranch);
  refuseFork(requestedTarget);
  const command = await verifyCommand(event, operation, repository);

  // The two targets differ only for an install, which uses the default branch instead of the requested commit.
  const context = eventContext.forCommand(command);
  const target = await context.target();
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);
  requireNamedCommit(command, requestedTarget);

  const risk = command.name === "continue" ? assumedRisk(operation, cluster) : riskOf(command);
  const policy = requireSamePolicy({ operation, command, context }, cluster, risk);
  if (appliesHead(command)) {
    if (target.sha !== operation.sha) throw headMoved(event.pullRequest);
    await refuseOutdated(target, cluster, repository);
  }

  requireOwnComment(command, event.lines);
  const approvedBy = await requireApproval(policy, { risk, command, cluster, digest: operation.digest }, context);
  await refuseCommentedAbort(cluster, context);

  const verifyAgain = async () => {
    await verifyOperation(operation, openContext);
  };
  return { operation, context, command, cluster, approvedBy, verifyAgain };
}

/** Checks whether a command uses the event's commit. `unlock` uses none, and `continue` uses the journal's. */
export function appliesHead({ name }: Command): boolean {
  return name !== "unlock" && name !== "continue";
}

/**
 * Returns the interrupted operation, after checking that it is for the planned commit.
 *
 * The interrupted command may be destructive, so permission and approval are checked for it too.
 */
export async function verifyResume(
  state: LockState,
  verified: VerifiedOperation,
  lock: ResumeSubject["lock"],
): Promise<OperationRecord> {
  const { context, operation } = verified;
  const record = requireResumable(state, context.event);
  if (record.revision !== operation.sha) {
    throw planChangedError("another operation has been interrupted since the plan");
  }

  const { command, cluster } = await authorizeResume(record, verified.cluster, context);
  if (keepsApproval(verified)) {
    const reason = await whyNeedsNewApproval({ state, record, command, cluster, lock }, context);
    if (reason !== undefined) throw approvalEndedError(reason);
  }

  const risk = riskOf(command);
  const policy = requireSamePolicy(verified, cluster, risk);
  await requireApproval(policy, { risk, command, cluster, digest: operation.digest }, context);
  return record;
}

type Subject = Pick<VerifiedOperation, "operation" | "command" | "context">;

/** Checks whether `continue` claims the approval in the journal instead of a new one. `verifyResume` verifies that. */
export function keepsApproval({ operation, command, context }: Subject): boolean {
  return command.name === "continue" && (operation.keepsApproval === true || context.event.handOver !== undefined);
}

/**
 * Guesses the risk of `continue` before the journal is read: `change` if the job has the environment that a change
 * would get, and otherwise `destroy`. `verifyResume` checks the approval again with the actual risk.
 */
function assumedRisk({ environment }: PlannedOperation, cluster: Cluster): Risk {
  // `choosePolicy` would throw if nobody can approve a change, which must not block a destructive command.
  const changeEnvironment = cluster.approvals.change === "environment" ? cluster.environment : "";
  return environment === changeEnvironment ? "change" : "destroy";
}

/** Returns the current approval policy, and checks that the cluster and environment are the planned ones. */
function requireSamePolicy(subject: Subject, cluster: Cluster, risk: Risk): ApprovalPolicy {
  const { operation, command, context } = subject;
  // Skipping the policy is only safe because `verifyResume` checks the journal's approval under the same condition.
  const policy: ApprovalPolicy = keepsApproval(subject)
    ? { kind: "none" }
    : choosePolicy({ command, cluster, risk }, context.event);
  if (cluster.name === operation.cluster && environmentOf(policy) === operation.environment) return policy;
  throw planChangedError("the cluster's settings have changed since the plan");
}
