/** Decides which findings of a plan are still true while its operation runs, and when it has ended. */

import { pendingInstall } from "../../diff/install-record.ts";
import type { GateFinding } from "../../health/gate.ts";
import { type GateCode, gateTable } from "../../health/gate-codes/gate-table.ts";
import { checkTitle } from "../../health/gates/check-failure.ts";
import { gateCluster } from "../../health/gates/gate-cluster.ts";
import { findFailures } from "../../health/gates/run-checks.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { nodeConditions } from "../../health/node-conditions.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { findUnhealthyNodes } from "../../health/repair.ts";
import { listStorageFailures } from "../../health/storage/storage-health.ts";
import type { Execution, ExecutionResult } from "../execution/execution.ts";
import { obstacleOf } from "../rules/obstacles.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import type { OperationPlan } from "./planning/operation-spec.ts";

/**
 * Lists the findings that an operation's progress starts with.
 *
 * A condition that the operation waits for is omitted, because the current step or the reason for a pause shows it for
 * as long as it lasts. The same goes for our own cordons. Errors stay, because they explain a refusal.
 */
export function listShownAtStart(plan: OperationPlan): readonly GateFinding[] {
  const isWaitedFor = (finding: GateFinding) => finding.severity !== "error" && finding.isAwaited;
  return plan.findings.filter((finding) => !isWaitedFor(finding) && !isOwnCordon(finding, plan));
}

/**
 * Lists the plan's findings that are still true when the operation ends.
 *
 * A finding about the cluster's state is compared with the latest observation, and stays if that is inconclusive. A
 * recovery command, such as `restore`, has no observation, but its success verifies the cluster.
 * @param replaced the unfinished operation that this one has taken over from, if any
 */
export async function listShownAtEnd(
  plan: OperationPlan,
  { state }: ExecutionResult,
  execution: Execution,
  replaced: OperationRecord | undefined,
) {
  const hasSucceeded = state === "succeeded";
  const hasResult = hasSucceeded || state === "failed";
  // A resumed operation only starts despite an error if that error no longer applies. See `blockingErrors`.
  const isObsolete = ({ code, severity }: GateFinding) =>
    severity === "error" || (hasResult && gateTable.get(code)?.isAdvice);
  const findings = listShownAtStart(plan).filter(
    (finding) => !isObsolete(finding) && !(state === "cancelled" && hasRecovered(finding, plan, execution)),
  );
  if (findings.length === 0) return findings;

  const latest = execution.observer.latest();
  const hasRecoveredCluster = latest === undefined && hasSucceeded && plan.command.name !== "etcd snapshot";
  const remaining = hasRecoveredCluster ? noProblems : problemsIn(latest);
  const current =
    remaining === "unknown" ? findings : await refreshChecks(withoutResolved(findings, plan, remaining), execution);

  const isComplete = hasSucceeded && !hasLeftovers(plan, replaced, latest);
  return current.filter(({ code }) => !(isComplete && code === "operation_unfinished")).map(withoutObstacleHint);
}

/**
 * Checks whether a finding is about a node that was down and cordoned, and that this run has returned to service.
 * A cancelled run has no time to observe the cluster again, so its latest observation still shows the node as down.
 */
function hasRecovered({ code, node }: GateFinding, { observation }: OperationPlan, { journal }: Execution): boolean {
  const isAboutDownNode = ["node_not_ready", "node_unreachable", "services_unhealthy"].includes(code);
  if (node === undefined || !isAboutDownNode) return false;

  const wasCordoned = listProblems(observation).has(keyOf({ code: "cordoned_by_other", node }));
  return wasCordoned && journal.entry(node)?.attempt?.cordon === "removed";
}

function withoutObstacleHint(finding: GateFinding): GateFinding {
  return obstacleOf(finding) && !finding.consent ? { ...finding, hint: undefined } : finding;
}

/** Checks whether a node that the unfinished operation included, and this plan doesn't cover, still has a problem. */
function hasLeftovers(plan: OperationPlan, replaced?: OperationRecord, latest = plan.observation): boolean {
  const isLeft = (name: string) =>
    replaced?.nodes.some((entry) => entry.name === name) !== false &&
    !plan.nodes.some(({ node }) => node.name === name);
  return latest.nodes.some(
    (observed) => isLeft(observed.node.name) && nodeConditions(observed, latest.kubernetes).length > 0,
  );
}

