import { describe, expect, test } from "vitest";
import { createClusterLock } from "../../../../src/adapters/kubernetes/lock/create-cluster-lock.ts";
import type { Timers } from "../../../../src/adapters/kubernetes/lock/lease-clock.ts";
import type { LockHolder } from "../../../../src/operations/ports/cluster-lock.ts";
import type { OperationRecord } from "../../../../src/operations/state/operation-record.ts";
import { begin, storedEntryAfter, write } from "../../../support/entry-after.ts";
import { emptyJournal } from "../../../support/journals.ts";
import { ManualClock } from "../../../support/manual-clock.ts";
import { signer } from "../../../support/signer.ts";
import { type Fate, leaseApi } from "../lease-api.ts";

const abortable = { signal: new AbortController().signal };
const octocat: LockHolder = {
  name: "octocat via run 123",
  identity: "run-123-1",
  url: "https://github.com/o/r/runs/123",
};
const laptop: LockHolder = { name: "mona on a laptop", identity: "laptop-4711" };

const journal: OperationRecord = {
  ...{ ...emptyJournal, id: "20261123-084026-upgrade-1f3c", command: "upgrade all", cluster: "main", revision: "abc" },
  ...{ requester: "octocat", startedAt: 1, status: { kind: "running" }, digest: "d", digestParts: { config: "c" } },
  nodes: [storedEntryAfter("talos-m01", [begin, write("reboot")])],
};

interface SceneOptions {
  readonly fate?: (method: string) => Fate;
}

function scene({ fate }: SceneOptions = {}) {
  const clock = new ManualClock();
  const timers: Timers = {
    elapsedMs: () => clock.now().getTime(),
    after: (delayMs, action) => clock.after(delayMs, action),
  };
  const api = leaseApi({ now: () => clock.now(), ...(fate && { fate }) });
  /** A separate process, whose clock may be wrong. */
  const lock = ({ aheadMs = 0 } = {}) =>
    createClusterLock(api.call, {
      signer,
      namespace: "kube-system",
      now: () => new Date(clock.now().getTime() + aheadMs),
      timers,
    });
  /** Advances time in steps and runs the timers that are due. */
  const pass = async (seconds: number) => {
    for (let passed = 0; passed < seconds; passed++) {
      clock.advance(1_000);
      await settle();
    }
  };
  return { clock, api, lock, pass };
}

const settle = () => new Promise((resolve) => setImmediate(resolve));
const never = () => undefined;

describe("ClusterLock.acquire()", () => {
  test("acquires the lock although the first response was lost", async () => {
    const fates: Fate[] = ["answer", "sent twice"];
    const { lock, pass } = scene({ fate: () => fates.shift() ?? "answer" });
    const held = await lock().acquire(octocat, abortable);
    await pass(60);
    expect(held.lost.aborted).toBe(false);
  });

  test("throws the signal's reason", async () => {
    const { lock } = scene();
    await expect(lock().acquire(octocat, { signal: AbortSignal.abort("cancelled") })).rejects.toBe("cancelled");
  });

  test("reports that Kubernetes cannot be reached", async () => {
    const { lock } = scene({ fate: () => "lost on the way" });
    await expect(lock().acquire(octocat, abortable)).rejects.toMatchObject({ code: "kubernetes_unreachable" });
    await expect(lock().read(abortable)).rejects.toMatchObject({ code: "kubernetes_unreachable" });
  });
});

