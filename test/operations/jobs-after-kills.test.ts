import { describe, expect, it } from "vitest";
import { sampleRange } from "../support/sample-in-fast-run.ts";
import { clusterWithJobs, story } from "./cluster-with-jobs.ts";

const minute = 60_000;
const hooks = ["before", "after"];

describe("the Job after", () => {
  it.each([false, true])("is the last Job, and runs alone, after a kill at any write (after it: %s)", async (after) => {
    const whole = await clusterWithJobs(hooks);
    const counted = whole.world.process("laptop");
    await whole.operate("reboot workers", { process: counted });

    // The first two writes acquire the lock and open the journal, and the last one releases the lock.
    for (const at of sampleRange(3, counted.writes - 1)) {
      const { world, operate, continue: resume } = await clusterWithJobs(hooks);
      const others: number[] = [];
      world.runsJob = () => {
        others.push(world.jobs.size);
        return { ms: 5 * minute };
      };
      await operate("reboot workers", { process: world.process("first", { at, after }) });

      expect((await resume())?.progress.state).toBe("succeeded");
      expect(story(world)).toMatch(/^(before )+w1 (before )?w2( after)+$/);
      expect([new Set(others), world.jobs.size]).toEqual([new Set([0]), 0]);
    }
  });
});