/** Checks that every node is healthy. `findUnhealthyNodes` alone ignores the unreachable nodes. */
function areAllHealthy(observation: ClusterObservation): boolean {
  return (
    observation.nodes.every(({ reading }) => reading.kind === "read") && findUnhealthyNodes(observation).length === 0
  );
}

const isAboutCheck = ({ code }: GateFinding) => code.startsWith("check_");
const keyOf = ({ code, node }: { readonly code: string; readonly node?: string }) => `${code} ${node}`;

interface Problems {
  /** The `keyOf` of each problem. */
  readonly keys: ReadonlySet<string>;
  readonly hasUnhealthyNode: boolean;
}

const noProblems: Problems = { keys: new Set(), hasUnhealthyNode: false };

function problemsIn(observation: ClusterObservation | undefined): Problems | "unknown" {
  if (observation?.kubernetes.kind !== "read") return "unknown";
  return { keys: listProblems(observation), hasUnhealthyNode: !areAllHealthy(observation) };
}

/** Drops the findings whose problem is gone. Findings about checks are left to `refreshChecks`. */
function withoutResolved(findings: readonly GateFinding[], plan: OperationPlan, remaining: Problems) {
  const keysAtStart = listProblems(plan.observation);

  return findings.filter((finding) => {
    if (keysAtStart.has(keyOf(finding))) return remaining.keys.has(keyOf(finding));
    // The other obstacles, such as a lack of spare etcd members, are consequences of an unhealthy node.
    const isConsequence = obstacleOf(finding) !== undefined && !isAboutCheck(finding);
    return !isConsequence || remaining.hasUnhealthyNode;
  });
}

/** Runs the checks again, and drops the findings of those that pass now. A changed result loses its old evidence. */
async function refreshChecks(findings: readonly GateFinding[], { cluster, ports, storage, signal }: Execution) {
  if (!findings.some(isAboutCheck)) return findings;
  const own = await findFailures(cluster.checks, ports.probes.kubernetes, { signal }).catch(() => undefined);
  if (own === undefined) return findings;

  const failures = [...own, ...listStorageFailures(storage.latest())];
  return findings.flatMap((finding) => {
    const isSame = failures.some((one) => one.finding.message === finding.message);
    if (!isAboutCheck(finding) || isSame) return finding;
    const now = failures.find(({ check }) => finding.message.includes(checkTitle(check)))?.finding;
    return now ? { ...finding, code: now.code, message: now.message, evidence: [] } : [];
  });
}

/** Returns the keys of the findings that an observation alone can confirm. An unreadable node keeps what was staged. */
function listProblems(observation: ClusterObservation): ReadonlySet<string> {
  const nodeProblems = observation.nodes.flatMap((observed) => {
    const facts = observed.reading.kind === "read" ? observed.reading.facts : undefined;
    const conditions: Partial<Record<GateCode, unknown>> = {
      cordoned_by_other: findKubernetesNode(observed, observation.kubernetes)?.unschedulable,
      staged_config: facts === undefined || facts.stagedConfig,
      staged_upgrade: facts === undefined || pendingInstall(facts),
    };
    return Object.entries(conditions).flatMap(([code, holds]) => (holds ? { code, node: observed.node.name } : []));
  });
  return new Set([...gateCluster(observation), ...nodeProblems].map(keyOf));
}

/** Checks whether a finding is about a cordon that we have set, on a node that this plan returns to service. */
export function isOwnCordon({ code, node: name }: GateFinding, { nodes, observation }: OperationPlan): boolean {
  // This code also covers the cordon of an earlier operation. Only our own cordons have the `cordon` mark.
  if (code !== "cordoned_by_other") return false;

  const observed = observation.nodes.find(({ node }) => node.name === name);
  const ownCordon = observed && findKubernetesNode(observed, observation.kubernetes)?.cordon;
  return ownCordon !== undefined && nodes.some(({ node }) => node.name === name);
}
