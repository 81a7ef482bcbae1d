import type { HealthCheck } from "../../../desired/cluster/cluster.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import { isRepair } from "../../../health/repair.ts";
import { acceptsFailures } from "../../rules/failing-checks.ts";
import { guardsRevert, isRemedy } from "../../rules/revert-first.ts";
import { isCordonedSinceReboot, isRevertOf } from "../../rules/rollout-scope.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";

/**
 * Lists the nodes whose change may be the fix, and so starts although the check fails: a repair, a replacement for an
 * unverified change, a revert, or the change of a node that is still cordoned after a reboot. A revert that reboots is
 * only exempt from checks with `onFailure: revert`.
 */
export function listExempt(
  check: HealthCheck | undefined,
  plan: ExecutablePlan,
  spec: OperationSpec,
): readonly string[] {
  const { intent, prepared, rounds, nodesToRevert = [], replacedNodes = [] } = plan;
  const journal = { rounds, nodesToRevert, replacedNodes };
  const cordoned = listCordonedSinceReboot(plan, spec);
  const mayRemediate = (work: NodeIntent) =>
    isRepair(prepared.observation, work.node.name, intent) || isRemedy(work, journal);
  const isExempt = (work: NodeIntent) =>
    mayRemediate(work) ||
    cordoned.includes(work.node.name) ||
    (isRevertOf(work.node.name, journal) && !guardsRevert(check));
  return intent.nodes.filter(isExempt).map(({ node }) => node.name);
}

/** Lists the nodes that don't wait for checks that can't run. With `--allow failing-checks`, the checks do run. */
function listCordonedSinceReboot(plan: ExecutablePlan, { previous }: OperationSpec): readonly string[] {
  if (acceptsFailures(plan.intent.consents)) return [];

  const { observation } = plan.prepared;
  const entries = new Map((previous?.nodes ?? plan.unverifiedNodes)?.map((entry) => [entry.name, entry]));
  return observation.nodes
    .filter((observed) => isCordonedSinceReboot(entries.get(observed.node.name), observed, observation))
    .map(({ node }) => node.name);
}
