import { expect, test } from "vitest";
import { findUnverified } from "../../src/report/inspect/journal-findings.ts";
import { before, begin, entryAfter, write } from "../support/entry-after.ts";
import { emptyJournal, pausedFor } from "../support/journals.ts";

const operation = { id: "1", command: "sync", cluster: "home", revision: "abc", requester: "alice", startedAt: 0 };
const noted = (start = {}) => entryAfter("m1", [{ ...begin, changeKind: "config", ...start }, write("apply")]);
const regressed = { ...before, probeTargets: { keys: [], at: 0, hasOlderRegression: true } };

test.each([
  ["its own change", "outside_window", "warning", noted()],
  ["its own change", "waiting", "error", noted()],
  ["an inherited change", "outside_window", "error", noted({ changeKind: undefined })],
  ["an earlier regression", "outside_window", "error", noted({ before: regressed })],
  ["an unverified revert", "outside_window", "error", { ...noted(), deferredBaseline: before }],
] as const)("findUnverified() rates a sync with %s that paused as %s: %s", (_, reason, severity, entry) => {
  const record = {
    ...emptyJournal,
    ...operation,
    status: pausedFor(reason),
    digest: "",
    digestParts: {},
    nodes: [entry],
  };

  expect(findUnverified({ kind: "free", record })).toMatchObject([{ node: "m1", severity }]);
});
