/** Writes an operation's entry in the history: at the start, so that a kill leaves a trace, and as its nodes change. */

import type { OperationPlan, OperationStart } from "../../operations/engine/planning/operation-spec.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { HistoryChange, HistoryEntry } from "../../operations/state/history.ts";
import { shorten } from "../../shared/plain-text.ts";
import { isLarge } from "../text/node-tables.ts";
import { type Announcer, createWriteQueue, type Progress, type ProgressListener } from "./announcer.ts";

/** Adds the entry for an operation that starts, and returns the follower that keeps it up to date. */
export async function keepHistory(
  { plan, isResumed, hasLock }: OperationStart,
  first: Progress,
  { audit, clock, requester, approvedBy, url, warn }: Announcer & { readonly clock: Clock },
): Promise<ProgressListener> {
  const queue = createWriteQueue();
  const { id, command, revision } = first;
  const header = { id, command, revision, isResumed, requester, approvedBy, url, startedAt: clock.now() };
  const entryOf = (progress: Progress): HistoryEntry => {
    const { state, endedAt, reason } = progress;
    return {
      ...header,
      state,
      endedAt,
      reason: reason && shorten(reason.message, 300),
      changes: listChanges(progress, plan),
    };
  };
  const save = (progress: Progress) => queue.add((abortable) => audit.saveEntry(entryOf(progress), abortable));

  if (hasLock) await save(first);
  return {
    update(before, after) {
      const hasNewState = () => after.nodes.some(({ state }, index) => state !== before.nodes[index]?.state);
      // etcd keeps each version of the ConfigMap for a while, which is too much for each of 1,000 nodes.
      if (!isLarge(after.nodes) && hasNewState()) void save(after);
    },
    async end(last) {
      await queue.drain();
      // Hourly attempts to resume would push everything else out.
      const isInVain = isResumed && last.state === "paused" && last.nodes.every(({ steps }) => steps.length === 0);
      const write = isInVain ? audit.removeEntry : audit.saveEntry;
      const problem = await createWriteQueue().add((abortable) => write(entryOf(last), abortable));
      if (problem !== undefined) warn(`Cannot save the outcome of this operation in the history. ${problem}`);
    },
  };
}

/** Groups the nodes by their change and their state. It leaves out those with nothing to do. */
function listChanges({ nodes }: Progress, { nodes: planned, redactor }: OperationPlan): readonly HistoryChange[] {
  const changes = nodes.flatMap(({ name, state, steps }, index) => {
    const { summary = "", unchanged } = planned[index] ?? {};
    const isIdle = state === "unchanged" || (unchanged && steps.length === 0);
    if (isIdle) return [];

    // Its plan says "already runs v1.13.9", but an earlier run has left steps to do, such as the uncordon.
    return [{ name, state, summary: unchanged ? "finishes the change of an earlier run" : redactor.text(summary) }];
  });

  const groups = Map.groupBy(changes, ({ state, summary }) => `${state} ${summary}`);
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    return [{ nodes: [first, ...others].map(({ name }) => name), summary: first.summary, state: first.state }];
  });
}
