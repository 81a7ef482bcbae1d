import { presentIn } from "./absent-workers.ts";
import { describeMember, etcdMembers } from "./etcd-members.ts";
import { errorsOf, type GateCode, type GateFinding } from "./gate.ts";
import { gateNodeHealth } from "./gates/gate-node-health.ts";
import type { OperationIntent } from "./intent.ts";
import type { ClusterObservation } from "./observation.ts";

/** What the gates report while a node starts normally. */
const bootCodes: ReadonlySet<GateCode> = new Set([
  "drain_without_target",
  "etcd_lag",
  "etcd_quorum",
  "node_damaged",
  "node_degraded",
  "node_not_ready",
  "pod_network_down",
  "services_unhealthy",
  "workers_unavailable",
]);

/**
 * Replaces the warnings that are only about the `booting` nodes with one line. The result is for display.
 *
 * For example, m02 isn't Ready yet after its upgrade, so etcd can't spare m01 or m03. All three findings mean that the
 * operation waits for m02. If another node is down too, the boot doesn't explain the findings, and they all stay.
 */
export function summarizeBoot(
  findings: readonly GateFinding[],
  observation: ClusterObservation,
  { booting, absent }: Pick<OperationIntent, "absent"> & { readonly booting: readonly string[] },
): readonly GateFinding[] {
  const others = presentIn(observation.nodes, absent).filter(({ node }) => !booting.includes(node.name));
  if (booting.length === 0 || errorsOf(gateNodeHealth(others, observation)).length > 0) return findings;

  // The etcd gates list the healthy members in their evidence too, in the words of `describeMember`.
  const healthyMemberLines = etcdMembers(observation.nodes)
    .filter(({ problem }) => problem === undefined)
    .map(describeMember);
  // A line of evidence starts with the name of its node: `m02: it is still booting`.
  const isAboutBootingNode = (line: string) => booting.includes(line.split(/[: ]/)[0] ?? "");
  const isAboutBoot = ({ code, severity, evidence, isAwaited }: GateFinding) => {
    if (severity !== "warning" || !bootCodes.has(code)) return false;
    if (evidence.length === 0) return isAwaited;
    return evidence.every((line) => healthyMemberLines.includes(line) || isAboutBootingNode(line));
  };

  const rest = findings.filter((finding) => !isAboutBoot(finding));
  if (rest.length === findings.length) return findings;

  const message = `The operation waits for ${booting.join(", ")} to become healthy after rebooting`;
  return [...rest, { code: "node_not_ready", severity: "info", message, evidence: [], isAwaited: true }];
}
