/** Plans an operation and runs its gates. Read-only. */

import type { OperationCommand } from "../chatops/command.ts";
import { isRecovery } from "../chatops/command-table.ts";
import { selectNodes } from "../chatops/select-nodes.ts";
import { UserError } from "../errors.ts";
import { unlessEtcdIsDown } from "../health/etcd-outage.ts";
import { gateImages } from "../health/gates/gate-images.ts";
import { gateKubernetesChange } from "../health/gates/gate-kubernetes.ts";
import { gateOperation } from "../health/gates/gate-operation.ts";
import { runChecks, skippedChecks } from "../health/gates/run-checks.ts";
import { observeCluster, publicTokens } from "../health/observe-cluster.ts";
import type { Waiting } from "../health/probes.ts";
import { rollNodes } from "../lifecycle/roll-nodes.ts";
import { takeSnapshot } from "../lifecycle/take-snapshot.ts";
import { openRevision } from "../plan/open-revision.ts";
import { bind, bindParts, planFromRepository, usesDesiredConfig } from "./bind-plan.ts";
import { chooseWorks, extraParts } from "./choose-works.ts";
import { type ExecutablePlan, intentOf, isNode, toPrepared } from "./executable-plan.ts";
import { gateApplyMode, gateRunnerNode, gateTalosLimits, gateUnidentified, unplannable } from "./gate-plan.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";
import { findRunnerNode, orderNodes } from "./order-nodes.ts";

export async function prepare(
  request: OperationSpec,
  ports: PreparePorts,
  { signal }: Waiting,
): Promise<ExecutablePlan> {
  const { command, cluster } = request;
  const { access, runner: _, ...planPorts } = ports;
  requireClusterName(request);
  const revision = await openRevision(cluster, request.files, planPorts, signal);
  if (command.name === "upgrade-k8s") {
    const { prepareKubernetes } = await import("./prepare-kubernetes.ts");
    return prepareKubernetes({ ...request, command }, revision, ports, { signal });
  }
  if (command.name === "bootstrap") {
    const { prepareBootstrap } = await import("./prepare-bootstrap.ts");
    return prepareBootstrap({ ...request, command }, revision, ports, { signal });
  }
  if (isRecovery(command)) {
    const { prepareRecovery } = await import("./recovery/prepare-recovery.ts");
    return prepareRecovery({ ...request, command }, revision, ports);
  }
  const identified = revision.nodes;
  const nodes = identified.filter(isNode);
  const selectors = selectorsOf(command);
  const chosen = selectors.length === 0 ? [] : selectNodes(cluster.name, identified, selectors);
  const observing = observeCluster(nodes, access, { signal, concurrency: ports.concurrency });
  const [bound, observation, checks = skippedChecks(cluster.checks)] = await Promise.all([
    usesDesiredConfig(command) ? planFromRepository(request, selectors, ports, signal) : bind(request, chosen, ports),
    observing,
    unlessEtcdIsDown(observing, (waiting) => runChecks(cluster.checks, access.kubernetes, waiting), { signal }),
  ]);
  const place = findRunnerNode(ports.runner, observation);
  const ordered = orderNodes(chosen.filter(isNode), observation, place);
  if (command.name === "sync") {
    const { prepareSync } = await import("./prepare-sync.ts");
    const inputs = { identified, nodes, ordered, bound, observation, checks, place };
    return prepareSync({ ...request, command }, inputs, ports, { signal });
  }
  const works = chooseWorks(request, ordered, bound, observation);
  const intent = intentOf(command, works);
  const targets = intent.nodes.flatMap(({ target }) => target ?? []);
  for (const token of publicTokens(observation, targets)) bound.redactor.allow(token);
  const changing = works.flatMap((work) => (work.unchanged ? [] : [work.intent]));
  // These nodes only save a config that is already active.
  const saving = changing.filter(
    ({ node }) => command.name === "apply" && bound.diffs.get(node.name)?.kind === "unchanged",
  );
  const others = changing.filter((one) => !saving.includes(one));
  const findings = [
    ...gateTalosLimits(request, others, observation),
    ...gateOperation(observation, intent),
    ...(command.name === "apply" ? gateKubernetesChange(observation, bound.diffs, command) : []),
    ...gateUnidentified(identified),
    ...works.flatMap((work) => (work.blocked ? [unplannable(work.intent.node.name, work.blocked)] : [])),
    ...(command.name === "apply" ? gateApplyMode(command.mode, bound.diffs) : []),
    ...gateRunnerNode(intent, place),
    ...(intent.nodes.some(({ disrupts }) => disrupts) ? checks : []),
    ...(await gateImages({ ...intent, nodes: changing }, access.registry, { signal })),
  ];
  const parts = extraParts(request, intent, saving);
  return {
    prepared: toPrepared(command, bindParts(bound, parts), { observation, works, findings }),
    intent,
    nodes,
    own: place.name,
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

function selectorsOf(command: OperationCommand): readonly string[] {
  if ("nodes" in command) return command.nodes.length === 0 ? ["all"] : command.nodes;
  return "node" in command ? [command.node] : [];
}
