/** Which nodes miroir's objects hold. The volume has replicas on m2 and m3. */

import { describe, expect, it } from "vitest";
import { askStorage, listSingleCopies } from "../../../src/health/storage/ask-storage.ts";
import { nodesNamed } from "../../support/world/lacking.ts";
import { Miroir, type MiroirLayout, sharedSecret } from "../../support/world/miroir.ts";
import { World } from "../../support/world/world.ts";
import { editObject, holdsIn, readWorld } from "./read-world.ts";

type Arrange = (miroir: Miroir, world: World) => unknown;

function start(layout: MiroirLayout, ...steps: readonly Arrange[]): World {
  const world = new World({ nodes: nodesNamed("m1", "m2", "m3") });
  const miroir = new Miroir(world, layout);
  for (const step of steps) step(miroir, world);
  return world;
}

const report =
  (node: string, fields: object): Arrange =>
  (miroir) =>
    miroir.overrides.set(node, fields);
const edit =
  (path: string, value: unknown): Arrange =>
  (_, world) =>
    editObject(world, "MiroirVolume", 0, path, value);
const stopAgent =
  (node: string): Arrange =>
  (miroir) =>
    miroir.stoppedAgents.add(node);
const failDisk =
  (node: string): Arrange =>
  (miroir) =>
    miroir.failedDisks.add(node);
const powerOff =
  (node: string): Arrange =>
  (_, world) =>
    Object.assign(world.at(node), { phase: "off" });
const resync: Arrange = (miroir) => miroir.resync("m3");
const justBooted: Arrange = (_, world) => Object.assign(world.at("m3"), { bootTime: world.time.now() / 1000 });
const probedAgo =
  (ms: number): Arrange =>
  (miroir, world) =>
    miroir.overrides.set("m3", { lastProbedAt: new Date(world.time.now() - ms).toISOString() });
const noStamp = report("m3", { lastProbedAt: undefined });
const writing = { primarySince: "2026-11-02T00:00:00Z" };
const apart = { connected: false };
const apartAndUnready =
  (ageMs: number): Arrange =>
  (miroir, world) => {
    miroir.stoppedAgents.add("m3");
    miroir.overrides.set("m2", apart);
    miroir.overrides.set("m3", { ...apart, lastProbedAt: new Date(world.time.now() - ageMs).toISOString() });
  };
const tied = { tieBreaker: "m1" };
const outdated = "m2 last-copy, m2 outdated";
const both = "m2 last-copy, m3 last-copy";
const unreadable = "m1 unreadable, m2 unreadable, m3 unreadable";

