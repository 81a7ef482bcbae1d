import { describe, expect, test } from "vitest";
import { errorsOf } from "../../src/health/gate.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { UserError } from "../../src/shared/errors.ts";
import { makeSnapshot } from "../support/snapshot.ts";
import {
  clusterToRecover,
  installConfig,
  type RecoveryOptions,
  snapshotName,
} from "../support/world/cluster-to-recover.ts";
import type { World } from "../support/world/world.ts";

const unattendedInstall = `---
apiVersion: v1alpha1
kind: UnattendedInstallConfig
provisioning: { diskSelector: { match: 'disk.dev_path == "/dev/sdb"' } }
`;
const restore = "restore latest --confirm main";
const changes = ({ log }: World) =>
  log
    .filter((line) => !/^(acquire|save|release)$/.test(line))
    .map((line) => line.replace(/ (main-|0000)\S+/, ""))
    .join(", ");
const powerOff =
  (...names: string[]) =>
  (world: World) => {
    for (const name of names) world.goDown(world.at(name), "off");
  };
const cutOff =
  (...apis: string[]) =>
  (world: World) => {
    for (const api of apis) world.unreachable.add(api);
  };

test.each<RecoveryOptions & { line: string; writes: string }>([
  { line: "join w1", lost: ["w1"], writes: "apply-first w1" },
  { line: "join m2", writes: "" },
  {
    line: "join m2 --confirm m2",
    lost: ["m2"],
    haveLeft: true,
    partitions: ["ntfs"],
    writes: "apply-first m2, overwrite ntfs",
  },
  { line: "replace m1", lost: ["m1"], writes: "keep, remove-member via m2, remove Node, apply-first m1" },
  {
    line: restore,
    lost: ["m1", "m3"],
    writes: "keep, apply-first m1, apply-first m3, reset m2, upload m1, recover m1",
  },
  {
    line: restore,
    lost: ["m1", "m2", "m3", "w1"],
    writes: "apply-first m1, apply-first m2, apply-first m3, apply-first w1, upload m1, recover m1",
  },
])("$line after losing $lost", async ({ line, writes, ...options }) => {
  const { world, operate } = await clusterToRecover(options);
  expect((await operate(line))?.progress).toMatchObject({ state: "succeeded" });
  expect([changes(world), world.healthy.length, world.record]).toEqual([writes, 3, undefined]);
});

test.each([
  { desired: installConfig.replace("sda", "sdb"), field: "machine.install.diskSelector" },
  { desired: installConfig.replace(/ {2}install:.*/s, unattendedInstall), field: "provisioning.diskSelector" },
])("the hint for a missing disk names $field", async ({ desired, field }) => {
  const { prepare } = await clusterToRecover({ lost: ["w1"], version: "v1.14.9", desired });

  const { findings } = await prepare("join w1");

  expect(findings.find(({ code }) => code === "disk_not_found")?.hint).toContain(field);
});

