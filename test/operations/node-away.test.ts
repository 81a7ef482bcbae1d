/** A node has died in an operation, and stays away for a week. The person only copies commands from the first hint. */
import assert from "node:assert/strict";
import { describe, expect, it } from "vitest";
import { describeOperation } from "../../src/cli/terminal/show-operation.ts";
import { errorsOf } from "../../src/health/gate.ts";
import { abortOperation } from "../../src/operations/engine/watch-lock.ts";
import { prepareOperation } from "../../src/operations/operate.ts";
import { inComment } from "../../src/report/complete-hint.ts";
import { calm } from "../support/github.ts";
import { operateScene, portsOf, type Scene } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";

const weekMs = 7 * 86_400_000;

/** The node dies in an upgrade. Then a sysctl is added to the repository. */
async function afterDeathOf(name: string): Promise<Scene> {
  const faults = { [name]: "never-returns" } as const;
  // The dead node keeps its cordon on purpose.
  const repository = { ...syncing({}, { talos: "v1.13.9" }), faults, violations: ["left-cordoned" as const] };
  const scene = await operateScene(repository);
  expect((await scene.operate("sync"))?.progress.state).toBe("failed");

  await scene.world.time.elapse(weekMs);
  repository.desired = versionedConfig({ talos: "v1.13.9", machine: needsNoReboot });
  return scene;
}

function abort({ world }: Scene) {
  const { lock } = portsOf(world, world.process("bob"), {}).write;
  return world.time.pass(abortOperation(lock, "bob", { ...calm, clock: world.time, say: String }));
}

