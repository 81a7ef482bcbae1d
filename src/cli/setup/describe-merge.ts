import { type Cluster, defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
import { hasBackups } from "../../desired/cluster/runner-needs.ts";
import { checkTitle } from "../../health/gates/check-failure.ts";
import { escapeMarkdown } from "../../report/text/escape-markdown.ts";
import { alertBlock } from "../../report/text/markdown.ts";
import type { Note } from "../../shared/errors.ts";
import type { RenovateAnswer } from "./choose.ts";

interface Merge {
  /** The clusters that the workflows can reach. Empty if the workflows only show diffs. */
  readonly clusters: readonly Cluster[];
  readonly branch: string;
  readonly checksRunner: boolean;
  readonly renovate: RenovateAnswer | undefined;
  /** Problems to resolve before merging, such as tuppr still upgrading the nodes. */
  readonly warnings: readonly Note[];
}

/** Describes in Markdown what merging the pull request of `setup` enables. */
export function describeMerge({ clusters, branch, checksRunner, renovate = "none", warnings }: Merge): string {
  const alerts = warnings.map(({ message, hint = "" }) => alertBlock("WARNING", escapeMarkdown(`${message}. ${hint}`)));
  const features = [
    "**Diffs:** Pushes and pull requests that change a machine config show a diff for each node.",
    ...updates[renovate],
  ];
  const steps = [
    `Check that \`${defaultSettingsPath}\` covers every patch that your nodes use.`,
    "Merge this pull request.",
    ...(checksRunner ? ["Wait for the first workflow run, which comments here on whether the runner is ready."] : []),
  ];
  return [
    ...alerts,
    section("What this enables", features),
    ...clusters.map((cluster) => section(`Cluster \`${cluster.name}\``, describeCluster(cluster, branch))),
    section("Next steps", steps, "1."),
  ].join("\n\n");
}

function section(heading: string, items: readonly string[], bullet = "-"): string {
  return `### ${heading}\n\n${items.map((item) => `${bullet} ${item}`).join("\n")}`;
}

const updates: Readonly<Record<RenovateAnswer, readonly string[]>> = {
  merge: [
    "**Renovate:** Patch releases of Talos and Kubernetes are **merged automatically**. You merge minor releases.",
  ],
  propose: ["**Renovate:** Each Talos and Kubernetes release is proposed in a pull request for you to merge."],
  none: [],
};

function describeCluster(cluster: Cluster, branch: string): readonly string[] {
  const { approvals, checks, notifications = [] } = cluster;
  const approval = approvals.change === "none" ? "run without approval" : "require approval";
  const services = new Set(["GitHub", ...notifications.map(({ type }) => type)]);
  return [
    `**Commands:** \`/talos upgrade\` and other commands that change nodes ${approval}.`,
    `**Automatic sync:** ${describeSync(cluster, branch)}`,
    ...checks.map((check) => `**Health check:** Each reboot waits for the ${escapeMarkdown(checkTitle(check))}.`),
    "**Drift check:** The nodes are compared with Git every night.",
    ...(hasBackups(cluster) ? ["**Backups:** etcd is backed up every night."] : []),
    `**Notifications:** You are notified on ${[...services].join(" and ")} when action is required.`,
  ];
}

function describeSync(cluster: Cluster, branch: string): string {
  if (cluster.onMerge === "plan") return "Disabled. Merging a pull request doesn't change the nodes.";
  if (cluster.onMerge === "ask") return `Requires confirmation after each merge into \`${branch}\`.`;

  const downtime = cluster.acceptDowntime
    ? " The Kubernetes API is down while the only control plane node reboots."
    : "";
  const access = isBranchApproval(cluster)
    ? `Anyone who can push to \`${branch}\`, including bots, controls the nodes.`
    : "A merge approves only the plan that its reviewer saw.";
  return `Changes on \`${branch}\` are applied automatically, and **nodes can reboot unattended ${describeWindows(cluster)}**.${downtime} ${access}`;
}

/** Says when a sync may reboot the nodes: `on sat, sun from 02:00 to 05:00 (Europe/Berlin)`. */
export function describeWindows({ windows }: Cluster): string {
  const texts = windows.map(
    ({ days, from, to, timezone }) => `${days ? `on ${days.join(", ")}` : "daily"} from ${from} to ${to} (${timezone})`,
  );
  return texts.join(" and ") || "at any time of day";
}
