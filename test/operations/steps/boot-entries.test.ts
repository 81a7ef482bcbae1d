import { describe, expect, test, vi } from "vitest";
import { gateBootEntries } from "../../../src/health/gates/gate-boot-entries.ts";
import { factsOf, viewOf } from "../../../src/operations/execution/node-task.ts";
import { trackInstallResults } from "../../../src/operations/execution/track-install-results.ts";
import { upgradeOperation } from "../../../src/operations/upgrade/definition.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { clusterToRecover, snapshotName } from "../../support/world/cluster-to-recover.ts";
import { openPorts } from "../../support/world/open-ports.ts";
import { nextImage, operateScene, type Scene } from "../../support/world/operate-scene.ts";
import { needsReboot, since112, syncing, versionedConfig } from "../../support/world/sync-configs.ts";

const upgrade = "upgrade w1 --version v1.13.9";
const installerProcess = { id: "installer", spec: {}, version: 1, createdAt: 0, updatedAt: 0 };

const calm = { signal: new AbortController().signal };

const bootWrites = ({ world }: Scene) =>
  world.log.flatMap((line) => /^(install|reboot|rollback) w1$/.exec(line)?.[1] ?? []);
const findingsOf = async (scene: Scene, line: string) =>
  (await scene.prepare(line)).findings.filter(({ node }) => node === "w1");

async function killAfterInstall(scene: Scene): Promise<void> {
  const process = scene.world.process("killed");
  process.afterWrite = (what) => {
    process.dead = what === "install w1";
  };
  await scene.operate(upgrade, { process });
}

describe("after a staged upgrade to v1.13.9", () => {
  test.each([
    { line: "sync w1", talos: "v1.13.9", writes: ["reboot"] },
    { line: "upgrade w1", talos: "v1.13.9", writes: ["reboot"] },
    { line: "sync w1", talos: "v1.13.8", writes: ["rollback"] },
    { line: "rollback w1", talos: "v1.13.8", writes: ["rollback"] },
    { line: "sync w1", talos: "v1.13.10", writes: ["rollback", "install", "reboot"] },
  ])("$line reaches $talos with $writes", async ({ line, talos, writes }) => {
    const scene = await operateScene(syncing({}, { talos, machine: needsReboot }));
    await scene.operate(`${upgrade} --stage`);

    expect(await scene.operate(line)).toHaveProperty("progress.state", "succeeded");
    expect(bootWrites(scene)).toEqual(["install", ...writes]);
    expect(scene.world.at("w1")).toMatchObject({ runs: { version: talos }, isPending: false, cordon: undefined });
  });

  test("a reboot for a config that comes before the upgrade doesn't start it", async () => {
    const machine = `${needsReboot}  registries:\n    mirrors:\n      a.example: { endpoints: [https://b.example] }\n`;
    const scene = await operateScene(syncing({}, { talos: "v1.13.10", machine }));
    await scene.operate(`${upgrade} --stage`);

    expect(await scene.operate("sync w1")).toHaveProperty("progress.state", "succeeded");
    expect(bootWrites(scene)).toEqual(["install", "rollback", "install", "reboot"]);
  });

  test.each([
    { line: "reboot w1", findings: [{ code: "staged_upgrade", severity: "warning" }] },
    { line: "upgrade w1 --version v1.13.10 --stage", findings: [{ code: "staged_upgrade", severity: "error" }] },
    { line: `${upgrade} --stage`, findings: [] },
    { line: "rollback w1", findings: [] },
  ])("the plan of $line has $findings", async ({ line, findings }) => {
    const scene = await operateScene();
    await scene.operate(`${upgrade} --stage`);

    expect(await findingsOf(scene, line)).toMatchObject(findings);
  });

  test("the node differs from a repository with v1.13.8, and an earlier approval is void", async () => {
    const scene = await operateScene(syncing({}, {}));
    const before = await scene.prepare("sync w1");
    await scene.operate(`${upgrade} --stage`);

    const after = await scene.prepare("sync w1");

    expect(after.safe.nodes).toMatchObject([{ image: { upgrade: "discard" } }]);
    expect(after.nodes[0]?.summary).toContain("reboots to discard the staged v1.13.9");
    expect(after.digest.value).not.toBe(before.digest.value);
  });
});

