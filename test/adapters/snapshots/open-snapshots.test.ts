import { readdir, stat, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { startArtifactService } from "../../../simulators/services/start-artifact-service.ts";
import { startHttpService } from "../../../simulators/services/start-http-service.ts";
import { openArtifacts } from "../../../src/adapters/github/artifacts.ts";
import { connectGitHub } from "../../../src/adapters/github/connect-github.ts";
import type { SnapshotSettings } from "../../../src/desired/cluster/cluster.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { atEnd } from "../../support/at-end.ts";
import { startTestGitHub } from "../../support/github.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { makeSnapshot, withSignatures } from "../../support/snapshot.ts";
import { accessKeyId, nameOf, openByDay, recipients } from "../../support/snapshots-by-day.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

test.each([
  { artifact: true },
  { s3: { url: "https://s3.test/a" } },
  { s3: { url: "https://key:secret@s3.test/a" }, recipients },
  { directory: "/a", artifact: true, recipients },
  { keep: {} },
  { keep: { last: 0 } },
])("readSettings() refuses unsafe snapshot settings: %#", async (snapshots) => {
  const text = JSON.stringify({ clusters: { main: { config: { base: "a" }, nodes: { n: null }, snapshots } } });
  await expect(readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }))).rejects.toThrow(/snapshots/);
});

describe("a terminal without a destination that it can write to", () => {
  test.each([{}, { artifact: true }])(
    "keep() with %o saves a private file, which fetch() finds by name",
    async (settings) => {
      const localFolder = join(await temporaryFolder(), "snapshots");
      const { save, read } = await openByDay({ ...settings, keep: { last: 1 } }, { localFolder });
      await save(10);
      await save(11);
      const { location, ...kept } = await save(12);

      const modes = await Promise.all([localFolder, location].map(async (path) => (await stat(path)).mode & 0o777));
      expect([location, modes]).toEqual([join(localFolder, `${nameOf(12)}.db.gz.age`), [0o700, 0o600]]);
      expect(kept).not.toHaveProperty("temporary");
      expect(await read(nameOf(10))).toEqual(makeSnapshot(4));
    },
  );

  test("fetch() doesn't take a local file for the latest artifact", async () => {
    const { save, readLatest } = await openByDay({ artifact: true }, { localFolder: await temporaryFolder() });
    await save(10);
    await expect(readLatest()).rejects.toMatchObject({ code: "snapshot_store_failed" });
  });

  test("keep() saves a temporary file if the user's folder can't be created", async () => {
    const localFolder = join(await temporaryFolder({ file: "" }), "file", "snapshots");
    const { save } = await openByDay({}, { localFolder });
    expect(await save(10)).toMatchObject({ temporary: true });
  });
});

describe("a folder", () => {
  async function folderWith(...days: number[]) {
    const directory = await temporaryFolder({ "main-eu-20200101T000000Z.db": "" });
    const { save } = await openByDay({ directory });
    for (const day of days) await save(day);
    return directory;
  }

  test("keep() neither counts nor deletes foreign files", async () => {
    const directory = await folderWith(11, 12);
    for (const day of [10, 13, 14]) await writeFile(join(directory, `${nameOf(day)}.db`), "");
    const { save } = await openByDay({ directory, keep: { last: 3 } });
    expect(await save(20)).toMatchObject({ deleted: 0 });
  });

  test.each([
    { settings: {}, left: [29, 20, 19, 18, 10] },
    { settings: { keep: { last: 1 } }, left: [29, 20, 19] },
    { settings: { keep: { days: 1 } }, left: [29, 20, 19, 18, 10] },
    { settings: { keep: { last: 3, days: 1 } }, left: [29, 20, 19, 18] },
    { settings: { keep: { last: 2, days: 5 } }, left: [29, 20, 19, 18] },
  ])("keep() with $settings leaves $left, and other clusters' files", async ({ settings, left }) => {
    const directory = await folderWith(10, 18, 19, 29);
    const { save, days } = await openByDay({ directory, ...settings });
    await save(20);
    expect(await days()).toEqual(left);
    expect(await readdir(directory)).toHaveLength(2 * left.length + 1);
  });

  test("fetch() ignores a signature that is a broken link", async () => {
    const directory = await folderWith(11);
    await writeFile(join(directory, `${nameOf(12)}.db`), "");
    await symlink(`${nameOf(12)}.db.sig`, join(directory, `${nameOf(12)}.db.sig`));
    expect(await (await openByDay({ directory })).readLatest()).toEqual(makeSnapshot(4));
  });

  test("keep() deletes nothing before a restore", async () => {
    const { save, days } = await openByDay({ directory: await folderWith(10, 11), keep: { last: 1 } });
    await save(20, makeSnapshot(4), true);
    expect(await days()).toEqual([20, 11, 10]);
  });

  test("keep() deletes nothing if the new snapshot is damaged", async () => {
    const { save, days } = await openByDay({ directory: await folderWith(10, 11), keep: { last: 1 } });
    await expect(save(20, Buffer.alloc(544))).rejects.toMatchObject({ code: "snapshot_invalid" });
    expect(await days()).toEqual([11, 10]);
  });

  test.each([
    { settings: {}, temporary: true },
    { settings: { artifact: true }, temporary: true },
    { settings: { directory: "job" }, temporary: true },
    { settings: { directory: "job/snapshots" }, temporary: true },
    { settings: { directory: "job-backups" }, temporary: undefined },
  ])("keep() with $settings reports temporary: $temporary", async ({ settings, temporary }) => {
    const root = await temporaryFolder();
    const { save } = await openByDay(settings, { root, jobFolders: [join(root, "job")] });
    expect((await save(20)).temporary).toBe(temporary);
  });
});

