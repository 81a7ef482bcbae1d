/** Waits between two decisions of a rollout, and shows the reason for the wait as a progress step. */

import type { Execution } from "../../execution/execution.ts";
import { backOffMs } from "../../execution/poll.ts";
import type { OpenStep } from "../../execution/record-progress.ts";
import type { Action, Wait } from "../../rules/rollout.ts";
import { deadlineOf, describeWait, subjectOf } from "../../rules/wait-or-pause.ts";

export class Waiting {
  /** When each current wait began. See `ObservedState.waitingSince`. */
  since: ReadonlyMap<string, number> = new Map();
  readonly #execution: Execution;
  #progressStep: OpenStep | undefined;
  #shown: Wait["obstacle"] | undefined;

  constructor(execution: Execution) {
    this.#execution = execution;
  }

  /** Waits until an action ends. New actions restart the timeouts, except for the uncordon that precedes a pause. */
  async during(actions: readonly Action[], anyActionEnds: Promise<void> | undefined): Promise<void> {
    const isProgress = actions.some(({ kind }) => kind !== "uncordon");
    if (isProgress) this.since = new Map();
    // An uncordon or a revert means that the wait has been given up, unless the revert was waiting for the storage.
    const givesUp = ({ kind }: Action) => kind === "uncordon" || (kind === "revert" && this.#shown !== "storage_held");
    this.end({ hasFailed: actions.some(givesUp) });
    await anyActionEnds;
  }

  /** Runs cluster-wide work. The work counts as progress, so all timeouts restart. */
  async whileDoing(work: () => Promise<void>): Promise<void> {
    this.since = new Map();
    this.end();
    await work();
  }

  /**
   * Sleeps until the next poll is due or an action ends. The interval grows over time.
   * @param anyActionEnds undefined if no action is running
   * @param options.readsAll the next poll observes the cluster, which is expensive, so the interval is doubled
   */
  async until(waits: readonly Wait[], anyActionEnds: Promise<void> | undefined, { readsAll = true }): Promise<void> {
    const { clock, signal } = this.#execution;
    const [first] = waits;
    if (first === undefined) this.end();
    else this.#show(first, { isTimed: anyActionEnds === undefined });
    if (first === undefined && anyActionEnds !== undefined) return anyActionEnds;

    const now = clock.now();
    // Each wait is timed twice: by its message, which changes with progress, and by its subject, which doesn't.
    const keys = waits.flatMap((wait) => [wait.message, subjectOf(wait)]);
    this.since = new Map(keys.map((key) => [key, this.since.get(key) ?? now]));
    const passedMs = now - Math.min(now, ...this.since.values());
    const ms = backOffMs(passedMs) * (readsAll ? 2 : 1);

    const woken = new AbortController();
    const sleeping = clock.sleep(ms, AbortSignal.any([signal, woken.signal]));
    await Promise.race([sleeping, anyActionEnds ?? sleeping]).finally(() => woken.abort());
    // A running action is progress, so this time doesn't count against any timeout.
    if (anyActionEnds !== undefined) this.since = new Map();
  }

  /** Ends the progress step for the wait. `hasFailed` means that the problem persists. */
  end({ hasFailed = false } = {}): void {
    if (!hasFailed) this.#progressStep?.detail(undefined);
    this.#progressStep?.end(hasFailed ? "failed" : "done");
    this.#progressStep = undefined;
  }

  #show(wait: Wait, { isTimed }: { readonly isTimed: boolean }): void {
    const { clock, cluster } = this.#execution;
    const deadline = isTimed ? deadlineOf(wait, this.since, cluster.operations, clock.now()) : undefined;
    this.#shown = wait.obstacle;
    this.#progressStep ??= this.#execution.progress.open(undefined, "wait");
    this.#progressStep.detail(describeWait(wait), deadline);
  }
}
