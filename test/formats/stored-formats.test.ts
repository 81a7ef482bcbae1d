import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { realClock } from "../../src/adapters/clock/real-clock.ts";
import { markedKey } from "../../src/adapters/github/own-comments.ts";
import { createHistoryStore } from "../../src/adapters/kubernetes/audit/history-store.ts";
import type { CallApi } from "../../src/adapters/kubernetes/connection/call-api.ts";
import { createClusterLock } from "../../src/adapters/kubernetes/lock/create-cluster-lock.ts";
import { readLease } from "../../src/adapters/kubernetes/lock/lease.ts";
import { readCordonMark } from "../../src/adapters/kubernetes/reading/read-node.ts";
import { openFolder } from "../../src/adapters/snapshots/folder.ts";
import { createSnapshotSource } from "../../src/adapters/snapshots/snapshot-source.ts";
import { createSigner } from "../../src/adapters/talos/talosconfig/create-signer.ts";
import { sha256 } from "../../src/diff/digest-plan.ts";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { abortOperation } from "../../src/operations/engine/watch-lock.ts";
import { readReceipt } from "../../src/operations/on-merge/signatures.ts";
import { operate, prepareOperation } from "../../src/operations/operate.ts";
import { readStatusLines } from "../../src/report/dashboard/status-line.ts";
import { inspectCluster } from "../../src/report/inspect/inspect-cluster.ts";
import { readHistory } from "../../src/report/inspect/read-history.ts";
import { managedBy } from "../../src/shared/managed-by.ts";
import { takesCommands } from "../../src/shared/own-issue.ts";
import { leaseApi } from "../adapters/kubernetes/lease-api.ts";
import { signer as admin, signerFor } from "../support/signer.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { operateScene, portsOf } from "../support/world/operate-scene.ts";
import { listStoredFields } from "./list-fields.ts";
import { readSample, records, stored } from "./samples.ts";

const { signal } = new AbortController();
const abortable = { signal };
const now = () => new Date(records.journal.startedAt);
const sampleSigner = createSigner(() => ({ authorities: stored.authority, certificate: stored.authority, key: "" }));
const newerError = { code: "format_newer", message: expect.stringContaining("format version 2") };
const snapshotName = "main-20261123T084026Z.db";

async function openLock(lease: object, namespace: object, signer = admin) {
  const api = leaseApi({ now });
  api.patch(lease);
  await api.call({ method: "PATCH", path: "/api/v1/namespaces/lock", body: namespace }, abortable);

  const writes: string[] = [];
  const call: CallApi = (request, options) => {
    if (request.method) writes.push(request.path);
    return api.call(request, options);
  };
  const timers = { elapsedMs: () => 0, after: () => () => undefined };
  return { api, writes, lock: createClusterLock(call, { namespace: "lock", signer, now, timers }) };
}

async function openHistory(data: object) {
  const { call } = leaseApi({ now });
  const body = { metadata: { name: "talos-chatops-history", labels: managedBy }, data };
  await call({ method: "POST", path: "/configmaps", body }, abortable);
  const readData = async () =>
    JSON.parse((await call({ path: "/configmaps/talos-chatops-history" }, abortable)).text).data;
  return { ...createHistoryStore(call, "lock"), readData };
}

async function openSnapshots(signature: string, signer = admin) {
  const folder = await temporaryFolder();
  await writeFile(join(folder, snapshotName), "etcd");
  await writeFile(join(folder, `${snapshotName}.sig`), signature);
  return createSnapshotSource({ cluster: "main", signer, destination: openFolder(folder), environment: {} });
}

test("the stored fields are frozen", () => {
  const rule =
    "A new or changed stored field needs a decision record (see decision 17). Then update test/formats/fields.txt";
  expect(listStoredFields(), rule).toEqual(readSample("fields.txt").trim().split("\n"));
});

