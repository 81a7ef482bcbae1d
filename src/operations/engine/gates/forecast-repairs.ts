import { isLaterRepair, staysUndrainable } from "../../rules/await-storage.ts";
import { acceptsFailures } from "../../rules/failing-checks.ts";
import { groupUnfinished } from "../../rules/order-work.ts";
import { isCordonedSinceReboot } from "../../rules/rollout-scope.ts";
import { emptyCarryover } from "../../state/operation-record.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";
import { plannedScope } from "../planning/plan-batches.ts";

/** The repairs that reboot a node, by whether they wait for the storage checks. */
export interface RebootingRepairs {
  readonly immediate: readonly string[];
  readonly waiting: readonly string[];
}

/** Forecasts `awaitsStorage` for the first reboot of each repair. */
export function forecastRepairs(plan: ExecutablePlan, spec: OperationSpec): RebootingRepairs {
  const { prepared, intent, replacedNodes = [], carryover = emptyCarryover } = plan;
  const journal = spec.previous ?? { nodes: [], carryover, digestParts: prepared.digest.parts };
  const work = listWork(plan, spec);
  const cordoned = listCordonedSinceReboot(plan, spec);
  const rebootingFixes = replacedNodes.filter((name) => work.find((one) => one.name === name)?.reboots);
  const repairs = new Set([...(intent.repairs ?? []), ...rebootingFixes]);

  const { immediate = [], waiting = [] } = Object.groupBy(repairs, (name) => {
    const position = work.findIndex((one) => one.name === name && one.reboots);
    const reboot = work[position];
    if (reboot === undefined) return "without-reboot";

    const othersBefore = work.slice(0, position).filter((one) => one.name !== name);
    const followsAnother =
      isLaterRepair(name, journal) || othersBefore.some(({ reboots, round }) => reboots || round < reboot.round);
    const isOutOfService = cordoned.includes(name) || staysUndrainable(name, journal, prepared.observation);
    return followsAnother && !isOutOfService ? "waiting" : "immediate";
  });
  return { immediate, waiting };
}

/** Lists the nodes that don't wait for checks that can't run. With `--allow failing-checks`, the checks do run. */
export function listCordonedSinceReboot(plan: ExecutablePlan, { previous }: OperationSpec): readonly string[] {
  if (acceptsFailures(plan.intent.consents)) return [];

  const { observation } = plan.prepared;
  const entries = new Map((previous?.nodes ?? plan.unverifiedNodes)?.map((entry) => [entry.name, entry]));
  return observation.nodes
    .filter((observed) => isCordonedSinceReboot(entries.get(observed.node.name), observed, observation))
    .map(({ node }) => node.name);
}

/** Lists the changes of all rounds in the order in which they run. */
export function listWork(plan: ExecutablePlan, spec: OperationSpec) {
  return (plan.rollouts ?? []).flatMap((rollout, round) =>
    groupUnfinished(plannedScope(rollout, plan, spec))
      .flat()
      .map(({ name, task }) => ({ name, task, round, reboots: task.intent.disrupts && !rollout.isKubernetes })),
  );
}
