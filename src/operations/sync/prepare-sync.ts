/** Plans `sync` and runs its gates. */

import type { OperationCommandOf } from "../../chatops/command.ts";
import { selectNodes } from "../../chatops/select-nodes.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { toDrainPolicy } from "../../health/drained-pods.ts";
import type { GateFinding } from "../../health/gate.ts";
import { gateImages } from "../../health/gates/gate-images.ts";
import { gateOperation } from "../../health/gates/gate-operation.ts";
import { publicTokens } from "../../health/observe-cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import { components } from "../../talos/images/kubernetes-images.ts";
import { createSchematicLookup, type SchematicLookup } from "../../talos/schematic/create-schematic-lookup.ts";
import { gateConfigs } from "../engine/gates/gate-configs.ts";
import { gateRunnerNode, gateTalosLimits, unplannable } from "../engine/gates/gate-plan.ts";
import { needsSnapshot } from "../engine/gates/gate-snapshots.ts";
import { bindParts } from "../engine/planning/bind-plan.ts";
import {
  blockedNode,
  type ChosenTask,
  cannotPlanUnreadableError,
  chooseRebootMode,
  extraParts,
} from "../engine/planning/choose-tasks.ts";
import {
  type ExecutablePlan,
  intentOf,
  type PlanInputs,
  type PlannedRollout,
  toPrepared,
} from "../engine/planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "../engine/planning/operation-spec.ts";
import { batchParts, longestWork } from "../engine/planning/plan-batches.ts";
import { withRepairs } from "../engine/planning/plan-repair.ts";
import type { TaskKind } from "../state/estimate-time.ts";
import type { Round } from "../state/operation-record.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import { desiredUpgrade } from "../upgrade/upgrade-target.ts";
import { editedNames, listObjects } from "../upgrade-kubernetes/list-objects.ts";
import { findKubernetesDrift } from "./find-kubernetes-drift.ts";
import { type Forecast, forecastTasks, nameOf } from "./forecast-tasks.ts";
import { gateInactiveEarlier, gateInactiveSync } from "./gate-inactive.ts";
import { gateCanary, gateKubernetesRounds, gateStagedByOthers, gateTalosRounds, gateWindow } from "./gate-sync.ts";
import { findDrift, type NodeDrift, type NodeGoal, replacesStaged } from "./node-goal.ts";
import { nodesFirst, planRounds } from "./plan-rounds.ts";
import { runRounds } from "./run-rounds.ts";
import { sourceOfSync } from "./source-of-sync.ts";

type SyncSpec = OperationSpec<OperationCommandOf<"sync">>;

/**
 * Plans a sync without changing anything.
 *
 * Finds how each node differs from Git (its drift), orders the work into rounds, and predicts each round (the
 * forecasts). The gates and the approver see the forecasts. The canary and unhealthy nodes go first.
 */
export async function prepareSync(
  spec: SyncSpec,
  inputs: PlanInputs,
  ports: PreparePorts,
  { signal }: Abortable,
): Promise<ExecutablePlan> {
  const { command, cluster } = spec;
  const { bound, observation, place, nodes } = inputs;
  const work = await findWork(spec, inputs, createSchematicLookup(ports.factory, { signal }));
  const { canary, forecasts, kubernetes, steps, tasks, intent } = work;

  // The plan has to show these names, so keep the redactor from hiding them.
  const targets = steps.flatMap(({ target }) => target ?? []);
  for (const token of publicTokens(observation, targets)) bound.redactor.allow(token);
  bound.redactor.addVisible(editedNames(sourceOfSync(forecasts)));

  const manifestObjects = await listObjects(sourceOfSync(forecasts), spec, {
    access: ports.access,
    observation,
    signal,
  });
  const findings = [
    ...work.findings,
    ...manifestObjects.findings,
    ...(await gateWork(work, spec, inputs, ports, { signal })),
    ...(await gateInactiveEarlier(work.forecastsByNode, inputs, ports.access, { signal })),
    ...noteClosedWindow(work, spec, ports),
  ];
  const digestParts = [
    ...extraParts(spec, intent, work.unsaved),
    ...manifestObjects.parts,
    ...batchParts(cluster.operations),
  ];

  const upgradesKubernetes = kubernetes.target !== undefined;
  const canaryFirst = nodesFirst(work.rounds, canary ? [canary] : []);
  const rounds = nodesFirst(canaryFirst, intent.repairs);
  const hasInactiveChanges = findings.some(({ code }) => ["change_not_active", "change_still_inactive"].includes(code));
  const sync = { ...work, place, access: ports.access, hasInactiveChanges };
  return {
    prepared: {
      ...toPrepared(command, bindParts(bound, digestParts), { observation, tasks, findings }),
      taskKinds: forecasts.flatMap(kindOf),
      objects: manifestObjects.objects,
      // As in `runRounds`, repairs and reverts don't wait for pre-pulls.
      pullsFirst:
        upgradesKubernetes ||
        forecasts.some(({ round, drift, task }) => task?.pulls && !drift.needsRepair && !round.isRevert),
    },
    intent,
    nodes,
    runnerNode: place.name,
    takesSnapshot: upgradesKubernetes ? cluster.snapshots.beforeControlPlanes : needsSnapshot(cluster, steps),
    rounds,
    rollouts: toRollouts(rounds, forecasts),
    closedWindow: command.now ? undefined : (now) => gateWindow(cluster, now),
    changeNodes: (execution) => runRounds(sync, execution),
  };
}

