/** Decides which findings of a plan are still true while its operation runs, and when it has ended. */

import type { GateFinding } from "../../health/gate.ts";
import { gateCluster } from "../../health/gates/gate-cluster.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { ExecutionResult } from "../execution/execution.ts";
import { obstacleOf } from "../rules/obstacles.ts";
import type { OperationPlan } from "./planning/operation-spec.ts";

/**
 * Lists the findings that an operation's progress starts with.
 *
 * A condition that the operation waits for is omitted, because the current step or the reason for a pause shows it for as
 * long as it lasts. The same goes for our own cordons. Errors stay, because they explain a refusal.
 */
export function listShownAtStart(plan: OperationPlan): readonly GateFinding[] {
  const isWaitedFor = (finding: GateFinding) =>
    finding.severity !== "error" && (finding.isAwaited || obstacleOf(finding) !== undefined);
  return plan.findings.filter((finding) => !isWaitedFor(finding) && !isOwnCordon(finding, plan));
}

/**
 * Lists the plan's findings about the cluster's health that the latest observation no longer confirms.
 *
 * @param latest undefined for an operation without a rollout, such as `restore`. Its success verifies the cluster.
 */
export function listResolved(
  { findings, observation }: OperationPlan,
  latest: ClusterObservation | undefined,
  { state }: ExecutionResult,
): readonly GateFinding[] {
  const isConclusive = latest ? latest.kubernetes.kind === "read" : state === "succeeded";
  if (!isConclusive) return [];

  const before = listProblems(observation);
  const now = latest && listProblems(latest);
  return findings.filter((finding) => before.has(keyOf(finding)) && !now?.has(keyOf(finding)));
}

const keyOf = ({ code, node }: Pick<GateFinding, "code" | "node">) => `${code} ${node}`;

/** Returns the keys of the findings that an observation alone can confirm. */
function listProblems(observation: ClusterObservation): ReadonlySet<string> {
  const cordons = observation.nodes
    .filter((observed) => findKubernetesNode(observed, observation.kubernetes)?.unschedulable)
    .map(({ node }) => ({ code: "cordoned_by_other", node: node.name }) as const);
  return new Set([...gateCluster(observation), ...cordons].map(keyOf));
}

/** Checks whether a finding is about a cordon that we have set, on a node that this plan returns to service. */
export function isOwnCordon({ code, node: name }: GateFinding, { nodes, observation }: OperationPlan): boolean {
  if (code !== "cordoned_by_other") return false;

  const observed = observation.nodes.find(({ node }) => node.name === name);
  const ownCordon = observed && findKubernetesNode(observed, observation.kubernetes)?.cordon;
  return ownCordon !== undefined && nodes.some(({ node }) => node.name === name);
}
