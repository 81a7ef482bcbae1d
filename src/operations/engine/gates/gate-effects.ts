/** Warns of configs that aren't in effect, or whose effect can't be verified. */
import { describeMismatches } from "../../../health/effects/describe-mismatches.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { ExecutablePlan, PlanInputs } from "../planning/executable-plan.ts";
import type { PreparePorts } from "../planning/operation-spec.ts";

/** Names the changed fields for which Talos gives no evidence. */
export function gateUnverified({ passes = [] }: ExecutablePlan): readonly GateFinding[] {
  const fields = new Set(passes.flatMap(({ tasks }) => tasks.flatMap(({ effects }) => effects?.unverified ?? [])));
  if (fields.size === 0) return [];

  const message = `Applied, not verified: ${[...fields].join(", ")}`;
  const hint = "The node has to stay healthy, but Talos doesn't show whether this works. Test it yourself.";
  return [{ code: "change_not_verified", severity: "warning", message, evidence: [], hint }];
}

/** Warns before the reboot of a node whose old processes still run, because Talos refuses their new config. */
export async function gateRefusedConfigs(
  { passes = [], prepared: { redactor } }: ExecutablePlan,
  { observation, revision }: PlanInputs,
  { access: { nodes, liveNodes } }: PreparePorts,
): Promise<readonly GateFinding[]> {
  const tasks = passes.flatMap((pass) => pass.tasks).filter(({ unchanged, intent }) => !unchanged && intent.disrupts);
  const rebooting = new Set(tasks.filter(({ intent }) => !intent.wipes).map(({ intent }) => intent.node.name));
  const observed = observation.nodes.filter(({ node }) => rebooting.has(node.name));

  const mismatches = await describeMismatches(observed, [], {
    nodes,
    liveNodes,
    redactor,
    signal: revision.context.signal,
  });
  return mismatches.filter(({ breaksBoot }) => breaksBoot).map(({ finding }) => finding);
}