test.each<RecoveryOptions & { line: string; code: string; arrange?: (world: World) => void }>([
  { line: "join w1", code: "disk_not_empty", lost: ["w1"], partitions: ["photos"] },
  {
    line: "join w1",
    code: "dangerous_change",
    lost: ["w1"],
    desired: `${installConfig}---\napiVersion: v1alpha1\nkind: SideroLinkConfig\napiUrl: https://omni.example\n`,
  },
  { line: "join w1", code: "disk_not_found", lost: ["w1"], desired: installConfig.replace("sda", "sdb") },
  {
    line: "join m2",
    code: "config_invalid",
    lost: ["m2"],
    haveLeft: true,
    desired: installConfig.replace(/{{.*}}/, "init"),
  },
  { line: "replace m2", code: "node_identity", lost: ["m2"], desired: `${installConfig}  network: { hostname: m1 }\n` },
  {
    line: restore,
    code: "node_identity",
    lost: ["m2", "m3"],
    desired: `${installConfig}---\napiVersion: v1alpha1\nkind: HostnameConfig\nhostname: talos\n`,
  },
  {
    line: restore,
    code: "node_role",
    lost: ["m2", "m3"],
    arrange: (world) => Object.assign(world.at("w1"), { node: { ...world.at("w1").node, role: "controlplane" } }),
  },
  { line: "replace m2", code: "config_invalid", lost: ["m2"], desired: `${installConfig}  sysctl: { a: b }\n` },
  { line: "join m2", code: "etcd_old_member", lost: ["m2"] },
  { line: "replace m2", code: "node_still_running" },
  { line: "replace m2", code: "node_still_running", arrange: cutOff("m2") },
  { line: "replace m2", code: "machine_not_found", arrange: powerOff("m2") },
  { line: "replace m2", code: "etcd_quorum", lost: ["m2"], arrange: cutOff("m3") },
  { line: "replace m2", code: "etcd_quorum_lost", lost: ["m2", "m3"] },
  { line: restore, code: "etcd_has_quorum", lost: ["m1"] },
  { line: restore, code: "etcd_has_quorum", lost: ["m1"], arrange: cutOff("m2", "m3") },
  { line: restore, code: "machine_not_found", lost: ["m1"], arrange: cutOff("m2", "m3", "kubernetes") },
  { line: restore, code: "machine_not_found", arrange: powerOff("m2", "m3") },
])("$line is refused with $code (%#)", async ({ line, code, arrange, ...options }) => {
  const { world, operate } = await clusterToRecover(options);
  arrange?.(world);
  await world.time.elapse(60_000);
  const result = await operate(line);
  expect([result?.progress.state, errorsOf(result?.prepared.findings ?? [])[0]?.code, changes(world)]).toEqual([
    "refused",
    code,
    "",
  ]);
});

describe.each([
  { line: "join m2", lost: ["m2"], haveLeft: true },
  { line: "replace m2", lost: ["m2"] },
  { line: restore, lost: ["m2", "m3"] },
])("$line from an older ISO", ({ line, ...options }) => {
  const needs112 = `${installConfig}---\napiVersion: v1alpha1\nkind: DHCPv4Config\nname: eth0\n`;

  test.each([
    { version: "v1.12.6", errors: [] },
    { version: "v1.11.5", errors: ["machine_too_old"] },
    { version: undefined, errors: ["machine_too_old"] },
  ])("with $version has the errors $errors in its plan", async ({ version, errors }) => {
    const { world, prepare } = await clusterToRecover({ ...options, desired: needs112 });
    const machine = world.at("m2");
    Object.assign(machine, { runs: { ...machine.runs, version } });

    const { findings } = await prepare(line);

    expect(errorsOf(findings).map(({ code }) => code)).toEqual(errors);
    for (const { evidence } of errorsOf(findings)) expect(evidence.join()).toContain(version ?? "v1.9");
  });
});

test("an approval doesn't cover another machine at the same address", async () => {
  const { world, prepare, operate } = await clusterToRecover({ lost: ["m2"] });
  const { value: digest, parts } = (await prepare("replace m2")).digest;
  world.swapMachine(world.at("m2"));
  expect((await operate("replace m2", { approval: { digest, parts } }))?.progress.reason?.code).toBe("plan_changed");
  expect(changes(world)).toBe("");
});

test("join removes the cordon of an operation that the old machine died in", async () => {
  const { world, operate } = await clusterToRecover({ lost: ["w1"] });
  world.at("w1").cordon = { operation: "upgrade", at: "2026-11-22T03:00:00Z" };
  await operate("join w1");
  expect(changes(world)).toBe("apply-first w1, uncordon w1");
});

test.each([2, 3, 4, 5, 6, 7, 8, 9])("continue finishes a replace that was killed after write %i", async (at) => {
  const { world, operate, continue: resume } = await clusterToRecover({ lost: ["m2"] });
  expect(await operate("replace m2", { process: world.process("killed", { at, after: true }) })).toBeUndefined();
  expect((await resume())?.progress).toMatchObject({ state: "succeeded" });
  expect(changes(world).replaceAll("keep, ", "")).toBe("remove-member via m1, remove Node, apply-first m2");
});

