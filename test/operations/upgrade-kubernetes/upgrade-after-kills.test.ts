import { describe, expect, it } from "vitest";
import { sampleRange } from "../../support/sample-in-fast-run.ts";
import { clusterToUpgrade, expectDone, line } from "./cluster-to-upgrade.ts";

describe("continueOperation() of upgrade-k8s", () => {
  it.each([false, true])("ends at the target from every write at which it was killed (after it: %s)", async (after) => {
    const first = await clusterToUpgrade();
    const process = first.world.process("laptop");
    await first.operate(line, { process });
    expect(process.writes).toBeGreaterThan(50);
    for (const at of sampleRange(after ? 2 : 3, process.writes)) {
      const cluster = await clusterToUpgrade();
      const killed = await cluster.operate(line, { process: cluster.world.process("first", { at, after }) });
      expect(killed).toBeUndefined();
      const result = await cluster.continue();
      expect(result?.progress.reason, `killed at write ${at}`).toBeUndefined();
      expect(result?.progress.state).toBe("succeeded");
      expectDone(cluster);
    }
  });
});
