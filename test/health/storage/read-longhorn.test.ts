/** Which nodes Longhorn's objects hold. The volume has a replica on m2, which comes first in the lists, and on m3. */

import { describe, expect, it } from "vitest";
import { askStorage } from "../../../src/health/storage/ask-storage.ts";
import { nodesNamed } from "../../support/world/lacking.ts";
import { Longhorn, volumeName } from "../../support/world/longhorn.ts";
import { World } from "../../support/world/world.ts";
import { editObject, holdsIn, readWorld } from "./read-world.ts";

type Arrange = (longhorn: Longhorn, world: World) => unknown;

function start(...steps: readonly Arrange[]): World {
  const world = new World({ nodes: nodesNamed("m1", "m2", "m3") });
  const longhorn = Object.assign(new Longhorn(world), { numberOfReplicas: 2, replicaNodes: ["m2", "m3"] });
  for (const step of steps) step(longhorn, world);
  return world;
}

function set(changes: Partial<Longhorn>): Arrange {
  return (longhorn) => Object.assign(longhorn, changes);
}

function edit(kind: string, path: string, value: unknown, index = 0): Arrange {
  return (_, world) => editObject(world, kind, index, path, value);
}

const rename = edit("Replica", "metadata.name", "first");
const mode = (value: string) => edit("Engine", "status.replicaModeMap.first", value);
const fail: Arrange = (longhorn) => longhorn.failReplica("m2");
const breakDisk: Arrange = (longhorn) => longhorn.unready.disks.set("m1", "NoDiskInfo");
const stopOwner: Arrange = (longhorn) => longhorn.setManager("m1", { ready: false });
const relabelOwner: Arrange = (longhorn) => longhorn.setManager("m1", { labels: { app: "longhorn-csi-plugin" } });
const stopNode: Arrange = (_, world) => Object.assign(world.at("m2"), { kubeletReady: false });
const detach = set({ isUsed: false });
const addThird = set({ numberOfReplicas: 3, replicaNodes: ["m2", "m3", "m1"] });
const degrade = set({ status: { robustness: "degraded" } });
const later = "2026-11-02T00:00:00Z";