describe("restore", () => {
  test("takes a snapshot of talosctl by its name, with a warning", async () => {
    const { world, operate } = await clusterToRecover({ lost: ["m2", "m3"] });
    world.snapshotFiles.set("db.snapshot", makeSnapshot(4));
    const result = await operate(restore.replace("latest", "db.snapshot"));
    expect(result?.prepared.findings).toContainEqual(expect.objectContaining({ code: "snapshot_unsigned" }));
    expect(result?.progress.state).toBe("succeeded");
  });

  test.each([
    { taken: "20200101T030000Z", asked: "latest", warns: true },
    { taken: "20200101T030000Z", asked: "main-20200101T030000Z", warns: false },
    { taken: "20800101T030000Z", asked: "latest", warns: false },
  ])("warns that newer backups than $taken may be missing for $asked: $warns", async ({ taken, asked, warns }) => {
    const { world, prepare } = await clusterToRecover({ lost: ["m2", "m3"] });
    world.snapshotFiles.clear();
    world.snapshotFiles.set(`main-${taken}.db`, makeSnapshot(4));
    const { findings } = await prepare(restore.replace("latest", asked));
    expect(findings.some(({ code }) => code === "snapshot_outdated")).toBe(warns);
  });

  test("changes nothing if the snapshot is damaged", async () => {
    const { world, operate } = await clusterToRecover({ lost: ["m2", "m3"] });
    world.snapshotFiles.set(`${snapshotName}.db`, makeSnapshot(4).fill(1, 100, 101));
    expect([(await operate(restore))?.progress.reason?.code, changes(world)]).toEqual(["gate_refused", ""]);
  });

  test("doesn't take a newer snapshot than the approved one for latest", async () => {
    const { world, prepare, operate } = await clusterToRecover({ lost: ["m2", "m3"] });
    const digest = (await prepare(restore)).digest.value;
    world.snapshotFiles.set("main-20261123T030000Z.db", makeSnapshot(4));
    expect((await operate(restore, { approval: { digest } }))?.progress.reason?.code).toBe("plan_changed");
  });

  test.each(["approval", "plan"])("refuses other content of the same name and size after the %s", async (moment) => {
    const { world, prepare, operate } = await clusterToRecover({ lost: ["m2", "m3"] });
    const approval = { digest: (await prepare(restore)).digest.value };
    const swap = () => void world.snapshotFiles.set(`${snapshotName}.db`, makeSnapshot(4, 9));
    if (moment === "approval") swap();
    const result = await operate(restore, { approval, onOperation: swap });
    expect([result?.progress.reason?.code, changes(world)]).toEqual(["plan_changed", ""]);
  });

  test("takes its own snapshot of the survivor by name, but not for latest", async () => {
    const { prepare, operate } = await clusterToRecover({ lost: ["m2", "m3"], faults: { m3: "never-returns" } });
    const { snapshot, progress } = (await operate(restore)) ?? {};
    expect(progress?.steps.at(-1)?.detail).toContain(snapshot?.name);
    expect((await prepare(restore)).consequences?.[0]).toContain(snapshotName);
    expect((await prepare(`restore ${snapshot?.name}`)).consequences?.[0]).toContain(snapshot?.name);
  });

  test("leaves no operation from the snapshot to continue, even if it is killed before it has the lock", async () => {
    const { world, operate, continue: resume } = await clusterToRecover();
    await operate("reset w1", { process: world.process("old", { at: 2, after: true }) });
    const { record } = world;
    expect(record?.command).toBe("reset w1");
    for (const name of ["m1", "m2", "m3"]) world.swapMachine(world.at(name));
    await operate(restore, { process: world.process("killed", { at: 6, after: true }) });
    world.record = record;
    await world.time.elapse(300_000);
    await expect(resume()).rejects.toMatchObject({ code: "nothing_to_continue" });
    expect([changes(world), world.record]).toEqual([expect.stringMatching(/recover m1$/), undefined]);
  });

  test("keeps the survivor's data while a new machine doesn't boot", async () => {
    const { world, operate } = await clusterToRecover({ lost: ["m2", "m3"], faults: { m3: "never-returns" } });
    expect([(await operate(restore))?.progress.reason?.code, world.at("m1").etcdData]).toEqual(["node_timeout", 1]);
  });

  test("wipes nothing if the nodes were only booting after a power cut", async () => {
    const { world, operate } = await clusterToRecover();
    powerOff("m1", "m2", "m3")(world);
    for (const name of ["m1", "m2", "m3"]) world.boot(world.at(name));
    await world.time.elapse(31_000);
    expect((await operate(restore))?.progress).toMatchObject({ state: "failed", reason: { code: "gate_refused" } });
    expect(changes(world)).toBe("");
  });
});

