import type { OperatePorts } from "../../operations/engine/planning/operation-spec.ts";
import { reasonToYield } from "../../operations/on-merge/on-merge.ts";
import { withDesired } from "../../operations/on-merge/signatures.ts";
import { serializeApprovalSettings } from "../../operations/state/approval.ts";
import { isScheduled, type JournalApproval, type OperationRecord } from "../../operations/state/operation-record.ts";
import { openMergeHistory } from "../command/merge-history.ts";
import type { Publisher } from "../job/publisher.ts";
import type { ApprovedOperation } from "./approved-operation.ts";
import { refuseRecordedAbort } from "./refuse-abort.ts";
import { keepsApproval, type VerifiedOperation } from "./verify-operation.ts";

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
function approvalPort(verified: VerifiedOperation, resumed: OperationRecord | undefined): Partial<OperatePorts> {
  if (keepsApproval(verified)) return {};

  const { cluster, command, approvedBy } = verified;
  const { author: requester, pullRequest } = verified.context.event;
  const approvalSettings = serializeApprovalSettings(cluster);
  const approval: JournalApproval = {
    kind: "command",
    at: Date.now(),
    pullRequest,
    requester,
    approvedBy,
    approvalSettings,
  };

  // The sync workflow resumes such an operation in the next maintenance window.
  const followsWindows = command.name === "sync" ? !command.now : isScheduled(resumed);
  return { approvalFor: ({ configs }) => (followsWindows ? withDesired(approval, configs) : approval) };
}

/** Lets a sync of the default branch pause for a newer merge. */
async function pauseForNewerMergePort(
  { cluster, command, context, operation }: VerifiedOperation,
  publisher: Publisher,
): Promise<Pick<OperatePorts, "reasonToPause">> {
  const { sha: requested, settingsSha, pullRequest, isMerged } = await context.target();
  // After a handover, compare with the operation's own commit, so that a merge between the two jobs is noticed.
  const isNextJob = context.event.handOver !== undefined;
  const sha = isNextJob ? operation.sha : requested;
  const isDefaultBranch = isNextJob ? pullRequest === undefined || isMerged : sha === settingsSha;
  const maySyncDefaultBranch = isDefaultBranch && ["sync", "continue"].includes(command.name);
  if (cluster.onMerge === "plan" || !maySyncDefaultBranch) return {};

  const history = openMergeHistory(cluster, context.repository, publisher);
  return { reasonToPause: () => reasonToYield({ cluster, history, sha }) };
}
