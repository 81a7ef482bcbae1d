/** Snapshots, their signatures and their retention in a bucket of a real MinIO. */
import { randomBytes, randomUUID } from "node:crypto";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pMap from "p-map";
import { S3mini } from "s3mini";
import { beforeAll, expect, test } from "vitest";
import { atEnd } from "../support/at-end.ts";
import { makeSnapshot } from "../support/snapshot.ts";
import { accessKeyId, environment, nameOf, openByDay, secretAccessKey } from "../support/snapshots-by-day.ts";
import { findFreePorts, runServer } from "./support/run-server.ts";

const [port] = await findFreePorts("127.0.0.1", 1);
const address = `127.0.0.1:${port}`;
const fileOf = (day: number) => `${nameOf(day)}.db.gz.age`;
const filesOf = (...days: number[]) => days.flatMap((day) => [fileOf(day), `${fileOf(day)}.sig`]);
// The client's type allows only the headers of Amazon, but it sends any.
const invalidEncoding: Record<string, string> = { "content-encoding": "gzip" };

beforeAll(async () => {
  const HOME = await mkdtemp(join(tmpdir(), "talos-chatops-"));
  atEnd(() => rm(HOME, { recursive: true, force: true }));

  const login = { MINIO_ROOT_USER: accessKeyId, MINIO_ROOT_PASSWORD: secretAccessKey };
  const variables = { HOME, MINIO_BROWSER: "off", MINIO_UPDATE: "off", ...login };
  const minio = runServer("minio", { address }, { args: ["server", join(HOME, "data")], environment: variables });
  atEnd(minio.kill);

  const isReady = () =>
    fetch(`http://${address}/minio/health/cluster`).then(
      ({ ok }) => ok,
      () => false,
    );
  await minio.until("it was ready", isReady);
});

/** Creates a bucket with a snapshot for each day, which has as many pages as the day's number. */
async function bucketWith(...days: number[]) {
  const url = `http://${address}/${randomUUID()}`;
  const s3 = new S3mini({ endpoint: url, region: "us-east-1", accessKeyId, secretAccessKey });
  await s3.createBucket();

  const { save } = await openByDay({ s3: { url } });
  for (const day of days) await save(day, makeSnapshot(day));
  return { url, s3, keys: async () => (await s3.listObjects())?.map(({ Key }) => Key) };
}

test("keep() uploads a snapshot in several parts, and fetch() reads it back", async () => {
  const { url } = await bucketWith();
  const { save, days, readLatest, root } = await openByDay({ s3: { url, prefix: "talos/etcd" } });
  const inTwoParts = makeSnapshot(17_000, randomBytes(65_536));
  expect(await days()).toEqual([]);

  expect(await save(20, inTwoParts)).toMatchObject({ location: `${url}/talos/etcd/${fileOf(20)}` });

  expect(inTwoParts.equals(await readLatest())).toBe(true);
  expect(await readdir(root)).toEqual([]);
  expect(await (await openByDay({ s3: { url } })).days()).toEqual([]);
});

test("keep() deletes expired snapshots with their signatures, and neither counts nor deletes foreign files", async () => {
  const { url, s3, keys } = await bucketWith(11, 12, 13);
  const foreign = [fileOf(10), fileOf(19), "notes.txt"];
  for (const key of foreign) await s3.putObject(key, "foreign");
  const { save } = await openByDay({ s3: { url }, keep: { last: 2 } });

  expect(await save(20)).toMatchObject({ deleted: 2 });

  expect(await keys()).toEqual([...filesOf(13, 20), ...foreign].toSorted());
});

test("list() finds the snapshots behind the first page of 1,000 objects", async () => {
  const { url, s3 } = await bucketWith(18, 19);
  await pMap(Array(1000).keys(), (index) => s3.putObject(`log-${index}`, ""), { concurrency: 8 });

  expect(await (await openByDay({ s3: { url } })).days()).toEqual([19, 18]);
});

test.for([
  { what: "is missing", spoil: (s3: S3mini, key: string) => s3.deleteObject(key) },
  { what: "is empty", spoil: (s3: S3mini, key: string) => s3.putObject(key, "") },
  {
    what: "belongs to another snapshot",
    spoil: async (s3: S3mini, key: string) => s3.putObject(key, (await s3.getObject(`${fileOf(18)}.sig`)) ?? ""),
  },
  {
    what: "can't be decoded",
    spoil: (s3: S3mini, key: string) => s3.putObject(key, "no gzip", "text/plain", undefined, invalidEncoding),
  },
])("a snapshot whose signature $what is neither restored nor deleted", async ({ spoil }) => {
  const { url, s3, keys } = await bucketWith(17, 18, 19);
  await spoil(s3, `${fileOf(19)}.sig`);
  const { readLatest, save } = await openByDay({ s3: { url }, keep: { last: 2 } });

  expect(await readLatest()).toEqual(makeSnapshot(18));

  expect(await save(20)).toMatchObject({ deleted: 1 });
  expect(await keys()).toEqual(expect.arrayContaining([...filesOf(18, 20), fileOf(19)]));
});

test("fetch() refuses a snapshot that was replaced after it was signed", async () => {
  const { url, s3 } = await bucketWith(19);
  const other = await bucketWith();
  // Encrypted again, the same database is another file of the same size.
  await (await openByDay({ s3: { url: other.url } })).save(19, makeSnapshot(19));
  await s3.putObject(fileOf(19), Buffer.from((await other.s3.getObjectArrayBuffer(fileOf(19))) ?? new ArrayBuffer()));

  await expect((await openByDay({ s3: { url } })).readLatest()).rejects.toMatchObject({ code: "snapshot_invalid" });
});

test("list() doesn't take a missing bucket for an empty one", async () => {
  const { days } = await openByDay({ s3: { url: `http://${address}/typo` } });

  await expect(days()).rejects.toMatchObject({ code: "snapshot_store_failed" });
});

test.for([
  { wrong: { S3_SECRET_ACCESS_KEY: "wrong" }, reason: "403 SignatureDoesNotMatch" },
  { wrong: { S3_ACCESS_KEY_ID: "wrong" }, reason: "403 InvalidAccessKeyId" },
])("keep() reports $reason", async ({ wrong, reason }) => {
  const { url } = await bucketWith();
  const { save } = await openByDay({ s3: { url } }, { environment: { ...environment, ...wrong } });

  await expect(save(20)).rejects.toThrow(reason);
});
