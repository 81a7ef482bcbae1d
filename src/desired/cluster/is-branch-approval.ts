import type { Cluster } from "./cluster.ts";

/** Checks whether a push to the default branch counts as approval: sync is automatic and requires no reviewer. */
export function isBranchApproval({ onMerge, approvals }: Pick<Cluster, "onMerge" | "approvals">): boolean {
  return onMerge === "sync" && approvals.change === "none";
}
