/** Decides which findings of a plan are still true while its operation runs, and when it has ended. */

import { syncsAll } from "../../chatops/command-table.ts";
import { pendingInstall } from "../../diff/install-record.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { GateCode } from "../../health/gate-codes/gate-table.ts";
import { gateCluster } from "../../health/gates/gate-cluster.ts";
import { runChecks } from "../../health/gates/run-checks.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { Execution, ExecutionResult } from "../execution/execution.ts";
import { obstacleOf } from "../rules/obstacles.ts";
import type { OperationPlan } from "./planning/operation-spec.ts";

/**
 * Lists the findings that an operation's progress starts with.
 *
 * A condition that the operation waits for is omitted, because the current step or the reason for a pause shows it for as
 * long as it lasts. The same goes for our own cordons. Errors stay, because they explain a refusal.
 */
export function listShownAtStart(plan: OperationPlan): readonly GateFinding[] {
  const isWaitedFor = (finding: GateFinding) => finding.severity !== "error" && finding.isAwaited;
  return plan.findings.filter((finding) => !isWaitedFor(finding) && !isOwnCordon(finding, plan));
}

/** These warnings describe a risk that is over when the operation has succeeded. */
const risksOfPlan: readonly GateCode[] = ["machine_unverified", "schematic_new"];

/**
 * Lists the plan's findings that are still true when the operation ends. Never rejects.
 *
 * A finding about the cluster's state is compared with the latest observation, and stays if that is inconclusive. An
 * operation without a rollout, such as `restore`, has no observation, but its success verifies the cluster.
 */
export async function listShownAtEnd(plan: OperationPlan, { state }: ExecutionResult, execution: Execution) {
  const hasSucceeded = state === "succeeded";
  const findings = listShownAtStart(plan).filter(({ code }) => !(hasSucceeded && risksOfPlan.includes(code)));
  if (findings.length === 0) return findings;

  const latest = execution.observer.latest();
  const isConclusive = latest ? latest.kubernetes.kind === "read" : hasSucceeded;
  const before = listProblems(plan.observation);
  const now = latest && listProblems(latest);
  const failingChecks = findings.some(isAboutCheck) ? await rerunChecks(execution) : undefined;

  const isStillTrue = (finding: GateFinding) => {
    if (isAboutCheck(finding)) return failingChecks?.some(({ message }) => message === finding.message) ?? true;
    const isAboutState = before.has(keyOf(finding)) || obstacleOf(finding) !== undefined;
    return !isAboutState || !isConclusive || now?.has(keyOf(finding));
  };
  const hasObsoleteHint = (finding: GateFinding) =>
    obstacleOf(finding) !== undefined ||
    (hasSucceeded && finding.code === "operation_unfinished" && syncsAll(plan.command));
  return findings
    .filter(isStillTrue)
    .map((finding) => (hasObsoleteHint(finding) ? { ...finding, hint: undefined } : finding));
}

const isAboutCheck = ({ code }: GateFinding) => code.startsWith("check_");
const keyOf = ({ code, node }: { readonly code: string; readonly node?: string }) => `${code} ${node}`;

/** Returns the checks that fail now, or undefined if they can't all be read. */
async function rerunChecks({ cluster, ports, signal }: Execution): Promise<readonly GateFinding[] | undefined> {
  const failures = await runChecks(cluster.checks, ports.probes.kubernetes, { signal }).catch(() => undefined);
  return failures?.some((failure) => obstacleOf(failure) === "check_unreadable") ? undefined : failures;
}

/** Returns the keys of the findings that an observation alone can confirm. */
function listProblems(observation: ClusterObservation): ReadonlySet<string> {
  const ofNodes = observation.nodes.flatMap((observed) => {
    const facts = observed.reading.kind === "read" ? observed.reading.facts : undefined;
    const conditions: Partial<Record<GateCode, unknown>> = {
      cordoned_by_other: findKubernetesNode(observed, observation.kubernetes)?.unschedulable,
      staged_config: facts === undefined || facts.stagedConfig,
      staged_upgrade: facts === undefined || pendingInstall(facts),
    };
    return Object.entries(conditions).flatMap(([code, holds]) => (holds ? { code, node: observed.node.name } : []));
  });
  return new Set([...gateCluster(observation), ...ofNodes].map(keyOf));
}

/** Checks whether a finding is about a cordon that we have set, on a node that this plan returns to service. */
export function isOwnCordon({ code, node: name }: GateFinding, { nodes, observation }: OperationPlan): boolean {
  if (code !== "cordoned_by_other") return false;

  const observed = observation.nodes.find(({ node }) => node.name === name);
  const ownCordon = observed && findKubernetesNode(observed, observation.kubernetes)?.cordon;
  return ownCordon !== undefined && nodes.some(({ node }) => node.name === name);
}