// test/journeys/install-record.test.ts reads the sample of the install record from a simulated node.
describe("the samples of version 1 are readable", () => {
  test("the Lease and the checkpoint", async () => {
    const { api, lock } = await openLock(stored.lease, stored.namespace, sampleSigner);
    const { journal: record, holder, badChanges } = records;
    expect(await lock.read(abortable)).toMatchObject({ record, holder, badChanges, abortedAt: expect.any(Number) });
    expect(await lock.readMerges(abortable)).toEqual(records.merges);
    expect(readLease(stored.lease).abortedBy).toBe("mona");

    api.patch(annotated({ "talos-chatops/person": stored.person }));
    expect(await lock.read(abortable)).toMatchObject({ kind: "person", reason: "new disks" });
  });

  test("the history", async () => {
    expect(await (await openHistory(stored.history)).readHistory(abortable)).toEqual([records.history]);
  });

  test("a cordon mark", () => {
    expect(readCordonMark(stored.cordon)).toEqual(records.cordon);
  });

  test("a snapshot signature", async () => {
    const source = await openSnapshots(stored.snapshotSignature, sampleSigner);
    expect(await source.find("latest", abortable)).toMatchObject({ signed: true });
  });

  test("a plan receipt, unless its version is changed", () => {
    const subject = { cluster: "main", pullRequest: 12, headSha: "abc" };
    const read = (text: string) =>
      readReceipt(text, subject, { desiredStateHash: "d", sign: (...fields) => sha256(JSON.stringify(fields)) });
    expect(read(stored.receipt)).toEqual({ ...records.receipt, matches: true });
    expect(read(stored.receipt.replace("v1", "v2"))).toBeUndefined();
  });

  test("the markers on GitHub", () => {
    expect(markedKey("<!-- talos-chatops plan%20main 1 -->")).toBe("plan main");
    expect(takesCommands({ body: "<!-- talos-chatops issue main -->", user: { type: "Bot" } })).toBe(true);
    expect(readStatusLines("✋ Failed <!-- status reported -->")).toEqual([{ status: "reported", text: "Failed" }]);
  });
});

test("reading the lock doesn't verify the merge records if their version is supported", async () => {
  const verify = vi.fn(sampleSigner.verify);
  const { lock } = await openLock(stored.lease, stored.namespace, { ...sampleSigner, verify });
  await lock.read(abortable);
  expect(verify.mock.calls.map(([{ purpose }]) => purpose)).toEqual(["journal", "bad-changes"]);
});

const annotated = (annotations: object) => ({ metadata: { annotations } });

/** Stores one record that claims to have version 2. */
function withNewer(name: string, { signer = admin, signedVersion = 2, currentWrite = "b" } = {}) {
  const text = "an unknown encoding";
  const envelope = { formatVersion: 2, signedAt: 1 };
  if (name !== "journal") {
    const signature = signer.sign({
      purpose: name === "bad-changes" ? name : "merges",
      at: 1,
      fields: [signedVersion, text],
    });
    return openLock({}, annotated({ [`talos-chatops/${name}`]: JSON.stringify({ ...envelope, text, signature }) }));
  }

  const signature = signer.sign({ purpose: name, at: 1, fields: [signedVersion, "b", "a", "p", text] });
  const json = JSON.stringify({ ...envelope, writeId: "b", previousWriteId: "a", permit: "p", signature });
  return openLock(
    annotated({ "talos-chatops/record": text, "talos-chatops/signature": json }),
    annotated({ "talos-chatops/journal-write-id": currentWrite }),
  );
}

