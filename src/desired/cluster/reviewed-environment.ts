import type { Cluster } from "./cluster.ts";

/** Returns the environment whose reviewers approve the cluster's commands, if they do. */
export function reviewedEnvironment({ approvals, environment }: Cluster): string | undefined {
  return Object.values(approvals).includes("environment") ? environment : undefined;
}