describe("a node that is back on its old Talos, but reports another boot entry", () => {
  async function afterFailedUpgrade() {
    const scene = await operateScene(syncing({}, { talos: "v1.13.9" }));
    const one = scene.world.at("w1");
    one.entry = "talos-v1.13.7.efi";
    one.fault = "rolls-back";
    const process = scene.world.process("laptop");
    process.afterWrite = (what) => {
      if (what === "reboot w1") one.entry = "talos-v1.13.8.efi";
    };
    await scene.operate("sync w1", { process });
    return scene;
  }

  test("isn't rolled back by the revert", async () => {
    expect(bootWrites(await afterFailedUpgrade())).not.toContain("rollback");
  });

  test("can't be rolled back into the Talos that failed", async () => {
    const findings = await findingsOf(await afterFailedUpgrade(), "rollback w1");
    expect(findings).toContainEqual(expect.objectContaining({ code: "rollback_unsafe" }));
  });
});

test("a staged upgrade that doesn't boot falls back", async () => {
  const scene = await operateScene({ faults: { w1: "rolls-back" } });
  await scene.operate(`${upgrade} --stage`);

  expect(await scene.operate(upgrade)).toHaveProperty("progress.reason.code", "node_rolled_back");
  expect(bootWrites(scene)).toEqual(["install", "reboot"]);
});

test("the node's own record has the result after the reboot", async () => {
  const scene = await operateScene();
  await scene.operate(upgrade);

  expect(scene.world.log.filter((line) => /^(meta|install|reboot) /.test(line))).toEqual([
    "meta w1",
    "install w1",
    "reboot w1",
    "meta w1",
  ]);
  expect(scene.world.at("w1").install).toMatchObject({ version: "v1.13.9", state: "installed" });
});

describe("a staged upgrade whose result the cluster has lost", () => {
  async function afterLoss() {
    const scene = await operateScene();
    await scene.operate(`${upgrade} --stage`);
    scene.world.merges = {};
    return scene;
  }

  test("is booted without a second install", async () => {
    const scene = await afterLoss();

    expect(await scene.operate(upgrade)).toHaveProperty("progress.state", "succeeded");
    expect(bootWrites(scene)).toEqual(["install", "reboot"]);
  });

  test("isn't discarded with a rollback", async () => {
    expect(await findingsOf(await afterLoss(), "rollback w1")).toMatchObject([{ code: "rollback_unsafe" }]);
  });
});

test("a reboot requires consent while the result of the pending install can't be read", async () => {
  const scene = await operateScene();
  await scene.operate(`${upgrade} --stage`);
  scene.world.unreachable.add("kubernetes");

  expect(await findingsOf(scene, "reboot w1 --without-lock")).toContainEqual(
    expect.objectContaining({ severity: "error", consent: "lose-fallback" }),
  );
});

test.each([
  { line: `restore ${snapshotName}`, severity: "error" },
  { line: "reset-cluster", severity: "warning" },
])("$line reports an install whose result is unreadable as $severity", async ({ line, severity }) => {
  const { world, prepare } = await clusterToRecover({ lost: ["m2", "m3"] });
  const one = world.at("m1");
  const pending = { version: "v1.13.9", imageHash: "", previous: one.runs, startedAt: 1, state: "started" } as const;
  one.install = { ...pending, bootId: String(one.bootTime) };

  const { findings } = await prepare(line);

  expect(findings).toContainEqual(expect.objectContaining({ code: "fallback_lost", node: "m1", severity }));
});

