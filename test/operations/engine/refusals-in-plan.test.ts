import { describe, expect, it } from "vitest";
import { createSnapshotChecks } from "../../../src/adapters/snapshots/check-snapshots.ts";
import { type OperationPlan, prepareOperation } from "../../../src/operations/operate.ts";
import { makeSnapshot, snapshotsInMemory } from "../../support/snapshot.ts";
import { clusterToRecover, snapshotName } from "../../support/world/cluster-to-recover.ts";
import { nextImage, operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, since112, syncing } from "../../support/world/sync-configs.ts";

const severities = ({ findings }: OperationPlan, code: string) =>
  findings.filter((one) => one.code === code).map(({ severity }) => severity);
const typo = "  sysctl: { a: b }\n";
const workflow = { isPublic: async () => true };

describe("prepareOperation() and invalid configs", () => {
  it.each(["sync", "apply all"])("%s changes no node if only the control plane has a typo", async (line) => {
    const machine = `${needsNoReboot}{% if ENV.ROLE == "controlplane" %}\n${typo}{% endif %}\n`;
    const settings = '      variables: { ROLE: "{{ node.role }}" }\n';
    const { world, prepare, operate } = await operateScene({ ...syncing({}, { machine }), settings });
    expect(severities(await prepare(line), "config_invalid")).toEqual(["error"]);
    expect([(await operate(line))?.progress.state, world.log]).toEqual(["refused", ["acquire", "release"]]);
  });

  it("refuses to apply a config that only the next Talos can read, but syncs it", async () => {
    const { prepare } = await operateScene(syncing({ talos: "v1.11.6" }, { talos: "v1.12.6", documents: since112 }));
    expect(severities(await prepare("apply all"), "config_invalid")).toEqual(["error"]);
    expect(severities(await prepare("sync"), "config_invalid")).toEqual([]);
  });

  it("refuses another invalid value in place of one that the nodes run with", async () => {
    const withTimeout = (value: string) => ({ machine: `  time: { bootTimeout: ${value} }\n` });
    const { prepare } = await operateScene(syncing(withTimeout("soon"), withTimeout("later")));
    expect(severities(await prepare("sync w1"), "config_invalid")).toEqual(["error"]);
  });

  it("accepts a field that the nodes already run with", async () => {
    const { prepare } = await operateScene(syncing({ machine: typo }, { machine: typo + needsNoReboot }));
    expect(severities(await prepare("sync"), "config_invalid")).toEqual([]);
  });
});

describe("prepareOperation() and the lock", () => {
  it("shows an unfinished operation", async () => {
    const { world, prepare, operate } = await operateScene();
    const process = world.process("killed");
    process.afterWrite = (what) => Object.assign(process, { dead: what === "cordon w1" });
    await operate("reboot all", { process });
    expect(severities(await prepare("reboot m2"), "operation_unfinished")).toEqual(["error"]);
    expect(severities(await prepare("reboot w1"), "operation_unfinished")).toEqual(["warning"]);
    expect(severities(await prepare("etcd snapshot"), "operation_unfinished")).toEqual([]);
  });

  it("shows a person's lock", async () => {
    const { world, request } = await operateScene();
    const ports = portsOf(world, world.process("mona"), {});
    const read = async () => ({ kind: "person", holder: ports.holder, since: "" }) as const;
    const lock = { ...ports.access.lock, read };
    const plan = await prepareOperation(
      request("reboot w1"),
      { ...ports, access: { ...ports.access, lock } },
      new AbortController(),
    );
    expect(severities(plan, "lock_held")).toEqual(["error"]);
  });
});

describe("prepareOperation() and snapshots", () => {
  it.each([
    { line: "sync", change: { machine: needsNoReboot }, snapshots: 0 },
    { line: "apply all", change: { machine: needsNoReboot }, snapshots: 0 },
    { line: "apply m1 --mode staged", change: { machine: needsReboot }, snapshots: 0 },
    { line: "sync w1", change: { machine: needsReboot }, snapshots: 0 },
    { line: "upgrade m1", change: {}, snapshots: 0 },
    { line: "sync m1", change: { machine: needsReboot }, snapshots: 1 },
    { line: "sync", change: { kubernetes: "v1.34.2" }, snapshots: 1 },
    { line: "upgrade-k8s v1.34.2", change: {}, snapshots: 1 },
    { line: `upgrade m1 --image ${nextImage} --stage`, change: {}, snapshots: 1 },
    { line: "etcd snapshot", change: {}, snapshots: 1 },
  ])("in a public repository, refuses $line only if it takes one (%#)", async ({ line, change, snapshots }) => {
    const { world, prepare, operate } = await operateScene(syncing({}, change));
    const refusals = severities(await prepare(line, { workflow }), "snapshot_refused");
    await operate(line);
    expect([refusals.length, world.snapshots]).toEqual([snapshots, snapshots]);
  });

  it("refuses to restore without the key, and only warns where the approved job may get it", async () => {
    const { world, prepare } = await clusterToRecover({ lost: ["m1", "m2", "m3"] });
    world.snapshotFiles.clear();
    world.snapshotFiles.set(`${snapshotName}.db.age`, makeSnapshot(4));
    expect(severities(await prepare("restore latest"), "snapshot_refused")).toEqual(["error"]);
    expect(severities(await prepare("restore latest", { workflow }), "snapshot_refused")).toEqual(["info"]);
  });

  it("finds a bucket without an access key", async () => {
    const snapshots = { recipients: ["age1"], beforeControlPlanes: true, s3: { url: "https://s3.example/etcd" } };
    const checks = createSnapshotChecks({ name: "main", snapshots }, snapshotsInMemory(new Map()), { environment: {} });
    expect(await checks.whyNotSaved()).toMatchObject({ isCertain: true, error: { code: "snapshot_store_failed" } });
  });
});

it("prepareOperation() says that a runner can't take down the only node", async () => {
  const { prepare } = await operateScene({ nodes: [{ name: "m1", role: "controlplane" }] });
  const plan = await prepare("reboot m1 --accept-downtime", { runner: { inCluster: true, node: "m1" } });
  expect(severities(plan, "runner_in_cluster")).toEqual(["warning"]);
});
