/** Plans the commands that bring nodes or a cluster back, or wipe it for a new start. Read-only. */
import type { RecoveryCommand } from "../../chatops/command.ts";
import type { GateFinding } from "../../health/gate.ts";
import { gateAccess, gateRole } from "../../health/gates/gate-access.ts";
import { gateIdentity, gateNodeRole } from "../../health/gates/gate-identity.ts";
import type { OperationIntent } from "../../health/intent.ts";
import { observeCluster, publicTokens } from "../../health/observe-cluster.ts";
import { runRecovery } from "../../lifecycle/recovery/recovery-steps.ts";
import type { Revision } from "../../plan/open-revision.ts";
import { bind, bindParts } from "../bind-plan.ts";
import { type ExecutablePlan, intentOf, isNode, toPrepared } from "../executable-plan.ts";
import { gateRunnerNode, gateTalosLimits, gateUnidentified } from "../gate-plan.ts";
import type { OperationSpec, PreparePorts } from "../operation-spec.ts";
import { findRunnerNode, type RunnerNode } from "../order-nodes.ts";
import { planJoin } from "./plan-join.ts";
import { planResetCluster } from "./plan-reset-cluster.ts";
import { planRestore } from "./plan-restore.ts";
import type { RecoveryPlan, RecoverySource } from "./recovery-plan.ts";

export async function prepareRecovery(
  spec: OperationSpec & { readonly command: RecoveryCommand },
  revision: Revision,
  ports: PreparePorts,
): Promise<ExecutablePlan> {
  const { command, previous } = spec;
  const { access, concurrency } = ports;
  const nodes = revision.nodes.filter(isNode);
  const bound = bind(spec, nodes, ports);
  const observation = await observeCluster(nodes, access, { signal: revision.context.signal, concurrency });
  for (const token of publicTokens(observation)) bound.redactor.allow(token);
  const plan = await planRecovery(command, { revision, access, redactor: bound.redactor, observation, previous });
  const { works, consequences } = plan;
  const intent = intentOf(command, works);
  // A control plane node that the repository calls a worker would keep its etcd data through a restore.
  const involved = observation.nodes.filter(
    ({ node, reading }) =>
      intent.nodes.some((one) => one.node === node) ||
      (reading.kind === "read" && reading.facts.role === "controlplane" && node.role === "worker"),
  );
  const findings = [
    ...gateUnidentified(revision.nodes),
    ...gateRole(observation.access, command.name),
    ...plan.findings,
    ...involved.flatMap((one) => [...gateIdentity(observation, one, intent), ...gateNodeRole(one)]),
    ...gateTalosLimits(spec, intent.nodes, observation),
    ...gateRunner(intent, findRunnerNode(ports.runner, observation)),
    ...gateAccess(observation.access, observation.nodes),
  ];
  const parts = Object.entries(plan.pending).map(([name, text]) => [`pending/${name}`, text] as const);
  return {
    prepared: { ...toPrepared(command, bindParts(bound, parts), { observation, works, findings }), consequences },
    intent,
    nodes,
    own: undefined,
    changeNodes: (execution) => runRecovery(execution, () => plan.run(execution)),
  };
}

function planRecovery(command: RecoveryCommand, source: RecoverySource): Promise<RecoveryPlan> {
  if (command.name === "restore") return planRestore(command.snapshot, source);
  return command.name === "reset-cluster" ? planResetCluster(source) : planJoin(command, source);
}

/** No other run can take over, because there is no Kubernetes API to start it. */
function gateRunner(intent: OperationIntent, place: RunnerNode): readonly GateFinding[] {
  if (!intent.nodes.some(({ node, disrupts }) => disrupts && node.name === place.name))
    return gateRunnerNode(intent, place);
  const message = `The runner is on ${place.name}, which this command wipes`;
  const hint = "Run the command from a terminal, or on a runner outside the cluster.";
  return [{ code: "runner_in_cluster", severity: "error", message, evidence: [], hint }];
}
