import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { withoutComments } from "../../desired/recipes/read-recipes.ts";
import type { Texts } from "../../desired/recipes/trace.ts";

/** Matches Rook's CephCluster, or the Helm chart that creates it. */
const rookCluster = /^kind: *["']?CephCluster\b|^ *cephClusterSpec:|^ *(chart|url): *\S*\brook-ceph-cluster["']? *$/m;

const cephIsHealthy: HealthCheck = {
  description: "Ceph is healthy",
  apiVersion: "ceph.rook.io/v1",
  kind: "CephCluster",
  expr: 'has(status.ceph) && status.ceph.health == "HEALTH_OK"',
  timeout: "30m",
};

/**
 * Proposes a health check if the cluster's files install Rook Ceph and there is no CephCluster check yet.
 *
 * A rebooted node is Ready long before Ceph has recovered. No second check is added to a user's own check, which may
 * accept warnings on purpose.
 */
export function proposeCephCheck(texts: Texts, checks: readonly HealthCheck[]) {
  const [file] = [...texts].find(([, text]) => rookCluster.test(withoutComments(text))) ?? [];
  if (file === undefined || checks.some(({ kind }) => kind === cephIsHealthy.kind)) return { checks: [], remarks: [] };

  const remark = `${file} installs Ceph, so reboots wait until Ceph is healthy. If this cluster doesn't run Ceph, remove the check.`;
  return { checks: [cephIsHealthy], remarks: [remark] };
}
