import { expect, it } from "vitest";
import type { HistoryEntry } from "../../../src/operations/state/history.ts";
import type { OperationRecord } from "../../../src/operations/state/operation-record.ts";
import { reviewLastOperation } from "../../../src/report/announce/review-last-operation.ts";
import { emptyJournal, pausedFor } from "../../support/journals.ts";

const hour = 3_600_000;
const operation = { id: "a", command: "reboot all", revision: "main", requester: "alice", startedAt: 0 };
const record = { ...operation, ...emptyJournal, cluster: "main", digest: "", digestParts: {}, nodes: [] } as const;
const approval = {
  kind: "command",
  at: 0,
  requester: { login: "alice", id: 1 },
  approvedBy: [],
  approvalSettings: "",
} as const;

interface Case {
  readonly name: string;
  readonly state: HistoryEntry["state"];
  readonly journal?: Partial<OperationRecord>;
  readonly forged?: Partial<HistoryEntry>;
  readonly review: object;
}

const cases: readonly Case[] = [
  { name: "a success", state: "succeeded", review: { kind: "nothing-to-say" } },
  { name: "a failure that was reverted", state: "failed", review: { kind: "over" } },
  { name: "a failure to resume", state: "failed", journal: {}, review: { kind: "unfinished", isNews: false } },
  {
    name: "a wait for a window",
    state: "paused",
    journal: { status: pausedFor("outside_window") },
    review: { kind: "nothing-to-say" },
  },
  {
    name: "a recent handover",
    state: "handed-over",
    journal: { status: { kind: "handed-over", at: 2 * hour } },
    review: { kind: "nothing-to-say" },
  },
  {
    name: "a lost handover",
    state: "handed-over",
    journal: { status: { kind: "handed-over", at: 0 }, approval },
    review: { kind: "unfinished", isNews: true },
  },
  {
    name: "a lost next job",
    state: "paused",
    journal: { status: pausedFor("time_limit"), approval },
    review: { isNews: true },
  },
  ...[{ state: "succeeded" } as const, { id: "b" }, { command: "forged", reason: "forged" }].map((forged) => ({
    name: `a failure by its journal, although the history says ${JSON.stringify(forged)}`,
    state: "failed" as const,
    journal: {},
    forged,
    review: { operation: { command: "reboot all", state: "failed", reason: expect.not.stringContaining("forged") } },
  })),
];

it.each(cases)("reviewLastOperation() judges $name", async ({ state, journal, forged, review }) => {
  const entry = { ...operation, isResumed: false, approvedBy: [], url: "https://example.com/run", state, changes: [] };
  const ports = {
    clock: { now: () => 2 * hour },
    lock: {
      read: async () =>
        ({ kind: "free", record: journal && { ...record, status: { kind: "failed" as const }, ...journal } }) as const,
    },
    audit: { readHistory: async () => [{ ...entry, ...forged }], saveEntry: async () => undefined },
  };

  expect(await reviewLastOperation(ports, { signal: new AbortController().signal })).toMatchObject(review);
});