describe("reset-cluster", () => {
  const violations = ["control-planes-down", "quorum-lost", "went-undrained", "write-before-gate"] as const;

  test.each([4, 5, 6, 7])("wipes workers first and the endpoint last, also after a kill at write %i", async (at) => {
    const { world, operate } = await clusterToRecover({ violations });
    expect(await operate("reset-cluster", { process: world.process("killed", { at, after: true }) })).toBeUndefined();
    const progress = (await operate("reset-cluster"))?.progress;
    expect([progress?.state, progress?.reason]).toEqual(["succeeded", undefined]);
    expect(changes(world).replaceAll("keep, ", "")).toBe("reset w1, reset m2, reset m3, reset m1");
  });

  test.each(["unreachable", "credential_invalid"] as const)(
    "survives a lost answer (%s) and a cut-off",
    async (code) => {
      const { world, operate } = await clusterToRecover({ violations });
      const process = world.process("laptop");
      process.afterWrite = (what) => {
        if (what !== "reset m2") return;
        world.cutOff("m3", 5_000);
        throw new UserError("The answer was lost", { code });
      };
      expect((await operate("reset-cluster", { process }))?.progress.state).toBe("succeeded");
      expect(world.log.filter((line) => line === "reset m2")).toHaveLength(1);
      expect(world.nodes.filter(({ phase }) => phase !== "maintenance")).toEqual([]);
    },
  );

  test("isn't resumed from the journal in its own snapshot", async () => {
    const { world, operate, continue: resume } = await clusterToRecover();
    await operate("reset-cluster", { process: world.process("killed", { at: 3, after: true }) });
    await expect(resume()).rejects.toMatchObject({ code: "nothing_to_continue" });
    expect([world.record?.command, changes(world)]).toEqual(["reset-cluster", "keep"]);
  });

  test("fails if a node goes silent, and keeps the control plane that leads to it", async () => {
    const { world, operate } = await clusterToRecover({ violations });
    const afterWrite = (what: string) => what === "reset w1" && cutOff("w1")(world);
    const result = await operate("reset-cluster", { process: { ...world.process("laptop"), afterWrite } });
    expect([result?.progress.reason?.code, changes(world)]).toEqual(["node_timeout", "keep, reset w1"]);
  });

  test("lists the PersistentVolumes, or says that it can't", async () => {
    const { world, prepare } = await clusterToRecover();
    const spec = { capacity: { storage: "50Gi" }, claimRef: { namespace: "media", name: "photos" } };
    world.resources = () => [
      { metadata: { name: "pvc-1" }, spec },
      { metadata: { name: "spare" }, spec: {} },
    ];
    expect((await prepare("reset-cluster")).consequences?.join()).toContain("media/photos (50Gi), spare");
    cutOff("kubernetes")(world);
    expect((await prepare("reset-cluster")).consequences?.join()).toContain("can't be listed");
  });

  test("is refused on a runner in the cluster", async () => {
    const { prepare } = await clusterToRecover();
    const { findings } = await prepare("reset-cluster", { runner: { inCluster: true, node: "w1" } });
    expect(errorsOf(findings)).toMatchObject([{ code: "runner_in_cluster" }]);
  });
});

test.each([
  { line: "join w1", lost: ["w1"] },
  { line: restore, lost: ["m1", "m2", "m3", "w1"] },
])("$line fails if a node breaks within the stabilization time", async ({ line, lost }) => {
  const { world, operate } = await clusterToRecover({ lost });
  const onOperation = ({ nodes }: OperationProgress) => {
    const steps = nodes.find(({ name }) => name === "w1")?.steps ?? [];
    if (!steps.some(({ detail }) => detail?.includes("must stay healthy"))) return;
    world.time.after(25_000, () => Object.assign(world.at("w1"), { kubeletReady: false }));
  };

  expect(await operate(line, { onOperation })).toHaveProperty("progress.reason.code", "node_timeout");
});

test("join warns of a config that can break the boot", async () => {
  const desired = `${installConfig}  files: [{ op: append, path: /var/absent, content: x }]\n`;
  const { findings } = await (await clusterToRecover({ lost: ["w1"], desired })).prepare("join w1");
  expect(findings).toContainEqual(expect.objectContaining({ code: "dangerous_change", severity: "warning" }));
});
