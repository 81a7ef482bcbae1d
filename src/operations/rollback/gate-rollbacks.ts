import pMap from "p-map";
import type { Node } from "../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { GateFinding } from "../../health/gate.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { unplannable } from "../engine/gates/gate-plan.ts";
import { cannotPlanUnreadableError } from "../engine/planning/choose-tasks.ts";
import type { PlanInputs } from "../engine/planning/executable-plan.ts";
import { gateRollback } from "../steps/gate-rollback.ts";

/** Checks the other boot entry of each selected node against the config on its disk. */
export async function gateRollbacks(
  { ordered, observation, bound }: Pick<PlanInputs, "ordered" | "observation" | "bound">,
  liveNodes: LiveNodes,
  abortable: Abortable,
): Promise<readonly GateFinding[]> {
  const gate = async (node: Node) => {
    const facts = factsIn(observation, node.name);
    const reading = facts && (await liveNodes.read(node, abortable));
    if (facts === undefined || reading?.kind !== "read")
      return [unplannable(node.name, cannotPlanUnreadableError(node))];

    const { config, persistent } = parseLiveConfig(node, reading.live);
    bound.redactor.learn(persistent ?? config);
    return gateRollback(node, facts, reading.live.persistentConfig ?? reading.live.config);
  };
  return (await pMap(ordered, gate, { concurrency: 16 })).flat();
}
