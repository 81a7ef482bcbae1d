/** Lets time pass between two decisions, and shows what the operation waits for. */

import type { Execution } from "../../execution/execution.ts";
import { backOffMs } from "../../execution/poll.ts";
import type { OpenStep } from "../../execution/record-progress.ts";
import type { Action, Wait } from "../../rules/rollout.ts";
import { describeWait, subjectOf } from "../../rules/wait-or-pause.ts";

export class Waiting {
  /** For `ObservedState.waitingSince`. */
  since: ReadonlyMap<string, number> = new Map();
  readonly #execution: Execution;
  #shown: OpenStep | undefined;

  constructor(execution: Execution) {
    this.#execution = execution;
  }

  /** Waits for new actions. They are progress, apart from the uncordon that precedes a pause. */
  async during(actions: readonly Action[], oneEnds: Promise<void> | undefined): Promise<void> {
    const isProgress = actions.some(({ kind }) => kind !== "uncordon");
    if (isProgress) this.since = new Map();
    this.end(actions.some(({ kind }) => kind === "uncordon" || kind === "revert"));
    await oneEnds;
  }

  /** Waits for work on the whole cluster. It is progress, so each wait starts again afterwards. */
  async whileDoing(work: () => Promise<void>): Promise<void> {
    this.since = new Map();
    this.end();
    await work();
  }

  /** Waits until another look is worthwhile. The intervals grow with the wait, and are longer if the look reads everything. */
  async until(waits: readonly Wait[], oneEnds: Promise<void> | undefined, { readsAll = true }): Promise<void> {
    const { clock, signal } = this.#execution;
    const [first] = waits;
    if (first === undefined) this.end();
    else this.#show(describeWait(first));
    if (first === undefined && oneEnds !== undefined) return oneEnds;

    const now = clock.now();
    const keys = waits.flatMap((wait) => [wait.message, subjectOf(wait)]);
    this.since = new Map(keys.map((key) => [key, this.since.get(key) ?? now]));
    const passedMs = now - Math.min(now, ...this.since.values());
    const ms = backOffMs(passedMs) * (readsAll ? 2 : 1);

    const woken = new AbortController();
    const sleeping = clock.sleep(ms, AbortSignal.any([signal, woken.signal]));
    await Promise.race([sleeping, oneEnds ?? sleeping]).finally(() => woken.abort());
    if (oneEnds !== undefined) this.since = new Map();
  }

  /** Ends the step that shows the wait. @param isInVain what it waits for is still there */
  end(isInVain = false): void {
    if (!isInVain) this.#shown?.detail("the cluster is ready");
    this.#shown?.end(isInVain ? "failed" : "done");
    this.#shown = undefined;
  }

  #show(text: string): void {
    this.#shown ??= this.#execution.progress.open(undefined, "wait");
    this.#shown.detail(text);
  }
}
