import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import type { JournalUpdate } from "../../execution/journal.ts";
import type { NodeTask, NodeView } from "../../execution/node-task.ts";
import { NodeHeld } from "../../execution/storage-guard.ts";
import type { Action, Failure } from "../../rules/rollout.ts";
import { describeWait } from "../../rules/wait-or-pause.ts";
import { waitingCode } from "../../state/operation-record.ts";
import { isLostConnection } from "../is-lost-connection.ts";
import { reconnect } from "../reconnect.ts";
import { changeNode } from "./change-node.ts";
import { uncordonNode } from "./hand-over.ts";
import { revertInconclusive } from "./revert-inconclusive.ts";
import { lastTaskOf, revertHarm, undoChange } from "./revert-node.ts";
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

interface ActionContext {
  readonly view: NodeView;
  readonly awaitCordons: () => Promise<void>;
  /** Its signal also aborts if only this action is interrupted. */
  readonly execution: Execution;
}

const stop = (error: unknown): ActionOutcome => ({ kind: "stop", error });

/** Without a limit, a drain that itself keeps the storage from sparing its node would be repeated forever. */
const maxTimesHeld = 4;

/**
 * Returns a function that performs an action, and never rejects.
 * `decide` resumes the action after a reconnect, or after the storage has held the node.
 */
export function createActionPerformer(rollout: RolloutTasks) {
  const sentBack = new Set<string>();
  // Each action may reconnect only once, because the action may be cutting the connection.
  const reconnected = new Set<string>();

  const perform = async (action: Action, { view, awaitCordons, execution }: ActionContext): Promise<ActionOutcome> => {
    const lastTask = lastTaskOf(view.node, execution, rollout.tasks.get(action.node));
    switch (action.kind) {
      case "change": {
        const change = { ...action, task: rollout.task(action.node), view, awaitCordons, sentBack };
        return { kind: "continue", updateJournal: await changeNode(change, execution) };
      }
      case "watch":
        return { kind: "continue", updateJournal: await watchNode(view, rollout.tasks.has(action.node), execution) };
      case "revert": {
        const revert = action.isHarm ? revertHarm : revertInconclusive;
        return stop(await revert(view, lastTask, rollout.failures.get(action.node), execution));
      }
      case "undo":
        return { kind: "continue", updateJournal: await undoChange(view, lastTask, execution) };
      case "uncordon":
        await uncordonNode(view, execution);
        return { kind: "continue" };
    }
  };

  const reconnectOrStop = async (error: unknown, { kind }: Action, context: ActionContext): Promise<ActionOutcome> => {
    const { execution } = context;
    const { node } = context.view;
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

  return async (action: Action, context: ActionContext): Promise<ActionOutcome> => {
    const outcome = await perform(action, context).catch(stop);
    if (outcome.kind === "continue") return outcome;
    if (outcome.error instanceof NodeHeld) return holdOrPause(outcome.error, action);

    context.execution.failing.add(action.node);
    return reconnectOrStop(outcome.error, action, context).catch(stop);
  };
}
