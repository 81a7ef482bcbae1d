import { fork } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { createAuthority } from "../../../../simulators/certificates/authority.ts";
import type { LockHolder } from "../../../../src/operations/ports/cluster-lock.ts";
import type { OperationRecord } from "../../../../src/operations/state/operation-record.ts";
import { begin, storedEntryAfter, write } from "../../../support/entry-after.ts";
import { emptyJournal, pausedFor } from "../../../support/journals.ts";
import { ManualClock } from "../../../support/manual-clock.ts";
import { signerFor } from "../../../support/signer.ts";
import { configMap } from "./objects.ts";
import { abortable, applyPatch, mergePatch, type OpenServer, openNamespace, patientLimits } from "./open-namespace.ts";

const octocat: LockHolder = {
  name: "octocat via run 123",
  identity: "run-123-1",
  url: "https://github.com/o/r/runs/1",
};
const laptop: LockHolder = { name: "mona on a laptop", identity: "laptop-4711" };
const journal: OperationRecord = {
  ...{ ...emptyJournal, id: "20261123-084026-upgrade-1f3c", command: "upgrade all", cluster: "main", revision: "abc" },
  ...{ requester: "octocat", startedAt: 1, status: pausedFor("waiting"), digest: "d", digestParts: { config: "c" } },
  nodes: [storedEntryAfter("talos-m01", [begin, write("reboot")])],
};
const cancelled = { ...journal, status: { kind: "cancelled" } };
const lockHeld = { code: "lock_held" };

const lease = { apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata: { name: "talos-chatops" } };
const permit = configMap("talos-chatops-permit");

/** The cluster lock, its journal and its permit. */
export function describeLock(openServer: OpenServer): void {
  describe("ClusterLock.acquire()", () => describeAcquiring(openServer));
  describe("an operation's lock", () => describeHolding(openServer));
  describe("an operation's lock whose holder died", () => describeExpiry(openServer));
  describe("ClusterLock.requestAbort()", () => describeAborts(openServer));
  describe("ClusterLock.lockFor()", () => describePersonalLocks(openServer));
  describe("someone who can write the objects of the lock", () => describeTampering(openServer));
}

async function withLock(openServer: OpenServer) {
  const scene = await openNamespace(openServer);

  /** A separate process. Its time stands still until the test advances its clock. */
  const start = ({ aheadMs = 0, lockNamespace = scene.namespace } = {}) => {
    const clock = new ManualClock(new Date(Date.now() + aheadMs));
    const timers = { elapsedMs: () => clock.now().getTime(), after: clock.after.bind(clock) };
    return { clock, ...scene.connect({ now: () => clock.now(), timers, lockNamespace }).lock };
  };
  const hold = async (holder = octocat) => {
    const { clock, acquire } = start();
    return { ...(await acquire(holder, abortable)), beat: () => clock.advance(10_000) };
  };
  const leave = async (keep: OperationRecord | undefined) => (await hold()).release({ keep });
  return { ...scene, start, hold, leave, state: () => start().read(abortable) };
}