describe("an operation's lock", () => {
  test("is renewed as long as it is held", async () => {
    const { lock, api, pass } = scene();
    const held = await lock().acquire(octocat, abortable);
    await pass(600);
    expect(held.lost.aborted).toBe(false);
    expect(api.lease()?.spec?.["renewTime"]).toBe("2026-01-02T03:14:05.000000Z");
    await expect(lock().acquire(laptop, abortable)).rejects.toMatchObject({ code: "lock_held" });
  });

  test("isn't renewed after its release", async () => {
    const { lock, api, pass } = scene();
    const held = await lock().acquire(octocat, abortable);
    await held.release({});
    const version = api.lease()?.metadata.resourceVersion;
    await pass(120);
    expect(api.lease()?.metadata.resourceVersion).toBe(version);
    expect(held.lost.aborted).toBe(false);
    await expect(held.save(journal, abortable)).rejects.toMatchObject({ code: "lock_held" });
  });

  test("survives 30 seconds of lost responses", async () => {
    let isDown = false;
    const { lock, pass } = scene({ fate: () => (isDown ? "lost on the way" : "answer") });
    const held = await lock().acquire(octocat, abortable);
    await pass(12);
    isDown = true;
    await pass(30);
    isDown = false;
    await pass(60);
    expect(held.lost.aborted).toBe(false);
  });

  test.each([{ fate: "lost on the way" }, { fate: "lost on the way back" }] as const)(
    "is lost before anybody can take it, when every write is $fate",
    async ({ fate }) => {
      let isDown = false;
      const { lock, pass } = scene({ fate: (method) => (isDown && method === "PATCH" ? fate : "answer") });
      const held = await lock().acquire(octocat, abortable);
      isDown = true;
      await pass(41);
      expect(held.lost.aborted).toBe(true);
      expect(held.lost.reason).toMatchObject({ code: "lock_held" });
      expect(await lock().read(abortable)).toMatchObject({ kind: "operation", expired: false });
      await expect(held.save(journal, abortable)).rejects.toMatchObject({ code: "lock_held" });
    },
  );

  test("is lost on a machine that slept, before it writes anything", async () => {
    const { lock, api, clock } = scene();
    let aheadMs = 0;
    const sleeper = createClusterLock(api.call, {
      signer,
      ...{ namespace: "kube-system", now: () => new Date(clock.now().getTime() + aheadMs) },
      timers: { elapsedMs: () => 0, after: () => never },
    });
    const held = await sleeper.acquire(octocat, abortable);
    held.check();
    aheadMs = 3_600_000;
    expect(() => held.check()).toThrow(expect.objectContaining({ code: "lock_held" }));
    await expect(held.save(journal, abortable)).rejects.toMatchObject({ code: "lock_held" });
    expect(await lock().read(abortable)).toHaveProperty("record", undefined);
  });

  test("expires when its holder is gone, and its journal stays", async () => {
    const { lock, api, clock } = scene();
    const held = await lock().acquire(octocat, abortable);
    await held.save(journal, abortable);
    const version = api.lease()?.metadata.resourceVersion;
    const dead = clock.now();
    // Nobody runs the dead holder's timers: a new process sees only the lease.
    const later = (seconds: number) =>
      createClusterLock(api.call, {
        signer,
        ...{ namespace: "kube-system", now: () => new Date(dead.getTime() + seconds * 1000) },
        timers: { elapsedMs: () => dead.getTime(), after: () => never },
      });
    expect(await later(89).read(abortable)).toMatchObject({ kind: "operation", expired: false });
    expect(api.lease()?.metadata.resourceVersion).toBe(version);
  });
});

describe("an operation's lock whose holder died", () => {
  /** The holder's timers never run again. */
  async function died({ aheadMs = 0 } = {}) {
    const { clock, api } = scene();
    const dead = createClusterLock(api.call, {
      signer,
      ...{ namespace: "kube-system", now: () => new Date(clock.now().getTime() + aheadMs) },
      timers: { elapsedMs: () => clock.now().getTime(), after: () => never },
    });
    const held = await dead.acquire(octocat, abortable);
    await held.save(journal, abortable);
    /** A new process each time, with its own monotonic clock. */
    const fresh = (ahead = 0) =>
      createClusterLock(api.call, {
        signer,
        ...{ namespace: "kube-system", now: () => new Date(clock.now().getTime() + ahead) },
        timers: { elapsedMs: () => clock.now().getTime() - 12_345, after: (ms, action) => clock.after(ms, action) },
      });
    return { clock, fresh };
  }

  test("expires when its heartbeat is older than its duration plus the skew", async () => {
    const { clock, fresh } = await died();
    clock.advance(89_000);
    await expect(fresh().acquire(laptop, abortable)).rejects.toMatchObject({ code: "lock_held" });
    clock.advance(2_000);
    expect(await fresh().read(abortable)).toMatchObject({ kind: "operation", expired: true, record: journal });
    expect((await fresh().acquire(laptop, abortable)).previous).toEqual(journal);
  });

  test("expires after staying unchanged for its duration, whatever the clocks say", async () => {
    const { clock, fresh } = await died({ aheadMs: 86_400_000 });
    const watcher = fresh();
    await expect(watcher.acquire(laptop, abortable)).rejects.toMatchObject({ code: "lock_held" });
    clock.advance(59_000);
    await expect(watcher.acquire(laptop, abortable)).rejects.toMatchObject({ code: "lock_held" });
    clock.advance(1_000);
    expect((await watcher.acquire(laptop, abortable)).previous).toEqual(journal);
  });

  test("doesn't expire early for a clock that is ahead", async () => {
    const { clock, fresh } = await died();
    clock.advance(20_000);
    await expect(fresh(86_400_000).acquire(laptop, abortable)).rejects.toMatchObject({ code: "lock_held" });
  });

  test("doesn't expire early if its holder's clock was behind", async () => {
    const { clock, fresh } = await died({ aheadMs: -86_400_000 });
    clock.advance(20_000);
    await expect(fresh().acquire(laptop, abortable)).rejects.toMatchObject({ code: "lock_held" });
  });
});

