/** Writes an operation's history entry. The first write is at the start, so that a killed process leaves a trace. */

import type { OperationPlan, OperationStart } from "../../operations/engine/planning/operation-spec.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { HistoryChange, HistoryEntry } from "../../operations/state/history.ts";
import { workedMs } from "../../operations/state/worked-time.ts";
import { shorten, shortList } from "../../shared/plain-text.ts";
import { listChangedFields } from "../plan/plan-facts.ts";
import { isLarge } from "../text/node-tables.ts";
import { type Announcer, createWriteQueue, type Progress, type ProgressListener } from "./announcer.ts";

/** Adds the entry for a starting operation, and returns a listener that keeps the entry up to date. */
export async function keepHistory(
  { plan, isResumed, hasLock }: OperationStart,
  first: Progress,
  { audit, clock, requester, approvedBy, url, pullRequest, warn }: Announcer & { readonly clock: Clock },
): Promise<ProgressListener> {
  const queue = createWriteQueue();
  const { id, command, revision } = first;
  const header = { id, command, revision, isResumed, requester, approvedBy, url, pullRequest, startedAt: clock.now() };
  const entryOf = (progress: Progress): HistoryEntry => {
    const { state, endedAt, reason } = progress;
    return {
      ...header,
      state,
      endedAt,
      workedMs: endedAt === undefined ? undefined : workedMs(progress, endedAt),
      isScheduled: reason?.isScheduled,
      reason: reason && shorten(reason.message, 300),
      changes: listChanges(progress, plan),
    };
  };
  const save = (progress: Progress) => queue.add((abortable) => audit.saveEntry(entryOf(progress), abortable));

  // Without the lock, the Kubernetes API may be down, so waiting for this write would delay the start.
  if (hasLock) await save(first);
  return {
    update(before, after) {
      const hasNewState = () => after.nodes.some(({ state }, index) => state !== before.nodes[index]?.state);
      // Skip per-node updates in a large cluster, because etcd keeps every version of the ConfigMap for a while.
      if (!isLarge(after.nodes) && hasNewState()) void save(after);
    },
    async end(last) {
      await queue.drain();
      // Drop the entry of a run that only waited. Repeated attempts to resume would fill the history.
      // The journal adds no working time for a run that paused without writing anything (see execution/journal.ts).
      const hasOnlyWaited = last.state === "paused" && last.workedMs === last.resumed?.workedMs;
      const write = hasOnlyWaited ? audit.removeEntry : audit.saveEntry;
      // Use a new queue, because `drain` may have aborted the old one.
      const problem = await createWriteQueue().add((abortable) => write(entryOf(last), abortable));
      if (problem !== undefined) warn(`Cannot save the outcome of this operation in the history. ${problem}`);
    },
  };
}

type NodeChange = Omit<HistoryChange, "nodes"> & { readonly name: string };

/** Groups the nodes by their change and their state. It leaves out those with nothing to do. */
function listChanges(progress: Progress, plan: OperationPlan): readonly HistoryChange[] {
  const changes = progress.nodes.flatMap(({ name, state, steps }, index): NodeChange[] => {
    // The progress lists the nodes in the plan's order.
    const { summary = "", unchanged } = plan.nodes[index] ?? {};
    const isIdle = state === "unchanged" || (unchanged && steps.length === 0);
    if (isIdle) return [];

    // The node's summary is "already runs v1.13.9", but an earlier run left steps to do, such as the uncordon.
    if (unchanged) return [{ name, state, summary: "finishes the change of an earlier run" }];
    const fields = appliesConfig(plan) ? nameFields(name, plan) : undefined;
    return [{ name, state, summary: plan.redactor.text(summary), fields }];
  });

  const groups = Map.groupBy(changes, ({ state, summary, fields }) => `${state} ${summary} ${fields}`);
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const { name: _, ...change } = first;
    return [{ nodes: [first, ...others].map(({ name }) => name), ...change }];
  });
}

/** Checks whether the operation applies its diff. Only `apply` does, and a `sync` with more than Kubernetes rounds. */
function appliesConfig({ command, taskKinds: syncTaskKinds }: OperationPlan): boolean {
  return syncTaskKinds ? syncTaskKinds.some((kind) => kind !== "kubernetes") : command.name === "apply";
}

/** Lists the first few config fields in a node's diff. */
function nameFields(name: string, { safe }: OperationPlan): string | undefined {
  const diff = safe.nodes.find((node) => node.name === name);
  const fields = diff ? listChangedFields(diff).map((field) => shorten(field, 80)) : [];
  return fields.length === 0 ? undefined : shortList([...new Set(fields)], 4);
}
