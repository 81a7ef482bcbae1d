/** After a disaster, people may have only age, gunzip and their key. And a snapshot from age must be restorable. */
import { randomBytes } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { makeSnapshot } from "../support/snapshot.ts";
import { nameOf, openByDay } from "../support/snapshots-by-day.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { generateAgeKey } from "./support/generate-age-key.ts";
import { outputOf } from "./support/run-program.ts";

describe.each([
  { kind: "classic", flags: [] },
  { kind: "post-quantum", flags: ["-pq"] },
])("with $kind keys", ({ flags }) => {
  // age encrypts chunks of 64 KiB, which are 128 pages.
  test.for([1, 128, 1000])(
    "age and gunzip open our snapshot of %d pages with the key of each recipient",
    async (pages) => {
      const keys = [await generateAgeKey(flags), await generateAgeKey(flags)];
      const directory = await temporaryFolder();
      const { save } = await openByDay({ directory, recipients: keys.map(({ recipient }) => recipient) });

      const snapshot = makeSnapshot(pages, randomBytes(65_536));
      const { location } = await save(20, snapshot);

      for (const { file } of keys) {
        await outputOf("age", ["--decrypt", "-i", file, "-o", "etcd.db.gz", location], { directory });
        await outputOf("gunzip", ["--force", "etcd.db.gz"], { directory });
        expect(snapshot.equals(await readFile(join(directory, "etcd.db")))).toBe(true);
      }
    },
  );

  test.for([1, 128, 1000])("fetch() opens a snapshot of %d pages from age", async (pages) => {
    const [other, own] = [await generateAgeKey(flags), await generateAgeKey(flags)];
    const directory = await temporaryFolder();
    await writeFile(join(directory, "etcd.db"), makeSnapshot(pages));
    const args = ["-r", other.recipient, "-r", own.recipient, "-o", `${nameOf(20)}.db.age`, "etcd.db"];
    await outputOf("age", args, { directory });

    const { read } = await openByDay({ directory }, { environment: { TALOS_SNAPSHOT_KEY_FILE: own.file } });

    expect(makeSnapshot(pages).equals(await read(nameOf(20)))).toBe(true);
  });
});
