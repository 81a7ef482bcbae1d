import * as fc from "fast-check";
import { expect, test } from "vitest";
import { deleteOld } from "../../../src/adapters/snapshots/delete-old.ts";
import { freeSpace } from "../../../src/adapters/snapshots/free-space.ts";
import { StoreFullError, UserError } from "../../../src/shared/errors.ts";
import { signer } from "../../support/signer.ts";
import { makeSnapshot, withSignatures } from "../../support/snapshot.ts";

const abortable = new AbortController();
const at = (day: number, hour: number) => `main-202611${day}T${hour}0000Z`;
const beforeRestore = (day: number, hour: number) => `${at(day, hour)}-before-restore`;

function storeWith(...names: string[]) {
  const files = new Map<string, Uint8Array>();
  const unavailable = new Set<string>();
  const list = async () =>
    [...files].map(([name, content]) => ({
      name,
      location: name,
      bytes: content.length,
      async *read() {
        if (unavailable.has(name)) throw new UserError("Timeout", { code: "snapshot_store_failed" });
        yield content;
      },
      remove: async () => void files.delete(name),
    }));
  const place = { cluster: "main", signer, destination: { location: "memory", list } };
  const add = (name: string) => {
    for (const entry of Object.entries(withSignatures({ [`${name}.db`]: makeSnapshot(1) }))) files.set(...entry);
  };
  names.forEach(add);

  return {
    unavailable,
    overwrite: (name: string) => files.set(`${name}.db`, makeSnapshot(1, 9)),
    names: () => [...files.keys()].flatMap((name) => /^.*(?=\.db$)/.exec(name) ?? []).sort(),
    free: () => freeSpace(new StoreFullError("Full"), at(30, 23), place, abortable),
    save(name: string, keep: Parameters<typeof deleteOld>[1] = { last: 3 }) {
      add(name);
      return deleteOld(name, keep, { ...place, retry: (call) => call() }, abortable);
    },
  };
}

const ascending = (min: number, max: number, minLength = 1) =>
  fc.uniqueArray(fc.integer({ min, max }), { minLength, maxLength: 5 }).map((numbers) => numbers.toSorted());
/** The names of each day's snapshots, with gaps between the days. */
const history = (minPerDay: number) =>
  ascending(10, 29).chain((days) =>
    fc.tuple(...days.map((day) => ascending(10, 23, minPerDay).map((hours) => hours.map((hour) => at(day, hour))))),
  );
const firstsAndNewest = (days: string[][]) => [...new Set([...days.map(([first]) => first), days.flat().at(-1)])];

test("deleteOld() keeps exactly the first snapshot of the last days and the newest, for any history", async () =>
  await fc.assert(
    fc.property(history(1), fc.integer({ min: 1, max: 4 }), async (days, last) => {
      const store = storeWith();
      for (const name of days.flat()) await store.save(name, { last });
      expect(store.names()).toEqual(firstsAndNewest(days.slice(-Math.max(last, 2))));
    }),
    { numRuns: 30 },
  ));

test("freeSpace() deletes no day after any flood of snapshots, even if the store stays full", async () =>
  await fc.assert(
    fc.property(history(3), async (days) => {
      const store = storeWith(...days.flat());
      await store.free();
      await store.free();
      expect(store.names()).toEqual(firstsAndNewest(days));
    }),
    { numRuns: 20 },
  ));

test("deleteOld() keeps every snapshot within `days`", async () => {
  const store = storeWith(at(11, 10), at(11, 11), at(11, 15), at(12, 10), at(12, 11));
  await store.save(at(12, 12), { days: 1 });
  expect(store.names()).toEqual([at(11, 10), at(11, 15), at(12, 10), at(12, 11), at(12, 12)]);
});

test("deleteOld() doesn't count the snapshots that restores took of a broken cluster", async () => {
  const store = storeWith(at(11, 10), beforeRestore(12, 10), beforeRestore(13, 10), at(13, 11));
  await store.save(at(14, 10));
  expect(store.names()).toEqual([at(11, 10), at(13, 11), at(14, 10)]);
});

test("deleteOld() ignores an unsigned first snapshot and a future one", async () => {
  const store = storeWith(at(11, 11), at(11, 12), at(29, 10));
  store.overwrite(at(11, 10));
  await store.save(at(12, 10), { last: 2 });
  expect(store.names()).toEqual([at(11, 10), at(11, 11), at(12, 10), at(29, 10)]);
});

const busyDay = [at(11, 10), at(11, 11), at(11, 12), at(12, 10)];

test.each(["save", "free"] as const)("%s keeps a day's second snapshot if its first is damaged", async (action) => {
  const store = storeWith(...busyDay);
  store.overwrite(at(11, 10));
  await store[action](at(12, 10));
  expect(store.names()).toEqual([at(11, 11), at(12, 10)]);
});

test.each(["save", "free"] as const)("%s deletes nothing if a download fails", async (action) => {
  const store = storeWith(...busyDay);
  store.unavailable.add(`${at(11, 10)}.db`);
  await store[action](at(12, 10));
  expect(store.names()).toEqual(busyDay);
});