type SyncWork = Awaited<ReturnType<typeof findWork>>;

/** Works out what a sync has to do: the rounds, and one task for each node that sums up its rounds. */
async function findWork(spec: SyncSpec, inputs: PlanInputs, lookUp: SchematicLookup) {
  const { command, cluster } = spec;
  const canary = command.canary && selectNodes(cluster.name, inputs.nodes, [command.canary])[0]?.name;
  const goesFirst = ({ name }: Node) => name === canary || inputs.repairable?.includes(name) === true;
  const ordered = inputs.ordered.toSorted((a, b) => Number(goesFirst(b)) - Number(goesFirst(a)));

  const { goals, drifts, blocked } = await findDrifts(spec, ordered, inputs, lookUp);
  const kubernetes = findKubernetesDrift(drifts, inputs);
  const route = await planRounds(drifts, kubernetes);
  const forecasts = (await Promise.all(drifts.map((drift) => forecastTasks(route.rounds, drift)))).flat();

  const forecastsByNode = Map.groupBy(forecasts, ({ drift }) => nameOf(drift));
  const planned = drifts.map(({ desired: { node } }) =>
    combineRounds(node, forecastsByNode.get(node.name) ?? [], kubernetes.running[0], canary),
  );
  const tasks = [...planned, ...blocked];
  const steps = forecasts.flatMap(({ task }) => (task?.unchanged === false ? [task.intent] : []));
  const commandWithSettings = cluster.acceptDowntime ? { ...command, acceptDowntime: true } : command;
  const intent = intentOf(commandWithSettings, inputs, tasks, toDrainPolicy(cluster.operations, command));

  return {
    canary,
    goals,
    kubernetes,
    rounds: route.rounds,
    forecasts,
    forecastsByNode,
    tasks,
    /** One intent for each node and round in which the node changes. */
    steps,
    intent: withRepairs({ ...intent, workerLimit: cluster.operations }, steps, inputs.repairable),
    isDisruptive: kubernetes.target !== undefined || steps.some(({ disrupts }) => disrupts),
    stayUp: planned.filter((task) => !task.intent.disrupts).map((task) => task.intent.node.name),
    /** The nodes that run the desired config, but have another one staged. */
    unsaved: drifts
      .filter((drift) => replacesStaged(drift) && drift.documents.length === 0)
      .map((drift) => drift.desired),
    findings: [
      ...blocked.flatMap((task) => (task.blocked ? [unplannable(task.intent.node.name, task.blocked)] : [])),
      ...kubernetes.findings,
      ...route.findings,
    ],
  };
}

/** Runs the gates on every round, as it is predicted. */
async function gateWork(
  { canary, forecasts, forecastsByNode, steps, intent }: SyncWork,
  spec: SyncSpec,
  { bound, observation, place }: PlanInputs,
  { access }: PreparePorts,
  { signal }: Abortable,
): Promise<readonly GateFinding[]> {
  return [
    ...gateInactiveSync([...forecastsByNode]),
    ...gateStagedByOthers(forecasts),
    ...gateTalosRounds(forecasts, intent, observation),
    ...(await gateConfigs(bound, { upgrades: true })),
    ...gateTalosLimits(spec, steps, observation),
    ...gateOperation(observation, intent),
    ...(await gateKubernetesRounds(forecasts, observation, { access, intent, signal })),
    ...(canary ? gateCanary(canary, forecastsByNode.get(canary) ?? [], place.name) : []),
    ...gateRunnerNode(intent, place),
    ...(await gateImages({ ...intent, nodes: steps }, access.registry, { signal })),
  ];
}

/** Notes that the maintenance window is closed. This isn't an error, because the sync waits for the window. */
function noteClosedWindow(work: SyncWork, { command, cluster }: SyncSpec, { clock }: PreparePorts): GateFinding[] {
  if (!work.isDisruptive || command.now || clock === undefined) return [];

  const closed = gateWindow(cluster, clock.now());
  if (closed === undefined) return [];

  // A repair's first reboot needs no window. Its later rounds do, because the node is healthy by then.
  const { repairs = [] } = work.intent;
  const needsWindow = work.forecasts.filter((one) => kindOf(one).some((kind) => kind !== "config"));
  const names = needsWindow.map(({ drift }) => nameOf(drift));
  const nodes = names.filter((name) => !repairs.includes(name));
  const onlyRepairs = nodes.length === 0 && new Set(names).size === names.length;
  if (onlyRepairs) return [];
  return [{ ...closed, severity: "info", evidence: [], isAwaited: true, holds: { nodes, work: "disruptive" } }];
}