/** Copies the commands from the first hint of a refused command. */
async function firstHintOf(scene: Scene, line: string): Promise<readonly string[]> {
  const { findings, next } = describeOperation(await scene.prepare(line), "octocat", inComment);
  assert.equal(next.kind, "refused");

  const hint = findings.find(({ severity, hint }) => severity === "error" && hint)?.hint ?? "";
  return [...hint.matchAll(/`\/talos ([^`]+)`/g)].map(([, command = ""]) => command);
}

async function follow(scene: Scene, commands: readonly string[]): Promise<void> {
  for (const command of commands) {
    if (command === "abort") await abort(scene);
    else expect((await scene.operate(command))?.progress).toMatchObject({ state: "succeeded" });
  }
}

function withSysctl({ world }: Scene): readonly string[] {
  const nodes = world.nodes.filter(({ config }) => Buffer.from(config).includes("max_map_count"));
  return nodes.map(({ node }) => node.name).sort();
}

describe("with a dead control plane node", () => {
  it.each([
    { refused: "sync", changed: ["m1", "m3", "w1"] },
    { refused: "apply all", changed: ["m1", "m3", "w1"] },
    { refused: "apply m1 m3", changed: ["m1", "m3"] },
    { refused: "apply w1", changed: ["w1"] },
  ])("the first hint of $refused changes the others", async ({ refused, changed }) => {
    const scene = await afterDeathOf("m2");
    const earlierWrites = scene.world.log.length;

    const commands = await firstHintOf(scene, refused);
    await follow(scene, commands);

    expect(commands).toEqual(["abort", expect.stringMatching(/^apply /)]);
    expect(withSysctl(scene)).toEqual(changed);
    expect(scene.world.log.slice(earlierWrites)).not.toContainEqual(expect.stringMatching(/^(reboot|(un)?cordon) /));
    expect(scene.world.at("m2").cordon).toBeDefined();
  });

  it("the hint is one command after abort", async () => {
    const scene = await afterDeathOf("m2");
    await abort(scene);

    const commands = await firstHintOf(scene, "sync");
    await follow(scene, commands);

    expect(commands).toEqual(["apply m1 m3 w1 --allow unhealthy-nodes"]);
  });

  it("no error asks for a consent that wouldn't let the sync pass", async () => {
    const scene = await afterDeathOf("m2");
    expect(errorsOf((await scene.prepare("apply all")).findings).flatMap(({ consent }) => consent ?? [])).toEqual([]);
  });

  it.each(["reboot m1", "upgrade m3 --allow unhealthy-nodes", "apply m1"])(
    "abort doesn't let %s past the quorum",
    async (line) => {
      const scene = await afterDeathOf("m2");
      await abort(scene);

      expect(errorsOf((await scene.prepare(line)).findings).map(({ code }) => code)).toContain("etcd_quorum");
    },
  );

  it("a sync uncordons the node when it is back", async () => {
    const scene = await afterDeathOf("m2");
    const { world } = scene;
    await follow(scene, await firstHintOf(scene, "sync"));

    world.at("m2").fault = undefined;
    world.boot(world.at("m2"));
    await world.time.elapse(120_000);
    await follow(scene, ["sync"]);

    expect(withSysctl(scene)).toEqual(["m1", "m2", "m3", "w1"]);
    expect(world.at("m2").cordon).toBeUndefined();
  });
});

describe("an automatic sync that finds a node switched off", () => {
  async function planWithout(name: string, change: Parameters<typeof syncing>[1]) {
    const scene = await operateScene(syncing({}, change));
    const { world } = scene;
    world.goDown(world.at(name), "off");
    await world.time.elapse(120_000);

    const ports = portsOf(world, world.process("run"), {});
    const problem = { kind: "unreachable", message: "no answer", hint: "Check that the node is on." } as const;
    const read: typeof ports.access.liveNodes.read = async (node, options) =>
      node.name === name ? { kind: "problem", problem } : ports.access.liveNodes.read(node, options);
    const unattended = { ...ports, access: { ...ports.access, liveNodes: { read } }, isUnattended: true };
    const plan = await world.time.pass(prepareOperation(scene.request("sync"), unattended, calm));

    const { findings } = describeOperation(plan ?? assert.fail(), "octocat", inComment);
    const hints = findings.map(({ hint }) => hint).join(" ");
    const commands = [...hints.matchAll(/`\/talos ([^`]+)`/g)].map(([, command = ""]) => command);
    return { scene, lead: findings[0], commands };
  }

  const sysctl = { machine: needsNoReboot };
  const version = { talos: "v1.13.9" };
  const apply = "apply m1 m3 w1 --allow unhealthy-nodes";

  it.each([
    { name: "a new version", off: "m2", change: version, offered: [] },
    { name: "a sysctl", off: "m2", change: sysctl, offered: [apply] },
    { name: "a sysctl and a new version", off: "m2", change: { ...sysctl, ...version }, offered: [apply] },
    { name: "a sysctl", off: "w1", change: sysctl, offered: ["sync --exclude w1"] },
  ])("points to $off first, and only offers commands that work for $name", async ({ off, change, offered }) => {
    const { scene, lead, commands } = await planWithout(off, change);

    expect(lead?.message).toBe(`Cannot plan for ${off}: the node is unreachable`);
    expect(lead?.hint).toMatch(/^Check that the node is on\./);
    expect(commands).toEqual(offered);
    await follow(scene, commands);
  });
});

it("with a dead worker, the first hint of sync changes the others", async () => {
  const scene = await afterDeathOf("w1");

  const commands = await firstHintOf(scene, "sync");
  await follow(scene, commands);

  expect(commands).toEqual(["abort", "sync --exclude w1"]);
  expect(withSysctl(scene)).toEqual(["m1", "m2", "m3"]);
});

it("abort keeps what the journal knows, so continue still resumes the operation", async () => {
  const scene = await operateScene({ ...syncing({}, { talos: "v1.13.9" }), faults: { m2: "never-returns" } });
  const { world } = scene;
  await scene.operate("upgrade all");
  const failed = world.record;

  await abort(scene);
  expect(world.record).toEqual({ ...failed, status: { kind: "discarded", by: "bob", hadFailed: true } });

  world.boot(world.at("m2"));
  await world.time.elapse(120_000);
  expect((await scene.continue())?.progress.state).toBe("succeeded");
});
