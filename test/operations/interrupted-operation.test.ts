import { describe, expect, it } from "vitest";
import { renderTerminalResult } from "../../src/report/operation/render-terminal.ts";
import { nextImage, operateScene, type Scene, type SceneOptions } from "../support/world/operate-scene.ts";
import { versionedConfig } from "../support/world/sync-configs.ts";

const upgrade = `upgrade all --image ${nextImage}`;
const config = versionedConfig({ machine: '  sysctls:\n    a.b: "1"\n' });
const changedConfig = { config, desired: config.replace('"1"', '"2"') };

/** Runs a command and kills it right after the given write. */
async function killedAfter(write: string, command: string, options?: SceneOptions): Promise<Scene> {
  const scene = await operateScene(options);
  const process = scene.world.process("killed");
  process.afterWrite = (what) => {
    process.dead = what === write;
  };
  expect(await scene.operate(command, { process })).toBeUndefined();
  return scene;
}

const count = ({ world }: Scene, write: string) => world.log.filter((what) => what === write).length;

describe("continueOperation()", () => {
  it.each([
    ["rollback w1 --allow lose-fallback", "rollback w1"],
    ["reset w1 --partitions EPHEMERAL", "reset w1"],
  ])("doesn't repeat %s when the first continue is killed too", async (command, write) => {
    const scene = await killedAfter(write, command);
    await scene.continue({ process: scene.world.process("second", { at: 3, after: true }) });
    expect(scene.world.record?.nodes).toMatchObject([{ attempt: { step: "uncordon" } }]);
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect(count(scene, write)).toBe(1);
  });

  it("doesn't wipe a node again that was set up since", async () => {
    const scene = await killedAfter("reset w1", "reset w1");
    scene.world.reboot(scene.world.at("w1"));
    await scene.world.time.elapse(60_000);
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect(count(scene, "reset w1")).toBe(1);
  });

  it("uncordons a node although a read of Kubernetes fails", async () => {
    const scene = await killedAfter("reboot w1", "reboot w1");
    const process = scene.world.process("second");
    let reads = 0;
    process.failsRead = (api) => api === "kubernetes" && process.writes === 2 && ++reads === 1;
    expect((await scene.continue({ process }))?.progress.state).toBe("succeeded");
    expect(scene.world.at("w1").cordon).toBeUndefined();
  });

  it("doesn't take an unreachable node for one that was reset", async () => {
    const scene = await operateScene({ faults: { m2: "drain-stuck" } });
    await scene.operate("reset m2");
    scene.world.unreachable.add("m2");
    expect((await scene.continue())?.progress.state).toBe("paused");
    expect(scene.world.members.size).toBe(3);
  });

  it("removes the etcd member of a reset node, and fails while no other member answers", async () => {
    const scene = await killedAfter("reset m2", "reset m2 --no-graceful");
    scene.world.unreachable.add("m1").add("m3");
    expect((await scene.continue())?.progress.state).toBe("failed");
    scene.world.unreachable.clear();
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect([...scene.world.members.values()]).toEqual(["m1", "m3"]);
  });

  it("resets a node whose etcd member it has removed, but only while the others have a quorum", async () => {
    const scene = await killedAfter(
      "remove-member 0000000000000002 via m1",
      "reset m2 --no-graceful --partitions EPHEMERAL",
    );
    scene.world.unreachable.add("m3");
    expect((await scene.continue())?.progress.reason?.code).toBe("waiting");
    scene.world.unreachable.clear();
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect([count(scene, "reset m2"), scene.world.members.size]).toEqual([1, 3]);
  });

  it("keeps finished nodes done when it stops early", async () => {
    const scene = await operateScene({ faults: { m3: "reboot-refused" } });
    await scene.operate("reboot all");
    const stopped = await scene.continue({ stop: AbortSignal.abort() });
    expect(stopped?.progress.nodes.map(({ state }) => state)).toEqual(["done", "done", "partly-done", "not-started"]);
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect([count(scene, "reboot w1"), count(scene, "reboot m2")]).toEqual([1, 1]);
  });

  it.each([
    { down: 10, waits: 6 },
    { down: 60, waits: 1 },
  ])("waits $waits min for a node that has been down for $down min", async ({ down, waits }) => {
    const scene = await killedAfter("reboot w1", "reboot all", { faults: { w1: "never-returns" } });
    const { time } = scene.world;
    await time.elapse(down * 60_000);
    const start = time.now();
    const result = await scene.continue();
    expect((time.now() - start) / 60_000).toBeCloseTo(waits, 1);
    expect(result?.progress.reason).toMatchObject({
      code: "node_timeout",
      message: expect.stringContaining("cordoned"),
    });
  });

  it("confirms a config that is still being tried", async () => {
    const scene = await killedAfter("apply-try w1", "apply w1 --mode try --for 5m", changedConfig);
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    await scene.world.time.elapse(600_000);
    expect(Buffer.from(scene.world.at("w1").config).toString()).toContain('"2"');
  });
});

