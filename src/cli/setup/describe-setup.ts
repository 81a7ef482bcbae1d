/** Summarizes the configuration that `setup` will create, and who can then change the cluster. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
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

const labelWidth = "  Automatic sync".length + 2;

/** Formats the part of the summary that comes before the steps. */
export function describeSetup(call: CommandCall, state: SetupState, plan: SetupPlan): string {
  const { action, settings, access } = plan;
  const rows: readonly Row[] = [
    ["Repository", describeRepository(state)],
    ["Action", `${action.owner}/talos-chatops@${action.commit}`],
    ["Runner", describeRunner(access)],
    ...settings.clusters.flatMap((cluster) => describeCluster(cluster, state, access)),
    ...(access ? [...describeBackups(settings.clusters, state), ...listRisks(state, plan, access)] : []),
  ];

  const lines = rows.map(([label, text]) => `${label.padEnd(labelWidth)}${logLine(text)}`);
  return `\n${wrapText(lines.join("\n"), call.output.terminal.width, " ".repeat(labelWidth))}\n`;
}

function describeRunner(access: NodeAccess | undefined): string {
  if (access === undefined) return "none (offline diffs only)";
  return access.runner.kind === "tailscale" ? "GitHub-hosted, connected through Tailscale" : access.runner.label;
}

function describeRepository({ clients: { repository }, remote }: SetupState): string {
  if (repository === undefined) return "unknown (pass --repository so that setup can configure GitHub)";
  if (remote) return `${repository} (logged in as ${remote.login})`;
  return `${repository} (not logged in; run gh auth login or set GITHUB_TOKEN so that setup can configure GitHub)`;
}

function describeCluster(
  cluster: Cluster,
  { defaultBranch }: SetupState,
  access: NodeAccess | undefined,
): readonly Row[] {
  const heading: Row = ["Cluster", `${cluster.name} (${plural(cluster.nodes.length, "node")})`];
  if (access === undefined) return [heading];

  const sync = {
    sync: `enabled for the ${defaultBranch} branch; nodes can reboot ${describeWindows(cluster)}`,
    ask: `requires confirmation after each merge into ${defaultBranch}`,
    plan: "disabled",
  };
  return [heading, ["  Reviewers", describeReviewers(cluster, access)], ["  Automatic sync", sync[cluster.onMerge]]];
}

function describeReviewers({ approvals, environment = "" }: Cluster, { reviews }: NodeAccess): string {
  if (approvals.change === "comment") return "a second user, who approves with a comment";
  if (approvals.change === "environment") return reviews.get(environment)?.reviewers.join(", ") ?? "";
  return "none (changes don't require approval)";
}

/** Returns a row only for backups in artifacts. Other storage needs no caveat, and `doctor` reports missing backups. */
function describeBackups(clusters: readonly Cluster[], state: SetupState): readonly Row[] {
  if (!clusters.some(({ snapshots }) => snapshots.artifact)) return [];
  return [["Backups", `workflow artifacts${describeQuota(state)}, which anyone with write access can delete`]];
}

/** Describes who can take over the cluster. Risks that the user can fix are listed under "Next steps" instead. */
function listRisks(state: SetupState, { settings }: SetupPlan, { reviews }: NodeAccess): readonly Row[] {
  const pushersAreAdmins = !needsSecondPerson(settings, reviews) || settings.clusters.some(isBranchApproval);
  const access = pushersAreAdmins ? `push or merge to ${state.defaultBranch}` : "merge Kubernetes manifests";
  const bypass = needsApproval(settings) ? "bypass approval and " : "";
  const admins: Row = [
    "Security",
    `Anyone who can ${access}, including bots such as Renovate, can ${bypass}control the cluster.`,
  ];

  const { message, hint } = writersAreAdmins;
  return hasEnvironments(state) ? [admins] : [admins, ["Warning", `${message}. ${hint}`]];
}
