import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { Encrypter, generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, test } from "vitest";
import { createAuthority } from "../../../simulators/certificates/authority.ts";
import { openFolder } from "../../../src/adapters/snapshots/folder.ts";
import { createSnapshotSource } from "../../../src/adapters/snapshots/snapshot-source.ts";
import { signer, signerFor } from "../../support/signer.ts";
import { makeSnapshot, withSignatures } from "../../support/snapshot.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const waiting = new AbortController();
const name = "main-20261123T084026Z";
const whole = makeSnapshot(300);
const identity = await generateX25519Identity();
const encrypter = new Encrypter();
encrypter.addRecipient(await identityToRecipient(identity));
const encrypted = await encrypter.encrypt(whole);

async function setUp(files: Record<string, Uint8Array>, key = `# created: today\n${identity}\n`) {
  const folder = await temporaryFolder();
  for (const [file, content] of Object.entries(files)) await writeFile(join(folder, file), content);
  const options = {
    cluster: "main",
    signer,
    destination: openFolder(folder),
    environment: { TALOS_SNAPSHOT_KEY: key },
  };
  return { folder, options, source: createSnapshotSource(options) };
}

test("list() returns this cluster's complete snapshots, newest first", async () => {
  const others = ["main-eu-20270101T000000Z.db", "main-20270101T000000Z.db.part", "main-20279901T000000Z.db", "a.db"];
  const files = ["main-20250101T000000Z.db", `${name}.db.age`, ...others];
  const { source } = await setUp(Object.fromEntries(files.map((file) => [file, whole])));
  expect(await source.list(waiting)).toMatchObject([
    { name, takenAt: "2026-11-23T08:40:26Z", encrypted: true },
    { name: "main-20250101T000000Z", encrypted: false },
  ]);
});

test.each(["latest", name, `${name}.db.age`])("fetch() decrypts %s", async (given) => {
  const { source } = await setUp(
    withSignatures({ [`${name}.db.age`]: encrypted, "main-20250101T000000Z.db": makeSnapshot(1) }),
  );
  const verified = await source.fetch(given, waiting);
  expect(verified).toMatchObject({ name, sha256: whole.subarray(-32).toString("hex") });
  expect(whole.equals(await buffer(verified.chunks(waiting)))).toBe(true);
});

test.each([
  { file: "from-talosctl.snapshot", content: whole },
  { file: "decrypted.db.gz", content: gzipSync(whole) },
  { file: "downloaded.db.gz (1).age", content: await encrypter.encrypt(gzipSync(whole)) },
])("fetch() reads the database in $file", async ({ file, content }) => {
  const { source } = await setUp({ [file]: content });
  expect(whole.equals(await buffer((await source.fetch(file, waiting)).chunks(waiting)))).toBe(true);
});

test("fetch() reads the key from a file", async () => {
  const { options, folder } = await setUp({ [`${name}.db.age`]: encrypted, key: Buffer.from(identity) });
  const source = createSnapshotSource({ ...options, environment: { TALOS_SNAPSHOT_KEY_FILE: join(folder, "key") } });
  expect(await source.fetch(name, waiting)).toMatchObject({ name });
});

test.each([
  { what: "a truncated file", file: "db", content: whole.subarray(0, 1024) },
  { what: "a wrong hash", file: "db", content: whole.with(0, 1) },
  { what: "an encrypted wrong hash", file: "db.age", content: await encrypter.encrypt(whole.with(0, 1)) },
  { what: "truncated encryption", file: "db.age", content: encrypted.subarray(0, 100_000) },
  { what: "truncated compression", file: "db.gz", content: gzipSync(whole).subarray(0, -4) },
  { what: "damaged compression", file: "db.gz.age", content: await encrypter.encrypt(gzipSync(whole).fill(1, 20, 40)) },
  { what: "an empty file", file: "db.age", content: Buffer.of() },
])("fetch() refuses $what", async ({ file, content }) => {
  const { source } = await setUp({ [`${name}.${file}`]: content });
  await expect(source.fetch(name, waiting)).rejects.toMatchObject({ code: "snapshot_invalid" });
});

test.each([
  { what: "no key", key: "" },
  { what: "another key", key: await generateX25519Identity() },
  { what: "an invalid key", key: `${identity}Q` },
])("fetch() reports $what without showing it", async ({ key }) => {
  const { source } = await setUp({ [`${name}.db.age`]: encrypted }, key);
  const message = expect.not.stringContaining("AGE-SECRET");
  await expect(source.fetch(name, waiting)).rejects.toMatchObject({ code: "snapshot_key_invalid", message });
});

test("fetch() accepts a path only with a current folder", async () => {
  const { source, options, folder } = await setUp({ "etcd.db": whole });
  const location = join(folder, "etcd.db");
  await expect(source.fetch(location, waiting)).rejects.toMatchObject({ code: "snapshot_unknown" });
  const local = createSnapshotSource({ ...options, currentFolder: folder });
  expect(await local.fetch("etcd.db", waiting)).toMatchObject({ location });
  await expect(local.fetch(folder, waiting)).rejects.toThrow(`${folder}: it isn't a file`);
});

test("chunks() fails if the snapshot was replaced after it was verified", async () => {
  const { source } = await setUp({ [`${name}.db`]: whole });
  const verified = await source.fetch(name, waiting);
  await writeFile(verified.location, makeSnapshot(300, 8));
  await expect(buffer(verified.chunks(waiting))).rejects.toMatchObject({ code: "snapshot_invalid" });
});

const own = withSignatures({ [`${name}.db.age`]: encrypted }, signerFor(["os:etcd:backup"]));
const later = "main-20800101T000000Z.db.age";

test.each<{ what: string; files: Record<string, Uint8Array> }>([
  { what: "no signature", files: { [later]: encrypted } },
  { what: "a malformed signature", files: { [later]: encrypted, [`${later}.sig`]: Buffer.from("a b.c") } },
  {
    what: "another cluster's signature",
    files: withSignatures({ [later]: encrypted }, signerFor(["os:admin"], createAuthority())),
  },
  { what: "a reader's signature", files: withSignatures({ [later]: encrypted }, signerFor(["os:reader"])) },
  { what: "a date after its signer expires", files: withSignatures({ "main-20990101T000000Z.db": whole }) },
  {
    what: "the signature of an older name",
    files: { [later]: encrypted, [`${later}.sig`]: own[`${name}.db.age.sig`] ?? whole },
  },
  { what: "the same time and no encryption", files: { [`${name}.db`]: whole } },
])("find() skips a file with $what", async ({ files }) => {
  const { source } = await setUp({ ...own, ...files });
  expect(await source.find("latest", waiting)).toMatchObject({ name, signed: true, encrypted: true });
  expect(await source.find(name, waiting)).toMatchObject({ signed: true, encrypted: true });
});

test.each(["find", "fetch"] as const)("%s() refuses other content under a valid signature", async (method) => {
  const { source } = await setUp({ ...own, [`${name}.db.age`]: await encrypter.encrypt(makeSnapshot(300, 8)) });
  await expect(source[method]("latest", waiting)).rejects.toMatchObject({ code: "snapshot_invalid" });
});

test.each(["db.snapshot", `${name}.db`])("fetch() takes the unsigned %s only by its name", async (file) => {
  const { source } = await setUp({ [file]: whole });
  await expect(source.fetch("latest", waiting)).rejects.toMatchObject({ code: "snapshot_unknown" });
  expect(await source.fetch(file, waiting)).toMatchObject({ signed: false });
});
