import { canDrain } from "../../../health/repair.ts";
import { hasTakenDownAnother } from "../../rules/await-storage.ts";
import { emptyCarryover } from "../../state/operation-record.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";

/** The repairs that reboot a node, by whether they wait for the storage checks. */
export interface RebootingRepairs {
  readonly immediate: readonly string[];
  readonly waiting: readonly string[];
}

/** Forecasts `awaitsStorage` for the first reboot of each repair. */
export function forecastRepairs(plan: ExecutablePlan, { previous }: OperationSpec): RebootingRepairs {
  const { prepared, intent, replacedNodes = [] } = plan;
  const journal = previous ?? { nodes: [], carryover: plan.carryover ?? emptyCarryover };
  const work = listWork(plan);
  const rebootingFixes = replacedNodes.filter((name) => work.find((one) => one.name === name)?.reboots);
  const repairs = new Set([...(intent.repairs ?? []), ...rebootingFixes]);

  const { immediate = [], waiting = [] } = Object.groupBy(repairs, (name) => {
    const position = work.findIndex((one) => one.name === name && one.reboots);
    const reboot = work[position];
    if (reboot === undefined) return "without-reboot";

    const othersBefore = work.slice(0, position).filter((one) => one.name !== name);
    const followsAnother =
      hasTakenDownAnother(name, journal) || othersBefore.some(({ reboots, round }) => reboots || round < reboot.round);
    return followsAnother && canDrain(prepared.observation, name) ? "waiting" : "immediate";
  });
  return { immediate, waiting };
}

/** Lists the changes in the order of `priorityOf`: each round starts with the repairs, followed by the fixes. */
function listWork({ rollouts = [], intent: { repairs = [] }, replacedNodes = [] }: ExecutablePlan) {
  const rankOf = (name: string) => {
    if (repairs.includes(name)) return 0;
    return replacedNodes.includes(name) ? 1 : 2;
  };
  return rollouts.flatMap(({ tasks, isKubernetes }, round) =>
    tasks
      .filter(({ unchanged }) => !unchanged)
      .map(({ intent: { node, disrupts } }) => ({ name: node.name, round, reboots: disrupts && !isKubernetes }))
      .toSorted((a, b) => rankOf(a.name) - rankOf(b.name)),
  );
}
