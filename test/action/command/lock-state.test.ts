import { describe, expect, it } from "vitest";
import { lockDigest, requireResumable } from "../../../src/action/command/lock-state.ts";
import type { LockState } from "../../../src/operations/ports/cluster-lock.ts";
import type { OperationRecord } from "../../../src/operations/state/operation-record.ts";
import { emptyJournal, pausedFor } from "../../support/journals.ts";

const lock = { kind: "person", holder: { name: "bob", identity: "run-1" }, since: "2026-11-23T08:00:00Z" } as const;

describe("lockDigest()", () => {
  it.each<[string, LockState]>([
    ["another holder", { ...lock, holder: { name: "bob", identity: "run-2" } }],
    ["a later lock of the same holder", { ...lock, since: "2026-11-23T09:00:00Z" }],
    ["no lock", { kind: "free" }],
  ])("differs for %s", (_, state) => {
    expect(lockDigest(state)).not.toBe(lockDigest(lock));
  });
});

describe("requireResumable() for a run that has no approval of its own", () => {
  const event = { author: { login: "github-actions[bot]", id: 1 }, lines: [], handOver: { operation: "1" } };
  const record: OperationRecord = {
    ...{ ...emptyJournal, id: "1", command: "reboot all", cluster: "main", requester: "alice", startedAt: 0 },
    ...{ status: { kind: "handed-over", at: 0 }, revision: "", digest: "", digestParts: {}, nodes: [] },
  };
  const free = (change: Partial<OperationRecord>): LockState => ({ kind: "free", record: { ...record, ...change } });

  it.each([
    ["was handed over", free({})],
    ["has paused for the time limit", free({ status: pausedFor("time_limit") })],
  ])("returns an operation that %s", (_, state) => {
    expect(requireResumable(state, event).id).toBe("1");
  });

  it.each([
    ["another operation", "permission_denied", free({ id: "2" })],
    ["an operation with a longer ID", "permission_denied", free({ id: "12" })],
    ["a failed operation", "permission_denied", free({ status: { kind: "failed" } })],
    ["an operation that waits for a person", "permission_denied", free({ status: pausedFor("waiting") })],
    ["a stopped operation", "cancelled", free({ status: { kind: "cancelled" } })],
    ["a locked cluster", "lock_held", lock],
  ])("refuses %s with %s", (_, code, state) => {
    expect(() => requireResumable(state, event)).toThrow(expect.objectContaining({ code }));
  });
});