describe.each(["journal", "last-applied", "handled-merges", "soak", "bad-changes"])("a newer %s", (name) => {
  test("stops every write", async () => {
    const { lock, writes } = await withNewer(name);
    await expect(lock.acquire(records.holder, abortable)).rejects.toMatchObject(newerError);
    await expect(lock.lockFor(records.holder, undefined, abortable)).rejects.toMatchObject(newerError);
    await expect(lock.saveMerges(records.merges, abortable)).rejects.toMatchObject(newerError);
    await expect(lock.saveBadChanges([], abortable)).rejects.toMatchObject(newerError);
    expect(writes).toEqual([]);
  });

  test("blocks nothing unless an admin has signed its version", async () => {
    for (const forgery of [{ signer: signerFor(["os:operator"]) }, { signedVersion: 1 }]) {
      const { lock } = await withNewer(name, forgery);
      expect((await lock.acquire(records.holder, abortable)).previous).toBeUndefined();
    }
  });
});

describe("with a newer journal", () => {
  async function openCluster() {
    const { api, lock, writes } = await withNewer("journal");
    const scene = await operateScene({});
    const base = portsOf(scene.world, scene.world.process("laptop"), {});
    return { api, scene, writes, ports: { ...base, access: { ...base.access, lock }, write: { ...base.write, lock } } };
  }

  test.each(["reboot m1", "reboot m1 --without-lock", "bootstrap"])("`%s` changes nothing", async (line) => {
    const { scene, ports, writes } = await openCluster();
    await expect(operate(scene.request(line), ports, undefined, { signal, stop: signal })).rejects.toMatchObject(
      newerError,
    );
    expect([...writes, ...scene.world.log]).toEqual([]);
  });

  test("an operation doesn't queue for the lock", async () => {
    const { api, scene, ports } = await openCluster();
    api.patch({ spec: stored.lease.spec });
    const start = ports.clock.now();
    await expect(operate(scene.request("reboot m1"), ports, undefined, { signal, stop: signal })).rejects.toMatchObject(
      newerError,
    );
    expect(ports.clock.now()).toBe(start);
  });

  test("health, the history and the plan of a snapshot still work", async () => {
    const { scene, ports } = await openCluster();
    const spec = scene.request("etcd snapshot");
    const request = { ...spec, selectors: ["all"], runsChecks: false };
    const access = { ...ports.access, audit: await openHistory(stored.history) };
    const reading = { openAccess: async () => access, redactor: createRedactor(), now: 0 };

    expect((await inspectCluster(request, reading, abortable)).findings.map(({ code }) => code)).toContain(
      "records_newer",
    );
    expect((await readHistory(request, reading, abortable)).operations).toHaveLength(1);
    await expect(prepareOperation(spec, ports, abortable)).resolves.toBeDefined();
  });

  test("`abort` reaches the running operation", async () => {
    const { api, lock } = await withNewer("journal");
    api.patch({ spec: stored.lease.spec });
    expect(await abortOperation(lock, "bob", { clock: realClock, signal, say: () => undefined })).toContain("Upgrade");
    expect(api.lease()?.metadata.annotations?.["talos-chatops/abort"]).toContain("bob");
  });

  test("a replayed copy blocks nothing", async () => {
    const { lock } = await withNewer("journal", { currentWrite: "c" });
    expect(await lock.read(abortable)).toEqual({ kind: "free", hasInvalidJournal: true });
  });
});

test("a newer history entry is skipped and kept", async () => {
  const data = { "20261124T000000.000Z-aaaa": '{"formatVersion":2}' };
  const history = await openHistory(data);
  await history.saveEntry(records.history, abortable);
  expect(await history.readHistory(abortable)).toEqual([records.history]);
  expect(await history.readData()).toEqual({ ...data, ...stored.history });
});

test.each(["latest", snapshotName])("a newer snapshot signature stops the restore of %s", async (name) => {
  const hash = sha256("etcd");
  const signature = admin.sign({
    purpose: "snapshot",
    at: Date.parse("2026-11-23T08:40:26Z"),
    fields: [2, snapshotName, 4, hash],
  });
  const source = await openSnapshots(`${hash} ${signature} 4 2`);
  await expect(source.find(name, abortable)).rejects.toMatchObject(newerError);
  expect(await source.list(abortable)).toHaveLength(1);
});
