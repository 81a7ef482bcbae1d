import { open, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { openFolder } from "../../../src/adapters/snapshots/folder.ts";
import { freeSpace } from "../../../src/adapters/snapshots/free-space.ts";
import { StoreFullError } from "../../../src/shared/errors.ts";
import { signer } from "../../support/signer.ts";
import { makeSnapshot, withSignatures } from "../../support/snapshot.ts";
import { nameOf, openByDay } from "../../support/snapshots-by-day.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const fileOf = (day: number) => `${nameOf(day)}.db`;
const signed = (...names: string[]) => withSignatures(Object.fromEntries(names.map((name) => [name, makeSnapshot(1)])));
const ofDays = (...days: number[]) => signed(...days.map(fileOf));
const other = makeSnapshot(1, 9);

test.each([
  { what: "the newer half", files: ofDays(11, 12, 13, 14, 15, 16), deleted: [11, 12, 13] },
  { what: "two of three", files: ofDays(11, 12, 13), deleted: [11] },
  { what: "the only snapshot", files: ofDays(11), deleted: [] },
  { what: "the one before a damaged one", files: { ...ofDays(11, 12), [fileOf(12)]: other }, deleted: [] },
  { what: "the one before one from the future", files: ofDays(11, 29), deleted: [] },
  { what: "the one that `latest` means", files: signed(fileOf(11), `${nameOf(12)}-before-restore.db`), deleted: [] },
  {
    what: "foreign files",
    files: {
      ...ofDays(11, 12),
      ...signed("lab-20261101T020000Z.db"),
      [fileOf(10)]: other,
      [`${fileOf(13)}.sig`]: other,
    },
    deleted: [11],
  },
])("freeSpace() keeps $what, also if it runs again", async ({ files, deleted }) => {
  const folder = await temporaryFolder();
  for (const [name, content] of Object.entries(files)) await writeFile(join(folder, name), content);
  const place = { cluster: "main", destination: openFolder(folder), signer };

  for (const day of [20, 21]) await freeSpace(new StoreFullError("Full"), nameOf(day), place, new AbortController());

  const left = await readdir(folder);
  expect(Object.keys(files).filter((name) => !left.includes(name))).toEqual(deleted.map(fileOf));
});

/** Makes flushing any file fail until the test ends, as it does on a full disk. */
async function fillDisk(): Promise<void> {
  const file = await open(import.meta.filename);
  await file.close();
  const noSpace = Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  const sync = vi.spyOn(Object.getPrototypeOf(file), "sync").mockRejectedValue(noSpace);
  onTestFinished(() => sync.mockRestore());
}

test("keep() deletes no uploaded snapshots if the runner's temporary disk is full", async () => {
  const folder = await temporaryFolder();
  for (const [name, content] of Object.entries(ofDays(11, 12, 13))) await writeFile(join(folder, name), content);
  const openArtifacts = async () => ({ ...openFolder(folder), upload: async (path: string) => path });
  const { save, days } = await openByDay({ artifact: true, keep: { last: 7 } }, { openArtifacts });
  await fillDisk();

  await expect(save(20)).rejects.toMatchObject({ code: "snapshot_store_failed" });
  expect(await days()).toEqual([13, 12, 11]);
});
