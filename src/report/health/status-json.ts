/** A cluster report as JSON. Renaming a field or a code requires a new `version`. `healthy` sets the exit code. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { ClusterReport } from "../../health/cluster-report.ts";
import { findingsIn } from "../../health/gate-codes/gate-table.ts";
import { isBlocking } from "../render-findings.ts";

type Report = Safe<ClusterReport>;

/** Builds the JSON of `status`. Only the nodes count for `healthy`. */
export function statusJson({ cluster, nodes, lock }: Report) {
  const healthy = nodes.every((node) => node.healthy);
  return { version: 1, kind: "status", cluster, healthy, nodes, lock };
}

/** Builds the JSON of `health`. */
export function healthJson({
  cluster,
  healthy,
  nodes,
  etcd,
  kubernetes,
  credential,
  checks,
  storage,
  findings,
}: Report) {
  return {
    version: 1,
    kind: "health",
    cluster,
    healthy,
    nodes,
    etcd,
    kubernetes,
    credential,
    checks,
    storage,
    findings,
  };
}

/** Builds the JSON of `etcd status`. Only etcd's findings count for `healthy`. */
export function etcdStatusJson({ cluster, etcd, findings: all }: Report) {
  const findings = findingsIn(all, "etcd");
  return { version: 1, kind: "etcd-status", cluster, healthy: !findings.some(isBlocking), etcd, findings };
}
