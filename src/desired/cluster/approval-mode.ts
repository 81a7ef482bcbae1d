/** Who approves the commands of one risk. */

import type { ApprovalMode, Cluster } from "./cluster.ts";

export type ApprovalRisk = keyof Cluster["approvals"];

export type ApprovalSettings = Pick<Cluster, "approvals" | "environment" | "heldApprovals">;

/** Returns the mode that the settings name. */
export function modeOf({ approvals, environment }: ApprovalSettings, risk: ApprovalRisk): ApprovalMode {
  const kind = approvals[risk];
  return kind === "environment" ? { kind, environment } : { kind };
}

/** Returns the mode that applies: a held one, or else that of the settings. */
export function requiredMode(cluster: ApprovalSettings, risk: ApprovalRisk): ApprovalMode {
  return cluster.heldApprovals?.[risk] ?? modeOf(cluster, risk);
}

/** Checks whether two modes need the same people. */
export function isSameMode(one: ApprovalMode, other: ApprovalMode | undefined): boolean {
  return one.kind === other?.kind && one.environment === other.environment;
}

/** Says why a held mode applies, as a sentence without a period. */
export function describeWeakening(cluster: ApprovalSettings, risk: ApprovalRisk): string {
  const name = ({ kind, environment }: ApprovalMode) => (environment ? `the environment ${environment}` : kind);
  const change = `from ${name(requiredMode(cluster, risk))} to ${name(modeOf(cluster, risk))}`;
  return `A commit has changed approvals.${risk} ${change}, so the earlier setting applies once more`;
}

/** Returns the environment whose reviewers approve the cluster's commands, if they do. */
export function reviewedEnvironment({ approvals, environment }: Cluster): string | undefined {
  return Object.values(approvals).includes("environment") ? environment : undefined;
}
