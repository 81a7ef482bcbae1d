/** Starts the nodes that are next, as far as the limits, the checks and their gates allow it. */

import { isApiDown } from "../../health/api-outage.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { isSettled } from "../../health/node-state.ts";
import type { Reason } from "../state/operation.ts";
import {
  baselineOf,
  bootSecondsLeft,
  type NodeRecord,
  openChangeOf,
  resumeSeconds,
} from "../state/operation-record.ts";
import { isDisruptive, type PlannedTask, type TaskStatus } from "../state/planned-task.ts";
import { awaitApps } from "./await-apps.ts";
import { type Board, isFixOf, isRevertOf, type Member } from "./board.ts";
import { awaitChecks, findWorseChecks } from "./judge-checks.ts";
import { judgeGates, type Verdict } from "./judge-gates.ts";
import { obstacleOf } from "./obstacles.ts";
import { changeOf, fitsBeside, priorityOf, type Queue } from "./order-work.ts";
import { awaitBeforeRevert, isReverting } from "./revert-first.ts";
import type { ChangeAction, Decision, Wait } from "./rollout.ts";
import { pause, waitForActions, waitOrPause } from "./wait-or-pause.ts";

type Readiness =
  | Exclude<Verdict, { readonly kind: "go" }>
  | { readonly kind: "go"; readonly status: TaskStatus }
  | { readonly kind: "hold"; readonly reason: Reason }
  | { readonly kind: "hand-over" }
  | { readonly kind: "run-before-jobs" };

/** Decides for the next nodes. If one of them is refused, none starts. */
export function startNext({ next, running, capacity }: Queue, board: Board, now: number): Decision {
  // A node that is only watched or uncordoned has no place among the others.
  if (board.seen.running.size > running.length) return waitForActions;

  const together = [...running];
  const actions: ChangeAction[] = [];

  for (const member of next) {
    if (!board.seen.statuses.has(member.name)) break;
    if (!fitsBeside(member, together, capacity)) continue;

    const readiness = judgeReadiness(member, together, board, now);
    if (readiness.kind === "refuse") return { kind: "blame", nodes: [member.name], failure: readiness.reason };
    if (readiness.kind !== "go" && actions.length > 0) break;
    if (readiness.kind !== "go") return holdBack(member, readiness, board, now);

    together.push(member);
    actions.push(toAction(member, readiness.status, board));
  }
  return actions.length > 0 ? { kind: "start", actions } : waitForActions;
}

function holdBack(
  { name }: Member,
  readiness: Exclude<Readiness, { kind: "go" | "refuse" }>,
  board: Board,
  now: number,
): Decision {
  if (readiness.kind === "wait") return waitOrPause(readiness.waits, board, now);
  if (readiness.kind === "hold") return pause(readiness.reason, board);
  if (readiness.kind === "hand-over") return { kind: "hand-over", node: name };
  return board.seen.running.size > 0 ? waitForActions : readiness;
}

/** Work that has begun is finished without a gate. New work waits for everything that could stand in its way. */
function judgeReadiness(
  member: Member<PlannedTask>,
  beside: readonly Member<PlannedTask>[],
  board: Board,
  now: number,
): Readiness {
  const progress = readStatus(member, board, now);
  const hasBegun = progress.kind === "go" && progress.status !== "pending";
  if (hasBegun) return member.takesRunnerDown ? { kind: "hand-over" } : progress;

  // A drained node is finished first, because a pause would only throw its drain away.
  const { hold } = board.seen;
  if (hold && !member.task.unchanged && !member.isDrained) return holdOrAwaitApps(hold, board);
  if (progress.kind !== "go") return progress;

  const verdict = judgeStart(member, beside, board, now);
  if (verdict.kind !== "go") return verdict;
  if (member.takesRunnerDown) return { kind: "hand-over" };
  return needsBeforeJobs(member, board) ? { kind: "run-before-jobs" } : progress;
}

/** A pause for the maintenance window calls nobody. So the apps of the last drain have to be back, or reported, first. */
function holdOrAwaitApps(reason: Reason, board: Board): Readiness {
  const waits = reason.code === "outside_window" && !isReverting(board) ? awaitApps(board.seen.apps) : [];
  return waits.length > 0 ? { kind: "wait", waits } : { kind: "hold", reason };
}

function judgeStart(
  member: Member<PlannedTask>,
  beside: readonly Member<PlannedTask>[],
  board: Board,
  now: number,
): Verdict {
  const { plan, seen } = board;
  const underWay = beside.filter(({ task, isDrained }) => !task.unchanged || isDrained).map(({ name }) => name);
  const gates = judgeGates(member.task.intent.node, {
    ...plan,
    cluster: seen.cluster,
    underWay,
    formerHosts: board.journal.formerHosts,
    entries: [member.entry],
    isRevert: isRevertOf(member.name, board.journal),
  });
  // Neither the checks nor the apps can recover before a drained node is back.
  if (gates.kind === "refuse" || mayBeCure(member, board) || priorityOf(member, board) === "drained") return gates;
  // The checks need a moment with no node drained.
  if (seen.checks === undefined && seen.running.size > 0) return { kind: "wait", waits: [] };

  const forGates = gates.kind === "wait" ? gates.waits : [];
  const waits = [...forGates, ...awaitRecovery(member, board, now)];
  return waits.length === 0 ? gates : { kind: "wait", waits };
}