describe("operate() when a node rejects the config", () => {
  const options = { ...changedConfig, faults: { w1: "config-rejected" } } as const;

  it("leaves nothing to resume", async () => {
    const scene = await operateScene(options);
    const result = await scene.operate("apply all");
    expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "config_rejected" } });
    expect(scene.world.record).toBeUndefined();
    const text = result && renderTerminalResult(result.progress, { lines: [] }, { color: false, width: 1000 });
    expect(text).not.toContain("continue");
  });

  it("keeps the journal while a node is cordoned", async () => {
    const scene = await killedAfter("install w1", upgrade, options);
    await scene.operate("apply w1");
    expect(scene.world.record).toMatchObject({ command: "apply w1", status: { kind: "failed" } });
  });
});

describe("operate() while another operation is unfinished", () => {
  it("is refused if it would leave a node cordoned, and the other one can be resumed", async () => {
    const scene = await killedAfter("install w1", upgrade);
    const result = await scene.operate("reboot m2");
    expect(result?.progress.state).toBe("refused");
    expect(result?.progress.findings[0]).toMatchObject({ code: "operation_unfinished", severity: "error" });
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });

  it("doesn't warn of the cordon that `continue` has removed", async () => {
    const scene = await killedAfter("cordon w1", "reboot w1");
    const result = await scene.continue();
    expect(result?.prepared.findings.map(({ code }) => code)).toContain("cordoned_by_other");
    expect(result?.progress).toMatchObject({ state: "succeeded", findings: [] });
  });

  it("is refused while the other one is being handed over", async () => {
    const scene = await operateScene();
    await scene.operate("reboot w1", { runner: { inCluster: true, node: "w1" } });
    expect((await scene.operate("reboot m2"))?.progress.findings[0]).toMatchObject({
      code: "operation_unfinished",
      severity: "error",
    });
  });

  it.each([upgrade, "apply w1"])("takes over the cordon, and its plan says what was left: %s", async (command) => {
    const scene = await killedAfter("install w1", upgrade, changedConfig);
    const id = scene.world.record?.id;
    const result = await scene.operate(command);
    expect(result?.progress.state).toBe("succeeded");
    expect(scene.world.at("w1").cordon).toBeUndefined();
    const { message: text, hint } = result?.prepared.findings.find(({ code }) => code === "operation_unfinished") ?? {};
    expect(hint === undefined).toBe(command === upgrade);
    expect(text).toContain(`takes over from the unfinished operation ${id}`);
    expect(text).toContain("w1 was left cordoned. w1 was left with a staged upgrade");
  });

  it("lets a sync uncordon a node that already matches the repository, as after a revert", async () => {
    const scene = await killedAfter("cordon w1", upgrade, { config, desired: config });
    expect((await scene.operate("sync"))?.progress.state).toBe("succeeded");
    expect(scene.world.at("w1").cordon).toBeUndefined();
  });

  it("takes an etcd snapshot and leaves the journal in place", async () => {
    const scene = await killedAfter("install w1", upgrade);
    const { record } = scene.world;
    expect((await scene.operate("etcd snapshot"))?.progress.state).toBe("succeeded");
    expect(scene.world.record).toEqual(record);
  });

  it.each(["apply w1", "apply w1 --mode try"])("saves the config of an interrupted try: %s", async (command) => {
    const scene = await killedAfter("apply-try w1", "apply w1 --mode try --for 5m", changedConfig);
    expect((await scene.prepare(command)).nodes).toMatchObject([{ unchanged: false }]);
    expect((await scene.operate(command))?.progress.state).toBe("succeeded");
    await scene.world.time.elapse(600_000);
    expect(Buffer.from(scene.world.at("w1").config).toString()).toContain('"2"');
  });
});

it.each([
  { fault: "never-returns", sentence: "w1 stays cordoned" },
  { fault: "reboot-refused", sentence: "w1 is uncordoned" },
] as const)("the outcome after $fault says once: $sentence", async ({ fault, sentence }) => {
  const { operate } = await operateScene({ faults: { w1: fault } });
  expect((await operate("reboot w1"))?.progress.reason?.message.match(/w1 [a-z ]*cordoned/g)).toEqual([sentence]);
});
