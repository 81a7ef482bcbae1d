import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type BucketOptions, startBucket } from "../../../simulators/services/start-bucket.ts";
import { openBucket } from "../../../src/adapters/snapshots/bucket.ts";
import { StoreFullError } from "../../../src/shared/errors.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const abortable = { signal: new AbortController().signal };

async function open(options: BucketOptions) {
  const server = await startBucket(options);
  onTestFinished(() => server.close());
  const bucket = openBucket({ url: `${server.url}/backups` }, { S3_ACCESS_KEY_ID: "a", S3_SECRET_ACCESS_KEY: "b" });
  const folder = await temporaryFolder({ "a.db": "snapshot", "a.db.sig": "signature" });
  return { server, bucket, upload: async (name: string) => bucket.upload?.(join(folder, name), abortable) };
}

test("openBucket() recognizes Garage's quota as a full store", async () => {
  const { upload } = await open({ maxBytes: 1 });
  await expect(upload("a.db")).rejects.toBeInstanceOf(StoreFullError);
});

test("openBucket() names the setting and the value for a wrong region", async () => {
  const { bucket } = await open({ region: "garage" });
  await expect(bucket.list(abortable)).rejects.toMatchObject({
    hint: "Set `snapshots.s3.region` in the settings to `garage`.",
  });
});

test.for([
  { versions: "kept", hidden: [] },
  { versions: "locked", hidden: ["a.db", "a.db.sig"] },
] as const)("openBucket() leaves $hidden after deleting files whose versions are $versions", async (expected) => {
  const { server, bucket, upload } = await open({ versions: expected.versions });
  await upload("a.db");
  await upload("a.db.sig");

  for (const file of await bucket.list(abortable)) await file.remove(abortable);

  expect(await bucket.list(abortable)).toEqual([]);
  expect([...server.hidden.keys()]).toEqual(expected.hidden);
});
