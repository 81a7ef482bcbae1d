import { describe, expect, it } from "vitest";
import { waitPolitely } from "../../../src/action/schedule/wait-politely.ts";
import type { ActiveJob } from "../../../src/adapters/github/active-jobs.ts";

const minuteMs = 60_000;
const own = { id: 5, runId: 5, name: "wait", labels: ["talos"], isQueued: false, createdAt: 0, source: "schedule" };
const command = { ...own, id: 6, runId: 6, name: "plan", isQueued: true, createdAt: 10 * minuteMs };

/** A wait of eight hours, in jobs of five. The other job is listed from `listedAt` on. */
function start(other: ActiveJob, listedAt = other.createdAt) {
  const spent = { ms: 0, calls: 0 };
  const sleep = async (ms: number) => {
    spent.ms += ms;
  };
  const listJobs = async () => {
    spent.calls += 4;
    return { jobs: spent.ms >= listedAt ? [own, other] : [own], calls: 4 };
  };
  const ports = { clock: { now: () => spent.ms, sleep }, signal: new AbortController().signal, listJobs };
  const wait = () => waitPolitely({ until: 480 * minuteMs, endsAt: spent.ms + 300 * minuteMs, runId: 5 }, ports);
  return { spent, wait };
}

describe("waitPolitely()", () => {
  it.each([
    { name: "a command", job: {}, end: "yielded", minutes: 10 },
    { name: "a job that was just approved", job: { createdAt: -1e8 }, listedAt: minuteMs, end: "yielded", minutes: 1 },
    { name: "a job that GitHub has passed over", job: { createdAt: -1e8 }, end: "yielded", minutes: 5 },
    { name: "a hosted job", job: { labels: ["ubuntu-24.04"] }, end: "yielded", minutes: 300 },
    { name: "a job on another runner", job: { isQueued: false }, end: "yielded", minutes: 300 },
    { name: "a newer wait", job: { name: "wait" }, end: "replaced", minutes: 10 },
    { name: "an older wait", job: { name: "wait", runId: 4 }, end: "yielded", minutes: 300 },
    { name: "a fork's job of the same name", job: { name: "wait", source: "fork" }, end: "yielded", minutes: 10 },
  ])("beside $name, ends as $end after $minutes minutes", async ({ job, listedAt, end, minutes }) => {
    const { spent, wait } = start({ ...command, ...job }, listedAt);
    expect([await wait(), Math.floor(spent.ms / minuteMs)]).toEqual([end, minutes]);
  });

  it("ends on time, with few runs and half of the API calls, beside a job that never gets a runner", async () => {
    const { spent, wait } = start({ ...command, labels: ["gpu"] });
    let runs = 1;
    while ((await wait()) === "yielded") runs++;

    expect(spent.ms).toBe(480 * minuteMs);
    expect(runs).toBeLessThanOrEqual(12);
    expect(spent.calls / 8).toBeLessThan(500);
  });
});
