/** Executes the rounds of a sync. Each round reads the nodes again and has its own gates. */

import type { OperationIntent } from "../../health/intent.ts";
import type { ReadAccess } from "../engine/planning/operation-spec.ts";
import { orderNodes, type RunnerNode } from "../engine/planning/order-nodes.ts";
import { rollOut } from "../engine/rollout/roll-out.ts";
import { type Execution, type ExecutionResult, pauseOrFail } from "../execution/execution.ts";
import { type NodeTask, unplanned } from "../execution/node-task.ts";
import { isOwnConfig } from "../rules/own-config.ts";
import { baselineOf, type Round, workOf } from "../state/operation-record.ts";
import { pullFirst } from "../steps/pull-first.ts";
import { changedSincePlan } from "../steps/read-own-config.ts";
import type { DesiredImage } from "../upgrade-kubernetes/plan-kubernetes.ts";
import { planKubernetesRound } from "../upgrade-kubernetes/prepare-kubernetes.ts";
import { currentPart, upgradeKubernetes } from "../upgrade-kubernetes/upgrade-kubernetes.ts";
import { chooseSyncTask } from "./choose-task.ts";
import { compareAgain, type SyncGoals } from "./compare-again.ts";
import { driftIn, type Forecast } from "./forecast-tasks.ts";
import { imageIn, type NodeGoal } from "./node-goal.ts";
import { planPulls } from "./plan-pulls.ts";
import { approvedConfig, readDrifts } from "./read-drifts.ts";

export interface SyncPlan extends SyncGoals {
  /** The intent of the whole sync. Talos and config rounds take their traits and repairs from it. */
  readonly intent: OperationIntent;
  readonly forecasts: readonly Forecast[];
  /** The nodes that the plan doesn't reboot. */
  readonly stayUp: readonly string[];
  readonly place: RunnerNode;
  readonly access: ReadAccess;
}

/**
 * Executes the remaining rounds, then compares the nodes with the repository.
 *
 * Takes the rounds from the journal, so that a resumed sync follows the approved order. Never rejects.
 */
export async function runRounds(plan: SyncPlan, execution: Execution): Promise<ExecutionResult> {
  const { journal } = execution;
  repeatUndoneRound(execution);
  for (;;) {
    const { rounds = [] } = journal.current();
    const [round, ...later] = rounds;
    if (round === undefined) return compareAgain(plan, execution);

    const result = await runRound(round, plan, execution).catch((error: unknown) => pauseOrFail(error, execution));
    if (result.state !== "succeeded") return result;
    journal.update({ rounds: later });
    journal.noteAll({ kind: "advance", work: workOf(later) });
  }
}

/** Puts a round first for the nodes that have lost their network change after its round was over. */
function repeatUndoneRound({ journal, previousNetworks }: Execution): void {
  const { rounds = [], networkChangedNodes = [] } = journal.current();
  const [current] = rounds;
  const isCovered = new Set([...networkChangedNodes, ...(current?.isNetwork ? current.nodes : [])]);
  const nodes = journal
    .nodes()
    .filter(({ phase, changedEarlier }) => phase.kind === "reverted" && changedEarlier)
    .flatMap(({ name }) => (previousNetworks.has(name) && !isCovered.has(name) ? name : []));
  if (nodes.length === 0) return;

  // The rest of the config may depend on a later reboot.
  const isNetwork = rounds.some(({ kind }) => kind === "nodes" || kind === "config");
  journal.update({ rounds: [{ kind: "config", isNetwork, nodes }, ...rounds] });
  journal.noteAll({ kind: "assign", work: "config" });
}

/** Checks whether a round is a revert or has only unhealthy nodes. Such a round doesn't wait for pre-pulls. */
function isRepairRound({ nodes, isRevert }: Round, { repairs = [] }: OperationIntent): boolean {
  return isRevert || nodes.every((name) => repairs.includes(name));
}

async function runRound(round: Round, sync: SyncPlan, execution: Execution): Promise<ExecutionResult> {
  const { rounds = [] } = execution.journal.current();
  const pulls = isRepairRound(round, sync.intent) ? undefined : planPulls(rounds, sync.forecasts);
  const pullFailure = pulls && (await pullFirst(pulls, execution));
  if (pullFailure) return pullFailure;
  if (round.kind === "kubernetes") return runKubernetesRound(round.version, sync, execution);

  const tasks = await planTasks(round, sync, execution);
  execution.intent = {
    traits: sync.intent.traits,
    consents: execution.intent.consents,
    absent: execution.intent.absent,
    unfinishedRevert: execution.intent.unfinishedRevert,
    repairs: sync.intent.repairs,
    nodes: tasks.map(({ intent }) => intent),
  };
  return rollOut(tasks, execution);
}

async function runKubernetesRound(version: string, sync: SyncPlan, execution: Execution): Promise<ExecutionResult> {
  const { journal } = execution;
  // First verify the changes inherited from an earlier operation. Planning would only wait for a broken node, without
  // attributing the failure to its change.
  const hasUpgradeStarted = currentPart(journal.nodes()) !== undefined;
  const hasInherited = !hasUpgradeStarted && journal.nodes().some((entry) => baselineOf(entry) !== undefined);
  // A rollout without tasks only verifies the unverified changes in the journal.
  const verification = hasInherited ? await rollOut([], execution, { endsRound: false }) : undefined;
  if (verification !== undefined && verification.state !== "succeeded") return verification;

  const target = { version, desiredImage: imagesOf(sync.goals) };
  const { plan, intent, observation } = await planKubernetesRound(target, sync, execution);
  for (const planned of plan.nodes) {
    const { node } = planned.intent;
    if (!isOwnConfig(planned.config, journal.entry(node.name)?.sentConfigs, approvedConfig(node, execution)))
      throw changedSincePlan(node);
  }

  execution.intent = intent;
  return upgradeKubernetes(plan, observation, execution);
}

/** Plans a round's work from fresh readings, in the order of its execution. */
async function planTasks(round: Round, sync: SyncPlan, execution: Execution): Promise<readonly NodeTask[]> {
  const goals = sync.goals.filter(({ desired }) => round.nodes.includes(desired.node.name));
  if (goals.length < round.nodes.length) throw new Error("a node to sync has no desired config");

  const { observation, drifts } = await readDrifts(goals, execution);
  const tasks = await Promise.all(drifts.map((drift) => chooseSyncTask(round, driftIn(round, drift))));
  const nodes = tasks.map(({ intent }) => intent.node);
  const order = orderNodes(nodes, observation, sync.place, sync.intent.repairs);

  const unplannedReboot = tasks.find(({ intent }) => intent.disrupts && sync.stayUp.includes(intent.node.name));
  if (unplannedReboot) throw unplanned(unplannedReboot.intent.node, "reboot");

  // The node may have got a staged config since the plan, or the rounds come from a release that staged such a change.
  const mayStage = round.isRevert || execution.intent.consents.allow?.includes("network");
  const untried = mayStage ? undefined : tasks.find(({ networkChange }) => networkChange === "untried");
  if (untried) throw unplanned(untried.intent.node, "network change without try mode");

  const places = new Map(order.map((node, index) => [node, index]));
  const placeOf = ({ intent }: NodeTask) => places.get(intent.node) ?? -1;
  return tasks.sort((a, b) => placeOf(a) - placeOf(b));
}

function imagesOf(goals: readonly NodeGoal[]): DesiredImage {
  const configs = new Map(goals.map(({ desired }) => [desired.node.name, desired.config]));
  return ({ name }, component) => imageIn(configs.get(name) ?? { documents: [] }, component);
}
