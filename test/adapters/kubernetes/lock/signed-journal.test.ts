import { describe, expect, test } from "vitest";
import { createAuthority } from "../../../../simulators/certificates/authority.ts";
import { realClock } from "../../../../src/adapters/clock/real-clock.ts";
import type { CallApi } from "../../../../src/adapters/kubernetes/connection/call-api.ts";
import { createClusterLock } from "../../../../src/adapters/kubernetes/lock/create-cluster-lock.ts";
import { abortOperation } from "../../../../src/operations/engine/watch-lock.ts";
import type { OperationRecord } from "../../../../src/operations/state/operation-record.ts";
import { emptyCarryover } from "../../../../src/operations/state/operation-record.ts";
import { maxUnpackedBytes, packJournal } from "../../../../src/shared/pack-journal.ts";
import { entryAfter, write } from "../../../support/entry-after.ts";
import { emptyJournal, pausedFor } from "../../../support/journals.ts";
import { signerFor } from "../../../support/signer.ts";
import { leaseApi } from "../lease-api.ts";

const abortable = { signal: new AbortController().signal };
const holder = { name: "octocat", identity: "run-1" };
const timers = { elapsedMs: () => 0, after: () => () => undefined };
const ignored = { kind: "free", hasInvalidJournal: true };
const paused: OperationRecord = {
  ...{
    ...emptyJournal,
    id: "1",
    command: "sync",
    cluster: "main",
    revision: "abc",
    requester: "octocat",
    startedAt: 1,
  },
  ...{ status: pausedFor("waiting"), digest: "d", digestParts: {}, nodes: [entryAfter("m1")] },
};

const long = { ...paused, digest: "x".repeat(300_000) };

function scene() {
  const now = () => new Date(1_000_000);
  const api = leaseApi({ now });
  /** Each process has its own talosconfig. */
  const lock = (signer = signerFor(), call = api.call) =>
    createClusterLock(call, { namespace: "lock", signer, now, timers });
  const leave = async (keep: OperationRecord | undefined, signer = signerFor()) => {
    await (await lock(signer).acquire(holder, abortable)).release(keep ? { keep } : {});
    return { ...api.lease()?.metadata.annotations };
  };
  const annotate = (annotations: object) => api.patch({ metadata: { annotations } });
  return { api, lock, leave, annotate, read: () => lock().read(abortable) };
}

