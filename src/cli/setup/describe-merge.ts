import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/follows-branch.ts";
import { hasBackups } from "../doctor/check-settings.ts";

/**
 * Says in Markdown what merging the pull request of `setup` turns on.
 *
 * @param clusters those that the workflows can reach. With diffs only, there are none.
 */
export function describeMerge(clusters: readonly Cluster[], branch: string): string {
  const diffs = "After you merge this, each push and pull request that changes a machine config gets a diff.";
  const lists = clusters.map((cluster) => {
    const items = [describeCommands(cluster), ...describeSync(cluster, branch), describeNights(cluster)];
    return `For the cluster \`${cluster.name}\`:\n\n${items.map((item) => `- ${item}`).join("\n")}`;
  });
  return [diffs, ...lists].join("\n\n");
}

function describeCommands({ approvals }: Cluster): string {
  const approval = approvals.change === "none" ? "without an approval" : "after an approval";
  return `Commands such as \`/talos upgrade\` change the nodes ${approval}.`;
}

function describeSync(cluster: Cluster, branch: string): readonly string[] {
  if (cluster.onMerge === "plan") return ["A merge alone changes no node."];
  if (cluster.onMerge === "ask") return [`A merge into \`${branch}\` asks you whether to sync the nodes.`];

  const when = cluster.windows.length > 0 ? "in your maintenance windows" : "at any time of day";
  const who = isBranchApproval(cluster)
    ? "Anyone who can write to that branch controls the nodes, bots included."
    : "A merge approves only the plan that its reviewer saw.";
  return [`**The nodes follow \`${branch}\`, and can reboot unattended ${when}.**`, who];
}

function describeNights(cluster: Cluster): string {
  return `Each night, the nodes are compared with Git${hasBackups(cluster) ? ", and etcd is backed up" : ""}.`;
}
