/** The answer to `whoami` as Markdown. */
import type { AllowedCommands, NeededApproval } from "../../chatops/explain-permission.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { SafeText } from "../../diff/redaction/redacted.ts";
import { shortList } from "../../shared/plain-text.ts";
import { bold, codeSpan, escapeMarkdown } from "../text/escape-markdown.ts";
import { bulletList, tableText } from "../text/markdown.ts";

export interface RightsAnswer {
  readonly kind: "rights";
  readonly login: SafeText;
  readonly role: string;
  /** Only teams that the permission rules name. */
  readonly teams: readonly SafeText[];
  readonly cluster: SafeText;
  readonly rights: Safe<AllowedCommands>;
  /** A push or merge changes the nodes, whatever the permission rules say. */
  readonly isBranchApproval?: boolean;
}

const risks = { change: "changes", destroy: "destructive commands" } as const;

const branchNote =
  "Permissions apply only to commands. Any user or bot that can push to the default branch controls the nodes.";

/** Writes the answer to `whoami`: the commands that a person may run, and whether a push changes the nodes too. */
export function rightsText(answer: RightsAnswer): string {
  const commands = commandsText(answer);
  return answer.isBranchApproval ? `${commands}\n\n${branchNote}` : commands;
}

function commandsText({ rights, ...person }: RightsAnswer): string {
  const scopes = {
    "all nodes": rights.everywhere,
    "control plane nodes only": rights.controlPlanes,
    "workers only": rights.workers,
  };
  const rows = Object.entries(scopes).flatMap(([scope, names]) =>
    names.length === 0 ? [] : [[scope, names.map(codeSpan).join(", ")]],
  );
  if (rows.length === 0) return `${personText(person)} can't run any commands in cluster ${codeSpan(person.cluster)}.`;
  const approvals = rights.approvals.map(({ risk, approval }) => `${risks[risk]}: ${approvalText(approval)}`);
  return [
    `${personText(person)} can run these commands in cluster ${codeSpan(person.cluster)}:`,
    tableText(["Nodes", "Commands"], rows),
    ...(approvals.length === 0 ? [] : ["Approval:", bulletList(approvals)]),
  ].join("\n\n");
}

function personText({ login, role, teams }: Omit<RightsAnswer, "rights">): string {
  const access = role === "none" ? "no role" : `role: ${role}`;
  const inTeams = teams.length === 0 ? "" : `; teams: ${shortList(teams.map(escapeMarkdown), 12)}`;
  return `${bold(login)} (${access}${inTeams})`;
}

function approvalText(approval: Safe<NeededApproval>): string {
  switch (approval.kind) {
    case "none":
      return "not required";
    case "cli":
      return "not possible on GitHub; use the CLI";
    case "comment":
      return "a second person with permission comments `/talos approve`";
    case "environment": {
      const where = approval.environment === undefined ? "the cluster's environment" : codeSpan(approval.environment);
      return `by a reviewer of ${where}${approval.byAnother ? ", other than the requester" : ""}`;
    }
    default:
      return approval satisfies never;
  }
}