function describeAcquiring(openServer: OpenServer): void {
  test("writes a Lease, and names its holder to others", async () => {
    const { hold, read, state } = await withLock(openServer);
    expect((await hold()).previous).toBeUndefined();

    const { spec } = await read(lease);
    expect(spec).toMatchObject({ holderIdentity: "run-123-1", leaseDurationSeconds: 60, leaseTransitions: 0 });
    expect(spec.renewTime).toBe(spec.acquireTime);
    await expect(hold(laptop)).rejects.toMatchObject({ ...lockHeld, message: expect.stringContaining(octocat.name) });
    expect(await state()).toMatchObject({ kind: "operation", holder: octocat, expired: false });
  });

  test("acquires a released lock with its journal, and counts the transition", async () => {
    const { hold, leave, read, state } = await withLock(openServer);
    await leave(journal);
    expect(await state()).toEqual({ kind: "free", record: journal });

    expect((await hold(laptop)).previous).toEqual(journal);
    expect((await read(lease)).spec).toMatchObject({ holderIdentity: "laptop-4711", leaseTransitions: 1 });
  });

  test("takes over from an earlier step of the same run", async () => {
    const { hold } = await withLock(openServer);
    const [first, second] = [await hold(), await hold()];
    first.beat();
    await expect.poll(() => first.lost.reason).toMatchObject(lockHeld);
    await second.save(journal, abortable);
  });

  test("creates its namespace, but not for a read", async () => {
    const { start, read, namespace } = await withLock(openServer);
    const lockNamespace = `${namespace}-new`;
    const lock = start({ lockNamespace });
    expect(await lock.read(abortable)).toEqual({ kind: "free" });
    expect(await read({ apiVersion: "v1", kind: "Namespace", metadata: { name: lockNamespace } })).toBeUndefined();

    await lock.acquire(octocat, abortable);
    expect(await read({ ...lease, metadata: { ...lease.metadata, namespace: lockNamespace } })).toBeDefined();
  });

  test("says that its namespace is being deleted", async () => {
    const { hold, apply, succeed, namespace } = await withLock(openServer);
    await apply(configMap("stays", {}, { finalizers: ["example.org/hold"] }));
    await succeed("DELETE", `/api/v1/namespaces/${namespace}`);

    // A real server learns of the deletion through a cache.
    const creating = async () => (await hold().catch((error) => error)).message;
    await expect.poll(creating).toMatch(/ 403 .* is being terminated/);
  });

  test("grants the lock to one of many callers that also race to create its namespace", async () => {
    const { start, namespace } = await withLock(openServer);
    const asked = Array.from({ length: 12 }, (_, index) =>
      start({ lockNamespace: `${namespace}-new` }).acquire({ name: "run", identity: `run-${index}` }, abortable),
    );

    const refusals = (await Promise.allSettled(asked)).filter((outcome) => outcome.status === "rejected");
    expect(refusals.map(({ reason }) => reason.code)).toEqual(Array(11).fill("lock_held"));
  });

  test("loses no entry of the journal between two processes that compete for it", async () => {
    const { server, connect, namespace: lockNamespace } = await withLock(openServer);
    const authority = createAuthority();
    const keys = { ...authority.issueClient({ roles: ["os:admin"] }), authorities: authority.certificate };
    const task = { kubeconfig: server.kubeconfig(), lockNamespace, limits: patientLimits, keys, journal, turns: 5 };
    const children = ["a", "b"].map((name) =>
      fork(join(import.meta.dirname, "contend.ts"), [JSON.stringify({ ...task, name })], {
        execArgv: [],
        silent: true,
      }),
    );
    for (const child of children) onTestFinished(() => void child.kill("SIGKILL"));

    const errors = children.map(async ({ stderr }) => (await stderr?.toArray())?.join(""));
    await Promise.all(children.map((child) => once(child, "message")));
    for (const child of children) child.send("begin");
    await Promise.all(children.map((child) => once(child, "exit")));
    expect(
      children.map(({ exitCode }) => exitCode),
      (await Promise.all(errors)).join(""),
    ).toEqual([0, 0]);

    const { previous } = await connect({ signer: signerFor(["os:admin"], authority) }).lock.acquire(laptop, abortable);
    const names = previous?.nodes.map(({ name }) => name).toSorted();
    expect(names?.join("")).toBe("aaaaabbbbb");
    expect(previous?.status.kind).toBe("paused");
  });
}

