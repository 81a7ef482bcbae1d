import { presentIn } from "../../../health/absent-workers.ts";
import { asWarning, errorsOf, type GateFinding } from "../../../health/gate.ts";
import { gateDegraded, gateNodeHealth } from "../../../health/gates/gate-node-health.ts";
import { describeFailedProbes } from "../../../health/node-probes/describe-failed-probes.ts";
import { changingTasks, type ExecutablePlan, type PlanInputs } from "../planning/executable-plan.ts";
import type { PreparePorts } from "../planning/operation-spec.ts";

/**
 * Warns about problems that exist before the rollout, so that the approver sees what `status` would report.
 *
 * @param existing the plan's findings, which aren't repeated
 */
export async function gateKnownFaults(
  plan: ExecutablePlan,
  existing: readonly GateFinding[],
  { observation, revision }: PlanInputs,
  { access }: PreparePorts,
): Promise<readonly GateFinding[]> {
  if (changingTasks(plan).length === 0) return [];

  const present = presentIn(observation.nodes, plan.intent.absent);
  const ports = { probes: access, components: access.nodes, liveNodes: access.liveNodes };
  const failedProbes = await describeFailedProbes(present, observation.kubernetes, {
    ports,
    nodes: plan.nodes,
    signal: revision.context.signal,
  });

  const reportedEvidence = new Set(existing.flatMap(({ evidence }) => evidence));
  const unreportedErrors = errorsOf(gateNodeHealth(present, observation)).filter(
    ({ evidence }) => !evidence.every((line) => reportedEvidence.has(line)),
  );
  return [...unreportedErrors, ...gateDegraded(present, observation), ...errorsOf(failedProbes)].map(asWarning);
}
