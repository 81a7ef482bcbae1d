/** The gates that every plan passes, whichever planner made it. */

import { describeAbsence } from "../../../health/absent-workers.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { gateExpiry, gateRole } from "../../../health/gates/gate-access.ts";
import { rollsOutConfig } from "../../../health/intent.ts";
import { canRunnerMove } from "../../../health/pod-hosts.ts";
import { noteConfigOwner } from "../../../plan/note-config-owner.ts";
import { noteOtherBase } from "../../../plan/note-other-base.ts";
import type { Revision } from "../../../plan/open-revision.ts";
import type { Product } from "../../../shared/errors.ts";
import { hasUnverifiedChange } from "../../state/operation-record.ts";
import { takesEffect } from "../../state/planned-task.ts";
import { chooseTestPod } from "../../steps/run-test-pod.ts";
import { watchSeconds } from "../../steps/verify-node.ts";
import { isOwnCordon } from "../current-findings.ts";
import { changingTasks, type ExecutablePlan, type PlanInputs, replaceFindings } from "../planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "../planning/operation-spec.ts";
import { withJobs } from "../planning/plan-jobs.ts";
import { findFailingChecks } from "./find-failing-checks.ts";
import { gateBadChanges } from "./gate-bad-changes.ts";
import { gateChecks } from "./gate-checks.ts";
import { gateDangers } from "./gate-dangers.ts";
import { gateElections, gateRefusedConfigs, gateUnverified } from "./gate-effects.ts";
import { gateFirewall } from "./gate-firewall.ts";
import { gateFlags } from "./gate-flags.ts";
import { gateJournalSize } from "./gate-journal-size.ts";
import { gateKnownFaults } from "./gate-known-faults.ts";
import { gateLock } from "./gate-lock.ts";
import { gateInterruptedUndo, gateRepeatedNetwork, gateUntriedNetwork, listUntried } from "./gate-network.ts";
import { gateNewerTalos } from "./gate-newer-talos.ts";
import { gateOlderTalos } from "./gate-older-talos.ts";
import { gateOtherTools } from "./gate-other-tools.ts";
import { gateUnidentified } from "./gate-plan.ts";
import { gateSnapshot } from "./gate-snapshots.ts";
import { gateStorage } from "./gate-storage.ts";
import { gateSuspects } from "./gate-suspects.ts";
import { gateTakeover } from "./gate-takeover.ts";
import { gateTrustdOrder } from "./gate-trustd.ts";
import { gateUnhealthyNodes } from "./gate-unhealthy-nodes.ts";
import { withAcceptedFailures } from "./with-accepted-failures.ts";

/** Adds the findings of the common gates to those of the planner. */
export async function withCommonGates(
  draft: ExecutablePlan,
  spec: OperationSpec,
  inputs: PlanInputs,
  ports: PreparePorts,
): Promise<ExecutablePlan> {
  const { revision, observation, found } = inputs;
  const kubernetesSource = { kubernetes: ports.access.kubernetes, signal: revision.context.signal };
  const failingChecks = await findFailingChecks(draft, spec, ports, revision.context);
  const plan = withAcceptedFailures(withJobs(draft, spec), failingChecks, spec);
  const { intent, prepared } = plan;
  const snapshotProblem = plan.takesSnapshot ? await ports.access.storedSnapshots.whyNotSaved() : undefined;
  // Don't redact the branch name, because redacting it could confirm a guess at a secret.
  prepared.redactor.addVisible(noteOtherBase(spec.otherBase).map(({ message }) => message));
  const plannerFindings = gateUnhealthyNodes(plan, prepared.findings);

  const settings = {
    verification: describeVerification(plan, spec),
    silences: listSilences(plan, spec),
    testPod: describeTestPod(plan, spec, found ?? spec.previous),
  };
  const withSettings = { ...plan, prepared: { ...prepared, ...settings } };
  return replaceFindings(withSettings, [
    ...gateOlderTalos(plan),
    ...gateOtherTools(plan),
    ...noteOtherBase(spec.otherBase).map((note) => ({ ...note, evidence: [] })),
    ...gateUnidentified(revision.nodes),
    ...gateRole(observation.access, prepared.command.name, intent.traits),
    ...plannerFindings.map((finding) => withoutResumeHint(finding, plan)),
    ...(await gateKnownFaults(plan, plannerFindings, inputs, ports)),
    ...inputs.absences.map(describeAbsence),
    ...gateLock(plan, inputs.lock),
    ...(await gateTakeover(plan, found, kubernetesSource)),
    ...gateBadChanges(plan, inputs.lock),
    ...gateSuspects(plan, plannerFindings, spec, inputs),
    ...(await gateDangers(plan, inputs, ports)),
    ...gateFlags(plan, spec.cluster),
    ...gateFirewall(plan, inputs),
    ...gateUntriedNetwork(plan),
    ...gateRepeatedNetwork(plan, spec.previous ? undefined : found),
    ...gateInterruptedUndo(plan, spec.previous ? undefined : found),
    ...(await gateTrustdOrder(plan, inputs, ports)),
    ...(await gateRefusedConfigs(plan, inputs, ports)),
    ...gateUnverified(plan),
    ...gateElections(plan, spec.cluster.operations, spec.previous ?? found),
    ...gateSnapshot(snapshotProblem),
    ...gateOnlyNode(plan, ports),
    ...(spec.previous === undefined ? gateJournalSize(plan) : []),
    ...gateNewerTalos(plan),
    ...(await gateConfigOwner(plan, revision)),
    ...gateExpiry(observation.access),
    ...gateStorage(plan, spec),
    ...gateChecks(failingChecks, plan, spec),
  ]);
}

