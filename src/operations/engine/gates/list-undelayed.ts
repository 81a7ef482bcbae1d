import type { Node } from "../../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { evaluateGates } from "../../rules/evaluate-gates.ts";
import { isDisruptive, type PlannedTask } from "../../state/planned-task.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";
import { listOrderedWork } from "../planning/plan-batches.ts";

/**
 * Lists the nodes that change before the operation has to wait for one of the findings.
 *
 * For example, a check is failing, and the plan repairs m02 before it reboots m03 and m01. The result is m02.
 * @returns undefined if the operation waits for none of the findings
 */
export function listUndelayed(plan: ExecutablePlan, findings: readonly GateFinding[], spec: OperationSpec) {
  const delays = findings.filter(({ isAwaited }) => isAwaited);
  if (delays.length === 0) return undefined;

  const isHeld = (task: PlannedTask, { holds }: GateFinding) => {
    const { node } = task.intent;
    if (holds === undefined) return !startsAsRemedy(node, plan, spec);
    return holds.nodes.includes(node.name) && (holds.work === "any" || isDisruptive(task));
  };
  const work = listOrderedWork(plan, spec);
  const firstHeld = work.findIndex(({ task }) => delays.some((delay) => isHeld(task, delay)));
  return [...new Set(work.slice(0, firstHeld === -1 ? undefined : firstHeld).map(({ name }) => name))];
}

/** Checks whether the node's change is a repair or a revert that passes its own gates. */
function startsAsRemedy(node: Node, plan: ExecutablePlan, { cluster }: OperationSpec): boolean {
  const { intent, prepared, nodesToRevert = [], carryover } = plan;
  const isGitRevert = nodesToRevert.includes(node.name);
  if (!isGitRevert && !intent.repairs?.includes(node.name)) return false;

  const state = { cluster: prepared.observation, underWay: [], entries: [], formerPodHosts: carryover?.formerPodHosts };
  return evaluateGates(node, { ...state, intent, settings: cluster.operations, isGitRevert }).kind === "go";
}
