/** A volume that is meant to have one replica survives a reboot, but not a wipe. */

import { describe, expect, it } from "vitest";
import { clusterToRecover } from "../../support/world/cluster-to-recover.ts";
import { outcomeOf, writesIn } from "../../support/world/lacking.ts";
import { Longhorn, volumeName } from "../../support/world/longhorn.ts";
import { Rook } from "../../support/world/rook.ts";
import { syncing } from "../../support/world/sync-configs.ts";
import {
  approvalOf,
  cannotListFolders,
  clusterWithLonghorn,
  consent,
  faulted,
  offerIn,
  storageFindings,
} from "./cluster-with-storage.ts";

const documents = "---\napiVersion: v1alpha1\nkind: UserVolumeConfig\nname: longhorn\nprovisioning: { minSize: 4GB }\n";
const onEphemeral = "/var/lib/longhorn/";

async function clusterWithOnlyReplica(changes: Partial<Longhorn> = {}) {
  const scene = await clusterWithLonghorn(syncing({ documents }, { talos: "v1.13.9" }));
  Object.assign(scene.longhorn, { numberOfReplicas: 1, replicaNodes: ["m1"], drainPolicy: "always-allow" }, changes);
  return scene;
}

describe("a volume with one replica", () => {
  it.each(["reboot m1", "upgrade all", "shutdown m1"])("passes `%s`, whose plan lists it", async (line) => {
    const result = await (await clusterWithOnlyReplica()).operate(line);
    const evidence = [`${volumeName} (claim media/photos) has its only replica on m1`];
    expect(result && storageFindings(result.prepared)).toMatchObject([{ code: "storage_single_copy", evidence }]);
    expect(result?.progress).toMatchObject({ state: "succeeded", findings: [] });
  });

  it.each([
    { line: "reset m1", changes: {} },
    { line: "reset m1", changes: { isUsed: false } },
    { line: "reset m1", changes: { status: faulted } },
    { line: "reset m1 --partitions u-longhorn", changes: {} },
    { line: "reset m1 --partitions EPHEMERAL", changes: { diskPath: onEphemeral } },
    { line: "reset m1 --partitions EPHEMERAL", changes: { diskPath: "/var/mnt/longhorn-2" } },
  ])("only passes $line with the consent: $changes", async ({ line, changes }) => {
    const scene = await clusterWithOnlyReplica(changes);
    const paused = await scene.operate(line);
    expect([outcomeOf(paused), writesIn(scene.world, /^(cordon|reset) /)]).toEqual(["waiting", []]);
    expect(outcomeOf(await scene.operate(await offerIn(scene, paused)))).toBe("succeeded");
  });

  it("passes a wipe that keeps its user volume", async () => {
    const { world, operate } = await clusterWithOnlyReplica();
    const outcome = outcomeOf(await operate("reset m1 --partitions EPHEMERAL"));
    expect([outcome, world.losses]).toEqual(["succeeded", []]);
  });

  const ifStopped = "allow-if-replica-is-stopped";
  const byEviction = "block-for-eviction-if-contains-last-replica";
  it.each([
    { name: "Longhorn has its default policy", changes: {}, count: 1 },
    { name: "it is detached", changes: { isUsed: false }, count: 1 },
    { name: "its app would keep it running", changes: { drainPolicy: ifStopped, replicaNodes: ["m2"] }, count: 1 },
    { name: "the drain stops its replica", changes: { drainPolicy: ifStopped }, count: 0 },
    { name: "its replica is stopped", changes: { drainPolicy: ifStopped, isUsed: false }, count: 0 },
    { name: "Longhorn moves it", changes: { drainPolicy: byEviction }, count: 0 },
    { name: "it can't move", changes: { drainPolicy: byEviction, spec: { dataLocality: "strict-local" } }, count: 1 },
    { name: "it has never had data", changes: { healthyAt: "" }, count: 0 },
    { name: "another node is drained", line: "upgrade m2", count: 0 },
    { name: "the drain is skipped", line: "upgrade all --no-drain", count: 0 },
  ])("causes $count warnings of a blocked drain if $name", async ({ line = "upgrade all", changes, count }) => {
    const { prepare } = await clusterWithOnlyReplica({ drainPolicy: undefined, ...changes });
    const warning = { severity: "warning", hint: expect.stringContaining("`node-drain-policy`") };
    const { findings } = await prepare(line);
    expect(findings.filter(({ code }) => code === "storage_blocks_drain")).toMatchObject(Array(count).fill(warning));
  });
});

describe("a restore that wipes EPHEMERAL on m2", () => {
  const restore = "restore latest --confirm main";
  const start = () => clusterToRecover({ lost: ["m1", "m3"] });

  it.each([
    { name: "a replica", diskPath: onEphemeral, monNodes: [], code: "storage_needs_node" },
    { name: "a Ceph monitor", diskPath: "/mnt", monNodes: ["m2"], code: "storage_needs_node" },
    { name: "unknown folders", diskPath: "/mnt", probes: cannotListFolders, code: "storage_unreadable" },
  ])("needs the consent for $name", async ({ diskPath, monNodes, probes, code }) => {
    const { world, operate } = await start();
    Object.assign(new Longhorn(world), { diskPath, replicaNodes: ["m2"] });
    new Rook(world, 60, "rook-ceph", { osdNodes: [], monNodes });

    const refused = await operate(restore, { probes });
    const error = { code, severity: "error", node: "m2", hint: expect.stringContaining(consent) };
    expect(refused && storageFindings(refused.prepared)).toMatchObject([error]);
    expect([outcomeOf(refused), writesIn(world, /^(apply|reset)/)]).toEqual(["gate_refused", []]);
    expect(outcomeOf(await operate(`${restore} ${consent}`, { probes }))).toBe("succeeded");
  });

  it.each([
    { name: "on another node", changes: { diskPath: onEphemeral, replicaNodes: ["w1"] } },
    { name: "on a user volume", changes: { replicaNodes: ["m2"] } },
  ])("needs no consent for replicas $name", async ({ changes }) => {
    const { world, operate } = await start();
    const m2 = world.at("m2");
    m2.config = Buffer.from(`${m2.config}${documents}`);
    Object.assign(new Longhorn(world), changes);
    const outcome = outcomeOf(await operate(restore));
    expect([outcome, world.losses.filter(({ how }) => how === "wiped")]).toEqual(["succeeded", []]);
  });

  it("shows the folders to save, although their names look random", async () => {
    const { world, prepare } = await start();
    const longhorn = Object.assign(new Longhorn(world), { diskPath: onEphemeral, replicaNodes: ["m2"] });
    longhorn.addVolume({ claim: "01e0f24d-51ea-40e3-b3af-6de28aa8d2b7", replicaNodes: ["m2"] });
    const folder = expect.stringMatching(/replicas\/pvc-[0-9a-f-]{45}$/);
    expect(storageFindings(await prepare(restore))[0]?.evidence).toEqual([folder, folder]);
  });

  it("doesn't accept a replica that its approved plan didn't list", async () => {
    const { world, prepare, operate } = await start();
    const longhorn = Object.assign(new Longhorn(world), { diskPath: onEphemeral, replicaNodes: ["m2"] });
    const approval = approvalOf(await prepare(`${restore} ${consent}`));
    longhorn.addVolume({ claim: "mail", replicaNodes: ["m2"] });
    expect([outcomeOf(await operate(`${restore} ${consent}`, approval)), world.losses]).toEqual(["plan_changed", []]);
  });
});
