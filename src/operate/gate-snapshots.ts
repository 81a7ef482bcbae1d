/** Shows in the plan that a snapshot couldn't be saved or restored. */
import type { Cluster } from "../cluster/cluster.ts";
import type { GateFinding } from "../health/gate.ts";
import type { NodeIntent } from "../health/intent.ts";
import type { SnapshotProblem } from "../lifecycle/snapshot-store.ts";

/** Checks whether a snapshot comes before this work: a control plane node goes down or gets another image. */
export function needsSnapshot({ snapshots }: Cluster, changing: readonly NodeIntent[]): boolean {
  const risksEtcd = ({ node, disrupts, target }: NodeIntent) =>
    node.role === "controlplane" && (disrupts || target !== undefined);
  return snapshots.beforeControlPlanes && changing.some(risksEtcd);
}

/** Turns the problem into a finding. It only warns of a secret that the approved job may get. */
export function gateSnapshot(problem: SnapshotProblem | undefined): readonly GateFinding[] {
  if (problem === undefined) return [];

  const { message, hint = "" } = problem.error;
  const finding = { code: "snapshot_refused", evidence: [], hint } as const;
  if (problem.isCertain) return [{ ...finding, severity: "error", message }];
  return [{ ...finding, severity: "warning", message: `${message} in this job. The approved job needs it` }];
}