function describeHolding(openServer: OpenServer): void {
  test("is renewed by a heartbeat", async () => {
    const { hold, read } = await withLock(openServer);
    const held = await hold();
    const { acquireTime } = (await read(lease)).spec;
    held.beat();
    await expect.poll(async () => (await read(lease)).spec.renewTime > acquireTime).toBe(true);
  });

  test.each([
    { title: "another program's", change: { spec: { holderIdentity: "thief" } } },
    {
      title: "another's",
      change: { spec: { holderIdentity: "thief" }, metadata: { annotations: { "talos-chatops/acquisition": "x" } } },
    },
    {
      title: "nobody's",
      change: { spec: { holderIdentity: null }, metadata: { annotations: { "talos-chatops/acquisition": null } } },
    },
  ])("is lost when it is suddenly $title, and is then left alone", async ({ change }) => {
    const { hold, patch, read } = await withLock(openServer);
    const held = await hold();
    const changed = await patch(lease, change);
    held.beat();
    await expect.poll(() => held.lost.reason).toMatchObject(lockHeld);

    await held.release({});
    expect(await read(lease)).toEqual(changed);
  });

  test("is lost when its Lease is deleted", async () => {
    const { hold, succeed, pathOf, read } = await withLock(openServer);
    const held = await hold();
    await succeed("DELETE", pathOf(lease));
    held.beat();
    await expect.poll(() => held.lost.reason).toMatchObject(lockHeld);
    expect(await read(lease)).toBeUndefined();
  });

  test("saves journals in the order of the calls", async () => {
    const { hold, state } = await withLock(openServer);
    const held = await hold();
    const pages = Array.from({ length: 10 }, (_, index) => ({ ...journal, startedAt: index }));
    await Promise.all(pages.map((page) => held.save(page, abortable)));
    expect(await state()).toMatchObject({ record: pages.at(-1) });
  });

  test("saves a journal of nearly its limit beside an abort, and refuses a longer one", async () => {
    const { hold, start, state } = await withLock(openServer);
    const held = await hold();
    // Random data is as long in the Lease as it is in base64.
    const ofKibibytes = (size: number) => ({ ...journal, digest: randomBytes(size * 768).toString("base64") });
    const longest = ofKibibytes(237);
    await held.save(longest, abortable);
    expect(await start().requestAbort(laptop.name, abortable)).toBe(true);

    await expect(held.save(ofKibibytes(241), abortable)).rejects.toMatchObject({ code: "kubernetes_failed" });
    expect(await state()).toMatchObject({ record: { ...longest, status: { kind: "cancelled" } } });
  });

  test("is released only once, and can't save after that", async () => {
    const { hold, state } = await withLock(openServer);
    const held = await hold();
    await held.release({});
    await hold(laptop);

    await held.release({ keep: journal });
    await expect(held.save(journal, abortable)).rejects.toMatchObject(lockHeld);
    expect(await state()).toMatchObject({ kind: "operation", holder: laptop, record: undefined });
  });
}

function describeExpiry(openServer: OpenServer): void {
  async function withDeadHolder() {
    const scene = await withLock(openServer);
    const held = await scene.hold();
    await held.save(journal, abortable);

    const renewTime = new Date(Date.now() - 95_000).toISOString().replace("Z", "000Z");
    return { ...scene, held, age: () => scene.patch(lease, { spec: { renewTime } }) };
  }

  test("expires when its heartbeat is old by the server's clock, not by ours alone", async () => {
    const { start, age, state, hold } = await withDeadHolder();
    await expect(start({ aheadMs: 86_400_000 }).acquire(laptop, abortable)).rejects.toMatchObject(lockHeld);

    await age();
    expect(await state()).toMatchObject({ kind: "operation", expired: true, record: journal });
    expect((await hold(laptop)).previous).toEqual(journal);
  });

  test("expires for a process that saw no change for a minute", async () => {
    const { start } = await withDeadHolder();
    const watcher = start();
    await expect(watcher.acquire(laptop, abortable)).rejects.toMatchObject(lockHeld);
    watcher.clock.advance(60_000);
    expect((await watcher.acquire(laptop, abortable)).previous).toEqual(journal);
  });

  test("can be unlocked, and keeps its journal", async () => {
    const { start, age, state } = await withDeadHolder();
    await expect(start().unlock(abortable)).rejects.toMatchObject(lockHeld);
    await age();
    await start().unlock(abortable);
    expect(await state()).toEqual({ kind: "free", record: journal, unlockedAt: expect.any(Number) });
  });

  test("rejects writes from a holder that wakes up", async () => {
    const { held, age, hold, state } = await withDeadHolder();
    await age();
    const next = await hold(laptop);

    await expect(held.save({ ...journal, status: { kind: "failed" } }, abortable)).rejects.toMatchObject(lockHeld);
    await held.release({});
    await next.save({ ...journal, requester: "mona" }, abortable);
    expect(await state()).toMatchObject({ holder: laptop, record: { requester: "mona" } });
  });

  test("has nobody to abort", async () => {
    const { start, age } = await withDeadHolder();
    await age();
    expect(await start().requestAbort("mona", abortable)).toBe(false);
  });
}

