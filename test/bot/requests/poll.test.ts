import { describe, expect, it } from "vitest";
import { startFollowScene } from "../../support/follow-scene.ts";

const minute = 60_000;

describe("Follower.poll()", () => {
  it.each([
    { name: "catches up on lost events", pauses: [16 * minute], plays: true, shown: "success" },
    { name: "skips a recently seen request", pauses: [5 * minute], plays: true, shown: null },
    { name: "ends an expired request", pauses: [31 * minute], plays: false, shown: "neutral" },
  ])("$name", async ({ pauses, plays, shown }) => {
    const scene = await startFollowScene();
    const { request, checkRun } = await scene.ask({ expiresAt: new Date(scene.now() + 30 * minute).toISOString() });
    const run = await scene.dispatch(request);
    const stop = new AbortController();
    const left = [...pauses];
    const sleep = async (): Promise<void> => {
      const pause = left.shift();
      if (pause === undefined) stop.abort();
      scene.pass(pause ?? 0);
    };
    const { follow, follower } = scene.addReplica(sleep);
    await follow(request.id);
    if (plays) {
      run.plan({ outcome: "answered" });
      run.complete();
    }
    await follower.poll(stop.signal);
    expect(checkRun.shown.conclusion).toBe(shown);
  });
});

describe("a job without a runner", () => {
  it.each([
    { name: "is reported after two minutes, until it starts", waitMs: 2 * minute, isTaken: false, notices: 1 },
    { name: "isn't reported earlier", waitMs: 2 * minute - 1, isTaken: false, notices: 0 },
    { name: "isn't reported if only its event was lost", waitMs: 2 * minute, isTaken: true, notices: 0 },
  ])("$name", async ({ waitMs, isTaken, notices }) => {
    const scene = await startFollowScene();
    const { request } = await scene.ask();
    const run = await scene.dispatch(request);
    const job = run.queuePlan();
    const stop = new AbortController();
    const pauses = [() => scene.pass(waitMs), () => stop.abort()];
    const { follow, follower } = scene.addReplica(async () => pauses.shift()?.());
    const shown = () =>
      scene.issue.comments.filter(({ body }) => body.includes("No runner with the label `self-hosted`"));
    await follow(request.id);
    if (isTaken) run.begin(job);
    await follower.poll(stop.signal);
    expect(shown()).toHaveLength(notices);
    run.begin(job);
    await follow(request.id);
    expect(shown()).toEqual([]);
  });
});
