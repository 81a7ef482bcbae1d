/**
 * Runs the actions that `decide` has chosen, at most one for each node.
 *
 * The result of an action isn't applied when the action ends, but when the loop calls `collect` before its next
 * observation. For example, w2 may finish while the loop is reading the cluster. If the journal said at once that w2
 * was verified, `decide` would compare that with a reading from during the reboot, and conclude that w2 has failed.
 *
 * So `running` and `failures` are the loop's view, and change between observations. Two sets in `Execution` change at
 * once, because safety can't wait: `underWay` for the gates of the other running nodes, and `failing` to hold back new
 * nodes. `createStepContext` adds a node to `failing` as soon as one of its steps fails, and so does
 * create-action-performer.ts when an action fails. `collect` removes the node again.
 */

import type { ClusterObservation } from "../../../health/observation.ts";
import { bugOf, type Execution, reasonToEnd, recordFault } from "../../execution/execution.ts";
import { type NodeTask, viewOf } from "../../execution/node-task.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import type { Action, Failure } from "../../rules/rollout.ts";
import { beginUndo } from "./begin-undo.ts";
import { type ActionOutcome, createActionPerformer } from "./create-action-performer.ts";
import { type Alarm, raiseIfAtRisk, unreachable } from "./watch-changed-nodes.ts";

export class RunningActions {
  /** The collected failures, by node. They are never removed, because any failure ends the rollout. */
  readonly failures = new Map<string, Failure>();
  /** The actions that haven't been collected, by node. These promises never reject. */
  readonly running = new Map<string, Promise<void>>();
  readonly timesHeld = new Map<string, number>();
  /** The first internal error. */
  bug: unknown;
  readonly tasks: ReadonlyMap<string, NodeTask>;
  readonly #execution: Execution;
  /** The results that wait for `collect`, by node. */
  readonly #ended = new Map<string, () => void>();
  readonly #perform: ReturnType<typeof createActionPerformer>;

  constructor(tasks: readonly NodeTask[], execution: Execution) {
    this.tasks = new Map(tasks.map((task) => [task.intent.node.name, task]));
    this.#execution = execution;
    this.#perform = createActionPerformer(this);
  }

  task(name: string): NodeTask {
    const task = this.tasks.get(name);
    if (task === undefined) throw new Error(`${name} has no task`);
    return task;
  }

  /** Starts the actions, and resolves when any running action has ended. */
  start(actions: readonly Action[], cluster: ClusterObservation): Promise<void> | undefined {
    const drains = (action: Action) =>
      action.kind === "change" && action.status === "pending" && this.task(action.node).intent.drains;
    // Every node of a batch is cordoned before any is drained, so that no pod moves to a node that is about to go down.
    const cordons = new Map(actions.filter(drains).map(({ node }) => [node, Promise.withResolvers<void>()]));
    const reportCordonAndWait = async (name: string) => {
      cordons.get(name)?.resolve();
      await Promise.all([...cordons.values()].map(({ promise }) => promise));
    };

    for (const action of actions) {
      const { node } = action;
      const view = viewOf(node, cluster, this.#execution.journal.entry(node));
      const interrupter = new AbortController();
      this.#execution.interrupters.set(node, interrupter);
      const signal = AbortSignal.any([this.#execution.signal, interrupter.signal]);
      const context = {
        view,
        awaitCordons: () => reportCordonAndWait(node),
        execution: { ...this.#execution, signal },
      };
      // If the action ends before its cordon, the rest of the batch must not wait for it.
      const performing = this.#perform(action, context).finally(cordons.get(node)?.resolve);
      this.running.set(node, this.#keepForCollect(action, performing, signal));
    }
    return this.whenOneEnds();
  }

  /** Returns a promise that resolves when any action ends, or undefined if none is running. */
  whenOneEnds(): Promise<void> | undefined {
    return this.running.size === 0 ? undefined : Promise.race(this.running.values());
  }

  /** Applies the results of the actions that have ended to the journal and to `failures`. */
  collect(): void {
    const { interrupters, failing } = this.#execution;
    for (const [name, applyResult] of this.#ended) {
      if (!interrupters.get(name)?.signal.aborted) applyResult();
      interrupters.delete(name);
      this.running.delete(name);
      failing.delete(name);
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

  async #keepForCollect(
    { kind, node: name }: Action,
    performing: Promise<ActionOutcome>,
    signal: AbortSignal,
  ): Promise<void> {
    const { underWay } = this.#execution;
    underWay.add(name);
    const outcome = await performing;
    if (kind === "change" && outcome.kind === "stop") await this.#undoIfLost(name, outcome.error);
    underWay.delete(name);

    if (outcome.kind === "continue") {
      this.#ended.set(name, () => outcome.updateJournal?.());
      return;
    }

    const { error } = outcome;
    this.bug ??= bugOf(error, signal);
    // For a revert, keep the symptoms of the original failure.
    const symptoms = kind === "revert" ? this.failures.get(name)?.symptoms : findUnhealthy(error)?.symptoms;
    const cause = { action: kind, symptoms, limit: findUnhealthy(error)?.limit };
    this.#ended.set(name, () => this.failures.set(name, { ...reasonToEnd(error, signal), ...cause }));
  }

  /** A node that doesn't return from its reboot ends the rollout, so the guard has no time to notice that itself. */
  async #undoIfLost(name: string, error: unknown): Promise<void> {
    const execution = this.#execution;
    const failed = execution.nodes.find((node) => node.name === name);
    if (!failed || !findUnhealthy(error)?.symptoms.some(({ kind }) => kind === "silent")) return;

    const raise = (alarm: Alarm) => beginUndo(alarm, execution);
    await raiseIfAtRisk({ failed, symptom: unreachable }, true, raise, execution).catch((cause: unknown) => {
      this.bug ??= bugOf(cause, execution.signal);
    });
  }
}