describe("a bucket", () => {
  test.each([
    { what: "refuses it", status: 403, body: `<Error><Message>${accessKeyId}</Message></Error>` },
    { what: "loses it", status: 200, body: "<ListBucketResult><KeyCount>0</KeyCount></ListBucketResult>" },
  ])("keep() sends an encrypted file, and fails if the server $what", async (answer) => {
    const { url, close, requests } = await startHttpService(() => answer);
    atEnd(close);
    const { save, root } = await openByDay({ s3: { url: `${url}/backups` } });
    const message = expect.not.stringContaining(accessKeyId);
    await expect(save(20)).rejects.toMatchObject({ code: "snapshot_store_failed", message });
    expect(requests[0]?.text).toMatch(/^age-encryption/);
    expect(await readdir(root)).toEqual([]);
  });

  test("keep() says that the bucket is full", async () => {
    const headers = { "content-type": "application/xml" };
    const { url, close } = await startHttpService(() => ({
      status: 403,
      headers,
      body: "<Error><Code>QuotaExceeded</Code></Error>",
    }));
    atEnd(close);
    await expect((await openByDay({ s3: { url: `${url}/backups` } })).save(20)).rejects.toThrow(/is full/);
  });

  /** Opens a bucket with two signed snapshots. The signatures that match `broken` get this answer. */
  async function openBroken(
    broken: RegExp,
    answer: { status: number; body?: string; headers?: Record<string, string> },
  ) {
    const files = withSignatures({ [`${nameOf(18)}.db`]: makeSnapshot(1), [`${nameOf(19)}.db`]: makeSnapshot(2) });
    const listed = Object.entries(files).map(
      ([name, { length }]) => `<Contents><Key>${name}</Key><Size>${length}</Size></Contents>`,
    );
    const { url, close } = await startHttpService(({ path }) => {
      const content = files[path.replace("/backups/", "")];
      if (content === undefined)
        return { status: 200, body: `<ListBucketResult>${listed.join("")}</ListBucketResult>` };
      return broken.test(path) ? answer : { status: 200, body: content };
    });
    atEnd(close);
    return openByDay({ s3: { url: `${url}/backups` } });
  }

  test.each([
    { status: 400 },
    { status: 403 },
    { status: 404 },
    { status: 200, body: "garbage" },
    { status: 200, body: "garbage", headers: { "content-encoding": "gzip" } },
  ])("fetch() skips a newer file whose signature is answered with %j", async (answer) => {
    const { readLatest } = await openBroken(/19T.*sig/, answer);
    expect(await readLatest()).toEqual(makeSnapshot(1));
  });

  test.each([
    { what: "fails for the newest signature", broken: /19T.*sig/, status: 501 },
    { what: "refuses every signature", broken: /sig/, status: 403 },
  ])("fetch() fails if the server $what", async ({ broken, status }) => {
    const { readLatest } = await openBroken(broken, { status });
    await expect(readLatest()).rejects.toMatchObject({ code: "snapshot_store_failed" });
  });

  test("list() doesn't take a web page for an empty bucket", async () => {
    const { url, close } = await startHttpService(() => ({ status: 200, body: "<html><body>Log in</body></html>" }));
    atEnd(close);
    await expect((await openByDay({ s3: { url } })).days()).rejects.toMatchObject({ code: "snapshot_store_failed" });
  });
});

