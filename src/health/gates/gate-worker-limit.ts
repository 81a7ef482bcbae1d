import { asWarning, type GateFinding } from "../gate.ts";
import type { NodeIntent, OperationIntent } from "../intent.ts";
import type { ClusterObservation } from "../observation.ts";
import { sharesZone, surveyWorkers, type WorkerSurvey } from "../survey-workers.ts";

/**
 * Relaxes the health findings, so that several workers can be down as far as `maxUnavailable` and `topologyKey` allow.
 *
 * A control plane node, or a worker that won't come back, still needs all other nodes to be healthy.
 * @param health the findings about the other nodes
 */
export function gateWorkerLimit(
  health: readonly GateFinding[],
  observation: ClusterObservation,
  { node, staysAway }: NodeIntent,
  intent: OperationIntent,
): readonly GateFinding[] {
  const { workerLimit: { maxUnavailable = 1 } = {}, underWay = [] } = intent;
  const isAllWell = health.length === 0 && underWay.length === 0;
  if (node.role !== "worker" || staysAway || maxUnavailable === 1 || isAllWell) return health;

  const survey = surveyWorkers(observation, intent);
  const unavailableWorkers = [...new Set([...survey.down, ...underWay])].filter((name) => name !== node.name);
  const isAboutUnavailableWorker = (finding: GateFinding) => unavailableWorkers.includes(finding.node ?? "");
  const message = whyLimitExceeded(node.name, unavailableWorkers, survey);
  if (message === undefined)
    return health.map((finding) => (isAboutUnavailableWorker(finding) ? asWarning(finding) : finding));

  // The operation is changing the workers in `underWay` right now, so their findings are expected.
  const causes = health.filter((finding) => !underWay.includes(finding.node ?? ""));
  // Changing a node that is already down doesn't raise the count, so the limit adds no error. `causes` can still block.
  if (survey.down.includes(node.name)) return causes;

  const hint = "Bring the other workers back first.";
  return [...causes, { code: "workers_unavailable", severity: "error", message, evidence: [], hint }];
}

function whyLimitExceeded(name: string, unavailableWorkers: readonly string[], survey: WorkerSurvey) {
  const inOtherZones = unavailableWorkers.filter((other) => !sharesZone(survey, name, other));
  if (inOtherZones.length > 0) return `Workers in another zone are down: ${inOtherZones.join(", ")}`;
  if (unavailableWorkers.length < survey.allowed) return undefined;
  return `maxUnavailable is reached, because these workers are down or changing: ${unavailableWorkers.join(", ")}`;
}