describe("the journal", () => {
  test("is accepted by another admin of the cluster", async () => {
    const { leave, read } = scene();
    await leave(paused);
    expect(await read()).toEqual({ kind: "free", record: paused });
  });

  test("keeps the fields that a newer version has added, at every depth", async () => {
    const { leave, read } = scene();
    const added = { fieldOfLaterVersion: 1 };
    const effects = { names: [], knownCauses: [], ...added };
    const probeTargets = { keys: [], at: 1, ...added };
    const before = { system: "v1.13.8", symptoms: [], passedChecks: true, effects, probeTargets, ...added };
    const requester = { login: "alice", id: 1, ...added };
    const first = { cordon: "none", ...added } as const;
    const entry = entryAfter("m1", [
      { kind: "begin", before },
      { ...write("reboot"), first },
    ]);
    const record: OperationRecord = {
      ...paused,
      ...added,
      nodes: [{ ...entry, phase: { ...entry.phase, ...added }, ...added }],
      rounds: [{ kind: "config", nodes: ["m1"], ...added }],
      carryover: {
        ...emptyCarryover,
        inconclusiveAttempts: [{ node: "m1", at: 1, ...added }],
        runningHook: { namespace: "jobs", name: "before", ...added },
      },
      approval: { kind: "command", at: 1, requester, approvedBy: [], approvalSettings: "", ...added },
    };

    await leave(record);

    expect(await read()).toEqual({ kind: "free", record });
  });

  test.each([
    { approval: { kind: "review", at: 1, requester: { login: "alice", id: 1 }, approvedBy: ["bob"], rules: "" } },
    { rounds: [{ kind: "talos", version: "v1.11.0", nodes: ["m1"] }] },
    { revision: "fork" },
    { command: "upgrade m1" },
    { nodes: [] },
    { status: { kind: "handed-over", at: 0 } },
    { cluster: "other" },
    { fieldOfLaterVersion: 1 },
  ])("is ignored after the edit %j, and doesn't block the lock", async (edit) => {
    const { leave, annotate, read, lock } = scene();
    await leave(paused);
    annotate({ "talos-chatops/record": JSON.stringify({ ...paused, ...edit }) });
    expect(await read()).toEqual(ignored);
    expect((await lock().acquire(holder, abortable)).previous).toBeUndefined();
  });

  test.each([
    { who: "a certificate without a role, as workers have", signer: signerFor([]) },
    { who: "a lesser role", signer: signerFor(["os:operator", "os:etcd:backup"]) },
    { who: "an admin of another CA", signer: signerFor(["os:admin"], createAuthority()) },
  ])("is ignored if it is signed by $who", async ({ signer }) => {
    const { leave, read } = scene();
    await leave(paused, signer);
    expect(await read()).toEqual(ignored);
  });

  test("is ignored if an expired certificate backdates it, and adds a fresh approval", async () => {
    const { leave, read } = scene();
    const at = Date.parse("2091-01-01");
    const requester = { login: "alice", id: 1 };

    await leave({ ...paused, approval: { kind: "review", at, requester, approvedBy: ["bob"], approvalSettings: "" } });
    expect(await read()).toEqual(ignored);
  });

  test("is missed if it is deleted after a failure, until the next operation", async () => {
    const { leave, annotate, read } = scene();
    await leave({ ...paused, status: { kind: "failed" } });
    annotate({ "talos-chatops/record": null });
    expect(await read()).toEqual(ignored);

    await leave(undefined);
    expect(await read()).toEqual({ kind: "free" });
  });

  test("is compressed if it is long, and is ignored after an edit", async () => {
    const { leave, annotate, read } = scene();
    const stored = JSON.parse((await leave(long))["talos-chatops/record"] ?? "");
    expect(stored.brotli.length).toBeLessThan(1000);
    expect(await read()).toEqual({ kind: "free", record: long });

    const brotli = packJournal(JSON.stringify({ ...long, revision: "fork" }));
    annotate({ "talos-chatops/record": JSON.stringify({ ...stored, brotli }) });
    expect(await read()).toEqual(ignored);
  });

  test("is ignored if it is compressed, and is signed for an earlier time than its approval", async () => {
    const { leave, annotate, read } = scene();
    const position = JSON.parse((await leave(long))["talos-chatops/signature"] ?? "");
    const forge = (at: number) => {
      const approval = {
        kind: "review",
        at,
        requester: { login: "alice", id: 1 },
        approvedBy: [],
        approvalSettings: "",
      };
      const text = JSON.stringify({ brotli: packJournal(JSON.stringify({ ...long, approval })) });
      const fields = [1, position.writeId, position.previousWriteId, position.permit, text];
      const signature = signerFor().sign({ purpose: "journal", at: 1, fields });
      annotate({ "talos-chatops/record": text, "talos-chatops/signature": JSON.stringify({ ...position, signature }) });
      return read();
    };

    expect(await forge(1)).toHaveProperty("record.approval.at", 1);
    expect(await forge(Date.parse("2091-01-01"))).toEqual(ignored);
  });

  test("is ignored if it unpacks to more than any journal", async () => {
    const { leave, read } = scene();
    await leave({ ...paused, digest: "x".repeat(maxUnpackedBytes) });
    expect(await read()).toEqual(ignored);
  });

  test.each([
    { end: "failed", later: { ...paused, status: { kind: "failed" } } as const },
    { end: "succeeded", later: undefined },
  ])("can't be put back after its operation has $end", async ({ later }) => {
    const { leave, annotate, read } = scene();
    const copy = await leave(paused);
    await leave(later);
    annotate(copy);
    expect(await read()).toEqual(ignored);
  });

  test.each(["writeId", "previousWriteId"])("can't be replayed with the current ID as its %s", async (field) => {
    const { leave, annotate, read } = scene();
    const key = "talos-chatops/signature";
    const copy = await leave(paused);
    const { writeId } = JSON.parse((await leave({ ...paused, revision: "later" }))[key] ?? "");

    annotate({ ...copy, [key]: JSON.stringify({ ...JSON.parse(copy[key] ?? ""), [field]: writeId }) });
    expect(await read()).toEqual(ignored);
  });

  test("can't be copied to a cluster with the same name and CA", async () => {
    const { annotate, read } = scene();
    annotate(await scene().leave(paused));
    expect(await read()).toEqual(ignored);
  });

  test("survives a process that dies before it moves the checkpoint", async () => {
    const { api, lock, read } = scene();
    const dying: CallApi = async (request, options) => {
      if (api.lease()?.metadata.annotations?.["talos-chatops/record"]) throw new Error("killed");
      return api.call(request, options);
    };
    const held = await lock(signerFor(), dying).acquire(holder, abortable);
    await expect(held.save(paused, abortable)).rejects.toThrow();
    expect(await read()).toMatchObject({ record: paused });
  });
});

