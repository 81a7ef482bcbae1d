import { describe, expect, test } from "vitest";
import { keyOf } from "../../../../src/adapters/kubernetes/audit/history-entry.ts";
import type { HistoryEntry } from "../../../../src/operations/state/history.ts";
import { configMap } from "./objects.ts";
import { abortable, type OpenServer, openNamespace } from "./open-namespace.ts";

const history = configMap("talos-chatops-history");
const labels = { "app.kubernetes.io/managed-by": "talos-chatops" };
const firstStart = Date.now();

const entryAt = (second: number, change: Partial<HistoryEntry> = {}): HistoryEntry => ({
  id: "20261123-084026-upgrade-1f3c",
  command: `upgrade talos-w${second}`,
  revision: "0123abc",
  isResumed: false,
  requester: "alice",
  approvedBy: ["bob"],
  startedAt: firstStart + second * 1000,
  state: "running",
  changes: [{ nodes: [`talos-w${second}`], summary: "v1.13.8 → v1.13.9, reboots", state: "running" }],
  ...change,
});

const count = (length: number) => Array.from({ length }, (_, index) => index);

/** The history and the Events. */
export function describeAudit(openServer: OpenServer): void {
  describe("AuditTrail's history", () => {
    describeEntries(openServer);
    describeBadKeys(openServer);
  });

  test("AuditTrail.postEvent() creates an Event for the Node in the namespace default", async () => {
    const { audit, namespace: node, succeed } = await openNamespace(openServer);
    const event = { type: "Warning", reason: "TalosChangeFailed", message: "It didn't come back" } as const;
    await audit.postEvent({ ...event, node, at: Date.now() }, abortable);

    const { items } = await succeed("GET", "/api/v1/namespaces/default/events");
    const involvedObject = expect.objectContaining({ kind: "Node", name: node });
    expect(items).toContainEqual(expect.objectContaining({ ...event, involvedObject }));
  });
}

async function withHistory(openServer: OpenServer) {
  const scene = await openNamespace(openServer);
  return {
    ...scene,
    save: (entry: HistoryEntry) => scene.audit.saveEntry(entry, abortable),
    list: () => scene.audit.readHistory(abortable),
  };
}

function describeEntries(openServer: OpenServer): void {
  test("is empty at first, and neither reading nor removing creates it", async () => {
    const { audit, list, read } = await withHistory(openServer);
    await audit.removeEntry(entryAt(0), abortable);

    expect(await list()).toEqual([]);
    expect(await read(history)).toBeUndefined();
  });

  test("adds, replaces and removes entries, and lists the newest first", async () => {
    const { audit, save, list, read } = await withHistory(openServer);
    const ended = entryAt(0, { state: "failed", reason: "It didn't come back" });
    for (const entry of [entryAt(0), entryAt(2), entryAt(1), ended]) await save(entry);
    await audit.removeEntry(entryAt(1), abortable);

    expect(await list()).toEqual([entryAt(2), ended]);
    expect((await read(history)).metadata.labels).toEqual(labels);
  });

  test("writes nothing into an owner's ConfigMap that has its name", async () => {
    const { audit, apply, save, read } = await withHistory(openServer);
    const before = await apply(configMap(history.metadata.name, { notes: "mine" }));
    const message = expect.stringContaining(`ConfigMap ${before.metadata.namespace}/${history.metadata.name}`);
    const refusal = { code: "kubernetes_failed", message };

    await expect(save(entryAt(0))).rejects.toMatchObject(refusal);
    await expect(audit.removeEntry(entryAt(0), abortable)).rejects.toMatchObject(refusal);
    expect(await read(history)).toEqual(before);
  });

  test("loses no entry if several processes write at once, before the namespace exists", async () => {
    const { connect, namespace } = await withHistory(openServer);
    const open = () => connect({ lockNamespace: `${namespace}-new` }).audit;
    const entries = count(5).map((second) => entryAt(second));

    await Promise.all(entries.map((entry) => open().saveEntry(entry, abortable)));
    expect(await open().readHistory(abortable)).toEqual(entries.toReversed());
  });

  test("keeps the newest 200 entries", async () => {
    const { apply, save, list } = await withHistory(openServer);
    const entries = count(202).map((second) => entryAt(second));
    const old = entries.slice(0, 199).map((entry) => [keyOf(entry), JSON.stringify(entry)]);
    await apply(configMap(history.metadata.name, Object.fromEntries(old), { labels }));
    for (const entry of entries.slice(199)) await save(entry);

    expect(await list()).toEqual(entries.slice(2).toReversed());
  });

  test("drops old entries before Kubernetes refuses the size", async () => {
    const { save, list } = await withHistory(openServer);
    // Each arrow has three bytes.
    for (const second of count(20)) await save(entryAt(second, { reason: "→".repeat(20_000) }));

    expect(await list()).toHaveLength(8);
  });

  test("saves an oversized entry without its nodes, and keeps the others", async () => {
    const { save, list } = await withHistory(openServer);
    const nodes = count(50_000).map((index) => `talos-w${index}`);
    await save(entryAt(0));
    await save(entryAt(1, { changes: [{ nodes, summary: "reboots", state: "done" }] }));

    expect(await list()).toEqual([entryAt(1, { changes: [] }), entryAt(0)]);
  });
}

function describeBadKeys(openServer: OpenServer): void {
  const later = entryAt(9);
  const withFields = (fields: object) => ({ data: { [keyOf(later)]: JSON.stringify({ ...later, ...fields }) } });

  test.for<[string, object]>([
    ["an oversized key", { data: { z: "x".repeat(1_040_000) } }],
    ["an oversized binary key", { binaryData: { z: btoa("x".repeat(1_040_000)) } }],
    ["an oversized entry", withFields({ reason: "x".repeat(523_900) })],
    ["many keys", { data: Object.fromEntries(count(300).map((index) => [`z${index}`, "{}"])) }],
    ["text", { data: { [keyOf(later)]: "{ not JSON" } }],
    ["an entry under another key", { data: { z: JSON.stringify(later) } }],
    ["an unknown state", withFields({ state: "constructor" })],
    ["an impossible time", withFields({ startedAt: 1e99 })],
    ["an entry without its changes", withFields({ changes: null })],
  ])("loses no entry for %s, and removes that", async ([, written]) => {
    const { save, list, read, patch } = await withHistory(openServer);
    await save(entryAt(0));
    await patch(history, written);
    expect(await list()).toEqual([entryAt(0)]);

    await save(entryAt(1));
    const { data, binaryData } = await read(history);
    expect(await list()).toEqual([entryAt(1), entryAt(0)]);
    expect(Object.keys({ ...data, ...binaryData })).toHaveLength(2);
  });
}
