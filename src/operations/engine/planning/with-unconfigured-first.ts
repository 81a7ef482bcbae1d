import { errorsFirst, type GateFinding } from "../../../health/gate.ts";
import { gateMaintenance } from "../../../health/gates/gate-node-health.ts";
import type { ClusterObservation } from "../../../health/observation.ts";

/**
 * Moves the findings about nodes in maintenance mode to the front, because such a node causes other findings, such as
 * a quorum at risk. A finding without a hint, such as "cannot be read", is replaced by the one with the next step.
 */
export function withUnconfiguredFirst(
  findings: readonly GateFinding[],
  observation: ClusterObservation,
): readonly GateFinding[] {
  const unconfigured = observation.nodes.filter(({ reading }) => reading.kind === "maintenance");
  const causes: GateFinding[] = [];
  const others: GateFinding[] = [];

  for (const finding of findings) {
    const observed = unconfigured.find(({ node }) => node.name === finding.node);
    if (observed === undefined || finding.code !== "node_unreachable") others.push(finding);
    else if (finding.hint !== undefined) causes.push(finding);
    else causes.push({ ...finding, ...gateMaintenance(observed, observation), severity: finding.severity });
  }
  return errorsFirst([...causes, ...others]);
}
