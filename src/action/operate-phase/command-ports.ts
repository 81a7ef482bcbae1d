import type { OperatePorts } from "../../operations/engine/planning/operation-spec.ts";
import { reasonToYield } from "../../operations/on-merge/on-merge.ts";
import { bindToDesiredState } from "../../operations/on-merge/signatures.ts";
import { serializeApprovalSettings } from "../../operations/state/approval.ts";
import { isScheduled, type JournalApproval, type OperationRecord } from "../../operations/state/operation-record.ts";
import { openMergeHistory } from "../command/merge-history.ts";
import type { Publisher } from "../job/publisher.ts";
import type { ApprovedOperation } from "./approved-operation.ts";
import { refuseRecordedAbort } from "./refuse-abort.ts";
import { keepsApproval } from "./verify-operation.ts";

/** Builds the ports of an operation that a command started. The sync workflow provides its own ports. */
export async function commandPorts(
  approved: ApprovedOperation,
  journal: OperationRecord | undefined,
  publisher: Publisher,
) {
  return {
    ...approvalPort(approved, journal),
    onEarlierAbort: (abortedAt: number) => refuseRecordedAbort(abortedAt, approved.context),
    ...(await pauseForNewerMergePort(approved, publisher)),
  };
}

/** Stores a new approval in the journal, for the runs that resume the operation. */
function approvalPort(approved: ApprovedOperation, journal: OperationRecord | undefined): Partial<OperatePorts> {
  if (keepsApproval(approved)) return {};

  const { cluster, command, approvedBy } = approved;
  const { author: requester, pullRequest } = approved.context.event;
  const approvalSettings = serializeApprovalSettings(cluster);
  const approval: JournalApproval = {
    kind: "command",
    at: Date.now(),
    pullRequest,
    requester,
    approvedBy,
    approvalSettings,
  };

  // A sync without `--now` follows the maintenance windows, so the sync workflow must be able to resume it.
  const followsWindows = command.name === "sync" ? !command.now : isScheduled(journal);
  return { approvalFor: ({ configs }) => (followsWindows ? bindToDesiredState(approval, configs) : approval) };
}

/** Lets a sync of the default branch pause for a newer merge. */
async function pauseForNewerMergePort(
  approved: ApprovedOperation,
  publisher: Publisher,
): Promise<Pick<OperatePorts, "reasonToPause">> {
  const { cluster, command, context } = approved;
  const { sha, isFromDefaultBranch } = await readDeployedCommit(approved);
  const maySync = ["sync", "continue"].includes(command.name);
  if (cluster.onMerge === "plan" || !maySync || !isFromDefaultBranch) return {};

  const history = openMergeHistory(cluster, context.repository, publisher);
  return { reasonToPause: () => reasonToYield({ cluster, history, sha }) };
}

/** Returns the commit that the operation deploys. Any merge after that commit counts as newer. */
async function readDeployedCommit({ context, operation }: ApprovedOperation) {
  const target = await context.target();
  if (context.event.handOver === undefined) {
    const defaultBranchHead = target.settingsSha;
    return { sha: target.sha, isFromDefaultBranch: target.sha === defaultBranchHead };
  }

  // A merge during the handover moves the head past the operation's commit, so go by where the command was given.
  const isOnUnmergedPullRequest = target.pullRequest !== undefined && !target.isMerged;
  return { sha: operation.sha, isFromDefaultBranch: !isOnUnmergedPullRequest };
}