describe("a new encryption key for STATE", () => {
  const keys = "{ provider: luks2, keys: [{ slot: 0, nodeID: {} }] }";
  const machine = `  systemDiskEncryption: { state: ${keys} }\n`;
  const documents = `---\napiVersion: v1alpha1\nkind: VolumeConfig\nname: STATE\nencryption: ${keys}\n`;

  test.each([
    { desired: { machine }, mode: "no-reboot", isHeld: true },
    { desired: { documents }, mode: "no-reboot", isHeld: true },
    { desired: { documents }, mode: "staged", isHeld: false },
    { desired: { machine: needsReboot }, mode: "no-reboot", isHeld: false },
  ])("keeps the fallback of a staged upgrade: %j", async ({ desired, mode, isHeld }) => {
    const scene = await operateScene(syncing({ talos: "v1.14.8" }, { talos: "v1.14.8", ...desired }));
    await scene.operate("upgrade w1 --version v1.14.9 --stage");

    const findings = await findingsOf(scene, `apply w1 --mode ${mode}`);

    expect(findings.some(({ consent }) => consent === "lose-fallback")).toBe(isHeld);
  });
});

test("an upgrade succeeds although its record can't be completed", async () => {
  const scene = await operateScene();
  const process = scene.world.process("laptop");
  process.afterWrite = (what) => {
    if (what === "meta w1" && scene.world.reboots.length > 0) throw new UserError("no space", { code: "node_failed" });
  };

  expect(await scene.operate(upgrade, { process })).toHaveProperty("progress.state", "succeeded");
});

test("the result of an earlier install doesn't count for a later one", async () => {
  const scene = await operateScene();
  await scene.operate("upgrade w1 --version v1.13.9");
  const process = scene.world.process("killed");
  process.afterWrite = (what) => {
    process.dead = what === "meta w1";
  };
  await scene.operate("upgrade w1 --version v1.13.10", { process });

  expect(await findingsOf(scene, "rollback w1")).toContainEqual(expect.objectContaining({ code: "rollback_unsafe" }));
});

test("every node of a batch keeps its result", async () => {
  const workers = ["w1", "w2", "w3"].map((name) => ({ name, role: "worker" }) as const);
  const nodes = [{ name: "m1", role: "controlplane" } as const, ...workers];
  const scene = await operateScene({ nodes, settings: "    operations: { maxUnavailable: 3 }\n" });
  await scene.operate("upgrade workers --version v1.13.9");

  expect(Object.values(scene.world.merges.installs ?? {})).toMatchObject(workers.map(() => ({ state: "installed" })));
});

test("upgrade --stage is refused while the node boots", async () => {
  const scene = await operateScene();
  scene.world.at("w1").phase = "booting";

  expect(await findingsOf(scene, `${upgrade} --stage`)).toContainEqual(
    expect.objectContaining({ code: "node_not_ready", severity: "error" }),
  );
});

test("restore doesn't wipe a node while its installer runs", async () => {
  const scene = await clusterToRecover({ lost: ["m2", "m3"] });
  const { world } = scene;
  const one = world.at("m1");
  const pending = { version: "v1.13.9", imageHash: "", previous: one.runs, startedAt: 1, state: "started" } as const;
  one.install = { ...pending, bootId: String(one.bootTime) };
  world.talosResources = (_, type) => (type.startsWith("ServicePIDs") ? [installerProcess] : []);

  const result = await scene.operate(`restore ${snapshotName} --allow lose-fallback`);

  expect(result).toHaveProperty("progress.reason.code", "node_busy");
  expect(world.log).not.toContainEqual(expect.stringMatching(/^reset m1/));
});

