/** Builds entries of the journal from events, as the engine does. */
import { type NodeEvent, newEntry, transition } from "../../src/operations/state/node-lifecycle.ts";
import type { WriteStep } from "../../src/operations/state/operation.ts";
import type { Baseline, NodeRecord } from "../../src/operations/state/operation-record.ts";

/** A node that was healthy before its change. */
export const before: Baseline = { config: "old", system: "v1.13.8", symptoms: [], passedChecks: true };

export const begin = { kind: "begin", before } as const;
export const write = (step: WriteStep) => ({ kind: "write", step, at: 0 }) as const;
/** The task ends, and the node is verified. */
export const complete = {
  kind: "complete",
  hasWorked: true,
  verified: { boot: undefined, passedPodProbes: [] },
} as const;
export const completeRevertible = { ...complete, revertible: { before, system: "new", hasRebooted: false } } as const;
export const checksPassed = { kind: "checks-passed" } as const;
export const revert = { kind: "revert", cause: "harm", failure: "it is not Ready", before } as const;

/** Returns a node's entry after these events. Without any, the node is pending. */
export function entryAfter(name: string, events: readonly NodeEvent[] = []): NodeRecord {
  return events.reduce(transition, newEntry(name, "command"));
}

/** As `entryAfter`, but as it comes back from the cluster: without undefined fields. */
export function storedEntryAfter(name: string, events: readonly NodeEvent[]): NodeRecord {
  return JSON.parse(JSON.stringify(entryAfter(name, events)));
}
