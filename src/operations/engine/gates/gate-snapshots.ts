/** Shows in the plan that a snapshot couldn't be saved or restored. */
import type { Cluster } from "../../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import type { SnapshotProblem, StoredSnapshot } from "../../ports/snapshot-store.ts";

/** Checks whether to take an etcd snapshot first: an etcd member stops or pauses, or its node is upgraded. */
export function needsSnapshot({ snapshots }: Cluster, changing: readonly NodeIntent[]): boolean {
  const risksEtcd = ({ node, disrupts, pausesEtcd = false, restartsEtcd = false, target }: NodeIntent) =>
    node.role === "controlplane" && (disrupts || pausesEtcd || restartsEtcd || target !== undefined);
  return snapshots.beforeControlPlanes && changing.some(risksEtcd);
}

/** Converts a snapshot problem to a finding. A missing secret is only a note, because the approved job may have it. */
export function gateSnapshot(problem: SnapshotProblem | undefined): readonly GateFinding[] {
  if (problem === undefined) return [];

  const { message, hint = "" } = problem.error;
  const finding = { code: "snapshot_refused", evidence: [], hint } as const;
  if (problem.isCertain) return [{ ...finding, severity: "error", message }];
  return [{ ...finding, severity: "info", message: `${message} in this job. The approved job needs it` }];
}

/** Warns about an unsigned snapshot, which anyone could have created. `latest` never selects such a file. */
export function gateUnsigned({ name, signed }: StoredSnapshot): readonly GateFinding[] {
  if (signed) return [];

  const message = `The snapshot ${name} isn't signed by this cluster, so its origin and age are unknown`;
  const hint = "Restore it only if you know who made it, for example with talosctl or before a CA rotation.";
  return [{ code: "snapshot_unsigned", severity: "warning", message, evidence: [], hint }];
}

/** The longest expected time between nightly backups: one day, plus six hours for a delayed schedule. */
export const maxBackupGapMs = 30 * 3_600_000;

/** Warns if `latest` may not be the last snapshot that was taken. Deleting the newer ones leaves no other trace. */
export function gateLatest(
  { name, takenAt = "", newerUnsigned = 0 }: StoredSnapshot,
  now: number | undefined,
): readonly GateFinding[] {
  const ageMs = now === undefined ? 0 : now - Date.parse(takenAt);
  const evidence: string[] = [];
  if (ageMs > maxBackupGapMs) evidence.push(`It is ${Math.floor(ageMs / 3_600_000)} hours old`);
  if (newerUnsigned > 0) evidence.push(`Newer files without a readable, valid signature: ${newerUnsigned}`);
  if (evidence.length === 0) return [];

  const message = `Newer backups than ${name} may be missing`;
  const hint =
    "Check `etcd snapshots` and the scheduled workflow runs. If you have a newer snapshot, restore it by its name.";
  return [{ code: "snapshot_outdated", severity: "warning", message, evidence, hint }];
}
