import { describe, expect, it } from "vitest";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { operateScene, type Scene } from "../../support/world/operate-scene.ts";
import { syncing } from "../../support/world/sync-configs.ts";

const newTalos = syncing({}, { talos: "v1.13.9" });
const mirror = "  registries:\n    mirrors:\n      factory.talos.dev: { endpoints: [https://mirror.example] }\n";

const isPull = (line: string) => line.startsWith("pull ");
const nodeWrites = ({ world }: Scene) => world.log.filter((line) => /^(pull|cordon|apply-|install|upgrade)/.test(line));

function pullsBeforeFirstCordon(scene: Scene): readonly string[] {
  const writes = nodeWrites(scene);
  const firstCordon = writes.findIndex((line) => line.startsWith("cordon "));
  return writes.slice(0, firstCordon).filter(isPull).sort();
}

describe("pulling images first", () => {
  it.each([
    { line: "upgrade all", options: newTalos },
    { line: "sync", options: newTalos },
    { line: "sync --canary w1", options: newTalos },
    { line: "sync", options: syncing({ talos: "v1.12.6" }, { talos: "v1.13.9" }) },
    { line: "upgrade-k8s", options: syncing({}, { kubernetes: "v1.34.2" }) },
  ])("fails `$line` from $options.version before any node changes", async ({ line, options }) => {
    const scene = await operateScene({ ...options, faults: { m1: "pull-fails" } });

    const result = await scene.operate(line);

    const states = Object.fromEntries(result?.progress.nodes.map(({ name, state }) => [name, state]) ?? []);
    expect(states).toEqual({ m1: "failed", m2: "not-started", m3: "not-started", w1: "not-started" });
    expect(nodeWrites(scene).filter((write) => !isPull(write))).toEqual([]);
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });

  it("pulls the installers of both minor versions at the start, and only once", async () => {
    const scene = await operateScene(syncing({ talos: "v1.11.6" }, { talos: "v1.13.9" }));

    await scene.operate("sync");

    expect(pullsBeforeFirstCordon(scene)).toEqual(
      ["m1", "m1", "m2", "m2", "m3", "m3", "w1", "w1"].map((name) => `pull ${name}`),
    );
    expect(nodeWrites(scene).filter(isPull)).toHaveLength(8);
  });

  it("doesn't drain a node whose image has gone since", async () => {
    const scene = await operateScene(newTalos);
    const process = scene.world.process("laptop");
    process.afterWrite = (what) => {
      if (what === "cordon w1") scene.world.at("m2").fault = "pull-fails";
    };

    const result = await scene.operate("upgrade all", { process });

    expect(result?.progress.nodes.map(({ state }) => state)).toEqual(["done", "failed", "not-started", "not-started"]);
    expect(scene.world.log).not.toContain("cordon m2");
  });

  it("waits for a registry mirror that the sync applies", async () => {
    const scene = await operateScene(syncing({ talos: "v1.12.6" }, { talos: "v1.13.9", machine: mirror }));

    await scene.operate("sync");

    const writes = nodeWrites(scene);
    expect(writes.findIndex(isPull)).toBe(writes.findLastIndex((line) => line.startsWith("apply-")) + 1);
    expect(pullsBeforeFirstCordon(scene)).toHaveLength(4);
  });

  it("pulls only before each remaining drain when it resumes", async () => {
    const scene = await operateScene(syncing({ talos: "v1.12.6" }, { talos: "v1.13.9" }));
    const process = scene.world.process("killed");
    process.afterWrite = (what) => {
      process.dead = what === "upgrade w1";
    };
    await scene.operate("sync", { process });

    const result = await scene.continue();

    expect(result?.progress.state).toBe("succeeded");
    const writes = scene.world.log.filter((write) => /^(pull|cordon) /.test(write));
    expect(writes.slice(5)).toEqual(["m2", "m3", "m1"].flatMap((name) => [`pull ${name}`, `cordon ${name}`]));
  });

  it("repairs a damaged node before it pulls on the others", async () => {
    const scene = await operateScene({ ...newTalos, faults: { m1: "pull-fails" } });
    scene.world.at("w1").kubeletReady = false;

    await scene.operate("sync");

    expect(scene.world.nodes.map(({ runs }) => runs.version)).toEqual(["v1.13.8", "v1.13.8", "v1.13.8", "v1.13.9"]);
  });

  it.each([
    { line: "sync", isSaid: true },
    { line: "sync w1", isSaid: false },
    { line: "reboot all", isSaid: false },
  ])("is named in the plan of `$line`: $isSaid", async ({ line, isSaid }) => {
    const plan = await (await operateScene(newTalos)).prepare(line);

    const details = { commandText: line, requester: "", risk: "change", next: { kind: "refused" } } as const;
    const { safeguard = "" } = buildPlanView(plan, details);

    expect(safeguard.includes("Images are pulled on all nodes first")).toBe(isSaid);
    expect(safeguard.includes("is tested on")).toBe(isSaid);
  });
});
