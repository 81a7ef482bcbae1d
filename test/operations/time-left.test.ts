/** The time that a plan expects, and the time left that its progress shows. */
import { describe, expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { recordedCommand } from "../../src/operations/recorded-command.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { definitionOf } from "../../src/operations/table.ts";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { renderOperationPlan } from "../../src/report/operation/render-operation-plan.ts";
import { renderTerminalOperation } from "../../src/report/operation/render-terminal.ts";
import { timeLeftText } from "../../src/report/operation/summarize-progress.ts";
import { context } from "../report/operation/operation-cases.ts";
import { nodesOf } from "../support/world/large-cluster.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

const settings = "    operations: { maxUnavailable: 4 }\n";

async function planTexts(scene: Scene, commandText: string) {
  const details = { commandText, requester: "octocat", risk: "change", next: { kind: "starts" } } as const;
  const view = buildPlanView(await scene.prepare(commandText), details);
  return {
    comment: renderOperationPlan(view, context).join(""),
    terminal: renderTerminalOperation(view, { color: false, width: 200 }),
  };
}

/** Runs the command, and notes the minutes that each update shows, and those that were really left. */
async function watch(scene: Scene, line: string) {
  const updates: { readonly progress: OperationProgress; readonly at: number }[] = [];
  await scene.operate(line, { onOperation: (progress) => updates.push({ progress, at: scene.world.time.now() }) });

  const redactor = createRedactor();
  return updates.map(({ progress, at }) => {
    const text = timeLeftText(redactor.data({ ...progress, steps: [], nodes: [] }), at);
    return { shown: Number(/(\d+) min/.exec(text ?? "")?.[1] ?? 0), real: (scene.world.time.now() - at) / 60_000 };
  });
}

describe("a plan", () => {
  it("counts the elections once", async () => {
    const options = syncing({}, {});
    const desired = options.desired.replace("  scheduler:\n", '  scheduler:\n    extraArgs: { v: "2" }\n');
    const scene = await operateScene({ ...options, desired });
    expect((await scene.prepare("sync controlplane")).estimate).toEqual({ minutes: 5 });
  });

  it("estimates its time from typical times", async () => {
    const { terminal, comment } = await planTexts(await operateScene(), "reboot all");
    expect(terminal).toContain("The operation will take about 16 min.");
    expect(comment).toContain("The operation will take about 16 min.");
  });

  it("assumes that a control plane node takes longer for Kubernetes than a worker", async () => {
    const scene = await operateScene(syncing({}, { kubernetes: "v1.34.2" }));
    expect((await scene.prepare("upgrade-k8s")).estimate).toEqual({ minutes: 3 * 4 + 1 + 2 });
  });

  it("has no estimate for work without a typical time", async () => {
    const scene = await operateScene();
    expect((await scene.prepare("shutdown w1")).estimate).toBeUndefined();
  });

  it("tells the rounds of a sync apart", async () => {
    const change = syncing({ talos: "v1.11.6" }, { talos: "v1.13.9" });
    const scene = await operateScene({ nodes: nodesOf(6), settings, ...change });

    expect((await planTexts(scene, "sync")).terminal).toContain(
      "10 batches in 2 passes over the nodes. Pass 1 · Workers: 1, 2. Control plane: 3 × 1. Pass 2 · Workers: 1, 2.",
    );
  });
});

it.each([
  ["sync", true],
  ["apply all", true],
  ["apply all --mode try", false],
  ["apply all --mode staged", false],
  ["rollback m1", false],
])("the plan of `%s` has an estimate: %s", (line, expected) => {
  const command = recordedCommand({ command: line });
  expect(definitionOf(command).isTimed?.(command) ?? false).toBe(expected);
});

describe("the time left", () => {
  it.each([
    { name: "while the batches grow", line: "reboot workers", change: {}, planned: 12 },
    {
      name: "over the rounds of a sync",
      line: "sync",
      change: syncing({ talos: "v1.11.6" }, { talos: "v1.13.9" }),
      planned: 48,
    },
  ])("starts with the plan's, and follows the measured time $name", async ({ line, change, planned }) => {
    const updates = await watch(await operateScene({ nodes: nodesOf(10), settings, ...change }), line);
    const afterCanary = updates.filter(({ real }) => real < (updates[0]?.real ?? 0) - 1.5);

    expect(updates[0]?.shown).toBe(planned);
    expect(afterCanary.length).toBeGreaterThan(10);
    expect(afterCanary.filter(({ shown, real }) => Math.abs(shown - real) > 2)).toEqual([]);
  });
});
