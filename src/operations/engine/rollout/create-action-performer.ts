import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { JournalUpdate } from "../../execution/journal.ts";
import type { NodeTask, NodeView } from "../../execution/node-task.ts";
import { NodeHeld } from "../../execution/storage-guard.ts";
import type { Action, Failure } from "../../rules/rollout.ts";
import { describeWait } from "../../rules/wait-or-pause.ts";
import { waitingCode } from "../../state/operation-record.ts";
import { rebootNode } from "../../steps/reboot-node.ts";
import { isLostConnection } from "../is-lost-connection.ts";
import { reconnect } from "../reconnect.ts";
import { changeNode } from "./change-node.ts";
import { uncordonNode } from "./hand-over.ts";
import { revertInconclusive } from "./revert-inconclusive.ts";
import { revertHarm, undoChange } from "./revert-node.ts";
import { watchNode } from "./watch-node.ts";

/** Every failure stops the rollout. So does a successful revert, whose `error` is the report on the node. */
export type ActionOutcome =
  | { readonly kind: "continue"; readonly updateJournal?: JournalUpdate }
  | { readonly kind: "stop"; readonly error: unknown };

interface RolloutTasks {
  readonly tasks: ReadonlyMap<string, NodeTask>;
  readonly failures: ReadonlyMap<string, Failure>;
  /** How often the storage has stopped each node's action. */
  readonly timesHeld: Map<string, number>;
  task(name: string): NodeTask;
}

const stop = (error: unknown): ActionOutcome => ({ kind: "stop", error });

/** Without a limit, a drain that itself keeps the storage from sparing its node would be repeated forever. */
const maxTimesHeld = 4;

/**
 * Returns a function that performs an action, and never rejects.
 * `decide` resumes the action after a reconnect, or after the storage has held the node.
 */
export function createActionPerformer(rollout: RolloutTasks, execution: Execution) {
  const sentBack = new Set<string>();
  // Each action may reconnect only once, because the action may be cutting the connection.
  const reconnected = new Set<string>();

  // A revert takes its reboot mode from the task that has changed the node, maybe in an earlier round.
  const lastTask = ({ node }: NodeView) =>
    execution.previousStates.get(node.name)?.task ??
    rollout.tasks.get(node.name) ??
    rebootNode(node, execution.cluster.operations.rebootMode);

  const perform = async (action: Action, view: NodeView, awaitCordons: () => Promise<void>): Promise<ActionOutcome> => {
    switch (action.kind) {
      case "change": {
        const change = { ...action, task: rollout.task(action.node), view, awaitCordons, sentBack };
        return { kind: "continue", updateJournal: await changeNode(change, execution) };
      }
      case "watch":
        return { kind: "continue", updateJournal: await watchNode(view, rollout.tasks.has(action.node), execution) };
      case "revert": {
        const revert = action.isHarm ? revertHarm : revertInconclusive;
        return stop(await revert(view, lastTask(view), rollout.failures.get(action.node), execution));
      }
      case "undo":
        return { kind: "continue", updateJournal: await undoChange(view, lastTask(view), execution) };
      case "uncordon":
        await uncordonNode(view, execution);
        return { kind: "continue" };
    }
  };

  const reconnectOrStop = async (error: unknown, { kind }: Action, { node }: NodeView): Promise<ActionOutcome> => {
    const key = `${kind} ${node.name}`;
    // The error of a revert describes the node. If the revert itself failed, that failure is its cause.
    const cause = kind === "revert" && error instanceof UserError ? error.cause : error;
    if (reconnected.has(key) || !(await isLostConnection(cause, execution, node))) return stop(error);

    reconnected.add(key);
    try {
      await reconnect(execution, node);
      return { kind: "continue" };
    } catch (reconnectError) {
      return stop(kind === "revert" && reconnectError instanceof UserError ? error : reconnectError);
    }
  };

  const holdOrPause = ({ wait }: NodeHeld, { node }: Action): ActionOutcome => {
    const times = (rollout.timesHeld.get(node) ?? 0) + 1;
    rollout.timesHeld.set(node, times);
    if (times <= maxTimesHeld) return { kind: "continue" };

    const message = `${describeWait(wait)}. This has stopped the work on ${node} ${times} times`;
    return stop(new UserError(message, { code: waitingCode, hint: wait.hint }));
  };

  return async (action: Action, view: NodeView, awaitCordons: () => Promise<void>): Promise<ActionOutcome> => {
    const outcome = await perform(action, view, awaitCordons).catch(stop);
    if (outcome.kind === "continue") return outcome;
    if (outcome.error instanceof NodeHeld) return holdOrPause(outcome.error, action);

    execution.failing.add(action.node);
    return reconnectOrStop(outcome.error, action, view).catch(stop);
  };
}
