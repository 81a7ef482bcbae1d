/** The laws that hold for any volumes, and for any content of the storage's objects. */

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { longhorn } from "../../../src/health/operators/longhorn.ts";
import type { Volume } from "../../../src/health/operators/storage-state.ts";
import { askStorage, type Departure } from "../../../src/health/storage/ask-storage.ts";
import { listStorageFailures } from "../../../src/health/storage/storage-health.ts";
import type { Storage } from "../../../src/health/storage/system-reading.ts";
import { sampleRuns } from "../../support/sample-in-fast-run.ts";
import { Longhorn } from "../../support/world/longhorn.ts";
import { Rook } from "../../support/world/rook.ts";
import { World } from "../../support/world/world.ts";
import { readWorld, withField } from "./read-world.ts";

const names = ["m1", "m2", "m3", "w1"];
const node = fc.constantFrom(...names);

describe("askStorage()", () => {
  const folder = fc.constantFrom("/var/mnt/a", "/var/mnt/ab", undefined);
  const copy = fc.record({ node, folder, state: fc.constantFrom("healthy", "unconfirmed", "failed") });
  const stale = fc.constant({ id: "stale", text: "", hint: "", isOverdue: true });
  const volume = fc.record({
    copies: fc.array(copy, { maxLength: 4 }),
    neededCopies: fc.integer({ min: 1, max: 2 }),
    isSingle: fc.boolean(),
    recoversOn: fc.subarray(names),
    staleness: fc.array(stale, { maxLength: 1 }),
  });
  const volumes = fc
    .array(volume, { maxLength: 3 })
    .map((list) => list.map((one, index): Volume => ({ ...one, id: `${index}`, summary: "", advice: "" })));
  const departure = fc.record({ node, keptFolders: fc.constantFrom(undefined, [], ["/var/mnt/a"]) });
  const departures = fc.uniqueArray(departure, { selector: (one) => one.node });
  const runs = { numRuns: 2000 };

  function ask(volumes: readonly Volume[], leaving: readonly Departure[]) {
    const storage: Storage = [longhorn.storage ?? []]
      .flat()
      .map((system) => ({ system, kind: "read", state: { volumes, faults: [] } }));
    return askStorage(storage, leaving);
  }

  it("only says yes if each affected volume keeps enough healthy copies, by a current status", async () => {
    const law = (all: readonly Volume[], leaving: readonly Departure[]) => {
      const departureOf = (name: string) => leaving.find((one) => one.node === name);
      const isAffected = ({ copies, isSingle }: Volume) =>
        copies.some(({ node, state, folder = "" }) => {
          const isWiped = departureOf(node)?.keptFolders?.includes(folder) === false;
          return isWiped || (departureOf(node) && state !== "failed" && !isSingle);
        });
      const isSafe = ({ copies, neededCopies, staleness }: Volume) =>
        staleness.length === 0 &&
        copies.filter(({ node, state }) => state === "healthy" && !departureOf(node)).length >= neededCopies;

      const { verdict, holds } = ask(all, leaving);
      const atRisk = all.filter((one) => isAffected(one) && !isSafe(one));
      expect(verdict === "yes" ? atRisk : []).toEqual([]);
      expect(holds.some(({ kind }) => kind !== "recovering")).toBe(atRisk.length > 0);
    };
    await fc.assert(fc.property(volumes, departures, law), runs);
  });

  it("keeps each hold for a last copy if more nodes leave, in any order", async () => {
    const law = (all: readonly Volume[], leaving: readonly Departure[]) => {
      const lastCopies = (some: readonly Departure[]) =>
        ask(all, some).holds.flatMap(({ kind, subject, node }) => (kind === "last-copy" ? `${subject} ${node}` : []));
      expect(lastCopies(leaving.toReversed())).toEqual(expect.arrayContaining(lastCopies(leaving.slice(1))));
    };
    await fc.assert(fc.property(volumes, departures, law), runs);
  });
});

describe("readStorage()", () => {
  const pathsIn = (value: unknown): readonly (readonly string[])[] => {
    const fields = typeof value === "object" && value !== null ? Object.entries(value) : [];
    return [[], ...fields.flatMap(([key, field]) => pathsIn(field).map((path) => [key, ...path]))];
  };
  const kinds = ["Volume", "Replica", "Engine", "Node", "Setting", "CephCluster", "CephBlockPool", "Deployment"];
  const oddValues = [undefined, "", "constructor", "__proto__", -1, 1e21, "+275760-09-14T00:00:00Z", "99999999999999h"];
  const junk = fc.oneof(fc.constantFrom(...oddValues), fc.jsonValue({ maxDepth: 2 }));

  it("gives an answer or unknown, whatever a field of an object holds", async () => {
    const world = new World();
    Object.assign(new Longhorn(world), { brokenDisks: new Set(["m3"]) }).failReplica("m3");
    new Rook(world, 60, "rook-ceph", { monNodes: names.slice(0, 3) }).crashed.add("m3");
    Object.assign(world.at("w1"), { pods: [], cordon: "other" });
    await world.time.elapse(120_000);
    const { resources } = world;

    const law = async (kind: string, position: number, value: unknown) => {
      world.resources = (query) => {
        const objects = resources(query);
        const paths = query.kind === kind ? pathsIn(objects).slice(1) : [];
        const path = paths[position % paths.length];
        return path ? Object.values(withField(objects, path, value) ?? []) : objects;
      };
      const storage = await readWorld(world);
      listStorageFailures(storage);
      const { verdict, holds } = askStorage(storage, [{ node: "m1" }, { node: "m2", keptFolders: [] }]);
      expect([verdict === "yes", holds.filter(({ evidence }) => evidence === "")]).toEqual([false, []]);
    };
    await fc.assert(fc.property(fc.constantFrom(...kinds), fc.nat(), junk, law), { numRuns: sampleRuns(5000) });
  });
});
