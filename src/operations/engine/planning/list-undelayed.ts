import type { Node } from "../../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { evaluateGates } from "../../rules/evaluate-gates.ts";
import type { ExecutablePlan } from "./executable-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";

/**
 * Lists the nodes that change before the operation has to wait for one of the findings.
 *
 * For example, a check is failing, and the plan repairs m02 before it reboots m03 and m01. The result is m02.
 * @returns undefined if the operation waits for none of the findings
 */
export function listUndelayed(plan: ExecutablePlan, findings: readonly GateFinding[], spec: OperationSpec) {
  const delays = findings.filter(({ isAwaited }) => isAwaited);
  if (delays.length === 0) return undefined;

  const isHeld = (node: Node) =>
    delays.some(({ heldNodes }) => heldNodes?.includes(node.name) ?? !startsAsRemedy(node, plan, spec));
  const changing = plan.prepared.nodes.flatMap(({ node, unchanged }) => (unchanged ? [] : node));
  const firstHeld = changing.findIndex(isHeld);
  return changing.slice(0, firstHeld === -1 ? undefined : firstHeld).map(({ name }) => name);
}

/** Checks whether the node's change is a repair or a revert that passes its own gates. */
function startsAsRemedy(node: Node, plan: ExecutablePlan, { cluster }: OperationSpec): boolean {
  const { intent, prepared, nodesToRevert = [], carryover } = plan;
  const isGitRevert = nodesToRevert.includes(node.name);
  if (!isGitRevert && !intent.repairs?.includes(node.name)) return false;

  const state = { cluster: prepared.observation, underWay: [], entries: [], formerPodHosts: carryover?.formerPodHosts };
  return evaluateGates(node, { ...state, intent, settings: cluster.operations, isGitRevert }).kind === "go";
}
