/** Plans the recovery commands: `join`, `replace`, `restore` and `reset-cluster`. Read-only. */

import { takesConsents } from "../../chatops/command-table.ts";
import { etcdSources } from "../../health/etcd-members.ts";
import { asWarning, type GateFinding } from "../../health/gate.ts";
import { gatePendingFallback } from "../../health/gates/gate-boot-entries.ts";
import { gateIdentity, gateNodeRole } from "../../health/gates/gate-identity.ts";
import { gateUpgraderWork } from "../../health/gates/gate-upgraders.ts";
import type { OperationIntent } from "../../health/intent.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import { withoutOffer } from "../../health/require-consent.ts";
import { runRecovery } from "../steps/recovery-steps.ts";
import { gateRunnerNode, gateTalosLimits } from "./gates/gate-plan.ts";
import { bindParts } from "./planning/bind-plan.ts";
import { type ExecutablePlan, intentOf, type PlanInputs, toPrepared } from "./planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "./planning/operation-spec.ts";
import type { RunnerNode } from "./planning/order-nodes.ts";
import type { RecoveryPlan, RecoverySource } from "./recovery-plan.ts";

/** Runs a recovery's planner, adds the gates that all recoveries share, and binds the approval to the pending work. */
export async function prepareRecovery(
  spec: OperationSpec,
  { traits, revision, nodes, bound, observation, place }: PlanInputs,
  { access, clock }: PreparePorts,
  planRecovery: (source: RecoverySource) => Promise<RecoveryPlan>,
): Promise<ExecutablePlan> {
  const { command, previous } = spec;
  const plan = await planRecovery({
    revision,
    access,
    redactor: bound.redactor,
    observation,
    previous,
    now: clock?.now(),
  });
  const { tasks, consequences } = plan;
  const intent = intentOf(command, { traits, absences: [] }, tasks);

  // A control plane node that the repository calls a worker would keep its etcd data through a restore.
  const involved = observation.nodes.filter(({ node, reading }) => {
    const isPlanned = intent.nodes.some((planned) => planned.node === node);
    const isMistakenForWorker =
      reading.kind === "read" && reading.facts.role === "controlplane" && node.role === "worker";
    return isPlanned || isMistakenForWorker;
  });
  const lostFallbacks = intent.nodes.flatMap((planned) => {
    const facts = factsIn(observation, planned.node.name);
    return facts ? gatePendingFallback(facts, planned, intent) : [];
  });
  const findings = [
    ...plan.findings,
    ...involved.flatMap((observed) => [...gateIdentity(observation, observed, intent), ...gateNodeRole(observed)]),
    // A recovery without `--allow` has a confirmation that already gives up the nodes.
    ...(takesConsents(command) ? lostFallbacks : lostFallbacks.map(asWarning).map(withoutOffer)),
    ...gateTalosLimits(spec, intent.nodes, observation),
    ...gateRunner(intent, place),
    // Only warn, because the other upgrade tool may be waiting for the node that this command recovers.
    ...gateUpgraderWork(observation).map(asWarning),
  ];

  const parts = Object.entries(plan.pending).map(([name, text]) => [`pending/${name}`, text] as const);
  return {
    prepared: { ...toPrepared(command, bindParts(bound, parts), { observation, tasks, findings }), consequences },
    intent,
    nodes,
    runnerNode: undefined,
    takesSnapshot:
      spec.cluster.snapshots.beforeControlPlanes &&
      plan.risksEtcd === true &&
      etcdSources(observation.nodes).length > 0,
    changeNodes: (execution) => runRecovery(execution, () => plan.run(execution)),
  };
}

/**
 * Refuses to wipe the runner's own node.
 *
 * No other run can take over, because there is no Kubernetes API to start it.
 */
function gateRunner(intent: OperationIntent, place: RunnerNode): readonly GateFinding[] {
  const wipesRunner = intent.nodes.some(({ node, disrupts }) => disrupts && node.name === place.name);
  if (!wipesRunner) return gateRunnerNode(intent, place);

  const message = `The runner is on ${place.name}, which this command wipes`;
  const hint = "Run the command from a terminal, or on a runner outside the cluster.";
  return [{ code: "runner_in_cluster", severity: "error", message, evidence: [], hint }];
}