function describeAborts(openServer: OpenServer): void {
  test("is noticed by the next heartbeat, and names the requester", async () => {
    const { hold, start } = await withLock(openServer);
    const held = await hold();
    expect(await start().requestAbort("mona", abortable)).toBe(true);
    expect(held.abortRequested.aborted).toBe(false);

    held.beat();
    await expect.poll(() => held.abortRequested.reason).toBe("mona");
    expect(held.lost.aborted).toBe(false);
  });

  test("is noticed by the next save, whose journal counts as cancelled", async () => {
    const { hold, start, state } = await withLock(openServer);
    const held = await hold();
    await start().requestAbort("mona", abortable);

    await held.save(journal, abortable);
    expect(held.abortRequested.reason).toBe("mona");
    expect(await state()).toMatchObject({ record: cancelled });
  });

  test("still applies when the same holder acquires the lock again, but not to the next operation", async () => {
    const { hold, start } = await withLock(openServer);
    await hold();
    await start().requestAbort("mona", abortable);
    const again = await hold();
    expect(again.abortRequested.reason).toBe("mona");
    await again.release({});

    const next = await hold();
    await next.save(journal, abortable);
    expect(next.abortRequested.aborted).toBe(false);
  });

  test("reports that nothing runs", async () => {
    const lock = (await withLock(openServer)).start();
    expect(await lock.requestAbort("mona", abortable)).toBe(false);
    await lock.lockFor(laptop, undefined, abortable);
    expect(await lock.requestAbort("mona", abortable)).toBe(false);
  });
}

function describePersonalLocks(openServer: OpenServer): void {
  test("locks the cluster with a reason that can be updated", async () => {
    const { start, state } = await withLock(openServer);
    await start().lockFor(laptop, "moving house", abortable);
    expect(await state()).toMatchObject({ kind: "person", holder: laptop, reason: "moving house" });
    await start().lockFor(laptop, undefined, abortable);
    expect(await state()).not.toHaveProperty("reason");

    await expect(start().lockFor(octocat, "mine", abortable)).rejects.toMatchObject(lockHeld);
    await start().unlock(abortable);
    expect(await state()).toEqual({ kind: "free", unlockedAt: expect.any(Number) });
  });

  test("never expires", async () => {
    const lock = (await withLock(openServer)).start();
    await lock.lockFor(laptop, "holidays", abortable);
    await expect(lock.acquire(octocat, abortable)).rejects.toMatchObject(lockHeld);
    lock.clock.advance(3_600_000);
    await expect(lock.acquire(octocat, abortable)).rejects.toMatchObject(lockHeld);
    await expect(lock.acquire(laptop, abortable)).rejects.toMatchObject(lockHeld);
  });

  test("is refused while an operation runs", async () => {
    const { start, hold } = await withLock(openServer);
    await hold();
    await expect(start().lockFor(laptop, undefined, abortable)).rejects.toMatchObject(lockHeld);
    await expect(start().lockFor(octocat, undefined, abortable)).rejects.toMatchObject(lockHeld);
  });
}

