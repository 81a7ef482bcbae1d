import type { Cluster } from "./cluster.ts";

/** Checks whether the default branch is the approval: the nodes follow it, and no reviewer has to agree. */
export function isBranchApproval({ onMerge, approvals }: Pick<Cluster, "onMerge" | "approvals">): boolean {
  return onMerge === "sync" && approvals.change === "none";
}
