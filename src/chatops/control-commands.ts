/** Commands that control the lock, a running operation, or a pending plan. */
import type { ApprovalCommand, LockCommand } from "./command.ts";
import type { ArgumentSpec, CommandSource, CommandTable } from "./command-spec.ts";

const sources: readonly CommandSource[] = ["comment", "cli", "dispatch"];

export const lockCommands: Pick<CommandTable, LockCommand["name"]> = {
  lock: {
    name: "lock",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources,
    args: [],
    flags: [
      {
        name: "reason",
        field: "reason",
        value: { kind: "text" },
        description: "reason, shown to others while the cluster is locked",
      },
    ],
    summary: "lock the cluster against changes",
    description: "The cluster stays locked until you unlock it. The lock is a Lease in the cluster.",
    examples: [{ line: 'lock --reason "switch is being replaced"', does: "with a reason" }],
  },
  unlock: {
    name: "unlock",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources,
    args: [],
    flags: [],
    summary: "release the cluster lock",
    description: "Releases a manual lock, or the lock of an interrupted operation.",
    examples: [{ line: "unlock", does: "allow changes again" }],
  },
  continue: {
    name: "continue",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources,
    args: [],
    flags: [],
    summary: "resume an interrupted operation",
    description: "Checks the state of each node and executes the rest of the approved plan.",
    examples: [{ line: "continue", does: "resume the last operation" }],
  },
  abort: {
    name: "abort",
    aliases: ["cancel"],
    risk: "change",
    usesCommit: false,
    sources,
    args: [],
    flags: [],
    summary: "abort a running, paused or failed operation",
    description:
      "A running operation stops after the current node or batch, and commands that are already planned don't start. Aborting a failed or paused operation doesn't uncordon its nodes. Use continue to resume later.",
    examples: [{ line: "abort", does: "stop after this node" }],
  },
};

const plan = {
  field: "plan",
  kind: "plan",
  required: true,
  description: "the approval ID from the plan's job summary",
} as const satisfies ArgumentSpec;

export const approvalCommands: Pick<CommandTable, ApprovalCommand["name"]> = {
  approve: {
    name: "approve",
    aliases: [],
    risk: "approval",
    usesCommit: false,
    sources: ["comment"],
    args: [plan],
    flags: [],
    summary: "approve another user's plan",
    description:
      "Approves a plan that requires approval by comment. You need permission to run the command yourself. You can't approve your own request.",
    examples: [{ line: "approve 3f9a1c2e77b04d58a6e1c90b52d7f843", does: "approve the plan with this ID" }],
  },
  reject: {
    name: "reject",
    aliases: [],
    risk: "approval",
    usesCommit: false,
    sources: ["comment"],
    args: [
      { ...plan, required: false, description: `${plan.description} (default: all pending plans on the pull request)` },
    ],
    flags: [
      { name: "reason", field: "reason", value: { kind: "text" }, description: "reason, shown to the requester" },
    ],
    summary: "reject a pending plan",
    description:
      "Rejects a plan that requires approval by comment. You need permission to run the command yourself, but you can always reject your own request.",
    examples: [
      { line: 'reject 3f9a1c2e77b04d58a6e1c90b52d7f843 --reason "not before the backup"', does: "with a reason" },
    ],
  },
};
