/** Waits between two decisions of a rollout, and shows the reason for the wait as a progress step. */

import type { Execution } from "../../execution/execution.ts";
import { backOffMs } from "../../execution/poll.ts";
import type { OpenStep } from "../../execution/record-progress.ts";
import type { Action, Wait } from "../../rules/rollout.ts";
import { describeWait, subjectOf } from "../../rules/wait-or-pause.ts";

export class Waiting {
  /** When each current wait began. See `ObservedState.waitingSince`. */
  since: ReadonlyMap<string, number> = new Map();
  readonly #execution: Execution;
  #shown: OpenStep | undefined;

  constructor(execution: Execution) {
    this.#execution = execution;
  }

  /** Waits until an action ends. New actions restart the timeouts, except for the uncordon that precedes a pause. */
  async during(actions: readonly Action[], oneEnds: Promise<void> | undefined): Promise<void> {
    const isProgress = actions.some(({ kind }) => kind !== "uncordon");
    if (isProgress) this.since = new Map();
    this.end(actions.some(({ kind }) => kind === "uncordon" || kind === "revert"));
    await oneEnds;
  }

  /** Runs cluster-wide work. The work counts as progress, so all timeouts restart. */
  async whileDoing(work: () => Promise<void>): Promise<void> {
    this.since = new Map();
    this.end();
    await work();
  }

  /** Sleeps until the next poll is due or an action ends. The interval grows over time, and doubles with `readsAll`. */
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

  /** Ends the progress step for the wait. @param isInVain the problem persists, so the step is shown as failed */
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
