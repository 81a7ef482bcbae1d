import { describe, expect, it } from "vitest";
import { sampleRange } from "../../support/sample-in-fast-run.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { files, live, text } from "./configs.ts";

describe("operate() apply", () => {
  it("resumes a change with a reboot that was killed at any write", async () => {
    const counted = await operateScene({ config: live, desired: files });
    const process = counted.world.process("laptop");
    await counted.operate("apply all", { process });
    for (const at of sampleRange(3, process.writes)) {
      const scene = await operateScene({ config: live, desired: files });
      await scene.operate("apply all", { process: scene.world.process("first", { at, after: at % 2 === 0 }) });
      const result = await scene.continue();
      expect(result?.progress.reason, `killed at write ${at}`).toBeUndefined();
      expect(scene.world.nodes.map(({ config, cordon }) => [text(config).includes("needs-reboot"), cordon])).toEqual(
        scene.world.nodes.map(() => [true, undefined]),
      );
    }
  });
});
