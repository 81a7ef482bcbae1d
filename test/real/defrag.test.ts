import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { defragmented } from "../support/operator-fixtures.ts";
import { startCluster } from "../support/start-cluster.ts";
import { openDefrag, sizesOf } from "./support/open-defrag.ts";
import { attachMembers } from "./support/real-members.ts";

const mebibyte = 2 ** 20;

test("three real members that are out of space shrink, keep their data, and accept writes again", async () => {
  const cluster = await startCluster();
  const { names, call, leader } = await attachMembers(cluster, { quotaBytes: 16 * mebibyte });
  const [first = ""] = names;
  const put = (key: string, bytes: number) =>
    call(first, "kv/put", { key: btoa(key), value: randomBytes(bytes).toString("base64") });
  const everything = { key: btoa("\0"), range_end: btoa("\0") };
  const readAll = () => Promise.all(names.map(async (name) => (await call(name, "kv/range", everything)).kvs));
  const readSizes = () =>
    Promise.all(names.map(async (name) => Number((await call(name, "maintenance/status")).dbSize)));

  // Old revisions of one key fill the quota. A compaction frees their pages, but the files keep their size.
  for (let index = 0; index < 20; index++) await put(`kept/${index}`, 1000);
  const fill = async () => {
    for (let index = 0; index < 200; index++) await put("busy", mebibyte / 4);
  };
  await expect(fill()).rejects.toThrow("database space exceeded");
  const { revision } = (await call(first, "kv/range", everything)).header;
  await call(first, "kv/compaction", { revision, physical: true });
  // The other members compact in the background.
  const readHashes = () => Promise.all(names.map(async (name) => (await call(name, "maintenance/hash")).hash));
  await expect.poll(async () => new Set(await readHashes()).size).toBe(1);
  // The simulated Kubernetes refuses writes too.
  cluster.etcd.alarms = (await cluster.view.members?.alarms(first)) ?? [];
  const before = { data: await readAll(), sizes: await readSizes(), leader: await leader() };

  const progress = await (await openDefrag(cluster)).run("etcd defrag --without-lock");

  expect(progress).toMatchObject({ state: "succeeded" });
  expect(defragmented(cluster)).toEqual([...names.filter((name) => name !== before.leader), before.leader]);
  expect(Math.min(...before.sizes)).toBeGreaterThan(10 * mebibyte);
  expect(Math.max(...(await readSizes()))).toBeLessThan(mebibyte);
  expect(sizesOf(progress)).toEqual(Array(3).fill(expect.stringMatching(/^[12]\d\.\d MiB → \d+\.\d KiB$/)));
  expect(before.data[0]).toHaveLength(21);
  expect(await readAll()).toEqual(before.data);
  await put("after", 1000);
});