describe("artifacts", () => {
  async function openOnGitHub(actions: "read" | "write", settings: Partial<SnapshotSettings> = { keep: { last: 1 } }) {
    const { world, repository, server } = await startTestGitHub();
    Object.assign(repository, { isPrivate: true });
    const service = await startArtifactService(repository);
    atEnd(service.close);
    const token = world.addWorkflowToken(repository, { actions, contents: "read" }).value;
    const github = connectGitHub({
      token,
      apiUrl: server.url,
      repository: "acme/home-ops",
      log: console,
      paced: false,
    });
    const artifacts = openArtifacts(github, { repositoryUrl: "", runUrl: "/actions/runs/1" });
    for (const [name, value] of Object.entries(service.environment)) vi.stubEnv(name, value);
    atEnd(async () => void vi.unstubAllEnvs());
    // @actions/artifact logs each call.
    vi.spyOn(process.stdout, "write").mockReturnValue(true);
    return {
      repository,
      service,
      ...(await openByDay({ artifact: true, ...settings }, { openArtifacts: async () => artifacts })),
    };
  }

  test("fetch() ignores artifacts that expired, or come from a fork or a branch", async () => {
    const { repository, save, days, readLatest } = await openOnGitHub("write");
    await save(18);
    await save(19, makeSnapshot(1));
    await save(20);
    const own = {
      name: `${nameOf(21)}.db.age`,
      bytes: 1,
      contentUrl: "",
      runId: 1,
      branch: "main",
      headRepositoryId: repository.id,
    };
    for (const other of [
      { id: 7, expired: true },
      { id: 8, headRepositoryId: 999_999 },
      { id: 9, branch: "change" },
    ]) {
      repository.artifacts.set(other.id, { ...own, ...other });
    }
    expect(await days()).toEqual([20, 19]);
    expect(await readLatest()).toEqual(makeSnapshot(4));
  });

  test.each([{ ACTIONS_RUNTIME_TOKEN: "" }, { GITHUB_SERVER_URL: "https://github.example.com" }])(
    "keep() fails if the upload does, with %o",
    async (variables) => {
      const { save } = await openOnGitHub("write");
      for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
      await expect(save(19)).rejects.toMatchObject({ code: "snapshot_store_failed" });
    },
  );

  test("keep() counts the copies of an artifact once", async () => {
    const { repository, save } = await openOnGitHub("write");
    await save(19);
    for (const one of [...repository.artifacts.values()])
      repository.artifacts.set(one.id + 100, { ...one, id: one.id + 100 });
    expect(await save(20)).toMatchObject({ deleted: 0 });
  });

  async function openFull(...args: Parameters<typeof openOnGitHub>) {
    const scene = await openOnGitHub(...args);
    for (const day of [11, 12, 13, 14]) await scene.save(day);
    scene.service.storage.quotaBytes = scene.service.storage.usedBytes;
    return scene;
  }
  const week = { keep: { last: 7 } };

  test("keep() frees space once each time that the quota is used up", async () => {
    const { service, save, days } = await openFull("write", week);
    await expect(save(15)).rejects.toThrow(/quota.*Deleted 2/);
    await expect(save(16)).rejects.toThrow(/quota/);
    expect(await days()).toEqual([14, 13]);

    service.recalculate();
    await save(17);
    expect(await days()).toEqual([17, 14, 13]);

    service.storage.quotaBytes = 0;
    await expect(save(18)).rejects.toThrow(/quota/);
    expect(await days()).toEqual([17, 14]);
  });

  test.each([
    { when: "without `keep`", actions: "write", settings: {}, keepsOld: false },
    { when: "before a restore", actions: "write", settings: week, keepsOld: true },
    { when: "without the permission", actions: "read", settings: week, keepsOld: false },
  ] as const)("keep() names the quota, but frees nothing $when", async ({ actions, settings, keepsOld }) => {
    const { save, days } = await openFull(actions, settings);
    await expect(save(15, makeSnapshot(4), keepsOld)).rejects.toThrow(/quota/);
    expect(await days()).toEqual([14, 13, 12, 11]);
  });

  test("keep() leaves no snapshot whose signature didn't fit", async () => {
    const { service, save, days } = await openOnGitHub("write");
    service.storage.quotaBytes = 1;
    await expect(save(15)).rejects.toThrow(/quota/);
    expect(await days()).toEqual([]);
  });

  test("keep() warns if it may not delete old snapshots", async () => {
    const { save, days } = await openOnGitHub("read");
    await save(18);
    await save(19);
    expect(await save(20)).toMatchObject({ deleted: 0, warning: expect.stringContaining("Cannot delete") });
    expect(await days()).toEqual([20, 19, 18]);
  });
});
