/** Plans an operation that does one task on each of its nodes. */

import type { RebootMode } from "../../chatops/command.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { NodeConfigs } from "../../diff/digest-plan.ts";
import type { NodeDiff } from "../../diff/node-diff.ts";
import { toDrainPolicy } from "../../health/drained-pods.ts";
import type { GateFinding } from "../../health/gate.ts";
import { gateImages } from "../../health/gates/gate-images.ts";
import { gateOperation } from "../../health/gates/gate-operation.ts";
import type { NodeIntent } from "../../health/intent.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { factsIn, publicTokens } from "../../health/observe-cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { findUnhealthyNodes } from "../../health/repair.ts";
import { UserError } from "../../shared/errors.ts";
import type { NodeTask } from "../execution/node-task.ts";
import { listRemovedMembers } from "../state/node-attempt.ts";
import { type ImagePull, pullFirst } from "../steps/pull-first.ts";
import { gateRunnerNode, gateTalosLimits, type TalosLimits, unplannable } from "./gates/gate-plan.ts";
import { needsSnapshot } from "./gates/gate-snapshots.ts";
import { type BoundPlan, bindParts } from "./planning/bind-plan.ts";
import {
  blockedNode,
  type ChosenTask,
  cannotPlanUnreadableError,
  chooseRebootMode,
  extraParts,
} from "./planning/choose-tasks.ts";
import { type ExecutablePlan, intentOf, type PlanInputs, toPrepared } from "./planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "./planning/operation-spec.ts";
import { batchParts } from "./planning/plan-batches.ts";
import { withRepairs } from "./planning/plan-repair.ts";
import { rollOut } from "./rollout/roll-out.ts";

export interface NodePlanner extends TalosLimits {
  /** Plans one node. A UserError becomes a finding that blocks the operation. */
  planNode(node: Node, inputs: NodeInputs): NodeTask | Promise<NodeTask>;
  /** The findings of the operation's own gates. */
  readonly findings?: readonly GateFinding[];
}

/** What is known about one node. */
export interface NodeInputs {
  /** Undefined if the node can't be read. */
  readonly facts: NodeFacts | undefined;
  readonly diff: NodeDiff | undefined;
  readonly configs: NodeConfigs | undefined;
  readonly rebootMode: RebootMode;
}

/** Plans each selected node with the planner, and runs the gates for that work. */
export async function planNodes(
  spec: OperationSpec,
  inputs: PlanInputs,
  { access }: PreparePorts,
  abortable: Abortable,
  planner: NodePlanner,
): Promise<ExecutablePlan> {
  const { command, cluster } = spec;
  const { traits, bound, observation, place } = inputs;
  const tasks = await Promise.all(inputs.ordered.map((node) => planOrBlock(node, planner, spec, inputs)));
  const changing = tasks.filter((task) => !task.unchanged).map((task) => task.intent);
  // Without its member, a node only comes back if it is wiped.
  const unfinished = traits.removesNode ? (spec.previous ?? inputs.found) : undefined;
  const intent = withRepairs(
    {
      ...intentOf(command, inputs, tasks, toDrainPolicy(cluster.operations, command)),
      workerLimit: cluster.operations,
      removedMembers: unfinished && listRemovedMembers(unfinished),
    },
    changing,
    inputs.repairable,
  );

  const targets = intent.nodes.flatMap(({ target }) => target ?? []);
  for (const token of publicTokens(observation, targets)) bound.redactor.allow(token);

  // These nodes only save a config that is already active.
  const saving = changing.filter(
    ({ node }) => traits.appliesConfig && bound.diffs.get(node.name)?.kind === "unchanged",
  );
  const others = changing.filter((planned) => !saving.includes(planned));
  const findings = [
    ...gateTalosLimits(spec, others, observation, planner),
    ...gateOperation(observation, intent),
    ...tasks.flatMap((task) => (task.blocked ? [unplannable(task.intent.node.name, task.blocked)] : [])),
    ...(planner.findings ?? []),
    ...gateRunnerNode(intent, place),
    ...(await gateImages({ ...intent, nodes: changing }, access.registry, abortable)),
  ];

  const parts = [
    ...extraParts(spec, intent, saving),
    ...imageParts(changing, bound),
    ...batchParts(cluster.operations),
  ];
  const pulls = listPulls(tasks, inputs);
  return {
    prepared: {
      ...toPrepared(command, bindParts(bound, parts), { observation, tasks, findings }),
      pullsFirst: pulls.length > 0,
    },
    intent,
    nodes: inputs.nodes,
    runnerNode: place.name,
    rollouts: [{ tasks }],
    takesSnapshot: needsSnapshot(cluster, changing),
    changeNodes: async (execution) => (await pullFirst(pulls, execution)) ?? rollOut(tasks, execution),
  };
}

/** Lists the installer images to pull in advance. Skips unhealthy nodes, so a failed pull can't block their upgrade. */
function listPulls(tasks: readonly NodeTask[], { observation }: PlanInputs): readonly ImagePull[] {
  const unhealthy = findUnhealthyNodes(observation);
  return tasks.flatMap(({ intent: { node }, pulls: image }) =>
    image === undefined || unhealthy.includes(node.name) ? [] : [{ node, image }],
  );
}

async function planOrBlock(
  node: Node,
  planner: NodePlanner,
  { command, cluster }: OperationSpec,
  { bound, observation }: PlanInputs,
): Promise<ChosenTask> {
  const diff = bound.diffs.get(node.name);
  if (diff?.kind === "invalid") return blockedNode(node, diff.error);
  if (diff?.kind === "unreachable") return blockedNode(node, cannotPlanUnreadableError(node, diff));

  try {
    return await planner.planNode(node, {
      diff,
      facts: factsIn(observation, node.name),
      configs: bound.configs.get(node.name),
      rebootMode: chooseRebootMode(command, node, cluster),
    });
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return blockedNode(node, error);
  }
}

/** Returns digest parts for the images to install, unless the plan has a diff, which already covers the images. */
function imageParts(changing: readonly NodeIntent[], { diffs }: BoundPlan) {
  if (diffs.size > 0) return [];

  const upgraded = changing.filter(({ target }) => target);
  return upgraded.map(({ node, target }) => [`pending/image/${node.name}`, target?.image ?? ""] as const).sort();
}
