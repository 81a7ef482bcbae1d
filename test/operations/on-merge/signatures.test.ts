import { describe, expect, it } from "vitest";
import { formatReceipt, listShown, openSigner, readReceipt } from "../../../src/operations/on-merge/signatures.ts";
import type { MapNode } from "../../../src/talos/tree/config-node.ts";
import { Secret } from "../../../src/talos/tree/secret.ts";

function configsFor({
  token = "abcdef.0123456789abcdef",
  caKey = "",
  secret = "one",
  address = "10.0.0.1",
  name = "m1",
  isWorker = false,
  image = "installer:v1.13.8",
  schematicId = "a",
} = {}) {
  const value = new Secret(secret, ["ak://key"]);
  const root: MapNode = {
    kind: "map",
    entries: new Map([["key", { kind: "scalar", value, text: "", quoted: false }]]),
  };
  const emptyRoot: MapNode = { kind: "map", entries: new Map() };
  const desired = {
    node: { name, role: isWorker ? "worker" : "controlplane", address },
    config: {
      documents: [
        { id: {}, root: emptyRoot },
        { id: {}, root },
      ],
    },
    schematic: { id: schematicId, text: "", file: "schematic.yaml" },
    image,
    notes: [],
  } as const;
  const config = Buffer.from(`machine: { token: "${token}", ca: { key: "${caKey}" } }`);
  const live = { hostname: name, version: "v1.13.8", platform: "metal", config, extensions: [], secureBoot: false };
  return [{ name, desired, live }];
}

function signerFor(change?: Parameters<typeof configsFor>[0]) {
  return openSigner(configsFor(change)) ?? expect.fail("no signer");
}

describe("the receipt of a plan", () => {
  const subject = { cluster: "main", pullRequest: 1, headSha: "a" };
  const shown = { at: 1_000, ids: ["c", "d"] };
  const text = `Summary\n${formatReceipt(shown, subject, signerFor())}`;

  it("covers no change to a node whose config on the default branch is unknown", () => {
    expect(listShown(configsFor(), signerFor())).toEqual([]);
  });

  it("survives GitHub's changes to white space", () => {
    expect(readReceipt(`${text}\r\n`, subject, signerFor())).toEqual({ ...shown, matches: true });
  });

  it.each([
    { secret: "two" },
    { address: "10.0.0.2" },
    { name: "m2" },
    { image: "installer:v1.13.9" },
    { schematicId: "b" },
  ])("doesn't cover %o", (change) => {
    expect(readReceipt(text, subject, signerFor(change))?.matches).toBe(false);
  });

  it("doesn't cover another role of a node", () => {
    const hashFor = (isWorker: boolean) =>
      openSigner([...configsFor(), ...configsFor({ name: "m2", isWorker })])?.desiredStateHash;
    expect(hashFor(true)).not.toBe(hashFor(false));
  });

  it.each([{ headSha: "c" }, { pullRequest: 2 }, { cluster: "other" }])("isn't for %o", (change) => {
    expect(readReceipt(text, { ...subject, ...change }, signerFor())?.matches).toBe(false);
  });

  it.each([
    [" 1000 ", " 0 "],
    ["c,d", "c,d,e"],
  ])("doesn't survive an edit from `%s` to `%s`", (from, to) => {
    expect(readReceipt(text.replace(from, to), subject, signerFor())?.matches).toBe(false);
  });

  it("can't be made with what a worker knows", () => {
    expect(readReceipt(text, subject, signerFor({ caKey: "a2V5" }))?.matches).toBe(false);
  });

  it("can't be made with a key that a worker reports as its own", () => {
    const worker = { name: "a-worker", caKey: "bWluZQ==" };
    const signer = openSigner([...configsFor({ ...worker, isWorker: true }), ...configsFor({ caKey: "a2V5" })]);
    const forged = formatReceipt(shown, subject, {
      ...signerFor(worker),
      desiredStateHash: signer?.desiredStateHash ?? "",
    });

    expect(signer && readReceipt(forged, subject, signer)?.matches).toBe(false);
  });

  it("needs the cluster's token", () => {
    expect(readReceipt(text, subject, signerFor({ token: "guessed" }))?.matches).toBe(false);
    expect(() => signerFor({ token: "" })).toThrow("no signer");
  });
});
