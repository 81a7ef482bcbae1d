import { describe, expect, it } from "vitest";
import { startFollowScene } from "../../support/follow-scene.ts";

const minute = 60_000;

describe("Follower.poll()", () => {
  it.each([
    { name: "reads a request again soon after an event", steps: ["answer", 4_000], shown: "success" },
    { name: "lets GitHub catch up first", steps: ["answer", 3_999], shown: null },
    { name: "catches up on lost events", steps: [minute, "answer", 16 * minute], shown: "success" },
    { name: "skips a recently seen request", steps: [minute, "answer", 5 * minute], shown: null },
    { name: "ends an expired request", steps: [31 * minute], shown: "neutral" },
  ] as const)("$name", async ({ steps, shown }) => {
    const scene = await startFollowScene();
    const { request, checkRun } = await scene.ask({ expiresAt: new Date(scene.now() + 30 * minute).toISOString() });
    const run = await scene.dispatch(request);
    const stop = new AbortController();
    const left = [...steps];
    const answer = () => {
      const before = scene.now();
      run.plan({ outcome: "answered" });
      run.complete();
      // Only the steps move the clock.
      scene.pass(before - scene.now());
    };
    const sleep = async (): Promise<void> => {
      const step = left.shift();
      if (step === undefined) stop.abort();
      else if (step === "answer") answer();
      else scene.pass(step);
    };
    const { follow, follower } = scene.addReplica(sleep);
    await follow(request.id);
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