/**
 * Finds each node's goal and drift, or the error that blocks the node.
 *
 * An unreachable node still has a goal, because a resumed sync waits for it.
 */
async function findDrifts(
  { command, cluster }: SyncSpec,
  nodes: readonly Node[],
  { bound, observation, repairable = [], failedValues }: PlanInputs,
  lookUp: SchematicLookup,
) {
  const goals: NodeGoal[] = [];
  const drifts: NodeDrift[] = [];
  const blocked: ChosenTask[] = [];

  for (const node of nodes) {
    const diff = bound.diffs.get(node.name);
    const { desired, live } = bound.configs.get(node.name) ?? {};
    try {
      if (desired === undefined) throw diff?.kind === "invalid" ? diff.error : cannotPlanUnreadableError(node, diff);
      const target = desiredUpgrade(desired);
      const goal = {
        desired,
        target: target && (await lookUp(target, live?.schematicId)),
        rebootMode: chooseRebootMode(command, node, cluster),
        skipsDrain: toDrainPolicy(cluster.operations, command)?.skip,
        needsRepair: repairable.includes(node.name),
        failedValues,
      };
      goals.push(goal);

      if (live === undefined) throw cannotPlanUnreadableError(node, diff);
      drifts.push(findDrift(goal, live, observation));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      blocked.push(blockedNode(node, error));
    }
  }
  return { goals, drifts, blocked };
}

/** Combines all rounds of a node into one summary and one intent. */
function combineRounds(
  node: Node,
  forecasts: readonly Forecast[],
  runningKubernetes = "?",
  canary?: string,
): PlannedTask {
  const tasks = forecasts.flatMap(({ task }) => (task?.unchanged === false ? [task] : []));
  let from = runningKubernetes;
  const lines = forecasts.flatMap(({ round, task }) => {
    if (round.kind !== "kubernetes") return task?.unchanged === false ? [`${titleOf(round)}${task.summary}`] : [];
    const line = `Kubernetes ${from} → ${round.version}`;
    from = round.version;
    return [line];
  });

  const disrupts = tasks.some(({ intent }) => intent.disrupts);
  // Omit the version, or the gates would mistake several upgrades for a single step.
  const { version, ...target } = tasks.findLast(({ intent }) => intent.target)?.intent.target ?? {};
  const upgradesApiServer = node.role === "controlplane" && forecasts.some(({ round }) => round.kind === "kubernetes");
  const restartsApiServer = upgradesApiServer || tasks.some(({ intent }) => intent.restartsApiServer);
  const restartsEtcd = tasks.some(({ intent }) => intent.restartsEtcd);
  const intent = { node, disrupts, drains: disrupts, leavesEtcd: false, restartsApiServer, restartsEtcd };
  return {
    intent: version === undefined ? intent : { ...intent, target },
    unchanged: lines.length === 0,
    revertible: true,
    summary: `${node.name === canary ? "goes first: " : ""}${lines.join("; then ") || "has the desired config and versions"}`,
  };
}

function titleOf({ isRevert, isNetwork }: Round): string {
  if (isRevert) return "revert: ";
  return isNetwork ? "network: " : "";
}

/** Lists the tasks of each round. Relies on `nodesFirst` preserving the order of each node's own rounds. */
function toRollouts(rounds: readonly Round[], forecasts: readonly Forecast[]): readonly PlannedRollout[] {
  const remainingByNode = Map.groupBy(forecasts, ({ drift }) => drift.desired.node.name);
  return rounds.map((round) => {
    const roundForecasts = round.nodes.flatMap((name) => remainingByNode.get(name)?.shift() ?? []);
    if (round.kind !== "kubernetes") return { tasks: roundForecasts.flatMap(({ task }) => task ?? []) };

    // Predict the tasks that `planNode` creates when the round starts. "controlplane" sorts before "worker".
    const drifts = roundForecasts
      .map(({ drift }) => drift)
      .sort((a, b) => a.desired.node.role.localeCompare(b.desired.node.role));
    const tasks = drifts.map(({ desired: { node } }) => {
      const intent = { node, disrupts: false, drains: false, leavesEtcd: false };
      const restarts = node.role === "controlplane" ? components : ["kubelet" as const];
      const summary = round.version;
      return { intent, summary, unchanged: false, revertible: true, restartsKubernetes: true, restarts };
    });
    return { tasks, isKubernetes: true };
  });
}

function kindOf({ round, task }: Forecast): readonly TaskKind[] {
  if (round.kind === "kubernetes") return ["kubernetes"];
  return task?.unchanged === false ? [longestWork([task])] : [];
}
