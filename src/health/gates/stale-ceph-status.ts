/** Detects an outdated status of a Rook CephCluster, whose old `HEALTH_OK` must not let the next node go down. */
import * as z from "zod/mini";
import type { HealthCheck } from "../../desired/cluster/cluster.ts";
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
export const defaultMaxAgeSeconds = defaultIntervalSeconds + toleranceSeconds;

const daemonApps = ["rook-ceph-mon", "rook-ceph-osd"];

export const staleCephHint =
  "Rook normally refreshes the status every minute. If it doesn't, check that the rook-ceph-operator pod is running, that the CephCluster's status check is enabled, and that the runner's clock is correct.";

/** Checks whether a health check depends on the status that Rook copies from Ceph. */
export function readsCephStatus({ kind, expr }: HealthCheck): boolean {
  return kind === "CephCluster" && expr.includes("ceph");
}

export interface CephRefresh {
  readonly namespace: string;
  /** The time of the refresh, by the clock of Rook's operator. */
  readonly lastChecked: string;
  /** The age at which the next refresh is overdue. */
  readonly maxAgeSeconds: number;
  readonly isOverdue: boolean;
}

/**
 * Describes the last refresh of a CephCluster's status. Returns undefined if there is no status yet.
 * @param now Unix milliseconds. Without it, a refresh is never overdue.
 */
export function lastCephRefresh(object: unknown, now: number | undefined): CephRefresh | undefined {
  const { data: cephCluster } = cephClusterSchema.safeParse(object);
  if (cephCluster === undefined) return undefined;

  const { lastChecked } = cephCluster.status.ceph;
  const interval = intervalPath.reduce(field, object);
  const maxAgeSeconds = (durationSeconds(String(interval)) ?? defaultIntervalSeconds) + toleranceSeconds;
  const isOverdue = now !== undefined && now - Date.parse(lastChecked) > maxAgeSeconds * 1000;
  return { namespace: cephCluster.metadata.namespace, lastChecked, maxAgeSeconds, isOverdue };
}

export interface Staleness {
  readonly reason: string;
  /** Rook has missed a refresh. Otherwise, the next refresh is still expected. */
  readonly isOverdue: boolean;
}

/**
 * Explains why a CephCluster's status is outdated. Returns undefined if it is current, or if there is none yet.
 *
 * Rook copies Ceph's health at an interval, and the copy stays while its operator is down. A node can reboot between
 * two refreshes, so the status must also be newer than the last readiness change of each monitor and OSD.
 * See Rook v1.20.6, pkg/operator/ceph/cluster/cephstatus.go.
 * @throws UserError if the pods can't be listed
 */
export async function findCephStaleness(
  object: unknown,
  probe: Pick<KubernetesProbe, "podsIn">,
  now: number | undefined,
  { signal }: Abortable,
): Promise<Staleness | undefined> {
  const refresh = lastCephRefresh(object, now);
  if (refresh === undefined) return undefined;

  const problem = `Rook hasn't refreshed the status since ${refresh.lastChecked}`;
  if (refresh.isOverdue) return { reason: problem, isOverdue: true };

  const checkedAt = Date.parse(refresh.lastChecked);
  const pods = await probe.podsIn([refresh.namespace], { signal });
  const changed = pods.find(
    ({ labels, readyChangedAt = 0 }) => daemonApps.includes(labels["app"] ?? "") && readyChangedAt > checkedAt,
  );
  if (changed === undefined) return undefined;

  const event = `a ${changed.labels["app"]} pod became ${changed.ready ? "ready" : "unready"}`;
  return { reason: `${problem}, before ${event}`, isOverdue: false };
}
