/** The gates that every plan passes, whichever planner made it. */

import { unlessEtcdIsDown } from "../health/etcd-outage.ts";
import { asWarning, type GateFinding } from "../health/gate.ts";
import { gateAccess, gateRole } from "../health/gates/gate-access.ts";
import { runChecks, skippedChecks } from "../health/gates/run-checks.ts";
import type { Waiting } from "../health/probes.ts";
import { isDrained } from "../lifecycle/look-again.ts";
import { type ExecutablePlan, type PlanInputs, withFindings } from "./executable-plan.ts";
import { gateDangers } from "./gate-dangers.ts";
import { gateLock, type LockReading } from "./gate-lock.ts";
import { gateNewerTalos } from "./gate-newer-talos.ts";
import { gateUnidentified } from "./gate-plan.ts";
import { gateSnapshot } from "./gate-snapshots.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";
import { gateDamage } from "./plan-repair.ts";

/** Adds the findings of the common gates to those of the planner. */
export async function withCommonGates(
  plan: ExecutablePlan,
  request: OperationSpec,
  inputs: PlanInputs & { readonly lock: LockReading },
  ports: PreparePorts,
): Promise<ExecutablePlan> {
  const { intent, prepared } = plan;
  const { revision, observation } = inputs;
  const checks = plan.needsChecks ? await runUserChecks(request, inputs, ports) : [];
  const snapshotProblem = plan.takesSnapshot ? await ports.access.storedSnapshots.whyNotSaved() : undefined;
  // A check may need a node that this operation is going to uncordon or repair.
  const defersChecks = intent.repairs?.length || intent.nodes.some(({ node }) => isDrained(node, observation));

  return withFindings(plan, [
    ...gateUnidentified(revision.nodes),
    ...gateRole(observation.access, intent.kind),
    ...gateDamage(plan, prepared.findings),
    ...gateLock(plan, inputs.lock),
    ...(await gateDangers(plan, inputs, ports)),
    ...gateSnapshot(snapshotProblem),
    ...gateOnlyNode(plan),
    ...gateNewerTalos(plan),
    ...gateAccess(observation.access, observation.nodes),
    ...(defersChecks ? checks.map(asWarning) : checks),
  ]);
}

async function runUserChecks(
  { cluster }: OperationSpec,
  { observation, revision }: PlanInputs,
  { access }: PreparePorts,
): Promise<readonly GateFinding[]> {
  const run = (waiting: Waiting) => runChecks(cluster.checks, access.kubernetes, waiting);
  return (await unlessEtcdIsDown(Promise.resolve(observation), run, revision.context)) ?? skippedChecks(cluster.checks);
}

/** The operation would be handed over, but no other node could run it. */
function gateOnlyNode({ nodes, own, intent }: ExecutablePlan): readonly GateFinding[] {
  if (own === undefined || nodes.length > 1 || !intent.nodes.some(({ disrupts }) => disrupts)) return [];

  const message = `The runner is on ${own}, the only node, so the operation stops before that node goes down`;
  const hint = "Run the command from a terminal, or on a runner outside the cluster.";
  return [{ code: "runner_in_cluster", severity: "warning", message, evidence: [], hint }];
}