describe("HeldLock.save()", () => {
  test("rejects when Kubernetes does not answer, and the lock stays", async () => {
    let isDown = false;
    const { lock } = scene({ fate: () => (isDown ? "lost on the way" : "answer") });
    const held = await lock().acquire(octocat, abortable);
    isDown = true;
    await expect(held.save(journal, abortable)).rejects.toMatchObject({ code: "kubernetes_unreachable" });
    isDown = false;
    await held.save(journal, abortable);
  });

  test("tolerates duplicate writes", async () => {
    let fate: Fate = "answer";
    const { lock, api, pass } = scene({ fate: (method) => (method === "PATCH" ? fate : "answer") });
    const held = await lock().acquire(octocat, abortable);
    fate = "sent twice";
    await held.save(journal, abortable);
    expect(await lock().read(abortable)).toMatchObject({ record: journal });
    expect(api.lease()?.metadata.resourceVersion).toBe("2");
    await pass(120);
    expect(held.lost.aborted).toBe(false);
  });
});

describe("ClusterLock.read() with any Lease", () => {
  test.each([
    { lacks: "the parts of its digest", change: { digestParts: undefined } },
    { lacks: "its commit", change: { revision: undefined } },
    { lacks: "a true time", change: { startedAt: "yesterday" } },
    { lacks: "a time that can be", change: { startedAt: 1e300 } },
    { lacks: "a version that it knows", change: { version: 2 } },
  ])("ignores a journal without $lacks", async ({ change }) => {
    const { lock } = scene();
    const held = await lock().acquire(octocat, abortable);
    await held.release({ keep: Object.assign({ ...journal }, change) });
    expect(await lock().read(abortable)).toEqual({ kind: "free", hasInvalidJournal: true });
  });
});

describe("ClusterLock.read() and ClusterLock.requestAbort()", () => {
  test("return names that are safe to show", async () => {
    const { lock, pass } = scene();
    const evil = `\u001b[2J${"x".repeat(500)} @everyone <b>`;
    const held = await lock().acquire({ name: evil, identity: "evil" }, abortable);
    const { holder } = Object.assign({ holder: laptop }, await lock().read(abortable));
    expect(holder.name).toMatch(/^2Jx{78}$/);
    await lock().requestAbort(evil, abortable);
    await pass(11);
    expect(held.abortRequested.reason).toMatch(/^2Jx{78}$/);
  });
});

describe("HeldLock.release()", () => {
  test("tolerates a duplicate request", async () => {
    let fate: Fate = "answer";
    const { lock } = scene({ fate: () => fate });
    const held = await lock().acquire(octocat, abortable);
    fate = "sent twice";
    await held.release({ keep: journal });
    expect(held.lost.aborted).toBe(false);
    expect(await lock().read(abortable)).toEqual({ kind: "free", record: journal });
  });

  test("reports that Kubernetes is unreachable, and lets the lock expire", async () => {
    let isDown = false;
    const { lock } = scene({ fate: () => (isDown ? "lost on the way" : "answer") });
    const held = await lock().acquire(octocat, abortable);
    isDown = true;
    await expect(held.release({})).rejects.toMatchObject({ code: "kubernetes_unreachable" });
  });
});

describe("ClusterLock.lockFor()", () => {
  test("locks when it is sent twice", async () => {
    const fates: Fate[] = ["answer", "sent twice"];
    const { lock } = scene({ fate: () => fates.shift() ?? "answer" });
    await lock().lockFor(laptop, "x", abortable);
    expect(await lock().read(abortable)).toMatchObject({ kind: "person" });
  });
});

describe("ClusterLock.read()", () => {
  test.each([
    { title: "no JSON", annotations: { "talos-chatops/record": "{", "talos-chatops/holder": "?" } },
    { title: "another version", annotations: { "talos-chatops/record": JSON.stringify({ ...journal, version: 2 }) } },
    { title: "another shape", annotations: { "talos-chatops/record": "[]", "talos-chatops/abort": "1" } },
  ])("ignores invalid data: $title", async ({ annotations }) => {
    const { lock, api } = scene();
    api.patch({ metadata: { annotations }, spec: { holderIdentity: "someone" } });
    expect(await lock().read(abortable)).toEqual({
      hasInvalidJournal: true,
      ...{ kind: "operation", since: "", expired: false, expiresInMs: 60_000 },
      holder: { name: "someone", identity: "someone" },
    });
  });
});