describe("readStorage() with miroir", () => {
  it.each<[string, string, MiroirLayout, ...Arrange[]]>([
    ["a healthy volume", "", {}],
    ["a healthy volume with a tie-breaker", "", tied],
    ["a phase that lags behind", "", {}, edit("status.phase", "Degraded")],
    ["a single replica", "", { dataNodes: ["m2"] }, stopAgent("m2")],
    ["a resync", "m2 last-copy", {}, resync],
    ["a resync of a third replica", "m1 recovering, m2 recovering", { dataNodes: ["m1", "m2", "m3"] }, resync],
    ["a failed third replica", "", { dataNodes: ["m1", "m2", "m3"] }, failDisk("m3")],
    ["a last copy", "m2 last-copy", {}, failDisk("m3")],
    ["no copy left", "", tied, failDisk("m2"), failDisk("m3")],
    ["a tie-breaker beside a last copy", "m1 last-copy, m2 last-copy", tied, failDisk("m3")],
    ["a tie-breaker while a data node is off", `m1 last-copy, m1 outdated, ${outdated}`, tied, powerOff("m3")],
    ["a tie-breaker that is off", `${outdated}, m3 last-copy, m3 outdated`, tied, powerOff("m1")],
    ["a report of six minutes ago", "", {}, probedAgo(360_000)],
    ["a report of eleven minutes ago", outdated, {}, probedAgo(660_000)],
    ["a report from before the boot", outdated, {}, justBooted, probedAgo(60_000)],
    ["a stopped agent", outdated, {}, stopAgent("m3")],
    ["an agent's error", outdated, {}, report("m3", { message: "drbdsetup failed" })],
    ["an older agent", "", {}, noStamp],
    ["an older agent that has just started", outdated, {}, noStamp, justBooted],
    ["a missing report", "m2 last-copy", {}, edit("status.perNode.m3", { deviceCreated: false })],
    ["a disk that may be current", "m2 last-copy", {}, report("m3", { diskState: "Consistent" })],
    ["a partition", both, {}, report("m2", apart), report("m3", apart)],
    ["a partition with a writer", "m2 last-copy", {}, report("m2", { ...apart, ...writing }), report("m3", apart)],
    ["a partition that keeps a starting agent unready", `${outdated}, m3 last-copy`, {}, apartAndUnready(120_000)],
    [
      "a partition that keeps a starting agent unready, while the tie-breaker writes",
      `m1 last-copy, m1 outdated, ${outdated}, m3 last-copy`,
      tied,
      apartAndUnready(120_000),
      report("m1", { ...apart, ...writing }),
    ],
    ["a node that was disconnected before it went silent", outdated, {}, apartAndUnready(180_000)],
    ["a writer that has gone silent", `${outdated}, m3 last-copy`, {}, report("m3", writing), powerOff("m3")],
    ["a split brain", both, {}, report("m3", { splitBrain: true })],
    ["a deleted volume", "", {}, resync, edit("metadata.deletionTimestamp", "2026-11-02T00:00:00Z")],
    ["a volume that was never created", "", {}, edit("status", {})],
    ["an unknown disk state", "m2 unreadable, m3 unreadable", {}, report("m3", { diskState: "Fine" })],
    ["an invalid time", unreadable, {}, report("m3", { lastProbedAt: "soon" })],
    ["an invalid spec", unreadable, {}, edit("spec.replicas", sharedSecret)],
  ])("with %s, holds: %s", async (_, expected, layout, ...steps) => {
    const world = start(layout, ...steps);
    expect(await holdsIn(world)).toBe(expected);
    expect(JSON.stringify(await readWorld(world))).not.toMatch(new RegExp(`${sharedSecret}|drbdsetup|Fine|soon`));
  });

  it("doesn't spare a tie-breaker together with a data node", async () => {
    expect(askStorage(await readWorld(start(tied)), [{ node: "m1" }, { node: "m2" }]).verdict).toBe("no");
  });

  it("counts the vote of a replica that is still syncing", async () => {
    const storage = await readWorld(start(tied, resync, powerOff("m1")));
    expect(askStorage(storage, [{ node: "m3" }]).verdict).toBe("no");
  });

  it("lists a volume that freezes without a tie-breaker, but holds no node for it", async () => {
    const world = start({ quorumPolicy: "freeze" });
    expect(await holdsIn(world)).toBe("");
    expect(listSingleCopies(await readWorld(world), "m2")).toMatchObject([{ subject: "pvc-photos quorum" }]);
  });

  it.each<[string, string, MiroirLayout]>([
    ["one of two replicas", "yes", {}],
    ["one of two replicas that freeze", "yes", { quorumPolicy: "freeze" }],
    ["a tie-breaker", "yes", { dataNodes: ["m1", "m3"], tieBreaker: "m2" }],
    ["an only replica on a disk", "no", { dataNodes: ["m2"] }],
    ["an only replica in a wiped folder", "no", { dataNodes: ["m2"], baseDir: "/var/lib/miroir" }],
    ["an only replica in a kept folder", "yes", { dataNodes: ["m2"], baseDir: "/var/mnt/data/miroir" }],
  ])("answers a wipe of %s with %s", async (_, verdict, layout) => {
    const storage = await readWorld(start(layout));
    expect(askStorage(storage, [{ node: "m2", keptFolders: ["/var/mnt/data"] }]).verdict).toBe(verdict);
  });
});