/** Checks for work that may be what the checks and the apps need, and that takes no working node down. */
function mayBeCure(member: Member<PlannedTask>, board: Board): boolean {
  const { name, task } = member;
  if (priorityOf(member, board) === "repair" || isFixOf(name, board.journal)) return true;
  return isRevertOf(name, board.journal) && !task.intent.disrupts;
}

function awaitRecovery(member: Member<PlannedTask>, board: Board, now: number): readonly Wait[] {
  if (isRevertOf(member.name, board.journal)) return awaitBeforeRevert(board, now);

  const forApps = isDisruptive(member.task) ? awaitApps(board.seen.apps) : [];
  return [...forApps, ...awaitChecks(board, { isDisruptive: isDisruptive(member.task) })];
}

/**
 * The Jobs go before the first new change. A cure goes without them, because no pod may be able to run. But they may
 * protect data, so the reboot of a revert waits for them as long as the checks pass.
 */
function needsBeforeJobs(member: Member<PlannedTask>, board: Board): boolean {
  const { seen } = board;
  const isCalmReboot =
    priorityOf(member, board) !== "repair" && member.task.intent.disrupts && seen.checks?.length === 0;
  const mayLackPods = (mayBeCure(member, board) && !isCalmReboot) || seen.cluster.kubernetes.kind !== "read";
  return seen.awaitsBeforeJobs === true && !mayLackPods;
}

/** Tells how far the node's work has come. A missing answer tells nothing, so it is waited for. */
function readStatus(member: Member<PlannedTask>, board: Board, now: number): Readiness {
  const { plan, seen } = board;
  const { name, observed, entry } = member;
  const priority = priorityOf(member, board);

  const mayLackKubernetes = plan.intent.consents.withoutLock || (priority === "repair" && isApiDown(seen.cluster));
  const lacksKubernetes = seen.cluster.kubernetes.kind !== "read" && !mayLackKubernetes;
  if (lacksKubernetes) return waitForAnswer("The Kubernetes API doesn't answer");

  const { reading } = observed;
  if (entry.attempt?.disruption !== undefined) {
    const booting = awaitBoot(member, board, now);
    if (booting !== undefined) return booting;
  } else if (reading.kind === "problem") {
    return waitForAnswer(`${name} doesn't answer`, reading.problem.hint);
  }

  const status = seen.statuses.get(name) ?? "pending";
  if (typeof status === "string") return { kind: "go", status };
  return obstacleOf(status) ? waitForAnswer(status.message, status.hint) : { kind: "refuse", reason: status };
}

function waitForAnswer(message: string, hint?: string, seconds?: number): Readiness {
  return { kind: "wait", waits: [{ obstacle: "no_answer", message, hint, seconds }] };
}

/** Waits for a node that an earlier run has taken down. One that answers needn't be ready: its work verifies that. */
function awaitBoot(
  { name, task, observed, entry }: Member<PlannedTask>,
  { plan, seen }: Board,
  now: number,
): Readiness | undefined {
  const { reading } = observed;
  // Silence could be a network problem, so Kubernetes has to agree.
  const isGone = reading.kind !== "read" && findKubernetesNode(observed, seen.cluster.kubernetes)?.ready !== true;
  if (isSettled(reading) || (task.intent.staysAway && isGone)) return undefined;

  const hasTime =
    bootSecondsLeft(entry.attempt?.disruption, plan.settings, now) > 0 || now - seen.startedAt < resumeSeconds * 1000;
  if (hasTime) return waitForAnswer(`${name} hasn't finished its boot`, undefined, Number.POSITIVE_INFINITY);
  if (reading.kind === "read") return undefined;

  const why = reading.kind === "problem" ? reading.problem.message : "it is in maintenance mode";
  const hint = "Check the node's console. Run `continue` when it is up.";
  return { kind: "refuse", reason: { code: "node_timeout", message: `Cannot resume on ${name}: ${why}`, hint } };
}

function toAction(member: Member<PlannedTask>, status: TaskStatus, board: Board): ChangeAction {
  const { name, entry } = member;
  const change = changeOf(member);
  return {
    kind: "change",
    node: name,
    status,
    change: status === "pending" ? change : openChangeOf(entry)?.change,
    passedChecks: havePassed(entry, board),
    isFirst: !board.journal.verifiedKinds?.[change],
  };
}

/** While a node is drained, the checks can't run, and their last result stands. */
function havePassed(entry: NodeRecord, board: Board): boolean {
  if (board.seen.checks === undefined) return baselineOf(entry)?.passedChecks === true;
  return findWorseChecks(board).length === 0;
}
