/**
 * Runs the actions that `decide` has chosen, at most one for each node.
 *
 * The result of an action isn't applied when the action ends, but when the loop calls `collect` before its next
 * observation. For example, w2 may finish while the loop is reading the cluster. If the journal said at once that w2
 * was verified, `decide` would compare that with a reading from during the reboot, and conclude that w2 has failed.
 *
 * So `running` and `failures` are the loop's view, and change between observations. Two sets in `Execution` change at
 * once, because safety can't wait: `underWay` for the gates of the other running nodes, and `failing` to hold back new
 * nodes. `createStepContext` adds a node to `failing` as soon as one of its steps fails.
 */

import type { ClusterObservation } from "../../../health/observation.ts";
import { UserError } from "../../../shared/errors.ts";
import { bugOf, type Execution, reasonToEnd, recordFault } from "../../execution/execution.ts";
import { type NodeTask, type NodeView, viewOf } from "../../execution/node-task.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import type { Action, Failure } from "../../rules/rollout.ts";
import { rebootNode } from "../../steps/reboot-node.ts";
import { isLostConnection, reconnect } from "../resume.ts";
import { changeNode, type JournalUpdate } from "./change-node.ts";
import { uncordonNode } from "./hand-over.ts";
import { revertInconclusive } from "./revert-inconclusive.ts";
import { revertHarm, undoChange } from "./revert-node.ts";
import { watchNode } from "./watch-node.ts";

export class RunningActions {
  /** The collected failures, by node. They are never removed, because any failure ends the rollout. */
  readonly failures = new Map<string, Failure>();
  /** The actions that haven't been collected, by node. These promises never reject. */
  readonly running = new Map<string, Promise<void>>();
  /** The first internal error. */
  bug: unknown;
  readonly #tasks: ReadonlyMap<string, NodeTask>;
  readonly #execution: Execution;
  /** The results that wait for `collect`, by node. */
  readonly #ended = new Map<string, () => void>();
  /** See `NodeChange.sentBack`. */
  readonly #sentBack = new Set<string>();
  /** The actions that have reconnected. Each may do so only once, because the action may be cutting the connection. */
  readonly #reconnected = new Set<string>();

  constructor(tasks: readonly NodeTask[], execution: Execution) {
    this.#tasks = new Map(tasks.map((task) => [task.intent.node.name, task]));
    this.#execution = execution;
  }

  task(name: string): NodeTask {
    const task = this.#tasks.get(name);
    if (task === undefined) throw new Error(`${name} has no task`);
    return task;
  }

  /** Starts the actions, and resolves when any running action has ended. */
  start(actions: readonly Action[], cluster: ClusterObservation): Promise<void> | undefined {
    const drains = (action: Action) =>
      action.kind === "change" && action.status === "pending" && this.task(action.node).intent.drains;
    // Every node of a batch is cordoned before any is drained, so that no pod moves to a node that is about to go down.
    const cordons = new Map(actions.filter(drains).map(({ node }) => [node, Promise.withResolvers<void>()]));
    const awaitCordons = async (name: string) => {
      cordons.get(name)?.resolve();
      await Promise.all([...cordons.values()].map(({ promise }) => promise));
    };

    for (const action of actions) {
      const { node } = action;
      const view = viewOf(node, cluster, this.#execution.journal.entry(node));
      const performing = this.#perform(action, view, () => awaitCordons(node))
        .catch((error: unknown) => {
          this.#execution.failing.add(node);
          return this.#reconnect(error, action, view);
        })
        // If the action ends before its cordon, the rest of the batch must not wait for it.
        .finally(cordons.get(node)?.resolve);
      this.running.set(node, this.#awaitResult(action, performing));
    }
    return this.whenOneEnds();
  }

  /** Returns a promise that resolves when any action ends, or undefined if none is running. */
  whenOneEnds(): Promise<void> | undefined {
    return this.running.size === 0 ? undefined : Promise.race(this.running.values());
  }

  /** Applies the results of the actions that have ended to the journal and to `failures`. */
  collect(): void {
    for (const [name, applyResult] of this.#ended) {
      applyResult();
      this.running.delete(name);
      this.#execution.failing.delete(name);
    }
    this.#ended.clear();
  }

  /** Records a failure that `decide` has found in an observation, such as a check that a change broke. */
  blame(names: readonly string[], failure: Failure): void {
    for (const name of names) this.failures.set(name, failure);
  }

  /** Waits for all actions after a cancellation or an internal error. Their nodes keep their phases. */
  async abandon(): Promise<void> {
    await Promise.all(this.running.values());
    this.collect();
    for (const [name, { code, message, hint }] of this.failures) {
      recordFault(name, "interrupt", { code, message, hint }, this.#execution);
    }
  }

  async #perform(action: Action, view: NodeView, awaitCordons: () => Promise<void>) {
    const execution = this.#execution;
    const { node: name } = action;
    switch (action.kind) {
      case "change":
        return changeNode(
          { ...action, task: this.task(name), view, awaitCordons, sentBack: this.#sentBack },
          execution,
        );
      case "watch":
        return watchNode(view, this.#tasks.has(name), execution);
      case "revert": {
        const revert = action.isHarm ? revertHarm : revertInconclusive;
        // Even a successful revert ends the operation, so it returns the error to report.
        throw await revert(view, this.#lastTask(view), this.failures.get(name), execution);
      }
      case "undo":
        return undoChange(view, this.#lastTask(view), execution);
      case "uncordon":
        await uncordonNode(view, execution);
        return () => undefined;
    }
  }

  /** Returns the task that has changed the node, maybe in an earlier round. A revert takes its reboot mode from it. */
  #lastTask({ node }: NodeView): NodeTask {
    const { previousStates, cluster } = this.#execution;
    return (
      previousStates.get(node.name)?.task ??
      this.#tasks.get(node.name) ??
      rebootNode(node, cluster.operations.rebootMode)
    );
  }

  /**
   * Waits for the connection if the action only failed for lack of one, and otherwise throws the error again.
   * The action then ends without a result, and `decide` resumes it from the journal.
   */
  async #reconnect(error: unknown, { kind }: Action, { node }: NodeView): Promise<JournalUpdate> {
    const execution = this.#execution;
    const key = `${kind} ${node.name}`;
    // The error of a revert describes the node. If the revert itself failed, that failure is its cause.
    const cause = kind === "revert" && error instanceof UserError ? error.cause : error;
    if (this.#reconnected.has(key) || !(await isLostConnection(cause, execution, node))) throw error;

    this.#reconnected.add(key);
    await reconnect(execution, node).catch((reconnectError: unknown) => {
      throw kind === "revert" && reconnectError instanceof UserError ? error : reconnectError;
    });
    return () => undefined;
  }

  /** Waits for an action, and keeps its result or failure for `collect`. Never rejects. */
  async #awaitResult({ kind, node: name }: Action, performing: Promise<JournalUpdate>): Promise<void> {
    const { underWay, signal } = this.#execution;
    underWay.add(name);
    try {
      this.#ended.set(name, await performing);
    } catch (error) {
      this.bug ??= bugOf(error, signal);
      // For a revert, keep the symptoms of the original failure.
      const symptoms = kind === "revert" ? this.failures.get(name)?.symptoms : findUnhealthy(error)?.symptoms;
      const cause = { action: kind, symptoms, limit: findUnhealthy(error)?.limit };
      this.#ended.set(name, () => this.failures.set(name, { ...reasonToEnd(error, signal), ...cause }));
    } finally {
      underWay.delete(name);
    }
  }
}
