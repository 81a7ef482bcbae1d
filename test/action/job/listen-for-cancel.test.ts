import { expect, onTestFinished, test, vi } from "vitest";
import { listenForCancel } from "../../../src/action/job/listen-for-cancel.ts";
import type { RunLog } from "../../../src/action/job/run-log.ts";

test("the grace period lasts several seconds, and ends a second before the runner sends SIGTERM", () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const log: Partial<RunLog> = { info: vi.fn() };
  const cancel = listenForCancel(log as RunLog);
  onTestFinished(cancel.end);
  cancel.enableGracePeriod();

  process.emit("SIGINT");
  vi.advanceTimersByTime(6_000);
  expect([cancel.stop.aborted, cancel.signal.aborted]).toEqual([true, false]);

  vi.advanceTimersByTime(500);
  expect(cancel.signal.aborted).toBe(true);
});