function describeTampering(openServer: OpenServer): void {
  type Scene = Awaited<ReturnType<typeof withLock>>;

  /** Copies the Lease and the permit, with its uid. Returns a function that writes them back. */
  async function copyContents({ read, patch, send, collectionOf }: Scene) {
    const annotations = { "talos-chatops/abort": null, ...(await read(lease)).metadata.annotations };
    const { uid } = (await read(permit)).metadata;
    return async () => {
      await patch(lease, { metadata: { annotations } });
      await send("POST", collectionOf(permit), configMap(permit.metadata.name, {}, { uid }));
    };
  }

  /** Copies the checkpoint in the Namespace too. */
  async function copyAll(scene: Scene) {
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: scene.namespace } };
    const { annotations } = (await scene.read(namespace)).metadata;
    const putBack = await copyContents(scene);
    return () => scene.patch(namespace, { metadata: { annotations } }).then(putBack);
  }

  test("can't set an unfinished operation back to before a reset, without the Namespace", async () => {
    const scene = await withLock(openServer);
    const held = await scene.hold();
    await held.save(journal, abortable);
    const putBack = await copyContents(scene);
    await held.save({ ...journal, nodes: [storedEntryAfter("m1", [begin, write("reset")])] }, abortable);
    await putBack();

    expect(await scene.state()).toMatchObject({ record: undefined, hasInvalidJournal: true });
  });

  test("can't make the cluster forget an abort, without the Namespace", async () => {
    const scene = await withLock(openServer);
    await scene.leave(journal);
    const putBack = await copyContents(scene);
    await scene.start().requestAbort("mona", abortable);
    await putBack();

    expect(await scene.state()).toMatchObject({ abortedAt: expect.any(Number) });
  });

  test.each([
    { end: "was aborted", act: ({ start }: Scene) => start().requestAbort("mona", abortable) },
    { end: "has succeeded", act: ({ leave }: Scene) => leave(undefined) },
    { end: "has failed", act: ({ leave }: Scene) => leave({ ...journal, status: { kind: "failed" } }) },
    { end: "was cancelled", act: ({ leave }: Scene) => leave({ ...journal, status: { kind: "cancelled" } }) },
    { end: "was replaced", act: ({ leave }: Scene) => leave({ ...journal, id: "2" }) },
  ])("can't revive an operation that $end", async ({ act }) => {
    const scene = await withLock(openServer);
    await scene.leave(journal);
    const putBack = await copyAll(scene);
    await act(scene);
    await putBack();

    expect(await scene.state()).toMatchObject({ record: cancelled });
    expect((await scene.hold()).previous).toEqual(cancelled);
  });

  test("can't hide an abort from the holder", async () => {
    const scene = await withLock(openServer);
    const held = await scene.hold();
    await held.save(journal, abortable);
    const putBack = await copyAll(scene);
    await scene.start().requestAbort("mona", abortable);
    await putBack();

    await held.save(journal, abortable);
    expect(held.abortRequested.aborted).toBe(true);
  });

  test("can't give a new permit the uid of a revoked one", async () => {
    const { leave, read, start, send, pathOf, apply, state } = await withLock(openServer);
    await leave(journal);
    const { uid } = (await read(permit)).metadata;
    const forged = configMap(permit.metadata.name, {}, { uid });
    await start().requestAbort("mona", abortable);

    const path = `${pathOf(permit)}?fieldManager=mallory`;
    const forge = async () => [
      await send("PUT", path, forged),
      await send("PATCH", path, forged, applyPatch),
      await send("PATCH", path, forged, mergePatch),
    ];
    expect(await forge()).toMatchObject([{ code: 404 }, { code: 409 }, { code: 404 }]);
    await apply(permit);
    expect(await forge()).toMatchObject([{ code: 409 }, { code: 409 }, { code: 422 }]);
    expect(await state()).toMatchObject({ record: cancelled });
  });

  test("can't keep a permit with a finalizer", async () => {
    const { leave, patch, start, state, hold } = await withLock(openServer);
    await leave(journal);
    await patch(permit, { metadata: { finalizers: ["example.org/hold"] } });
    await start().requestAbort("mona", abortable);
    await patch(permit, { metadata: { deletionTimestamp: null } });

    expect(await state()).toMatchObject({ record: cancelled });
    await expect(hold()).rejects.toMatchObject({
      code: "kubernetes_failed",
      message: expect.stringMatching(`ConfigMap \\S+/${permit.metadata.name}`),
    });
  });
}
