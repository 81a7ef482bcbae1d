import { expect, test } from "vitest";
import type { OperationRecord } from "../../src/operations/state/operation-record.ts";
import { describeJournal, type JournalContext } from "../../src/report/describe-journal.ts";
import { begin, checksPassed, complete, entryAfter, write } from "../support/entry-after.ts";
import { emptyJournal, pausedFor } from "../support/journals.ts";

const now = Date.parse("2026-03-25T12:00:00Z");
const windows = [{ days: ["sat"], from: "02:00", to: "05:00", timezone: "Europe/Berlin" }] as const;
const requester = { login: "alice", id: 1 };
const approval = {
  kind: "merge",
  at: now,
  requester,
  approvedBy: [],
  approvalSettings: "",
  desiredStateHash: "hash",
} as const;
const waiting: OperationRecord = {
  ...emptyJournal,
  id: "20260325-120000-sync-1f3c",
  command: "sync",
  cluster: "home",
  revision: "abc",
  requester: "alice",
  startedAt: now,
  status: pausedFor("outside_window"),
  digest: "",
  digestParts: {},
  nodes: [entryAfter("node-1")],
  approval,
};
const changing = [entryAfter("node-1", [begin])];
const forPerson = "stopped: paused, the next window opens Saturday 02:00 (Europe/Berlin)";

test.each<[string, Partial<OperationRecord>, Partial<JournalContext>, string]>([
  ["a closed window", {}, {}, "waiting: scheduled, starts Saturday 02:00 (Europe/Berlin)"],
  [
    "a window that has closed halfway",
    { nodes: [entryAfter("node-1", [begin, write("upgrade"), complete, checksPassed])] },
    {},
    "waiting: scheduled, continues Saturday 02:00 (Europe/Berlin)",
  ],
  [
    "a window that has opened",
    {},
    { now: Date.parse("2026-03-28T01:30:00Z") },
    "waiting: scheduled, starts with the next run",
  ],
  ["a sync from the CLI", { approval: undefined }, {}, forPerson],
  ["an approval that has expired", { approval: { ...approval, at: 0 } }, {}, forPerson],
  [
    "a running operation",
    { status: { kind: "running" }, nodes: changing },
    { isRunning: true },
    "running: running on node-1",
  ],
  [
    "a killed process",
    { status: { kind: "running" }, nodes: changing },
    {},
    "waiting: interrupted on node-1, continues with the next scheduled run",
  ],
  [
    "a killed CLI",
    { status: { kind: "running" }, nodes: changing, approval: undefined },
    {},
    "stopped: interrupted on node-1",
  ],
  ["a failure", { status: { kind: "failed" }, nodes: changing }, {}, "stopped: failed on node-1"],
  [
    "a failure before the turn of a node that was taken over",
    { status: { kind: "failed" }, nodes: [...changing, entryAfter("node-2", [begin, { kind: "fail" }])] },
    {},
    "stopped: failed on node-2",
  ],
])("describeJournal() describes %s", (_, record, context, expected) => {
  const cluster = { onMerge: "sync", windows } as const;
  const { kind, text } = describeJournal({ ...waiting, ...record }, { cluster, now, isRunning: false, ...context });

  expect(`${kind}: ${text}`).toBe(expected);
});
