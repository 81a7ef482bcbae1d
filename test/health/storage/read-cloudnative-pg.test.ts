/** Which nodes a database holds. Its primary db-1 is on m2, and its replica db-2 is on m3. */

import { describe, expect, it } from "vitest";
import { CloudNativePg } from "../../support/world/cloudnative-pg.ts";
import { nodesNamed } from "../../support/world/lacking.ts";
import { World } from "../../support/world/world.ts";
import { editObject, holdsIn } from "./read-world.ts";

type Arrange = (database: CloudNativePg, world: World) => unknown;

const set =
  (changes: Partial<CloudNativePg>): Arrange =>
  (database) =>
    Object.assign(database, changes);
const add =
  (key: "cutOff" | "stopped" | "unreachable", name: string): Arrange =>
  (database) =>
    database[key].add(name);
const answer =
  (value: unknown): Arrange =>
  (_, world) =>
    Object.assign(world, { answersOfPods: () => value });
const fence = (name: string) => set({ annotations: { "cnpg.io/fencedInstances": `["${name}"]` } });
const fallBehind: Arrange = (database) => database.fallBehind("db-2");
const loseKubelet: Arrange = (_, world) => Object.assign(world.at("m2"), { kubeletReady: false });
const breakSpec: Arrange = (_, world) => editObject(world, "Cluster", 0, "spec.instances", "two");
const standby = set({ isReplicaCluster: true });
const primary = { isPrimary: true, isWalReceiverActive: false };
const catchingUp = { applicationName: "db-2", state: "catchup", replayLsn: "0/1" };
const two = ["m2", "m3"];
const three = ["m2", "m3", "m1"];
const both = "m2 last-copy, m3 last-copy";
const unreadable = "m2 unreadable, m3 unreadable";

describe("readStorage() with CloudNativePG", () => {
  it.each<[string, string, readonly string[], ...Arrange[]]>([
    ["a healthy database", "", two],
    ["a little lag", "", two, set({ lagBytes: 64 * 2 ** 20 })],
    ["too much lag", "m2 last-copy", two, set({ lagBytes: 64 * 2 ** 20 + 1 })],
    [
      "a replica that is catching up",
      "m2 last-copy",
      two,
      answer({ ...primary, currentLsn: "0/2", replicationInfo: [catchingUp] }),
    ],
    ["one of two replicas behind", "m1 recovering, m2 recovering", three, fallBehind],
    ["a replica that is cut off", "m2 last-copy", two, add("cutOff", "db-2")],
    ["a stopped replica", "m2 last-copy", two, add("stopped", "db-2")],
    ["one of two replicas stopped", "", three, add("stopped", "db-2")],
    ["a replica that only the API server can't reach", "", two, add("unreachable", "db-2")],
    ["a replica that nothing can reach", "m2 last-copy", two, add("unreachable", "db-2"), add("cutOff", "db-2")],
    ["a single instance", "", ["m2"], add("unreachable", "db-1")],
    ["all instances on one node", "", ["m2", "m2"]],
    ["a switchover", both, two, set({ targetPrimary: "db-2" }), add("cutOff", "db-2")],
    ["a primary whose kubelet is silent", both, two, loseKubelet],
    ["a restarting primary", both, two, answer(primary)],
    ["a database that is down", "", two, add("stopped", "db-1"), add("stopped", "db-2")],
    ["a fenced primary", "", two, fence("db-1"), add("stopped", "db-1"), add("cutOff", "db-2")],
    ["a fenced database", "", two, fence("*"), answer(primary)],
    ["a fenced replica", "m2 last-copy", two, fence("db-2"), add("stopped", "db-2")],
    ["hibernation", "", two, set({ annotations: { "cnpg.io/hibernation": "on" } }), add("cutOff", "db-2")],
    ["a replica cluster", "", two, standby],
    ["a replica cluster with lag", "m2 last-copy", two, standby, fallBehind],
    ["a replica cluster's replica that is cut off", "m2 last-copy", two, standby, add("cutOff", "db-2")],
    ["an unreachable primary", unreadable, two, add("unreachable", "db-1")],
    ["an answer that isn't JSON", unreadable, two, answer(undefined)],
    ["an invalid position", unreadable, two, answer({ ...primary, currentLsn: "latest" })],
    ["an invalid Cluster", `m1 unreadable, ${unreadable}`, two, breakSpec],
  ])("with %s, holds: %s", async (_, expected, nodes, ...steps) => {
    const world = new World({ nodes: nodesNamed("m1", "m2", "m3") });
    const database = new CloudNativePg(world, nodes);
    for (const step of steps) step(database, world);
    expect(await holdsIn(world)).toBe(expected);
  });
});
