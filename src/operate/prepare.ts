/** Plans an operation and runs its gates. Read-only. */

import type { OperationCommand } from "../chatops/command.ts";
import { isRecovery } from "../chatops/command-table.ts";
import { selectNodes } from "../chatops/select-nodes.ts";
import { UserError } from "../errors.ts";
import { gateImages } from "../health/gates/gate-images.ts";
import { gateKubernetesChange } from "../health/gates/gate-kubernetes.ts";
import { gateOperation } from "../health/gates/gate-operation.ts";
import { observeCluster, publicTokens } from "../health/observe-cluster.ts";
import type { Waiting } from "../health/probes.ts";
import { rollNodes } from "../lifecycle/roll-nodes.ts";
import { takeSnapshot } from "../lifecycle/take-snapshot.ts";
import { openRevision } from "../plan/open-revision.ts";
import { bind, bindParts, planFromRepository, usesDesiredConfig } from "./bind-plan.ts";
import { chooseDrain, chooseWorks, extraParts } from "./choose-works.ts";
import { withCommonGates } from "./common-gates.ts";
import { type ExecutablePlan, intentOf, isNode, type PlanInputs, toPrepared } from "./executable-plan.ts";
import { gateConfigs } from "./gate-configs.ts";
import { gateInactiveApply } from "./gate-inactive.ts";
import { type LockReading, readLock } from "./gate-lock.ts";
import { gateApplyMode, gateRunnerNode, gateTalosLimits, unplannable } from "./gate-plan.ts";
import { gateRollbacks } from "./gate-rollbacks.ts";
import { needsSnapshot } from "./gate-snapshots.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";
import { findRunnerNode, orderNodes } from "./order-nodes.ts";
import { findRepairable, withRepairs } from "./plan-repair.ts";
import { planReset } from "./plan-wipe.ts";
import { withNewSchematics } from "./submit-schematics.ts";

/**
 * Reads the repository and the cluster, asks the command's planner, and runs the gates that all plans share.
 *
 * @param options.lock the lock as it was before this process acquired it. Default: it is read.
 */
export async function prepare(
  request: OperationSpec,
  ports: PreparePorts,
  options: Waiting & { readonly lock?: LockReading },
): Promise<ExecutablePlan> {
  const waiting = { signal: options.signal };
  requireClusterName(request);

  const inputs = await readInputs(request, ports, waiting);
  const plan = await runPlanner(request, inputs, ports, waiting);
  const lock = options.lock ?? (await readLock(inputs.observation, ports.access, waiting));
  return withCommonGates(await withNewSchematics(plan, inputs, ports), request, { ...inputs, lock }, ports);
}

async function readInputs(request: OperationSpec, ports: PreparePorts, { signal }: Waiting): Promise<PlanInputs> {
  const { command, cluster } = request;
  const { access, runner, ...planPorts } = ports;
  const revision = await openRevision(cluster, request.files, planPorts, signal);
  const nodes = revision.nodes.filter(isNode);
  const selectors = selectorsOf(command);
  const chosen = selectors.length === 0 ? nodes : selectNodes(cluster.name, revision.nodes, selectors);

  const [bound, observation] = await Promise.all([
    usesDesiredConfig(command) ? planFromRepository(request, selectors, ports, signal) : bind(request, chosen),
    observeCluster(nodes, access, { signal, concurrency: ports.concurrency }),
  ]);
  for (const token of publicTokens(observation)) bound.redactor.allow(token);

  const place = findRunnerNode(runner, observation);
  const repairable = findRepairable(request, observation);
  const ordered = orderNodes(chosen.filter(isNode), observation, place, repairable);
  return { revision, nodes, ordered, repairable, bound, observation, place };
}

