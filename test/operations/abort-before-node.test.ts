import { expect, test } from "vitest";
import { operateScene, type RunOptions, type Scene } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

test.each([
  { command: "continue", run: (scene: Scene, options: RunOptions) => scene.continue(options) },
  { command: "sync", run: (scene: Scene, options: RunOptions) => scene.operate("sync", options) },
])("an aborted $command doesn't list the previous run's unfinished node as failed", async ({ run }) => {
  const scene = await operateScene(syncing({}, { talos: "v1.13.9" }));
  const { world } = scene;
  const process = world.process("laptop");
  process.afterWrite = (what) => {
    process.dead ||= what === "reboot m2";
  };
  await scene.operate("sync", { process });
  await world.time.pass(world.time.sleep(600_000, new AbortController().signal), () => false);

  const stop = new AbortController();
  const result = await run(scene, {
    process: world.process("next"),
    stop: stop.signal,
    onOperation: () => stop.abort(),
  });

  expect(result?.progress).toMatchObject({ state: "cancelled", unsettledNodes: ["m2"] });
  expect(result?.progress.nodes.find(({ name }) => name === "m2")?.state).toBe("partly-done");
});
