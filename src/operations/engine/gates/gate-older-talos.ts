import type { GateFinding } from "../../../health/gate.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import {
  checkRunningVersion,
  checkTargetVersion,
  type UnsupportedNote,
} from "../../../talos/validation/check-supported.ts";
import { changingTasks, type ExecutablePlan } from "../planning/executable-plan.ts";

/**
 * Refuses to change a node whose Talos is older than we support, or to install such a version. No consent allows it.
 * The other nodes of a mixed cluster can still be changed.
 */
export function gateOlderTalos(plan: ExecutablePlan): readonly GateFinding[] {
  const { nodes, observation } = plan.prepared;
  const tasks = changingTasks(plan);

  return nodes.flatMap(({ node: { name }, unchanged }) => {
    // The planners deal with an unreadable node, which may be a machine in maintenance mode.
    const facts = factsIn(observation, name);
    if (unchanged || facts === undefined) return [];

    const running = checkRunningVersion(name, facts.version);
    const targets = tasks.flatMap(({ intent }) => (intent.node.name === name ? (intent.target?.version ?? []) : []));
    const notes = running.length > 0 ? running : targets.flatMap((version) => checkTargetVersion(name, version));
    return notes.map((note) => refuseUnsupported(name, note));
  });
}

/** Turns a note about a node's unsupported Talos into a finding that blocks the operation. */
export function refuseUnsupported(node: string, { code, message, hint }: UnsupportedNote): GateFinding {
  return { code, severity: "error", message, evidence: [], hint, node };
}
