import { describe, expect, test } from "vitest";
import { accelerate } from "../../simulators/clock.ts";
import { ManualClock } from "../support/manual-clock.ts";

describe("accelerate()", () => {
  test("speeds up the clock and its timers", () => {
    const base = new ManualClock();
    const fast = accelerate(base, 100);
    const start = fast.now().getTime();
    const seen: number[] = [];
    fast.after(30_000, () => seen.push(fast.now().getTime() - start));
    base.advance(298);
    expect(seen).toEqual([]);
    base.advance(2);
    expect(seen).toEqual([30_000]);
    expect(fast.now().getTime() - start).toBe(30_000);
  });

  test("runs overdue timers in order, each at its own time", () => {
    const base = new ManualClock();
    const fast = accelerate(base, 1000);
    const start = fast.now().getTime();
    const seen: (readonly [string, number])[] = [];
    const note = (name: string) => seen.push([name, fast.now().getTime() - start]);
    fast.after(300, () => note("second"));
    fast.after(100, () => {
      note("first");
      fast.after(150, () => note("between"));
    });
    base.advance(1);
    expect(seen).toEqual([
      ["first", 100],
      ["between", 250],
      ["second", 300],
    ]);
  });

  test("doesn't build up a backlog if a repeating timer takes longer than its period", () => {
    let nowMs = 0;
    let wake: () => void = () => undefined;
    const after = (_delayMs: number, action: () => void) => {
      wake = action;
      return () => undefined;
    };
    const fast = accelerate({ now: () => new Date(nowMs), after }, 200);
    const crash = () => {
      nowMs += 50;
      fast.after(5000, crash);
    };
    fast.after(0, crash);

    const blockedMs = Array.from({ length: 6 }, () => {
      const startedAt = nowMs;
      wake();
      return nowMs - startedAt;
    });
    expect(blockedMs).toEqual([50, 100, 200, 200, 200, 200]);
  });

  test("doesn't run a cancelled timer", () => {
    const base = new ManualClock();
    const fast = accelerate(base, 10);
    let ran = false;
    const cancel = fast.after(1000, () => {
      ran = true;
    });
    cancel();
    base.advance(1000);
    expect(ran).toBe(false);
  });
});
