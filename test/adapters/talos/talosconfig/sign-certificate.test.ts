import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { describe, expect, test } from "vitest";
import { createAuthority } from "../../../../simulators/certificates/authority.ts";
import { buildCertificate } from "../../../../simulators/certificates/certificate.ts";
import { signJournal, verifyJournal } from "../../../../src/adapters/kubernetes/lock/signed-journal.ts";
import { signMergeState, verifyMergeState } from "../../../../src/adapters/kubernetes/lock/signed-state.ts";
import { checkSignatures, signSnapshot } from "../../../../src/adapters/snapshots/snapshot-signature.ts";
import { createSigner } from "../../../../src/adapters/talos/talosconfig/create-signer.ts";
import { readAuthority } from "../../../../src/adapters/talos/talosconfig/read-authority.ts";
import { rolesOf } from "../../../../src/adapters/talos/talosconfig/read-credential.ts";
import { signCertificate } from "../../../../src/adapters/talos/talosconfig/sign-certificate.ts";
import type { OperationRecord } from "../../../../src/operations/state/operation-record.ts";
import { emptyJournal, pausedFor } from "../../../support/journals.ts";

const now = new Date("2026-06-01T12:00:00Z");
const issuer = createAuthority({ notBefore: new Date("2020-01-01"), notAfter: new Date("2060-01-01") });
const values = { crt: btoa(issuer.certificate), key: btoa(issuer.talosKey) };
const authority = readAuthority(values, { node: "m1", now });

describe("signCertificate()", () => {
  test("signs the roles, from five minutes ago", () => {
    const signed = signCertificate(authority, { roles: ["os:reader", "os:etcd:backup"], hours: 24, now });
    const certificate = new X509Certificate(signed.certificate);

    expect(certificate.verify(authority.certificate.publicKey)).toBe(true);
    expect(rolesOf(certificate).toSorted()).toEqual(["os:etcd:backup", "os:reader"]);
    expect([certificate.validFromDate, signed.expires]).toEqual([
      new Date("2026-06-01T11:55:00Z"),
      new Date("2026-06-02T12:00:00Z"),
    ]);
  });

  test("ends with the CA at the latest", () => {
    const { expires } = signCertificate(authority, { roles: ["os:admin"], hours: 8760, now: new Date("2059-12-01") });
    expect(expires).toEqual(new Date("2060-01-01"));
  });
});

test.each([
  { caKeys: generateKeyPairSync("ec", { namedCurve: "P-384" }), clientType: "ed25519" },
  { caKeys: generateKeyPairSync("ml-dsa-65"), clientType: "ml-dsa-65" },
  { caKeys: generateKeyPairSync("ml-dsa-87"), clientType: "ml-dsa-87" },
])("a CA of Talos 1.15 issues a $clientType key that can sign a snapshot", async ({ caKeys, clientType }) => {
  const subject = { organizations: ["talos"] };
  const validity = { notBefore: now, notAfter: new Date("2060-01-01") };
  const own = { subject, issuer: subject, publicKey: caKeys.publicKey, signer: caKeys, alternativeNames: [] };
  const authorities = new X509Certificate(buildCertificate({ ...own, ...validity, role: "authority" })).toString();
  const key = caKeys.privateKey.export({ type: "pkcs8", format: "pem" }).toString();
  const ca = readAuthority({ crt: btoa(authorities), key: btoa(key) }, { node: "m1", now });
  const issue = () => ({ ...signCertificate(ca, { roles: ["os:admin"], hours: 24, now }), authorities });
  const [client, other] = [issue(), issue()];

  const name = "main-20260601T120000Z.db";
  const signature = signSnapshot(
    { name, bytes: 1, hash: "abc" },
    createSigner(() => client),
  );
  const read = async function* () {
    yield Buffer.from(signature);
  };
  const file = { name, bytes: 1, location: name, read, remove: async () => undefined };
  const checked = await checkSignatures(
    file,
    [file],
    createSigner(() => other),
    { signal: new AbortController().signal },
  );

  expect(new X509Certificate(client.certificate).publicKey.asymmetricKeyType).toBe(clientType);
  expect(checked.signedHash).toBe("abc");
  // talosctl can't read an ML-DSA key that has more than its seed.
  expect(client.key.length).toBeLessThan(200);
});

test.each([
  { reason: "machine.ca.crt isn't a certificate", change: { crt: undefined } },
  { reason: "machine.ca.key isn't an Ed25519, ECDSA, RSA or ML-DSA key", change: { key: btoa("a secret") } },
  { reason: "machine.ca.key doesn't belong to machine.ca.crt", change: { key: btoa(createAuthority().talosKey) } },
  { reason: "machine.ca.crt expired on 2060-01-01", at: new Date("2060-01-02") },
])("readAuthority() refuses if $reason", ({ reason, change, at = now }) => {
  const message = `Cannot sign with the Talos CA of m1: ${reason}`;
  expect(() => readAuthority({ ...values, ...change }, { node: "m1", now: at })).toThrow(
    expect.objectContaining({ code: "credential_invalid", message }),
  );
});

describe("what an expired certificate has signed is accepted after the renewal", () => {
  const signerOf = (client: { certificate: string; key: string }) =>
    createSigner(() => ({ ...client, authorities: issuer.certificate }));
  const validity = { notBefore: new Date("2021-01-01"), notAfter: new Date("2022-01-01") };
  const expired = signerOf(issuer.issueClient({ roles: ["os:admin"], ...validity }));
  const renewed = signerOf(signCertificate(authority, { roles: ["os:admin"], hours: 8760, now }));
  const signedAt = Date.parse("2021-12-30");

  test("a journal, which the new certificate can also continue", () => {
    const record: OperationRecord = {
      ...{ ...emptyJournal, id: "1", command: "sync", cluster: "main", revision: "abc", requester: "ann" },
      ...{ startedAt: signedAt, status: pausedFor("waiting"), digest: "d", digestParts: {}, nodes: [] },
    };
    const position = { writeId: "2", previousWriteId: "1", permit: "p" };
    const verified = [expired, renewed].map((signer) =>
      verifyJournal(signJournal(record, position, signer), { writeId: "2" }, renewed),
    );
    expect(verified).toMatchObject([{ record }, { record }]);
  });

  test("the handled merges", () => {
    const handled = {
      status: { kind: "open" } as const,
      push: { id: 7, sha: "abc", by: { login: "mona", id: 1 }, at: signedAt },
    };
    const checkpoint = { handled: signMergeState({ handled }, signedAt, expired).handled };
    expect(verifyMergeState(checkpoint, renewed)).toMatchObject({ handled });
  });

  test.each([
    { name: "main-20211230T031500Z.db", signedHash: "abc" },
    { name: "main-20220102T031500Z.db", signedHash: undefined },
  ])("a snapshot, unless it is younger than the expiry: $name", async ({ name, signedHash }) => {
    const signature = signSnapshot({ name, bytes: 1, hash: "abc" }, expired);
    const read = async function* () {
      yield Buffer.from(signature);
    };
    const file = { name, bytes: 1, location: name, read, remove: async () => undefined };
    const checked = await checkSignatures(file, [file], renewed, { signal: new AbortController().signal });
    expect(checked.signedHash).toBe(signedHash);
  });
});
