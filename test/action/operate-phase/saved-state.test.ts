import { appendFileSync, globSync, statSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createProgressSaver, readProgress, type SafeProgress } from "../../../src/action/operate-phase/saved-state.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { nodesOf } from "../../support/world/large-cluster.ts";
import { operateScene } from "../../support/world/operate-scene.ts";

/** Returns each update of a reboot, and a saver that writes to a new folder. */
async function rebootOf(size: number) {
  const updates: SafeProgress[] = [];
  const scene = await operateScene({ nodes: nodesOf(size) });
  // The journey has redacted what it passes on.
  await scene.operate("reboot all", { onOperation: (progress) => updates.push(progress as SafeProgress) });

  const folder = await temporaryFolder();
  vi.stubEnv("RUNNER_TEMP", folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const file = () => globSync(join(folder, "*", "progress-*"))[0] ?? "";
  return { updates, save: createProgressSaver(), file };
}

describe("the progress for the post step", () => {
  it("is the latest one after each update", async () => {
    const { updates, save } = await rebootOf(5);

    for (const progress of updates) {
      save(progress);
      expect(readProgress(progress.id)).toEqual(progress);
    }
  });

  it("is the one before if a kill cuts off an update", async () => {
    const { updates, save, file } = await rebootOf(4);
    for (const progress of updates) save(progress);
    appendFileSync(file(), '{"id":"');

    expect(readProgress(updates[0]?.id ?? "")).toEqual(updates.at(-1));
  });

  it("isn't written again in full for each update", async () => {
    const { updates, save, file } = await rebootOf(20);
    let before = { ino: 0, size: 0 };
    let written = 0;
    for (const progress of updates) {
      save(progress);
      const after = statSync(file());
      written += after.ino === before.ino ? after.size - before.size : after.size;
      before = after;
    }

    const inFull = updates.reduce((sum, progress) => sum + JSON.stringify(progress).length, 0);
    expect(written).toBeLessThan(inFull / 3);
  });
});