describe("an abort", () => {
  test("cancels a journal that was hidden from it, but no later one", async () => {
    const { api, leave, annotate, read, lock } = scene();
    const copy = await leave(paused);
    api.remove();
    const aborting = abortOperation(lock(), "mona", { ...abortable, clock: realClock, say: () => undefined });
    await expect(aborting).rejects.toMatchObject({ code: "nothing_to_continue" });
    annotate(copy);
    expect(await read()).toMatchObject({ record: { status: { kind: "cancelled" } }, abortedAt: 1_000_000 });

    await leave(paused);
    expect(await read()).toMatchObject({ record: paused });
  });

  test("isn't backdated by a slow clock", async () => {
    const { api, read } = scene();
    const options = { namespace: "lock", signer: signerFor(), now: () => new Date(0), timers };
    await createClusterLock(api.call, options).requestAbort("mona", abortable);
    expect(await read()).toMatchObject({ abortedAt: 1_000_000 });
  });

  test("reaches the holder after it was removed from the Lease", async () => {
    const { annotate, lock } = scene();
    const held = await lock().acquire(holder, abortable);
    await lock().requestAbort("mona", abortable);
    annotate({ "talos-chatops/abort": null });
    await held.save(paused, abortable);
    expect(held.abortRequested.reason).toBe("mona");
  });
});

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])("a resumed operation survives a kill after %i requests", async (count) => {
  const { api, leave, lock, read } = scene();
  await leave(paused);
  let left = count;
  const dying: CallApi = (request, options) =>
    left-- > 0 ? api.call(request, options) : Promise.reject(new Error("killed"));

  const resuming = lock(signerFor(), dying).acquire(holder, abortable);
  await expect(resuming.then((held) => held.release({ keep: paused }))).rejects.toThrow();
  expect(await read()).toMatchObject({ record: paused });
});

test("the lock is acquired although its permit is revoked between two requests", async () => {
  const { api, leave, lock } = scene();
  await leave(paused);
  const racing: CallApi = async (request, options) => {
    const response = await api.call(request, options);
    if (response.status === 409) await lock().requestAbort("mona", abortable);
    return response;
  };

  const { previous } = await lock(signerFor(), racing).acquire(holder, abortable);
  expect(previous).toEqual({ ...paused, status: { kind: "cancelled" } });
});

test("a forged lock expires within ten minutes", async () => {
  const { api, read } = scene();
  api.patch({ spec: { holderIdentity: "mallory", leaseDurationSeconds: 2 ** 30 } });
  expect(await read()).toMatchObject({ expiresInMs: 600_000 });
});

describe("the state of merges", () => {
  const handled = {
    push: { id: 7, sha: "abc", by: { login: "mona", id: 1 }, at: 5 },
    status: { kind: "waiting-for-workers", workers: ["gpu"] },
  } as const;
  const applied = {
    hashKeyId: "k",
    nodes: { "10.0.0.1": { field: { gitValue: "a", lastAppliedValues: ["b"] } } },
    failures: [],
    trials: [],
  };
  const soak = { desiredStateHash: "abc", since: 1_000 };
  const empty = {};

  test("is changed field by field, and read by another admin", async () => {
    const { lock } = scene();
    await lock().saveMerges({ applied, handled }, abortable);
    await lock().saveMerges({ soak }, abortable);
    expect(await lock().readMerges(abortable)).toEqual({ applied, handled, soak });

    await lock().saveMerges({ soak: null }, abortable);
    expect(await lock().readMerges(abortable)).toEqual({ applied, handled });
  });

  test("isn't stored if it couldn't be read again", async () => {
    const huge = { ...applied, hashKeyId: "k".repeat(17 * 1024 * 1024) };
    await expect(scene().lock().saveMerges({ applied: huge }, abortable)).rejects.toThrow("too many fields");
  });

  test("is ignored unless an admin has signed it", async () => {
    const { lock } = scene();
    await lock(signerFor(["os:operator"])).saveMerges({ applied, handled, soak }, abortable);
    expect(await lock().readMerges(abortable)).toEqual(empty);
  });

  test("loses a soak whose start was moved back", async () => {
    const { api, lock } = scene();
    await lock().saveMerges({ soak }, abortable);
    const path = "/api/v1/namespaces/lock";
    const body = JSON.parse((await api.call({ path }, abortable)).text.replace(":1000}", ":1}"));
    await api.call({ method: "PATCH", path, body }, abortable);

    expect(await lock().readMerges(abortable)).toEqual(empty);
  });
});

describe("the bad changes", () => {
  const changes = [{ operation: "one", failedOn: "m3", nodes: [{ name: "m1", nodeStateHash: "abc" }, { name: "m2" }] }];

  test("outlive an operation, show under a person's lock, and can be removed", async () => {
    const { lock } = scene();
    const holder = { name: "mona", identity: "laptop" };
    await lock().saveBadChanges(changes, abortable);
    await (await lock().acquire(holder, abortable)).release({});
    await lock().lockFor(holder, undefined, abortable);
    expect((await lock().read(abortable)).badChanges).toEqual(changes);

    await lock().saveBadChanges([], abortable);
    expect((await lock().read(abortable)).badChanges).toBeUndefined();
  });

  test("are ignored unless an admin has signed them", async () => {
    const { lock } = scene();
    await lock(signerFor(["os:operator"])).saveBadChanges(changes, abortable);
    expect((await lock().read(abortable)).badChanges).toBeUndefined();
  });
});

test("a bad change keeps the fields that a newer version has added", async () => {
  const { lock, leave, read } = scene();
  const added = { fieldOfLaterVersion: 1 };
  const badChanges = [{ operation: "1", failedOn: "m2", nodes: [{ name: "m1", ...added }], ...added }];
  await leave(undefined);

  await lock().saveBadChanges(badChanges, abortable);

  expect(await read()).toMatchObject({ badChanges });
});
