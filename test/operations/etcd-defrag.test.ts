import { describe, expect, it } from "vitest";
import { errorsOf } from "../../src/health/gate.ts";
import type { NodeReading } from "../../src/health/observation.ts";
import { operate } from "../../src/operations/operate.ts";
import { atStep } from "../support/world/at-step.ts";
import { operateScene, portsOf, type RunOptions, type SceneOptions } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

type Alarm = "NOSPACE" | "CORRUPT";

const controlPlane = (length: number) => ({
  nodes: Array.from({ length }, (_, index) => ({ name: `m${index + 1}`, role: "controlplane" as const })),
});

/** Adds alarms and lagging members to the world's etcd. m1 is the leader. */
async function start(options?: SceneOptions) {
  const scene = await operateScene(options);
  const { world } = scene;
  const alarms = new Set<Alarm>();
  const lagging = new Set<string>();

  const withTroubles = (name: string, reading: NodeReading): NodeReading => {
    if (reading.kind !== "read" || reading.facts.etcd === undefined) return reading;
    const etcd = {
      ...reading.facts.etcd,
      alarms: [...alarms].map((kind) => ({ kind, memberId: world.at("m1").memberId ?? "" })),
      raftAppliedIndex: world.raftIndex - (lagging.has(name) ? 1n : 0n),
    };
    return { ...reading, facts: { ...reading.facts, etcd } };
  };
  const probes: RunOptions["probes"] = ({ nodes }) => ({
    nodes: { ...nodes, observe: async (node, ...rest) => withTroubles(node.name, await nodes.observe(node, ...rest)) },
  });

  return {
    ...scene,
    alarms,
    lagging,
    probes,
    plan: (flags: string) => scene.prepare(`etcd defrag ${flags}`, { probes }),
    run: async (flags = "", more?: RunOptions) =>
      (await scene.operate(`etcd defrag ${flags}`, { probes, ...more }))?.progress,
    defragmented: () => world.log.flatMap((line) => /^defragment (.*)/.exec(line)?.[1] ?? []),
  };
}

it("the plan of an upgrade lists the NOSPACE alarm before an unhealthy member", async () => {
  const scene = await start(syncing({}, { talos: "v1.13.9" }));
  scene.alarms.add("NOSPACE");
  scene.world.at("m2").broken.follow([{ part: "etcd" }]);
  await scene.world.time.elapse(1_000);

  const { findings } = await scene.prepare("upgrade m2", { probes: scene.probes });
  expect(findings[0]?.code).toBe("etcd_alarm");
});

