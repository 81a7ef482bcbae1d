import { hasTakenDownAnother, staysUndrainable } from "../../rules/await-storage.ts";
import { groupUnfinished } from "../../rules/order-work.ts";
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
  const rebootingFixes = replacedNodes.filter((name) => work.find((one) => one.name === name)?.reboots);
  const repairs = new Set([...(intent.repairs ?? []), ...rebootingFixes]);

  const { immediate = [], waiting = [] } = Object.groupBy(repairs, (name) => {
    const position = work.findIndex((one) => one.name === name && one.reboots);
    const reboot = work[position];
    if (reboot === undefined) return "without-reboot";

    const othersBefore = work.slice(0, position).filter((one) => one.name !== name);
    const followsAnother =
      hasTakenDownAnother(name, journal) || othersBefore.some(({ reboots, round }) => reboots || round < reboot.round);
    return followsAnother && !staysUndrainable(name, journal, prepared.observation) ? "waiting" : "immediate";
  });
  return { immediate, waiting };
}

/** Lists the changes of all rounds in the order in which they run. */
function listWork(plan: ExecutablePlan, spec: OperationSpec) {
  return (plan.rollouts ?? []).flatMap((rollout, round) =>
    groupUnfinished(plannedScope(rollout, plan, spec))
      .flat()
      .map(({ name, task }) => ({ name, round, reboots: task.intent.disrupts && !rollout.isKubernetes })),
  );
}
