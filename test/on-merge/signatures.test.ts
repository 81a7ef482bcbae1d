import { describe, expect, it } from "vitest";
import type { MapNode } from "../../src/config/tree/config-node.ts";
import { Secret } from "../../src/config/tree/secret.ts";
import { openSigner, signComment, verifyComment } from "../../src/on-merge/signatures.ts";

function evidenceFor({
  token = "abcdef.0123456789abcdef",
  caKey = "",
  secret = "one",
  address = "10.0.0.1",
  name = "m1",
  isWorker = false,
  image = "installer:v1.13.8",
} = {}) {
  const value = new Secret(secret, ["ak://key"]);
  const root: MapNode = {
    kind: "map",
    entries: new Map([["key", { kind: "scalar", value, text: "", quoted: false }]]),
  };
  const desired = {
    node: { name, role: isWorker ? "worker" : "controlplane", address },
    config: { documents: [{ id: {}, root }] },
    image,
    notes: [],
  } as const;
  const config = Buffer.from(`machine: { token: "${token}", ca: { key: "${caKey}" } }`);
  const live = { hostname: name, version: "v1.13.8", platform: "metal", config, extensions: [], secureBoot: false };
  return [{ name, desired, live }];
}

function signerFor(change?: Parameters<typeof evidenceFor>[0]) {
  return openSigner(evidenceFor(change)) ?? expect.fail("no signer");
}

describe("a signed plan", () => {
  const subject = { cluster: "main", pullRequest: 1, headSha: "a" };
  const shown = { base: "b", writeIds: [] };
  const parts = signComment(["First\npart\n", "Second part\n"], subject, signerFor(), shown);

  it.each([{ secret: "two" }, { address: "10.0.0.2" }, { name: "m2" }, { image: "installer:v1.13.9" }])(
    "doesn't cover %o",
    (change) => {
      expect(signerFor(change).state.desired).not.toBe(signerFor().state.desired);
    },
  );

  it("survives GitHub's changes to white space", () => {
    const stored = parts.map((part) => part.trim().replaceAll("\n", "\r\n"));
    expect(verifyComment(stored, subject, signerFor())).toMatchObject(shown);
  });

  it("is only for its commit", () => {
    expect(verifyComment(parts, { ...subject, headSha: "c" }, signerFor())).toBe("edited");
  });

  it("can't be made with what a worker knows", () => {
    expect(verifyComment(parts, subject, signerFor({ caKey: "a2V5" }))).toBe("edited");
  });

  it("can't be made with a key that a worker reports as its own", () => {
    const worker = { name: "a-worker", caKey: "bWluZQ==" };
    const forged = signComment(["No changes"], subject, signerFor(worker), shown);
    const signer = openSigner([...evidenceFor({ ...worker, isWorker: true }), ...evidenceFor({ caKey: "a2V5" })]);

    expect(signer && verifyComment(forged, subject, signer)).toBe("edited");
  });

  it("needs all of its parts", () => {
    expect(verifyComment(parts.slice(1), subject, signerFor())).toBe("edited");
  });

  it("needs the cluster's token", () => {
    expect(verifyComment(parts, subject, signerFor({ token: "guessed" }))).toBe("edited");
    expect(() => signerFor({ token: "" })).toThrow("no signer");
  });
});
