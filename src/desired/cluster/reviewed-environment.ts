import type { Cluster } from "./cluster.ts";

/** Returns the GitHub environment whose reviewers approve commands, or undefined if approvals use no environment. */
export function reviewedEnvironment({ approvals, environment }: Cluster): string | undefined {
  return Object.values(approvals).includes("environment") ? environment : undefined;
}