describe("after an install with an unknown result", () => {
  test("continue reboots instead of installing again", async () => {
    const scene = await operateScene();
    await killAfterInstall(scene);

    expect(await scene.continue()).toHaveProperty("progress.state", "succeeded");
    expect(bootWrites(scene)).toEqual(["install", "reboot"]);
  });

  test.each([
    { line: "continue", minutes: 3, writes: ["install", "reboot"] },
    { line: "continue", minutes: 60, writes: ["install"] },
    { line: "reboot w1", minutes: 3, writes: ["install", "reboot"] },
  ])("$line doesn't reboot while an installer runs for $minutes minutes", async ({ line, minutes, writes }) => {
    const scene = await operateScene();
    const { world } = scene;
    await killAfterInstall(scene);
    const endsAt = world.time.now() + minutes * 60_000;
    const isRunning = () => world.time.now() < endsAt;
    world.talosResources = (_, type) => (type.startsWith("ServicePIDs") && isRunning() ? [installerProcess] : []);
    const process = world.process("laptop-again");
    const early: string[] = [];
    process.afterWrite = (what) => early.push(...(what === "reboot w1" && isRunning() ? [what] : []));

    await (line === "continue" ? scene.continue({ process }) : scene.operate(line, { process }));

    expect([bootWrites(scene), early]).toEqual([writes, []]);
  });

  test("a reboot doesn't wait for an installer that is known to have failed", async () => {
    const scene = await operateScene();
    const { world } = scene;
    await scene.operate(`${upgrade} --stage`);
    for (const result of Object.values(world.merges.installs ?? {})) Object.assign(result, { state: "failed" });
    world.talosResources = (_, type) => (type.startsWith("ServicePIDs") ? [installerProcess] : []);

    expect(await scene.operate("reboot w1 --allow lose-fallback")).toHaveProperty("progress.state", "succeeded");
  });

  test.each([
    { when: "before", reads: 3 },
    { when: "after", reads: 1 },
  ])("three observations $when the reboot look for the result $reads times", async ({ when, reads }) => {
    const scene = await operateScene();
    const { world } = scene;
    await killAfterInstall(scene);
    const one = world.at("w1");
    if (when === "after") Object.assign(one.install ?? {}, { bootId: "earlier" });
    const ports = openPorts(world, world.process("reader"));
    const readMerges = vi.fn(async () => ({}));
    const { nodes } = trackInstallResults(ports, { ...ports.lock, readMerges });

    for (let count = 0; count < 3; count++) await nodes.observe(one.node, calm);

    expect(readMerges).toHaveBeenCalledTimes(reads);
  });

  test("continue installs in a new boot if the first install had failed", async () => {
    const scene = await operateScene({ faults: { w1: "install-fails" } });
    await scene.operate(upgrade);

    expect(await scene.continue()).toHaveProperty("progress.state", "succeeded");
    expect(bootWrites(scene)).toEqual(["install", "reboot", "install", "reboot"]);
  });

  test("a sync of the old version goes back to it", async () => {
    const scene = await operateScene(syncing({}, {}));
    await killAfterInstall(scene);

    expect(await scene.operate("sync w1")).toHaveProperty("progress.state", "succeeded");
    expect(scene.world.at("w1")).toMatchObject({ runs: { version: "v1.13.8" }, isPending: false });
  });
});