async function runPlanner(request: OperationSpec, inputs: PlanInputs, ports: PreparePorts, waiting: Waiting) {
  const { command } = request;
  if (command.name === "upgrade-k8s") {
    const { prepareKubernetes } = await import("./prepare-kubernetes.ts");
    return prepareKubernetes({ ...request, command }, inputs, ports, waiting);
  }
  if (command.name === "bootstrap") {
    const { prepareBootstrap } = await import("./prepare-bootstrap.ts");
    return prepareBootstrap({ ...request, command }, inputs, ports, waiting);
  }
  if (isRecovery(command)) {
    const { prepareRecovery } = await import("./recovery/prepare-recovery.ts");
    return prepareRecovery({ ...request, command }, inputs, ports);
  }
  if (command.name === "sync") {
    const { prepareSync } = await import("./prepare-sync.ts");
    return prepareSync({ ...request, command }, inputs, ports, waiting);
  }
  return prepareNodes(request, inputs, ports, waiting);
}

async function prepareNodes(
  request: OperationSpec,
  { nodes, ordered, repairable, bound, observation, place }: PlanInputs,
  { access }: PreparePorts,
  { signal }: Waiting,
): Promise<ExecutablePlan> {
  const { command, refusals } = await planReset(request.command, ordered, access.machines, { signal });
  const works = chooseWorks({ ...request, command }, ordered, bound, observation);
  const changing = works.flatMap((work) => (work.unchanged ? [] : [work.intent]));
  const intent = withRepairs(intentOf(command, works, chooseDrain(command, request.cluster)), changing, repairable);
  const targets = intent.nodes.flatMap(({ target }) => target ?? []);
  for (const token of publicTokens(observation, targets)) bound.redactor.allow(token);
  // These nodes only save a config that is already active.
  const saving = changing.filter(
    ({ node }) => command.name === "apply" && bound.diffs.get(node.name)?.kind === "unchanged",
  );
  const others = changing.filter((one) => !saving.includes(one));
  const findings = [
    ...gateTalosLimits(request, others, observation),
    ...gateOperation(observation, intent),
    ...(command.name === "apply" ? gateKubernetesChange(observation, bound.diffs, command) : []),
    ...works.flatMap((work) => (work.blocked ? [unplannable(work.intent.node.name, work.blocked)] : [])),
    ...(command.name === "apply"
      ? [...gateApplyMode(command.mode, bound.diffs), ...gateInactiveApply(bound.diffs)]
      : []),
    ...(command.name === "rollback"
      ? await gateRollbacks({ ordered, observation, bound }, access.liveNodes, { signal })
      : []),
    ...(command.name === "apply" ? await gateConfigs(bound, { upgrades: false }) : []),
    ...refusals,
    ...gateRunnerNode(intent, place),
    ...(await gateImages({ ...intent, nodes: changing }, access.registry, { signal })),
  ];
  // With --version or --image, no diff binds the approval to the nodes that the plan upgrades.
  const upgraded = bound.diffs.size === 0 ? changing.filter(({ target }) => target) : [];
  const images = upgraded.map(({ node, target }) => [`pending/image/${node.name}`, target?.image ?? ""] as const);
  const parts = [...extraParts(request, intent, saving), ...images.sort()];
  return {
    prepared: toPrepared(command, bindParts(bound, parts), { observation, works, findings }),
    intent,
    nodes,
    own: place.name,
    takesSnapshot: command.name === "etcd snapshot" || needsSnapshot(request.cluster, changing),
    needsChecks: intent.nodes.some(({ disrupts }) => disrupts),
    changeNodes: async (execution) => {
      if (command.name !== "etcd snapshot") return rollNodes(works, execution);
      await takeSnapshot(observation, execution);
      return { state: "succeeded" };
    },
  };
}

function requireClusterName({ command, cluster }: OperationSpec): void {
  if ("node" in command || !("confirm" in command) || command.confirm === cluster.name) return;
  throw new UserError(`Nothing was changed: --confirm doesn't match the cluster's name, ${cluster.name}`, {
    code: "confirmation_missing",
    hint: "Check that this is the cluster you mean.",
  });
}

/** Empty if the approval is for the whole cluster. */
function selectorsOf(command: OperationCommand): readonly string[] {
  if (isRecovery(command)) return [];
  if ("nodes" in command) return command.nodes.length === 0 ? ["all"] : command.nodes;
  return "node" in command ? [command.node] : [];
}