describe("readStorage() with Longhorn", () => {
  it.each<[string, string, ...Arrange[]]>([
    ["healthy replicas", ""],
    ["a rebuilding replica", "m3 last-copy", fail],
    ["a rebuilding third replica", "m1 recovering, m3 recovering", addThird, fail],
    ["a third replica without a place", "", set({ numberOfReplicas: 3 })],
    ["a replica that the engine uses", "", rename, mode("RW")],
    ["a replica that the engine has dropped", "m3 last-copy", rename, mode("ERR")],
    ["a replica that the engine is rebuilding", "m3 last-copy", rename, mode("WO")],
    ["a replica that the engine doesn't list", "m3 last-copy", rename],
    ["a salvaged replica", "m3 last-copy", edit("Replica", "spec.lastFailedAt", later)],
    ["a replica that was rebuilt after its failure", "", edit("Replica", "spec.lastFailedAt", "2026-10-01T00:00:00Z")],
    ["a replica that is being deleted", "m3 last-copy", edit("Replica", "metadata.deletionTimestamp", later)],
    ["an inactive replica", "m3 last-copy", edit("Replica", "spec.active", false)],
    ["a replica of another volume", "m3 last-copy", edit("Replica", "spec.volumeName", "other")],
    ["both replicas on one node", "m3 last-copy", edit("Replica", "spec.nodeID", "m3")],
    ["a degraded volume with healthy replicas", "m2 last-copy, m3 last-copy", degrade],
    ["a detached volume", "", detach],
    ["a detached volume that has never had data", "", detach, set({ replicaNodes: ["m2"], healthyAt: "" })],
    ["a detached replica on a removed node", "m3 last-copy", detach, set({ replicaNodes: ["m4", "m3"] })],
    ["a detached replica on a replaced disk", "m3 last-copy", detach, edit("Replica", "spec.diskID", "old")],
    ["a detached replica on a node that is off", "m3 last-copy", detach, stopNode],
    ["a broken disk", "m2 fault, m3 fault", breakDisk],
    ["a broken disk without scheduling", "", breakDisk, edit("Node", "spec.disks.default-disk.allowScheduling", false)],
    ["a broken disk on a node without scheduling", "", breakDisk, edit("Node", "spec.allowScheduling", false)],
    ["the disk of a node that is off", "", (longhorn) => longhorn.unready.nodes.set("m1", "KubernetesNodeNotReady")],
    ["the disk of a deleted node", "", (longhorn) => longhorn.unready.nodes.set("m1", "KubernetesNodeGone")],
    ["an owner without a manager", "m2 outdated, m3 outdated", stopOwner],
    ["a rebuild that may have ended", "m2 recovering, m2 outdated, m3 last-copy, m3 outdated", fail, stopOwner],
    ["an owner with only another pod", "m2 outdated, m3 outdated", relabelOwner],
    ["a detached volume's owner without a manager", "", detach, stopOwner],
    ["a detached replica without a manager", "m3 outdated", detach, (one) => one.setManager("m2", { ready: false })],
    ["a degraded volume that is being deleted", "", fail, edit("Volume", "metadata.deletionTimestamp", later)],
    ["another node without a manager", "", (longhorn) => longhorn.setManager("m2", { ready: false })],
  ])("answers for %s: '%s'", async (_, holds, ...steps) => {
    expect(await holdsIn(start(...steps))).toBe(holds);
  });

  const byDefault = edit("Setting", "value", '{"v1":"true","v2":"true"}', 1);
  it.each<[string, boolean, ...Arrange[]]>([
    ["is attached", true],
    ["has no usable disk", false, set({ allowScheduling: { disks: false, nodes: true } })],
    ["is detached", false, detach],
    ["is detached, and the setting enables offline rebuilds", true, detach, byDefault],
    ["enables offline rebuilds", true, detach, set({ spec: { offlineRebuilding: "enabled" } })],
    ["disables offline rebuilds", false, detach, byDefault, set({ spec: { offlineRebuilding: "disabled" } })],
  ])("knows whether a volume that %s can recover: %s", async (_, mayClear, ...steps) => {
    const storage = await readWorld(start(fail, ...steps));
    expect(askStorage(storage, [{ node: "m3" }]).holds).toMatchObject([{ kind: "last-copy", mayClear }]);
  });

  it.each([
    { states: ["normal", "normal", "normal"], holds: "" },
    { states: ["normal", "failed", "normal"], holds: "m1 last-copy, m3 last-copy" },
  ])("needs two of the shards $states", async ({ states, holds }) => {
    const world = start(set({ numberOfReplicas: 1, replicaNodes: [], spec: { dataLayout: { type: "sharded" } } }));
    editObject(world, "Volume", 0, "status.robustness", "healthy");
    const toShard = (state: string, index: number) => ({
      spec: { shardGroupName: "group", nodeID: `m${index + 1}`, diskUUID: `disk-m${index + 1}` },
      status: { state },
    });
    const group = { metadata: { namespace: "longhorn-system", name: "group" }, spec: { volumeName, dataChunks: 2 } };
    const added: Record<string, readonly unknown[]> = { ShardGroup: [group], Shard: states.map(toShard) };
    const { resources } = world;
    world.resources = (query) => added[query.kind] ?? resources(query);
    expect(await holdsIn(world)).toBe(holds);
  });

  it("doesn't report the loss of all replicas while a volume's status lags behind them", async () => {
    const { holds } = askStorage(await readWorld(start(degrade)), [{ node: "m2" }]);
    expect(holds[0]?.evidence).toMatch(/is degraded, although its replicas look healthy$/);
  });

  it.each<[string, Arrange]>([
    ["unexpected value in status.robustness", set({ status: { robustness: "secret" } })],
    ["unexpected value in spec.nodeID", edit("Replica", "spec.nodeID", ["secret"])],
    ["is attached, but has no replicas", set({ replicaNodes: [] })],
  ])("answers unknown with the reason `%s`", async (reason, step) => {
    const { verdict, holds } = askStorage(await readWorld(start(step)), [{ node: "m2" }]);
    expect([verdict, holds[0]?.evidence]).toEqual(["unknown", expect.stringContaining(reason)]);
    expect(holds[0]?.evidence).not.toContain("secret");
  });
});
