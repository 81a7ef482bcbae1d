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
  const others = [...new Set([...survey.down, ...underWay])].filter((name) => name !== node.name);
  const isCounted = (finding: GateFinding) => others.includes(finding.node ?? "");
  const refusal = whyNoRoom(node.name, others, survey);
  if (refusal === undefined) return health.map((finding) => (isCounted(finding) ? asWarning(finding) : finding));

  const causes = health.filter((finding) => !underWay.includes(finding.node ?? ""));
  // Changing a node that is already down doesn't raise the count, so the limit must not block its repair.
  if (survey.down.includes(node.name)) return causes;
  return [...causes, { code: "workers_unavailable", severity: "error", ...refusal, evidence: [], hint }];
}

const hint = "Bring the other workers back first.";

function whyNoRoom(name: string, others: readonly string[], survey: WorkerSurvey) {
  const elsewhere = others.filter((other) => !sharesZone(survey, name, other));
  if (elsewhere.length > 0) return { message: `Workers in another zone are down: ${elsewhere.join(", ")}` };
  if (others.length < survey.allowed) return undefined;
  return { message: `maxUnavailable is reached, because these workers are down or changing: ${others.join(", ")}` };
}
