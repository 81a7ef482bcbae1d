/** Detects an outdated status of a Rook CephCluster, whose old `HEALTH_OK` must not let the next node go down. */
import * as z from "zod/mini";
import { durationSeconds } from "../../desired/cluster/operation-settings.ts";
import { field } from "../../shared/untrusted-json.ts";
import type { Abortable, KubernetesProbe } from "../probes.ts";

const cephClusterSchema = z.object({
  metadata: z.object({ namespace: z.string() }),
  status: z.object({ ceph: z.object({ lastChecked: z.string() }) }),
});

const intervalPath = ["spec", "healthCheck", "daemonHealth", "status", "interval"];
const defaultIntervalSeconds = 60;
/** How late a refresh may be. Rook's interval only starts after it has queried Ceph, and its operator may restart. */
const toleranceSeconds = 120;

const daemonApps = ["rook-ceph-mon", "rook-ceph-osd"];

export const staleCephHint =
  "Rook normally refreshes the status every minute. If it doesn't, check that the rook-ceph-operator pod is running, that the CephCluster's status check is enabled, and that the runner's clock is correct.";

export interface StatusTimes {
  /** The current time in Unix milliseconds. Without it, a refresh is never overdue. */
  readonly now: number | undefined;
  /** When the node change that the status must reflect ended, in Unix milliseconds. */
  readonly changedAt?: number;
}

export interface Staleness {
  readonly reason: string;
  /** Rook has missed a refresh. Otherwise, the next refresh is still expected. */
  readonly isOverdue: boolean;
}

/**
 * Explains why a CephCluster's status is outdated. Returns undefined if it is current, or if there is none yet.
 *
 * Rook copies Ceph's health at an interval, and the copy stays while its operator is down. A node can change between
 * two refreshes, so the status must also be newer than that change, and than the last readiness change of each monitor
 * and OSD. See Rook v1.20.6, pkg/operator/ceph/cluster/cephstatus.go.
 * @throws UserError if the pods can't be listed
 */
export async function findCephStaleness(
  object: unknown,
  probe: Pick<KubernetesProbe, "podsIn">,
  { now, changedAt = 0, signal }: StatusTimes & Abortable,
): Promise<Staleness | undefined> {
  const { data: cephCluster } = cephClusterSchema.safeParse(object);
  if (cephCluster === undefined) return undefined;

  const { lastChecked } = cephCluster.status.ceph;
  const checkedAt = Date.parse(lastChecked);
  const problem = `Rook hasn't refreshed the status since ${lastChecked}`;
  if (now !== undefined && now - checkedAt > maxAgeMs(object)) return { reason: problem, isOverdue: true };
  if (changedAt > checkedAt) return { reason: `${problem}, before the last node was updated`, isOverdue: false };

  const pods = await probe.podsIn([cephCluster.metadata.namespace], { signal });
  const changed = pods.find(
    ({ labels, readyChangedAt = 0 }) => daemonApps.includes(labels["app"] ?? "") && readyChangedAt > checkedAt,
  );
  if (changed === undefined) return undefined;

  const event = `a ${changed.labels["app"]} pod became ${changed.ready ? "ready" : "unready"}`;
  return { reason: `${problem}, before ${event}`, isOverdue: false };
}

function maxAgeMs(cephCluster: unknown): number {
  const interval = intervalPath.reduce(field, cephCluster);
  return ((durationSeconds(String(interval)) ?? defaultIntervalSeconds) + toleranceSeconds) * 1000;
}
