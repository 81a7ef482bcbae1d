import { describe, expect, test } from "vitest";
import { gateBootEntries } from "../../../src/health/gates/gate-boot-entries.ts";
import { factsOf, viewOf } from "../../../src/operations/execution/node-task.ts";
import { upgradeOperation } from "../../../src/operations/upgrade/definition.ts";
import { nextImage, operateScene, type Scene } from "../../support/world/operate-scene.ts";
import { needsReboot, since112, syncing, versionedConfig } from "../../support/world/sync-configs.ts";

const upgrade = "upgrade w1 --version v1.13.9";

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

test("upgrade sets the fallback again if Talos dropped it after the install", async () => {
  const scene = await operateScene({ faults: { w1: "rolls-back" } });
  await scene.operate(`${upgrade} --stage`);
  scene.world.at("w1").fallback = undefined;

  expect(await scene.operate(upgrade)).toHaveProperty("progress.reason.code", "node_rolled_back");
  expect(scene.world.violations).toEqual([]);
});

test("upgrade --stage is refused while the node boots", async () => {
  const scene = await operateScene();
  scene.world.at("w1").phase = "booting";

  expect(await findingsOf(scene, `${upgrade} --stage`)).toContainEqual(
    expect.objectContaining({ code: "node_not_ready", severity: "error" }),
  );
});

describe("after an install with an unknown result", () => {
  test("continue reboots instead of installing again", async () => {
    const scene = await operateScene();
    await killAfterInstall(scene);

    expect(await scene.continue()).toHaveProperty("progress.state", "succeeded");
    expect(bootWrites(scene)).toEqual(["install", "reboot"]);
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

  test("keeps a fallback in case an entry from another tool is broken", async () => {
    const scene = await operateScene({ faults: { w1: "rolls-back" } });

    expect(await scene.operate("rollback w1")).toHaveProperty("progress.state", "failed");
    expect(scene.world.violations).toEqual([]);
  });

  test("isn't repeated by continue if the other entry doesn't boot", async () => {
    const scene = await operateScene({ faults: { w1: "rolls-back" } });

    expect(await scene.operate("rollback w1")).toHaveProperty("progress.reason.code", "rollback_failed");
    await expect(scene.continue()).rejects.toThrow();
    expect(bootWrites(scene)).toEqual(["rollback"]);
  });

  test("leaves no fallback if the node has no other entry", async () => {
    const scene = await operateScene();
    scene.world.at("w1").other = undefined;

    expect(await scene.operate("rollback w1")).toHaveProperty("progress.state", "failed");
    expect(scene.world.at("w1").fallback).toBeUndefined();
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
