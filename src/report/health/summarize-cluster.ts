/** The facts about a cluster that all output formats share. Callers escape the texts. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { ClusterReport } from "../../health/cluster-report.ts";
import type { GateCode } from "../../health/gate.ts";
import { type Area, areas } from "../../health/gate-codes/gate-row.ts";
import { findingsIn } from "../../health/gate-codes/gate-table.ts";
import { plural } from "../../shared/plain-text.ts";
import { isBlocking } from "../render-findings.ts";
import type { Tone } from "./health-tables.ts";

type Report = Safe<ClusterReport>;

/** Summarizes the health of the nodes: `3 nodes are healthy`. */
export function nodesHeadline({ nodes, findings }: Report): string {
  const count = nodes.filter(({ healthy }) => !healthy).length;
  if (nodes.length === 0) return "no nodes selected";
  if (count > 0) return `${count} of ${plural(nodes.length, "node")} ${count === 1 ? "is" : "are"} unhealthy`;

  const apps = findings.some(({ code }) => code === "apps_missing") ? ", but apps are missing" : "";
  return `${nodes.length === 1 ? "1 node is" : `${nodes.length} nodes are`} healthy${caveatOf(nodes)}${apps}`;
}

/** Returns a caveat if a healthy node has unknown conditions, which only happens when Kubernetes is unreachable. */
function caveatOf(nodes: Report["nodes"]): string {
  const isUnsure = nodes.some(({ healthy, conditions = [] }) => healthy && conditions.length > 0);
  return isUnsure ? ", as far as Talos can tell" : "";
}

/** Summarizes the cluster: `healthy`, `healthy, 2 warnings`, `not healthy: 1 problem, 2 warnings`. */
export function healthHeadline(report: Report): string {
  const errors = knownProblems(report).length;
  const warnings = report.findings.filter((finding) => !isBlocking(finding)).length;
  const counts = [errors && plural(errors, "problem"), warnings && plural(warnings, "warning")].filter(Boolean);

  if (errors > 0) return `not healthy: ${counts.join(", ")}`;
  if (report.nodes.some((node) => !node.healthy)) return ["not healthy", ...counts].join(": ");
  // If the report still isn't healthy, its only errors are those that `knownProblems` leaves out.
  return [report.healthy ? "healthy" : "health unknown without the role os:admin", ...counts].join(", ");
}

/**
 * Checks whether Kubernetes is unreadable because the talosconfig lacks os:admin, which isn't a cluster problem.
 *
 * Only that role can get a kubeconfig. See Talos v1.13.9, internal/app/machined/pkg/system/services/machined.go.
 */
function lacksKubernetesAccess({ kubernetes, credential }: Report): boolean {
  return kubernetes.problem !== undefined && !credential.roles.some((role) => role === "os:admin");
}

/** Lists the findings that make the cluster unhealthy, without those that a missing os:admin role explains. */
export function knownProblems(report: Report): Report["findings"] {
  const causedByMissingRole: readonly GateCode[] = lacksKubernetesAccess(report)
    ? ["kubernetes_unreadable", "check_error"]
    : [];
  return report.findings.filter((finding) => isBlocking(finding) && !causedByMissingRole.includes(finding.code));
}

/** Lists what `status` says below its table about the cluster as a whole. */
export function statusRemarks(report: Report): readonly Omit<HealthArea, "name">[] {
  const unknown = `Unknown: Kubernetes versions, readiness, cordons and the cluster lock. ${report.kubernetes.problem}.`;
  const unhealthy = `The cluster is ${healthHeadline(report)}. Run \`health\` for details.`;
  const inactive = report.findings.filter(({ code }) => code === "change_still_inactive");
  return [
    ...(lacksKubernetesAccess(report) ? [{ tone: "notice", text: unknown } as const] : []),
    ...inactive.map(({ message, hint }) => ({ tone: "notice", text: `${message}. ${hint}` }) as const),
    ...(knownProblems(report).length > 0 ? [{ tone: "bad", text: unhealthy } as const] : []),
  ];
}

/** Summarizes etcd: the outage if there is one, or else the healthy members and the quorum. */
export function etcdHeadline(report: Report): string {
  return outageOf(report) ?? describeVotes(report);
}

/** The headlines for etcd outages, in which a count of healthy members would be misleading. */
const outageNames: Partial<Record<GateCode, string>> = {
  etcd_no_leader: "no leader",
  etcd_not_bootstrapped: "not bootstrapped",
  etcd_quorum_lost: "quorum lost",
  etcd_split: "split into separate clusters",
  etcd_unreadable: "members unknown",
};

function outageOf({ findings }: Report): string | undefined {
  return findings.flatMap(({ code }) => outageNames[code] ?? [])[0];
}

function describeVotes({ etcd: { members, healthy, voters, quorum } }: Report): string {
  const learners = members.filter(({ learner }) => learner).length;
  return `${healthy} of ${plural(voters, "member")} healthy, quorum ${quorum}${learners > 0 ? `, ${learners} joining` : ""}`;
}

/** Describes the lock in one sentence without a period. Undefined if the lock is free and nothing is unfinished. */
export function lockText(report: Report): string | undefined {
  const { lock } = report;
  if (lock === undefined) return undefined;
  switch (lock.kind) {
    case "unknown":
      return lacksKubernetesAccess(report) ? undefined : "Cannot read the cluster lock";
    case "free":
      return lock.unfinished === undefined ? undefined : `${lock.unfinished}: ${lock.state}`;
    case "person":
      return `Locked by ${lock.by} since ${lock.since}${lock.reason === undefined ? "" : `: ${lock.reason}`}`;
    case "operation":
      return lock.expired
        ? `${lock.command ?? "An operation"} by ${lock.by} was interrupted and can be resumed`
        : `${lock.command ?? "An operation"} by ${lock.by} has been running since ${lock.since}`;
    default:
      return lock satisfies never;
  }
}

export interface HealthArea {
  readonly name: string;
  readonly text: string;
  readonly tone: Tone;
}

/** Writes one line per area, so that a report without findings still shows what was checked. */
export function describeAreas(report: Report): readonly HealthArea[] {
  const { nodes, etcd, kubernetes, credential, checks, storage, findings } = report;
  const leader = etcd.members.find((member) => member.leader)?.name;
  const timeToExpiry = credential.daysLeft < 1 ? "less than a day" : plural(credential.daysLeft, "day");
  const texts: Record<Area, string> = {
    nodes: `${nodes.filter(({ healthy }) => healthy).length} of ${nodes.length} healthy${caveatOf(nodes)}`,
    etcd: outageOf(report) ?? `${describeVotes(report)}${leader === undefined ? "" : `, leader ${leader}`}`,
    Kubernetes:
      kubernetes.problem ??
      `${kubernetes.version}, ${kubernetes.ready} of ${plural(kubernetes.nodes, "node")} Ready, ${plural(kubernetes.pods, "pod")}, ${plural(kubernetes.budgets, "disruption budget")}`,
    checks: `${checks || "none"} configured${storage ? `, and the storage rule protects ${storage.join(", ")}` : ""}`,
    access: `${plural(credential.endpoints.length, "endpoint")}, ${credential.roles.join(", ")}, certificate expires in ${timeToExpiry}`,
  };
  return areas.map((name) => {
    const text = texts[name];
    if (findingsIn(knownProblems(report), name).length > 0) return { name, text, tone: "bad" };

    const hasUnhealthyNode = name === "nodes" && nodes.some(({ healthy }) => !healthy);
    return { name, text, tone: hasUnhealthyNode || findingsIn(findings, name).length > 0 ? "notice" : "good" };
  });
}
