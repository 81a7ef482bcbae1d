/**
 * Rook runs Ceph, and copies Ceph's health into the CephCluster.
 * See Rook v1.20.6, pkg/operator/ceph/cluster/cephstatus.go.
 */
import * as z from "zod/mini";
import { durationSeconds } from "../../desired/cluster/operation-settings.ts";
import { plural } from "../../shared/plain-text.ts";
import { field, fieldsOf, textField } from "../../shared/untrusted-json.ts";
import type { KubernetesPod } from "../observation.ts";
import type { Operator, Refresh, Staleness, StatusSource, StorageProblem } from "./operator.ts";

const defaultIntervalSeconds = 60;
/** How late a refresh may be. Rook's interval only starts after it has queried Ceph, and its operator may restart. */
const toleranceSeconds = 120;

export const rook: Operator = {
  // After an OSD was down, Rook blocks the other failure domains until Ceph has recovered.
  // https://github.com/rook/rook/blob/master/design/ceph/ceph-managed-disruptionbudgets.md
  budget: {
    guards: isOsd,
    willLift: (_pod, _budget, { nodes, pods }) => nodes.length > 1 && pods.filter(isOsd).every(({ ready }) => ready),
    advice: "Wait until all OSDs are up and Ceph has recovered, because stopping more can make data unavailable.",
  },
  storage: {
    name: "Ceph",
    // The CephCluster itself, or the Helm chart that creates it.
    installPattern: /^kind: *["']?CephCluster\b|^ *cephClusterSpec:|^ *(chart|url): *\S*\brook-ceph-cluster["']? *$/m,
    check: {
      description: "Ceph is healthy",
      apiVersion: "ceph.rook.io/v1",
      kind: "CephCluster",
      expr: 'has(status.ceph) && status.ceph.health == "HEALTH_OK"',
      timeout: "30m",
    },
    isCoveredBy: ({ kind, expr }) => kind === "CephCluster" && expr.includes("ceph"),
    usesNodes: (cephCluster) => ["spec", "external", "enable"].reduce(field, cephCluster) !== true,
    listProblems: listHealthCodes,
    describeOutage: (cephClusters) => (cephClusters.some(hasError) ? "Ceph reports HEALTH_ERR" : undefined),
    advice:
      "To see the cause, run `ceph health detail` in Rook's toolbox. If the warnings are harmless, mute each of them there with `ceph health mute <code> --sticky`, but never mute a missing OSD or degraded data.",
    findStaleness,
    refresh: {
      awaited: "for Rook to refresh Ceph's status",
      typicalSeconds: defaultIntervalSeconds / 2,
      defaultMaxAgeSeconds: defaultIntervalSeconds + toleranceSeconds,
      lastOf: lastRefresh,
    },
  },
};

function isOsd({ labels }: KubernetesPod): boolean {
  return labels["app"] === "rook-ceph-osd";
}

function hasError(cephCluster: unknown): boolean {
  return ["status", "ceph", "health"].reduce(field, cephCluster) === "HEALTH_ERR";
}

/** Matches the count in the message of a code such as `OSD_DOWN` ("2 osds down") or `MON_DOWN` ("1/3 mons down"). */
const daemonsDown = /^(\d{1,2})\b.* down\b/;

/**
 * Lists Ceph's health codes. Muted codes are included, because Rook doesn't mark them.
 *
 * A slow operation and a dead OSD are both `HEALTH_WARN`, so only the codes tell a new problem from an old one.
 * See https://docs.ceph.com/en/latest/rados/operations/health-checks/.
 */
function listHealthCodes(cephCluster: unknown): readonly StorageProblem[] {
  const details = fieldsOf(["status", "ceph", "details"].reduce(field, cephCluster));
  const codes = Object.keys(details).filter((code) => /^[A-Z0-9_]{1,60}$/.test(code));

  return codes.map((code) => {
    const message = code.endsWith("_DOWN") ? textField(details[code], "message") : undefined;
    return { code, count: Number(daemonsDown.exec(message ?? "")?.[1]) || 1 };
  });
}

const daemonApps = ["rook-ceph-mon", "rook-ceph-osd"];

const staleHint =
  "Rook normally refreshes the status every minute. If it doesn't, check that the rook-ceph-operator pod is running, that the CephCluster's status check is enabled, and that the runner's clock is correct.";

/**
 * Explains why a CephCluster's status is outdated. Returns undefined if it is current, or if there is none yet.
 *
 * Rook copies Ceph's health at an interval, and the copy stays while its operator is down. A node can reboot between
 * two refreshes, so the status must also be newer than the last readiness change of each monitor and OSD.
 */
async function findStaleness(cephCluster: unknown, { now, podsIn }: StatusSource): Promise<Staleness | undefined> {
  const refresh = lastRefresh(cephCluster, now);
  if (refresh === undefined) return undefined;

  const stale = { source: refresh.namespace, hint: staleHint };
  const problem = "Rook hasn't refreshed the status since";
  if (refresh.isOverdue) return { ...stale, reason: `${problem} ${refresh.lastChecked}`, isOverdue: true };

  const checkedAt = Date.parse(refresh.lastChecked);
  const [first, ...others] = (await podsIn(refresh.namespace)).filter(
    ({ labels, readyChangedAt = 0 }) => daemonApps.includes(labels["app"] ?? "") && readyChangedAt > checkedAt,
  );
  if (first === undefined) return undefined;

  const event = `a ${first.labels["app"]} pod became ${first.ready ? "ready" : "unready"}`;
  const changedAt = new Date(first.readyChangedAt ?? 0).toISOString();
  // Count the others, so that accepting one pod's change doesn't hide the next.
  const more = others.length === 0 ? "" : `, and ${plural(others.length, "other pod")} changed`;
  return { ...stale, reason: `${problem} ${event} at ${changedAt}${more}`, isOverdue: false };
}

const refreshedSchema = z.object({
  metadata: z.object({ namespace: z.string() }),
  status: z.object({ ceph: z.object({ lastChecked: z.string() }) }),
});

function lastRefresh(cephCluster: unknown, now: number | undefined): Refresh | undefined {
  const { data: refreshed } = refreshedSchema.safeParse(cephCluster);
  if (refreshed === undefined) return undefined;

  const { lastChecked } = refreshed.status.ceph;
  const interval = ["spec", "healthCheck", "daemonHealth", "status", "interval"].reduce(field, cephCluster);
  const maxAgeSeconds = (durationSeconds(String(interval)) ?? defaultIntervalSeconds) + toleranceSeconds;
  const isOverdue = now !== undefined && now - Date.parse(lastChecked) > maxAgeSeconds * 1000;
  return { namespace: refreshed.metadata.namespace, lastChecked, maxAgeSeconds, isOverdue };
}
