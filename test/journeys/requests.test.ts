/** The shipped workflow and the built action execute the bot's requests and report back. */

import { describe, expect, it } from "vitest";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { type RequestResult, startBotScene } from "../support/bot-scene.ts";
import { approvalBy } from "../support/comment-facts.ts";
import { postedStates } from "../support/drive-action.ts";
import { byComment, digest, letBobWrite, shown, states } from "../support/request-results.ts";

describe.concurrent("the bot's requests", () => {
  it("are answered directly if they are read-only or have nothing to do", async () => {
    const scene = await startBotScene();
    const status = await scene.request("/talos status");
    expect(status.notes).toMatchObject([{ phase: "plan", outcome: "answered" }]);
    expect(shown(status)).toContain("talos-m02");
    const dry = await scene.request("/talos reboot talos-m02 --dry-run");
    expect(dry.notes).toMatchObject([{ phase: "plan", outcome: "answered", digest }]);
    const version = await scene.request("/talos upgrade talos-m02 --version v1.11.5");
    expect(version.notes).toMatchObject([{ phase: "plan", outcome: expect.not.stringMatching("planned") }]);
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("wait for an approval comment if the settings require one, and are executed by a second run", async () => {
    const scene = await startBotScene({ settings: byComment });
    letBobWrite(scene);
    const first = await scene.request("/talos apply talos-m02");
    expect(states(first)).toEqual(["plan done", "operate skipped"]);
    expect(first.notes).toMatchObject([{ outcome: "planned", approval: "comment", digest }]);
    expect(shown(first)).toContain(`](${first.request.url})`);
    expect(shown(first)).toMatch(/^\+\s*mtu: "?1400/m);
    await scene.approve(first.request, first.notes[0]);
    const second = await scene.runNext(first.request);
    expect(states(second)).toEqual(["plan done", "operate done"]);
    expect(scene.issue.comments.filter(({ user }) => user.type === "Bot")).toHaveLength(1);
    expect(postedStates(scene)).toEqual(["needs-approval", "starts **bob**", "running", "done"]);
    expect(shown(second)).toMatch(/<!-- plan -->.*^\+\s*mtu: "?1400/ms);
    expect(shown(second)).toContain(approvalBy("bob"));
    expect(second.notes).toMatchObject([
      { phase: "plan", outcome: "planned", approval: "none", digest: first.notes[0]?.digest },
      { phase: "operate", outcome: "succeeded", digest: first.notes[0]?.digest },
    ]);
  });

  it("release a lock after a second person's approval", async () => {
    const scene = await startBotScene({ settings: byComment });
    letBobWrite(scene);
    const locked = await scene.request("/talos lock");
    expect(locked.notes).toMatchObject([{ outcome: "answered" }]);
    const first = await scene.request("/talos unlock");
    expect(first.notes).toMatchObject([{ outcome: "planned", approval: "comment", digest }]);
    expect(shown(first)).toContain(`](${first.request.url})`);
    await scene.approve(first.request, first.notes[0]);
    const second = await scene.runNext(first.request);
    expect(states(second)).toEqual(["plan done", "operate done"]);
    expect(second.notes.at(-1)).toMatchObject({ phase: "operate", outcome: "succeeded" });
  });

  it("are handed over with the same approval when the runner's own node is next", async () => {
    const scene = await startBotScene({ settings: byComment });
    letBobWrite(scene);
    const environment = { KUBERNETES_SERVICE_HOST: "10.96.0.1", NODE_NAME: "talos-m01" };
    const first = await scene.request("/talos reboot talos-m01 talos-m02");
    await scene.approve(first.request, first.notes[0]);
    const second = await scene.runNext(first.request, { environment });
    expect(second.notes.at(-1)).toMatchObject({ outcome: "handed-over", operation: expect.any(String) });
    const started = [...scene.repository.runs.values()].at(-1);
    expect(started?.title).toBe(`request ${first.request.id}: /talos continue`);
    expect(started?.actor.login).toBe("github-actions[bot]");
    if (started === undefined) throw new Error("no run took over");
    // Another request's approval can't resume it.
    const other = await scene.request("/talos reboot talos-m03");
    const inputs = { ...started.inputs, "request-id": String(other.request.id) };
    const { actor, path, event, ref } = started;
    const wrong = startRun(scene.world.state, scene.repository, { actor, path, event, ref, inputs });
    expect((await scene.execute(other.request, wrong)).notes).toMatchObject([{ code: "permission_denied" }]);
    const rest = await scene.execute(first.request, started);
    expect(states(rest)).toEqual(["plan done", "operate done"]);
    expect(rest.notes).toMatchObject([
      { phase: "plan", outcome: "planned", approval: "none" },
      { phase: "operate", outcome: "succeeded", operation: second.notes.at(-1)?.operation },
    ]);
  });

  it("are reported by the post step if the run was killed", async () => {
    const scene = await startBotScene({ speed: 4 });
    const killing = new AbortController();
    void scene.cluster
      .node("talos-m02")
      .until(({ apiUp }) => !apiUp)
      .then(() => killing.abort());
    const cancelTimes = { terminateMs: 1_000, killMs: 1 };
    const answer: RequestResult = await scene.request("/talos reboot talos-m02", {
      signal: killing.signal,
      cancelTimes,
    });
    expect(answer.jobs.at(-1)?.step?.exitCode).toBeNull();
    expect(answer.notes.at(-1)).toMatchObject({
      ...{ phase: "operate", outcome: "cancelled", code: "interrupted" },
      operation: expect.any(String),
    });
  });
});
