import { expect, test } from "vitest";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { renderOperationPlan } from "../../src/report/operation/render-operation-plan.ts";
import { renderTerminalOperation } from "../../src/report/operation/render-terminal.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { versionedConfig } from "../support/world/sync-configs.ts";

const patch = { config: versionedConfig(), desired: versionedConfig({ talos: "v1.13.9" }) };

async function planPatch() {
  const scene = await operateScene(patch);
  const details = { commandText: "upgrade m2", requester: "ann", risk: "change", next: { kind: "starts" } } as const;
  return buildPlanView(await scene.prepare(details.commandText), details);
}

test("the plan of an upgrade recommends no other command if only the installer differs", async () => {
  const comment = renderOperationPlan(await planPatch(), {}).join();
  expect(comment.match(/\/talos \w+/g)).toEqual(["/talos upgrade"]);
});

test("a plan names its test pods only in the footer", async () => {
  const plan = await planPatch();
  const texts = [...renderOperationPlan(plan, {}), renderTerminalOperation(plan, { width: 200, color: false })];

  const footer = expect.stringMatching(/digest.*test pods in `?talos-chatops/);
  expect(texts.map((text) => text.match(/.*test pods.*/g))).toEqual([[footer], [footer]]);
});

test("the diff of a new version stays collapsed after the first node's upgrade", async () => {
  const scene = await operateScene(patch);
  await scene.operate("upgrade m1");

  const comment = renderComment((await scene.prepare("sync")).safe, {}).join();
  expect(new Set(comment.match(/<details.*?>/g))).toEqual(new Set(["<details>"]));
});
