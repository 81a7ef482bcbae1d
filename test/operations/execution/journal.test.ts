import { describe, expect, it } from "vitest";
import { openJournal } from "../../../src/operations/execution/journal.ts";
import type { ClusterLock, HeldLock } from "../../../src/operations/ports/cluster-lock.ts";
import type { OperationRecord } from "../../../src/operations/state/operation-record.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { complete, entryAfter } from "../../support/entry-after.ts";
import { emptyJournal } from "../../support/journals.ts";

const record: OperationRecord = {
  ...emptyJournal,
  id: "20261123-upgrade",
  command: "upgrade all",
  cluster: "main",
  revision: "0".repeat(40),
  requester: "octocat",
  startedAt: 1,
  status: { kind: "running" },
  digest: "d",
  digestParts: {},
  nodes: [entryAfter("m1"), entryAfter("m2")],
};
const abortable = { signal: new AbortController().signal };
const code = (error: unknown) => (error instanceof UserError ? error.code : error);

/** A lock that can be lost and acquired again. */
function scene() {
  const cluster = {
    record: undefined as OperationRecord | undefined,
    lost: new AbortController(),
    expiresInRelease: false,
  };
  const abort = new AbortController();
  const hold = (): HeldLock => {
    const { record: previous, lost } = cluster;
    return {
      lost: lost.signal,
      abortRequested: abort.signal,
      ...(previous && { previous }),
      save: async (page) => {
        // The cluster stores JSON, and may reorder the fields.
        cluster.record = JSON.parse(JSON.stringify(Object.fromEntries(Object.entries(page).reverse())));
      },
      check: () => undefined,
      release: async ({ keep }) => {
        if (cluster.expiresInRelease) lost.abort();
        cluster.expiresInRelease = false;
        if (!lost.signal.aborted) cluster.record = keep;
      },
    };
  };
  const lock: Pick<ClusterLock, "acquire"> = {
    acquire: async () => {
      cluster.lost = new AbortController();
      return { ...hold(), abortRequested: new AbortController().signal };
    },
  };
  const clock = { now: () => 0, sleep: async () => undefined };
  const holder = { name: "laptop", identity: "laptop-1" };
  const journal = openJournal(record, {
    held: hold(),
    lock: lock as ClusterLock,
    clock,
    holder,
    isApiDown: async () => false,
    ...abortable,
  });
  return { cluster, abort, journal };
}

describe("openJournal() after the lock was lost", () => {
  it("acquires it again if no other process has held it", async () => {
    const { cluster, journal } = scene();
    await journal.write("m1", { step: "reboot" }, abortable);
    cluster.lost.abort();
    await journal.write("m1", { step: "uncordon" }, abortable);
    expect(cluster.record?.nodes[0]?.attempt).toMatchObject({ step: "uncordon" });
  });

  it("stops and keeps the record if another run has resumed the operation", async () => {
    const { cluster, journal } = scene();
    await journal.write("m1", { step: "drain" }, abortable);
    cluster.lost.abort();
    const left: OperationRecord = { ...record, status: { kind: "failed" }, nodes: [entryAfter("m1", [complete])] };
    cluster.record = left;
    const going = journal.write("m1", { step: "reboot" }, abortable);
    await expect(going.catch(code)).resolves.toBe("lock_held");
    expect(cluster.record).toEqual(left);
  });

  it.each([
    { state: "succeeded", keeps: false, stored: undefined },
    { state: "failed", keeps: true, stored: "failed" },
    { state: "handed-over", keeps: true, stored: "handed-over" },
  ] as const)("stores that the operation has $state", async ({ state, keeps, stored }) => {
    const { cluster, journal } = scene();
    await journal.write("m1", { step: "uncordon" }, abortable);
    cluster.lost.abort();
    await journal.close({ kind: "end", state, at: 0 }, keeps);
    expect(cluster.record?.status.kind).toBe(stored);
  });

  it("stores the end even if the lock expires during the release", async () => {
    const { cluster, journal } = scene();
    await journal.write("m1", { step: "uncordon" }, abortable);
    cluster.expiresInRelease = true;
    await journal.close({ kind: "end", state: "succeeded", at: 0 }, false);
    expect(cluster.record).toBeUndefined();
  });

  it("closes without touching the record of a later operation", async () => {
    const { cluster, journal } = scene();
    await journal.write("m1", { step: "uncordon" }, abortable);
    cluster.lost.abort();
    cluster.record = { ...record, id: "later" };
    await journal.close({ kind: "end", state: "succeeded", at: 0 }, false);
    expect(cluster.record?.id).toBe("later");
  });

  it("remembers an abort", async () => {
    const { cluster, abort, journal } = scene();
    await journal.write("m1", { step: "reboot" }, abortable);
    abort.abort("mona");
    cluster.lost.abort();
    await journal.write("m1", { step: "uncordon" }, abortable);
    expect(journal.abortedBy()).toBe("mona");
  });
});
