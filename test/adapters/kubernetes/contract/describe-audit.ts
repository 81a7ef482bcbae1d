import { describe, expect, test } from "vitest";
import { createAuthority } from "../../../../simulators/certificates/authority.ts";
import type { HistoryEntry } from "../../../../src/operations/state/history.ts";
import { signerFor } from "../../../support/signer.ts";
import { configMap } from "./objects.ts";
import { abortable, type OpenServer, openScene } from "./open-scene.ts";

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
    describeForgeries(openServer);
  });

  test("AuditTrail.postEvent() creates an Event for the Node in the namespace default", async () => {
    const { audit, namespace: node, succeed } = await openScene(openServer);
    const event = { type: "Warning", reason: "TalosChangeFailed", message: "It didn't come back" } as const;
    await audit.postEvent({ ...event, node, at: Date.now() }, abortable);

    const { items } = await succeed("GET", "/api/v1/namespaces/default/events");
    const involvedObject = expect.objectContaining({ kind: "Node", name: node });
    expect(items).toContainEqual(expect.objectContaining({ ...event, involvedObject }));
  });
}

async function withHistory(openServer: OpenServer) {
  const scene = await openScene(openServer);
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

    expect(await list()).toEqual({ entries: [], unverified: 0 });
    expect(await read(history)).toBeUndefined();
  });

  test("adds, replaces and removes entries, and lists the newest first", async () => {
    const { audit, save, list, read } = await withHistory(openServer);
    const ended = entryAt(0, { state: "failed", reason: "It didn't come back" });
    for (const entry of [entryAt(0), entryAt(2), entryAt(1), ended]) await save(entry);
    await audit.removeEntry(entryAt(1), abortable);

    expect(await list()).toEqual({ entries: [entryAt(2), ended], unverified: 0 });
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
    expect((await open().readHistory(abortable)).entries).toEqual(entries.toReversed());
  });

  test("keeps the newest 200 entries", async () => {
    const { apply, save, list, read } = await withHistory(openServer);
    const oldKeys = count(199).map((index) => `20200101T000000.${100 + index}Z-1f3c`);
    await apply(configMap(history.metadata.name, Object.fromEntries(oldKeys.map((key) => [key, "{}"])), { labels }));
    for (const second of count(3)) await save(entryAt(second));

    expect(await list()).toEqual({ entries: [entryAt(2), entryAt(1), entryAt(0)], unverified: 197 });
    expect(Object.keys((await read(history)).data).toSorted()[0]).toBe(oldKeys[2]);
  });

  test("drops old entries before Kubernetes refuses the size", async () => {
    const { save, list } = await withHistory(openServer);
    // Each arrow has three bytes.
    const entries = count(6).map((second) => entryAt(second, { reason: "→".repeat(70_000) }));
    for (const entry of entries) await save(entry);

    expect((await list()).entries.map(({ command }) => command)).toEqual(["upgrade talos-w5", "upgrade talos-w4"]);
  });
}

function describeForgeries(openServer: OpenServer): void {
  test.for<[string, (key: string, text: string) => object]>([
    ["changed", (key, text) => ({ [key]: text.replace("alice", "carol") })],
    ["moved to another key", (key, text) => ({ [key]: null, [`${key}0`]: text })],
    ["replaced by text", (key) => ({ [key]: "{ not JSON" })],
    ["left without its content", (key, text) => ({ [key]: JSON.stringify({ ...JSON.parse(text), entry: undefined }) })],
  ])("counts an entry that was %s, and doesn't show it", async ([, forge]) => {
    const { save, list, read, patch } = await withHistory(openServer);
    await save(entryAt(0));
    const [[key, text] = ["", ""]] = Object.entries<string>((await read(history)).data);
    await save(entryAt(1));

    await patch(history, { data: forge(key, text) });
    expect(await list()).toEqual({ entries: [entryAt(1)], unverified: 1 });
  });

  test("shows the entry of another admin, but not that of another cluster's admin", async () => {
    const { connect, list } = await withHistory(openServer);
    await connect({ signer: signerFor() }).audit.saveEntry(entryAt(0), abortable);
    await connect({ signer: signerFor(["os:admin"], createAuthority()) }).audit.saveEntry(entryAt(1), abortable);

    expect(await list()).toEqual({ entries: [entryAt(0)], unverified: 1 });
  });
}