describe("etcd defrag", () => {
  it("takes a snapshot first, and does without a worker that is off", async () => {
    const { world, run } = await start();
    world.goDown(world.at("w1"), "off");

    expect(await run()).toMatchObject({ state: "succeeded" });
    expect(world.log.join().match(/keep|defragment/g)).toEqual(["keep", "defragment", "defragment", "defragment"]);
  });

  it("leaves a member for last that becomes the leader on the way", async () => {
    const { world, run, defragmented } = await start();
    const election = atStep("m2", "verify", () => Object.assign(world, { leaderId: world.at("m3").memberId }));

    expect(await run("", election)).toMatchObject({ state: "succeeded" });
    expect(defragmented()).toEqual(["m2", "m1", "m3"]);
  });

  it("stops at a member that doesn't catch up, and continue does the rest", async () => {
    const scene = await start();
    const lag = atStep("m3", "verify", () => scene.lagging.add("m3"));

    expect(await scene.run("", lag)).toMatchObject({ reason: { message: expect.stringContaining("catching up") } });
    expect(scene.defragmented()).toEqual(["m2", "m3"]);

    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect(scene.defragmented()).toEqual(["m2", "m3", "m3", "m1"]);
  });

  it("pauses no member if another one fails during the snapshot", async () => {
    const { world, run, defragmented } = await start();
    const afterWrite = (what: string) => what.startsWith("keep") && world.goDown(world.at("m3"), "off");

    expect(await run("", { process: { ...world.process("laptop"), afterWrite } })).toMatchObject({ state: "paused" });
    expect(defragmented()).toEqual([]);
  });

  it("pauses if another member fails on the way", async () => {
    const { world, run, defragmented } = await start();
    const failure = atStep("m2", "verify", () => world.goDown(world.at("m1"), "off"));

    expect(await run("", failure)).toMatchObject({ state: "paused" });
    expect(defragmented()).toEqual(["m2"]);
  });

  it.each<{ name: string; size: number; down?: string[]; alarms?: Alarm[]; flags?: string; code: string }>([
    { name: "the only member", size: 1, code: "downtime_not_accepted" },
    { name: "two members", size: 2, flags: "--accept-downtime", code: "etcd_two_members" },
    { name: "one of three members down", size: 3, down: ["m3"], code: "etcd_quorum" },
    { name: "one of five members down", size: 5, down: ["m3"], code: "services_unhealthy" },
    { name: "NOSPACE, with the lock", size: 3, alarms: ["NOSPACE"], code: "lock_unavailable" },
    {
      name: "CORRUPT beside NOSPACE",
      size: 3,
      alarms: ["NOSPACE", "CORRUPT"],
      flags: "--without-lock",
      code: "etcd_alarm",
    },
  ])("is refused with $name", async ({ size, down = [], alarms = [], flags = "", code }) => {
    const scene = await start(controlPlane(size));
    for (const name of down) scene.world.at(name).broken.follow([{ part: "etcd" }]);
    await scene.world.time.elapse(1_000);
    for (const alarm of alarms) scene.alarms.add(alarm);

    expect(errorsOf((await scene.plan(flags)).findings)).toContainEqual(expect.objectContaining({ code }));
    expect(await scene.run(flags)).toMatchObject({ state: "refused" });
    expect(scene.defragmented()).toEqual([]);
  });

  it("defragments the only member with --accept-downtime", async () => {
    const { run, defragmented } = await start(controlPlane(1));

    expect(await run("--accept-downtime")).toMatchObject({ state: "succeeded" });
    expect(defragmented()).toEqual(["m1"]);
  });
});

describe("the NOSPACE alarm", () => {
  it("isn't disarmed under an approval that didn't name it", async () => {
    const { alarms, plan, run } = await start();
    const approval = { digest: (await plan("--without-lock")).digest.value };
    alarms.add("NOSPACE");

    expect(await run("--without-lock", { approval })).toMatchObject({
      state: "refused",
      reason: { code: "plan_changed" },
    });
  });

  it("isn't disarmed together with a CORRUPT alarm that came on the way", async () => {
    const { alarms, run, world } = await start();
    alarms.add("NOSPACE");
    const onOperation: RunOptions["onOperation"] = ({ nodes }) => {
      if (nodes.every(({ state }) => state === "done")) alarms.add("CORRUPT");
    };

    expect(await run("--without-lock", { onOperation })).toMatchObject({
      state: "failed",
      reason: { code: "gate_refused", message: expect.stringContaining("CORRUPT") },
    });
    expect(world.log.join()).not.toContain("disarm");
  });

  it("fails the operation if it returns", async () => {
    const { alarms, run, world } = await start();
    alarms.add("NOSPACE");
    const process = world.process("laptop");
    process.afterWrite = (what) => {
      if (!what.startsWith("disarm")) return;
      alarms.clear();
      world.time.after(5_000, () => alarms.add("NOSPACE"));
    };

    expect(await run("--without-lock", { process })).toMatchObject({
      state: "failed",
      reason: { code: "node_failed", hint: expect.stringContaining("quota-backend-bytes") },
    });
  });
});

it("etcd defrag decides again after a slow snapshot, and so notices a request to stop", async () => {
  const { world, request, defragmented } = await start();
  const ports = portsOf(world, world.process("runner"), {});
  const [stop, { signal }] = [new AbortController(), new AbortController()];
  async function* snapshot() {
    await ports.clock.sleep(90_000, signal);
    stop.abort();
    yield new Uint8Array(32);
  }
  const write = { ...ports.write, nodes: { ...ports.write.nodes, snapshot } };

  const running = operate(request("etcd defrag"), { ...ports, write }, undefined, { signal, stop: stop.signal });

  expect((await world.time.pass(running))?.progress.state).toBe("cancelled");
  expect(defragmented()).toEqual([]);
});
