/** A node that keeps a change that has failed elsewhere is never done or healthy, until the change is gone or accepted. */
import { describe, expect, it } from "vitest";
import { inComment } from "../../src/report/complete-hint.ts";
import { renderHealthTerminal, renderStatusTerminal } from "../../src/report/health/render-health-terminal.ts";
import { describeEnding } from "../../src/report/notice/describe-ending.ts";
import { hasWork } from "../../src/report/operation/operation-plan.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { renderTerminalResult } from "../../src/report/operation/render-terminal.ts";
import { context, progress, progressNode } from "../report/operation/operation-cases.ts";
import { inspect } from "../support/world/inspect.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";

const plain = { color: false, width: 200 };
const nodes = [
  { name: "m1", role: "controlplane" },
  ...["w1", "w2", "w3"].map((name) => ({ name, role: "worker" as const })),
] as const;

async function unhealthy(scene: Scene): Promise<readonly string[]> {
  return (await inspect(scene)).nodes.filter(({ healthy }) => !healthy).map(({ name }) => name);
}

/** A sysctl has passed on w1 and w2, and has failed on w3. */
async function afterBadSync(machine = needsNoReboot) {
  const options = { ...syncing({}, { machine }), nodes };
  const scene = await operateScene(options);
  const desired = /max_map|needs-reboot/;
  scene.world.defects = ({ node, config }) =>
    node.name === "w3" && desired.test(Buffer.from(config).toString()) ? [{ part: "node" }] : [];
  const result = await scene.operate("sync workers");
  return { ...scene, options, states: result?.progress.nodes.map(({ state }) => state) };
}

/** Taking the config off would need a reboot. */
const withAffectedNodes = () => afterBadSync(needsReboot);

it("a node whose config was taken off again is healthy, but not done", async () => {
  const scene = await afterBadSync();
  expect([scene.states, await unhealthy(scene)]).toEqual([["reverted", "reverted", "failed"], []]);
});

it("no further config is taken off after a node has failed without its own", async () => {
  const { world, operate } = await operateScene({ ...syncing({}, { machine: needsNoReboot }), nodes });
  const changed = new Set<string>();
  world.defects = ({ node: { name }, config }) => {
    const hasChange = Buffer.from(config).includes("max_map");
    if (hasChange) changed.add(name);
    const isBroken = hasChange ? name === "w3" : name === "w2" && changed.has(name);
    return isBroken ? [{ part: "node" }] : [];
  };

  const result = await operate("sync workers");
  expect(result?.progress.nodes.map(({ state }) => state)).toEqual(["keeps-bad-change", "failed", "failed"]);
});

describe("a node that keeps a bad change", () => {
  it("is named by `status` and `health`, with the command", async () => {
    const scene = await withAffectedNodes();
    const report = await inspect(scene);

    expect(scene.states).toEqual(["keeps-bad-change", "keeps-bad-change", "failed"]);
    expect(report.healthy).toBe(false);
    expect(report.nodes.filter(({ state }) => state === "keeps-bad-change")).toHaveLength(2);
    for (const text of [renderStatusTerminal(report, plain), renderHealthTerminal(report, plain)]) {
      expect(text).toMatch(/w1 still has the change that failed on w3.*`sync`/s);
    }
  });

  it("is named although it didn't answer when the change was stored", async () => {
    const scene = await withAffectedNodes();
    const { world } = scene;
    world.badChanges = world.badChanges?.map((change) => ({ ...change, nodes: [{ name: "w1" }] }));
    expect(await unhealthy(scene)).toEqual(["w1"]);
  });

  it("is still named after a reboot, and after a sync of other nodes", async () => {
    const scene = await withAffectedNodes();
    await scene.operate("reboot w1");
    await scene.operate("sync m1");
    expect(await unhealthy(scene)).toEqual(["w1", "w2"]);
  });

  it("is no longer named when it has another config", async () => {
    const scene = await withAffectedNodes();
    scene.options.desired = versionedConfig();
    await scene.operate("apply w1");
    expect(await unhealthy(scene)).toEqual(["w2"]);
  });

  it("doesn't hold up the sync that repairs it", async () => {
    const scene = await withAffectedNodes();
    scene.options.desired = versionedConfig();
    expect((await scene.prepare("sync workers")).findings).toEqual([]);
    expect([(await scene.operate("sync workers"))?.progress.state, scene.world.badChanges]).toEqual([
      "succeeded",
      undefined,
    ]);
  });

  it("is accepted by a sync that has nothing else to do", async () => {
    const scene = await withAffectedNodes();
    const plan = await scene.prepare("sync w1");
    expect(plan.findings).toMatchObject([{ code: "node_keeps_bad_change", severity: "warning", node: "w1" }]);
    expect(hasWork(plan)).toBe(true);

    await scene.operate("sync w1");
    expect(await unhealthy(scene)).toEqual(["w2"]);
  });
});

it("no report counts a node as done if its change has failed on another one", () => {
  const message = "m1 still has the change that failed on m3";
  const ended = progress({
    state: "failed",
    reason: { code: "canary_failed", message: "m3 was reverted" },
    nodes: [
      progressNode("m1", { state: "keeps-bad-change", reason: { code: "node_failed", message, hint: "Run `sync`." } }),
      progressNode("m2", { state: "reverted" }),
      progressNode("m3", { state: "failed" }),
    ],
  });

  for (const text of [
    renderTerminalResult(ended, { lines: [] }, plain),
    renderProgress(ended, { ...context, now: 0 }),
  ]) {
    expect(text).toMatch(/m1.*not rolled back.*\n.*m2\W+rolled back/);
    expect(text).toContain(message);
    expect(text).not.toContain("done");
  }
  expect(describeEnding(ended, { reader: inComment })?.text).toContain("Not rolled back: m1. Rolled back: m2.");
});
