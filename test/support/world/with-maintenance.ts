import type { ReadAccess } from "../../../src/operations/operate.ts";
import type { PlanAccess } from "../../../src/plan/plan-request.ts";

/** Returns a diff's access, which recognizes maintenance mode and can observe the cluster, as `openPlanAccess` does. */
export function withMaintenance(access: ReadAccess & Pick<PlanAccess, "close">): PlanAccess {
  const read: PlanAccess["liveNodes"]["read"] = async (node, abortable) => {
    if ((await access.nodes.observe(node, abortable)).kind !== "maintenance")
      return access.liveNodes.read(node, abortable);
    return { kind: "problem", problem: { kind: "maintenance", message: `${node.name} has no config` } };
  };
  return { ...access, liveNodes: { read }, probes: access };
}
