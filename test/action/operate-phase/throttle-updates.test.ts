import { describe, expect, it } from "vitest";
import { throttleUpdates } from "../../../src/action/operate-phase/throttle-updates.ts";
import type { Clock } from "../../../src/operations/ports/clock.ts";

/** A clock that the test advances. */
function manualClock() {
  let now = 0;
  let sleepers: { readonly until: number; readonly wake: () => void }[] = [];
  const clock: Clock = {
    now: () => now,
    sleep: (ms, signal) =>
      new Promise((resolve, reject) => {
        if (signal.aborted) reject(signal.reason);
        sleepers.push({ until: now + ms, wake: resolve });
        signal.addEventListener("abort", () => reject(signal.reason));
      }),
  };
  const pass = async (ms: number) => {
    now += ms;
    const due = sleepers.filter(({ until }) => until <= now);
    sleepers = sleepers.filter(({ until }) => until > now);
    for (const { wake } of due) wake();
    await settle();
  };
  return { clock, pass };
}

const settle = () => new Promise<void>((resolve) => setImmediate(resolve));

function start() {
  const written: string[] = [];
  const { clock, pass } = manualClock();
  const write = async (render: () => string) => void written.push(render());
  return { written, pass, updates: throttleUpdates(write, clock) };
}

describe("throttleUpdates()", () => {
  it("writes the first update at once, then only the newest", async () => {
    const { written, pass, updates } = start();
    updates.update(() => "one");
    await settle();
    updates.update(() => "two");
    updates.update(() => "three");
    await settle();
    expect(written).toEqual(["one"]);
    await pass(5_000);
    expect(written).toEqual(["one", "three"]);
  });

  it("stays within half of GitHub's hourly limit if the text always changes, and never stalls", async () => {
    const { written, pass, updates } = start();
    for (let second = 0; second < 3_600; second += 5) {
      updates.update(() => String(second));
      await pass(5_000);
    }

    expect(written.length).toBeLessThan(250);
    expect(Number(written.at(-1))).toBeGreaterThanOrEqual(3_575);
  });

  it("refreshes the text without updates", async () => {
    const { written, pass, updates } = start();
    let seconds = 0;
    updates.update(() => `for ${seconds} s`);
    await settle();
    for (seconds = 5; seconds <= 30; seconds += 5) await pass(5_000);
    expect(written).toEqual(["for 0 s", "for 30 s"]);
  });

  it("writes nothing after it is stopped", async () => {
    const { written, pass, updates } = start();
    updates.update(() => "one");
    await settle();
    updates.update(() => "two");
    await updates.stop();
    await pass(60_000);
    expect(written).toEqual(["one"]);
  });

  it("stops only after the current write", async () => {
    const written: string[] = [];
    let release = () => {};
    const write = (render: () => string) =>
      new Promise<void>((resolve) => {
        release = () => {
          written.push(render());
          resolve();
        };
      });
    const updates = throttleUpdates(write, manualClock().clock);
    updates.update(() => "one");
    await settle();
    const ended = updates.stop().then(() => written.push("end"));
    await settle();
    release();
    await ended;
    expect(written).toEqual(["one", "end"]);
  });
});
