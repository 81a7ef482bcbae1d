import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sampleRuns } from "../../support/sample-in-fast-run.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { syncing } from "../../support/world/sync-configs.ts";

test("no series of killed commands costs a node its working Talos, and a sync ends each", async () => {
  const upgrade = "upgrade w1 --version v1.13.9";
  const other = "upgrade w1 --version v1.13.10";
  const attempt = fc.record({
    line: fc.constantFrom(
      upgrade,
      `${upgrade} --stage`,
      other,
      `${other} --stage`,
      "rollback w1",
      "reboot w1",
      "sync w1",
    ),
    kill: fc.record({ at: fc.integer({ min: 6, max: 30 }), after: fc.boolean() }),
    fault: fc.constantFrom(undefined, "install-fails", "reboot-refused", "rolls-back"),
  });
  const property = fc.property(fc.array(attempt, { minLength: 2, maxLength: 5 }), async (attempts) => {
    const scene = await operateScene(syncing({}, {}));
    const { world } = scene;
    for (const { line, kill, fault } of attempts) {
      world.at("w1").fault = fault;
      await scene.operate(line, { process: world.process(line, kill) });
      await world.time.elapse(90_000);
    }
    world.at("w1").fault = undefined;

    expect((await scene.operate("sync w1 --allow downgrade"))?.progress.reason).toBeUndefined();
    expect(world.at("w1")).toMatchObject({ runs: { version: "v1.13.8" }, isPending: false });
    expect(world.violations).toEqual([]);
  });

  await fc.assert(property, { numRuns: sampleRuns(60) });
});