describe("rollback", () => {
  const refused = [{ code: "rollback_unsafe", severity: "error" }];

  test("is refused after an install with an unknown result", async () => {
    const scene = await operateScene();
    await killAfterInstall(scene);

    expect(await findingsOf(scene, "rollback w1")).toContainEqual(expect.objectContaining(refused[0]));
  });

  test.each(["v1.12.6", "v1.13.8"])("is refused after Talos went back to %s", async (version) => {
    const scene = await operateScene({ version, config: versionedConfig(), faults: { w1: "rolls-back" } });
    await scene.operate(upgrade);

    expect(await findingsOf(scene, "rollback w1")).toMatchObject(refused);
  });

  test("names the version, and works only once", async () => {
    const scene = await operateScene();
    await scene.operate(upgrade);

    expect((await scene.prepare("rollback w1")).nodes[0]?.summary).toContain("v1.13.9 → v1.13.8");
    expect(await scene.operate("rollback w1")).toHaveProperty("progress.state", "succeeded");
    expect(await findingsOf(scene, "rollback w1")).toMatchObject(refused);
  });

  test.each([
    { name: "is", live: { talos: "v1.11.6" } },
    { name: "may be", live: { talos: "v1.12.6" } },
  ])("is refused if the other entry $name too old for the config", async ({ live }) => {
    const scene = await operateScene(syncing(live, { talos: "v1.12.6", documents: since112 }));
    await scene.operate("sync w1");

    const evidence = [expect.stringContaining("ResolverConfig")];
    expect(await findingsOf(scene, "rollback w1")).toMatchObject([{ ...refused[0], evidence }]);
  });

  test("into an entry from another tool requires consent", async () => {
    const scene = await operateScene({ faults: { w1: "rolls-back" } });

    expect(await findingsOf(scene, "rollback w1")).toMatchObject([{ severity: "error", consent: "lose-fallback" }]);
    expect(await scene.operate("rollback w1")).toHaveProperty("progress.state", "refused");
    expect(bootWrites(scene)).toEqual([]);
  });

  test.each([
    { line: "rollback w1 --allow lose-fallback", writes: ["rollback"] },
    { line: "upgrade w1 --version v1.13.7 --allow downgrade", writes: ["install", "reboot"] },
  ])("into an entry from another tool works as `$line`", async ({ line, writes }) => {
    const scene = await operateScene();

    expect(await scene.operate(line)).toHaveProperty("progress.state", "succeeded");
    expect([scene.world.at("w1").runs.version, bootWrites(scene)]).toEqual(["v1.13.7", writes]);
  });

  test("needs no consent while the node has the fallback of another tool's upgrade, also to resume", async () => {
    const scene = await operateScene();
    scene.world.at("w1").fallback = "loaded";
    const process = scene.world.process("killed");
    process.afterWrite = (what) => {
      process.dead = what === "uncordon w1";
    };
    await scene.operate("rollback w1", { process });

    expect(await scene.continue()).toHaveProperty("progress.state", "succeeded");
    expect(bootWrites(scene)).toEqual(["rollback"]);
  });

  test.each(["rollback w1", "uncordon w1"])("is finished by continue after a kill at `%s`", async (write) => {
    const scene = await operateScene();
    await scene.operate(upgrade);
    const process = scene.world.process("killed");
    process.afterWrite = (what) => {
      process.dead = what === write;
    };
    await scene.operate("rollback w1", { process });
    await scene.world.time.pass(scene.world.time.sleep(120_000, new AbortController().signal));

    expect(await scene.continue()).toHaveProperty("progress.state", "succeeded");
    expect(bootWrites(scene)).toEqual(["install", "reboot", "rollback"]);
  });

  test("isn't repeated by continue if the node comes back with the same Talos", async () => {
    const scene = await operateScene({ faults: { w1: "rolls-back" }, violations: ["boot-entry-lost"] });

    const result = await scene.operate("rollback w1 --allow lose-fallback");

    expect(result).toHaveProperty("progress.reason.code", "rollback_failed");
    await expect(scene.continue()).rejects.toThrow();
    expect(bootWrites(scene)).toEqual(["rollback"]);
  });
});

test.each([
  { version: "v1.13.10", allow: [], severities: ["error"] },
  { version: "v1.13.10", allow: ["lose-fallback"], severities: ["warning"] },
  { version: "v1.13.8", allow: [], severities: [] },
] as const)(
  "gateBootEntries() gives $severities for $version on an upgrade that never got ready",
  async ({ version, allow, severities }) => {
    const scene = await operateScene();
    await scene.operate(upgrade);
    const { node } = scene.world.at("w1");
    const { observation } = await scene.prepare("reboot w1");
    const facts = {
      ...factsOf(node, viewOf("w1", observation, undefined).reading),
      ready: false,
      fallbackPending: true,
    };
    const target = { image: nextImage.replace("v1.13.9", version), schematicId: facts.schematicId };
    const planned = { node, disrupts: true, drains: true, leavesEtcd: false, target };
    const consents = { acceptDowntime: false, withoutLock: false, allow };

    const findings = gateBootEntries(facts, planned, { traits: upgradeOperation.traits, nodes: [planned], consents });

    expect(findings.map(({ severity }) => severity)).toEqual(severities);
  },
);

test("a failure after the install names the staged upgrade", async () => {
  const scene = await operateScene({ faults: { w1: "reboot-refused" } });

  expect((await scene.operate(upgrade))?.progress.reason?.message).toContain("its next reboot starts v1.13.9");
});

test("the wait for a node that Talos reverted ends with what the node runs", async () => {
  const scene = await operateScene({ faults: { w1: "rolls-back" } });

  const steps = (await scene.operate(upgrade))?.progress.nodes[0]?.steps;

  expect(steps?.find(({ state }) => state === "failed")?.detail).toContain("v1.13.8");
});
