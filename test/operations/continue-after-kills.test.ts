import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sampleRange, sampleRuns } from "../support/sample-in-fast-run.ts";
import { nextImage, operateScene, type Scene } from "../support/world/operate-scene.ts";
import { versionedConfig } from "../support/world/sync-configs.ts";
import type { Fault } from "../support/world/world.ts";

const upgrade = `upgrade all --image ${nextImage}`;

/** Must be true after every successful operation. */
function expectDone({ world }: Scene): void {
  expect(world.nodes.map(({ runs }) => runs.version)).toEqual(world.nodes.map(() => "v1.13.9"));
  expect(world.nodes.filter(({ cordon }) => cordon !== undefined)).toEqual([]);
  expect(world).toMatchObject({ record: undefined, lease: undefined });
}

async function countWrites(line: string, version = "v1.13.8"): Promise<number> {
  const scene = await operateScene({ version, config: versionedConfig() });
  const process = scene.world.process("laptop");
  await scene.operate(line, { process });
  return process.writes;
}

describe("continueOperation() after a run that was killed", () => {
  it.each([
    { version: "v1.13.8", after: false },
    { version: "v1.13.8", after: true },
    { version: "v1.12.6", after: false },
    { version: "v1.12.6", after: true },
  ])("finishes an upgrade from $version that was killed at any write (after it: $after)", async (kill) => {
    const writes = await countWrites(upgrade, kill.version);
    expect(writes).toBeGreaterThan(20);
    // The first two writes acquire the lock and open the journal. Before them, there is nothing to resume.
    for (const at of sampleRange(kill.after ? 2 : 3, writes)) {
      const scene = await operateScene({ version: kill.version, config: versionedConfig() });
      const killed = await scene.operate(upgrade, {
        process: scene.world.process("first", { at, after: kill.after }),
      });
      expect(killed).toBeUndefined();
      const result = await scene.continue();
      expect(result?.progress.reason, `killed at write ${at}`).toBeUndefined();
      expect(result?.progress.state).toBe("succeeded");
      expectDone(scene);
    }
  });

  it("survives being killed again and again", async () => {
    const faults = fc.dictionary(
      fc.constantFrom("m1", "m2", "m3", "w1"),
      fc.constantFrom<Fault>("comes-back-late", "install-fails", "pull-fails", "reboot-refused", "rolls-back"),
      { maxKeys: 2 },
    );
    const kills = fc.array(fc.record({ at: fc.integer({ min: 3, max: 40 }), after: fc.boolean() }), { maxLength: 4 });
    const leader = fc.constantFrom("m1", "m2", "m3");
    await fc.assert(
      fc.property(faults, kills, leader, async (broken, deaths, first) => {
        const scene = await operateScene({ faults: broken, leader: first });
        let result = await scene.operate(upgrade, { process: scene.world.process("run", deaths[0]) });
        const later = [...deaths.slice(1), undefined, undefined, undefined, undefined];
        for (const [index, death] of later.entries()) {
          // It may have been killed right after it released the lock.
          if (scene.world.record === undefined) break;
          result = await scene.continue({ process: scene.world.process(`again-${index}`, death) });
        }
        expect(result?.progress.reason).toBeUndefined();
        expectDone(scene);
      }),
      { numRuns: sampleRuns(60) },
    );
  });

  it.each([
    "reboot all",
    "rollback m2",
    "shutdown w1 --confirm w1",
    "reset w1 --confirm w1",
    "reset w1 --no-reboot --confirm w1",
    "reset w1 --partitions EPHEMERAL --confirm w1",
  ])("doesn't repeat finished work: %s", async (line) => {
    const writes = await countWrites(line);
    for (const at of sampleRange(2, writes)) {
      const scene = await operateScene();
      await scene.operate(line, { process: scene.world.process("first", { at, after: true }) });
      const result = await scene.continue();
      expect(result?.progress.reason, `killed at write ${at}`).toBeUndefined();
      const acts = scene.world.log.filter((what) => /^(reboot|rollback|shutdown|reset) /.test(what));
      expect(acts).toEqual([...new Set(acts)]);
      expect(scene.world.nodes.filter(({ cordon }) => cordon !== undefined)).toEqual([]);
    }
  });
});
