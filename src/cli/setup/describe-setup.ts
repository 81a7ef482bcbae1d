/** What the repository will be like after `setup`, and who can then change the cluster. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/follows-branch.ts";
import { logLine, wrapText } from "../../report/text/terminal.ts";
import { plural } from "../../shared/plain-text.ts";
import { writersAreAdmins } from "../doctor/examine-credentials.ts";
import { needsApproval, needsSecondPerson } from "../doctor/examine-owners.ts";
import type { CommandCall } from "../terminal/command.ts";
import { describeQuota } from "./artifact-quota.ts";
import { describeWindows } from "./describe-merge.ts";
import type { NodeAccess, SetupPlan } from "./plan-setup.ts";
import { hasEnvironments, type SetupState } from "./setup-state.ts";

type Row = readonly [label: string, text: string];

const labelWidth = "Repository".length + 2;

/** Formats the part of the summary that comes before the steps. */
export function describeSetup(call: CommandCall, state: SetupState, plan: SetupPlan): string {
  const { action, settings, access } = plan;
  const rows: readonly Row[] = [
    ["Repository", describeRepository(state)],
    ["Action", `${action.owner}/talos-chatops@${action.commit}`],
    ["Runner", describeRunner(access)],
    ...settings.clusters.map((cluster): Row => ["Cluster", describeCluster(cluster, state, access)]),
    ...(access ? [...describeBackups(settings.clusters, state), ...listRisks(state, plan, access)] : []),
  ];

  const lines = rows.map(([label, text]) => `${label.padEnd(labelWidth)}${logLine(text)}`);
  return `\n${wrapText(lines.join("\n"), call.output.terminal.width, " ".repeat(labelWidth))}\n`;
}

function describeRunner(access: NodeAccess | undefined): string {
  if (access === undefined) return "none, so pull requests only get a diff";
  return access.runner.kind === "tailscale" ? "GitHub's own, through your Tailscale network" : access.runner.label;
}

function describeRepository({ clients: { repository }, remote }: SetupState): string {
  if (repository === undefined) return "unknown; to let setup change GitHub, pass --repository";
  if (remote) return `${repository}, as ${remote.login}`;
  return `${repository}; to let setup change GitHub, run gh auth login or set GITHUB_TOKEN`;
}

function describeCluster(cluster: Cluster, { defaultBranch }: SetupState, access: NodeAccess | undefined): string {
  const name = `${cluster.name}, with ${plural(cluster.nodes.length, "node")}`;
  if (access === undefined) return name;

  const merges = {
    sync: `They follow the branch ${defaultBranch}, and can reboot ${describeWindows(cluster)}`,
    ask: `A merge into the branch ${defaultBranch} asks for a sync`,
    plan: "Only commands change the nodes",
  };
  return `${name}. ${merges[cluster.onMerge]}. ${describeApproval(cluster, access)}.`;
}

function describeApproval(cluster: Cluster, { reviews }: NodeAccess): string {
  const { approvals, environment = "" } = cluster;
  if (approvals.change === "comment") return "A second person approves by comment";
  if (approvals.change === "environment") return `Reviewers: ${reviews.get(environment)?.reviewers.join(", ")}`;
  return "Changes need no approval";
}

/** A bucket or a folder needs no remark, and `doctor` warns of a cluster without backups. */
function describeBackups(clusters: readonly Cluster[], state: SetupState): readonly Row[] {
  if (!clusters.some(({ snapshots }) => snapshots.artifact)) return [];
  return [["Backups", `artifacts${describeQuota(state)}, which any writer can delete`]];
}

/** Says who can take over the cluster. What you can do about a risk is in the last list instead. */
function listRisks(state: SetupState, { settings }: SetupPlan, { reviews }: NodeAccess): readonly Row[] {
  const isOpen = !needsSecondPerson(settings, reviews) || settings.clusters.some(isBranchApproval);
  const pushers = isOpen ? `push to the branch ${state.defaultBranch} or ` : "";
  const despite = needsApproval(settings) ? ", even without an approval" : "";
  const admins: Row = ["Note", `Any person or bot that can ${pushers}merge an app is a cluster admin${despite}.`];

  const { message, hint } = writersAreAdmins;
  return hasEnvironments(state) ? [admins] : [admins, ["Warning", `${message}. ${hint}`]];
}