/** Removes the advice to resume the operation that has cordoned a node, if this plan applies Git's config instead. */
function withoutResumeHint(finding: GateFinding, { intent, prepared }: ExecutablePlan): GateFinding {
  return rollsOutConfig(intent) && isOwnCordon(finding, prepared) ? { ...finding, hint: undefined } : finding;
}

/**
 * Warns if the runner is on the only node that takes pods, and that node goes down.
 *
 * The operation would be handed over, but no other node could run it.
 */
function gateOnlyNode(
  { runnerNode, intent, prepared }: ExecutablePlan,
  { runner }: PreparePorts,
): readonly GateFinding[] {
  const goesDown = intent.nodes.some(({ node, disrupts }) => disrupts && node.name === runnerNode);
  if (runnerNode === undefined || !goesDown || canRunnerMove(runnerNode, prepared.observation, runner?.pod)) return [];

  const message = `The runner is on ${runnerNode}, the only node that can run it, so the operation stops before that node goes down`;
  const hint = "Run the command from a terminal, or on a runner outside the cluster.";
  return [{ code: "runner_in_cluster", severity: "warning", message, evidence: [], hint, isAwaited: true }];
}

/** Notes how the plan's upgrades affect the external tool that manages the machine configs, if there is one. */
async function gateConfigOwner({ rollouts = [] }: ExecutablePlan, { cluster, context }: Revision) {
  const products = rollouts.flatMap(({ tasks, isKubernetes }): readonly Product[] => {
    const changing = tasks.filter(({ unchanged }) => !unchanged);
    if (isKubernetes) return changing.length > 0 ? ["Kubernetes"] : [];
    return changing.some(({ intent }) => intent.target?.image) ? ["Talos"] : [];
  });
  const notes = await noteConfigOwner(cluster, [...new Set(products)], context);
  return notes.map((note): GateFinding => ({ ...note, evidence: [] }));
}

/** Returns the test pod's settings if the plan has a change to verify, including an inherited change. */
function describeTestPod(plan: ExecutablePlan, { cluster }: OperationSpec, unfinished: PlanInputs["found"]) {
  const { rollouts = [], intent } = plan;
  const changesNode = changingTasks(plan).some(takesEffect);
  const inheritsChange = rollouts.length > 0 && unfinished?.nodes.some(hasUnverifiedChange);
  return changesNode || inheritsChange ? chooseTestPod(cluster.operations, intent.consents) : undefined;
}

/** Lists the alerts to silence. Undefined if there are none, or no node goes down. */
function listSilences({ prepared }: ExecutablePlan, { cluster }: OperationSpec) {
  const silences = cluster.notifications?.flatMap(({ silence }) => silence) ?? [];
  return silences.length > 0 && prepared.nodes.some(({ disruptive }) => disruptive) ? silences : undefined;
}

/** Returns the verification settings to display. There is no stabilization time if all tasks are inert. */
function describeVerification(plan: ExecutablePlan, { cluster: { operations } }: OperationSpec) {
  const tasks = changingTasks(plan);
  const isInert = tasks.length > 0 && tasks.every((task) => task.isInert);
  const watched = tasks.flatMap((task) => (task.isInert ? [] : task.intent.node));
  const times = watched.map((node) => watchSeconds(node, operations));
  const stabilizationSeconds = times.length > 0 ? Math.min(...times) : operations.stabilizationSeconds;
  return {
    stabilizationSeconds: isInert ? 0 : stabilizationSeconds,
    controlPlaneSeconds: times.find((seconds) => seconds > stabilizationSeconds),
    autoRevert: operations.autoRevert || tasks.every(({ networkChange }) => networkChange === "tried"),
    hasUntriedNetworkChange: listUntried(plan).length > 0,
  };
}
