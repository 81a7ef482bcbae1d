/** Runs the actions that `decide` has started, side by side, and keeps what became of them. */

import type { ClusterObservation } from "../../../health/observation.ts";
import { UserError } from "../../../shared/errors.ts";
import { bugOf, type Execution, reasonToEnd } from "../../execution/execution.ts";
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
  /** By node. It changes only in `collect` and `blame`, and so does `running`. */
  readonly failures = new Map<string, Failure>();
  readonly running = new Map<string, Promise<void>>();
  /** The first internal error. */
  bug: unknown;
  readonly #tasks: ReadonlyMap<string, NodeTask>;
  readonly #execution: Execution;
  /** An observation must not be older than what the journal says, so the results wait here until the next one begins. */
  readonly #ended = new Map<string, JournalUpdate>();
  readonly #prepared = new Set<string>();
  /** Each kind of action on a node reconnects only once, because the action itself may be what cuts the connection. */
  readonly #reconnected = new Set<string>();
  #hasUncollectedFailure = false;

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
    const cordons = new Map(actions.filter(drains).map(({ node }) => [node, Promise.withResolvers<void>()]));
    const awaitCordons = async (name: string) => {
      cordons.get(name)?.resolve();
      await Promise.all([...cordons.values()].map(({ promise }) => promise));
    };

    for (const action of actions) {
      const { node } = action;
      const view = viewOf(node, cluster, this.#execution.journal.entry(node));
      const performing = this.#perform(action, view, () => awaitCordons(node))
        .catch((error: unknown) => this.#reconnect(error, action, view))
        .finally(cordons.get(node)?.resolve);
      this.running.set(node, this.#follow(action, performing));
    }
    return this.whenOneEnds();
  }

  /** Undefined if nothing is running. */
  whenOneEnds(): Promise<void> | undefined {
    return this.running.size === 0 ? undefined : Promise.race(this.running.values());
  }

  /** Takes over the results of the actions that have ended. */
  collect(): void {
    for (const [name, updateJournal] of this.#ended) {
      updateJournal();
      this.running.delete(name);
    }
    this.#ended.clear();
    this.#hasUncollectedFailure = false;
  }

  /** Checks whether a running action has failed. It may need a minute to clean up, in which no other may start. */
  get isFailing(): boolean {
    const { nodes } = this.#execution.progress.current();
    const hasFailedStep = nodes.some(
      ({ name, steps }) => this.running.has(name) && steps.some(({ state }) => state === "failed"),
    );
    return hasFailedStep || this.#hasUncollectedFailure;
  }

  blame(names: readonly string[], failure: Failure): void {
    for (const name of names) this.failures.set(name, failure);
  }

  /** Waits for all actions after a cancellation or an internal error. The journal keeps their nodes as they are. */
  async abandon(): Promise<void> {
    await Promise.all(this.running.values());
    this.collect();
    for (const [name, { code, message, hint }] of this.failures) {
      this.#execution.progress.node(name, "failed", { code, message, hint });
    }
  }

  async #perform(action: Action, view: NodeView, awaitCordons: () => Promise<void>) {
    const execution = this.#execution;
    const { node: name } = action;
    switch (action.kind) {
      case "change":
        return changeNode(
          { ...action, task: this.task(name), view, awaitCordons, prepared: this.#prepared },
          execution,
        );
      case "watch":
        return watchNode(view, this.#tasks.has(name), execution);
      case "revert": {
        const revert = action.isHarm ? revertHarm : revertInconclusive;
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

  /** After a lost connection, the action ends without a result, as if its runner was lost. `decide` starts what is left. */
  async #reconnect(error: unknown, { kind }: Action, { node }: NodeView): Promise<JournalUpdate> {
    const execution = this.#execution;
    const key = `${kind} ${node.name}`;
    // A revert always ends with an error, which says what has become of the node.
    const cause = kind === "revert" && error instanceof UserError ? error.cause : error;
    if (this.#reconnected.has(key) || !(await isLostConnection(cause, execution, node))) throw error;

    this.#reconnected.add(key);
    await reconnect(execution, node).catch((lasting: unknown) => {
      throw kind === "revert" && lasting instanceof UserError ? error : lasting;
    });
    return kind === "change" ? () => execution.progress.node(node.name, "waiting") : () => undefined;
  }

  /** Never rejects. */
  async #follow({ kind, node: name }: Action, performing: Promise<JournalUpdate>): Promise<void> {
    const { underWay, signal } = this.#execution;
    underWay.add(name);
    try {
      this.#ended.set(name, await performing);
    } catch (error) {
      this.bug ??= bugOf(error, signal);
      // A revert keeps the symptoms that it was for.
      const symptoms = kind === "revert" ? this.failures.get(name)?.symptoms : findUnhealthy(error)?.symptoms;
      const cause = { action: kind, symptoms, limit: findUnhealthy(error)?.limit };
      this.#ended.set(name, () => this.failures.set(name, { ...reasonToEnd(error, signal), ...cause }));
      this.#hasUncollectedFailure = true;
    } finally {
      underWay.delete(name);
    }
  }
}
