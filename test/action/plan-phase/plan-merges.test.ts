import { expect, it, vi } from "vitest";
import { planMerges } from "../../../src/action/plan-phase/plan-merges.ts";
import { realClock } from "../../../src/adapters/clock/real-clock.ts";
import { clusterSettings, startRequestScene } from "../../support/request-scene.ts";

it("planMerges() fails on any trigger while GitHub doesn't list the latest push", async () => {
  const { repository, settle, run } = await startRequestScene();
  settle(`${clusterSettings}    onMerge: sync\n`);
  repository.activity.shift();
  const job = run({ INPUT_MODE: "sync" });
  const sleep = vi.spyOn(realClock, "sleep").mockResolvedValue();
  const conclude = vi.fn();

  const connector = { ...job.connector, withCluster: vi.fn().mockResolvedValue({ kind: "idle", reason: "no push" }) };
  await planMerges({ ...job, connector, publisher: { ...job.publisher, conclude } }).finally(() => sleep.mockRestore());

  expect(conclude).toHaveBeenCalledWith([expect.stringContaining("doesn't list the latest push")]);
});
