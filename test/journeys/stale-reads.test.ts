/** One call is answered as if the last write hadn't happened yet. `lagging-github.test.ts` does this at random. */
import { describe, expect, it } from "vitest";
import { copyState } from "../../simulators/github/copy-state.ts";
import type { FaultRule } from "../../simulators/github/faults.ts";
import { beginCheckRun, finishCheckRun } from "../../src/adapters/github/check-run.ts";
import { awaitComment } from "../../src/adapters/github/comments.ts";
import { awaitDefaultBranch } from "../../src/adapters/github/commits.ts";
import { openLiveComment } from "../../src/adapters/github/live-comment.ts";
import { publishStickyComment } from "../../src/adapters/github/sticky-comment.ts";
import { calm, startTestGitHub, type TestGitHub } from "../support/github.ts";

type Place = Pick<TestGitHub, "world" | "server">;

/** Answers the next call that matches from the state of this moment. */
function staleFromNow({ world, server }: Place, rule: Omit<FaultRule, "fault"> = {}): void {
  server.faults.add({ ...rule, fault: { kind: "stale", state: copyState(world.state) } });
}

/** Answers the nth call from the state before the last write, or from that of this moment if none comes before it. */
function staleAt({ world, server }: Place, nth: number): void {
  let state = copyState(world.state);
  let calls = 0;
  server.faults.otherwise = ({ method }) => {
    const fault = ++calls === nth ? ({ kind: "stale", state } as const) : undefined;
    if (method !== "GET") state = copyState(world.state);
    return fault;
  };
}

/** Repeats `attempt` with each of its calls as the stale one, and then with none. Returns the different results. */
async function withEachCallStale(scene: Place, attempt: (goStale: () => void) => Promise<string>) {
  const results = new Set<string>();
  for (let nth = 1; ; nth++) {
    let before = 0;
    const result = await attempt(() => {
      before = scene.server.requests.length;
      staleAt(scene, nth);
    });

    scene.server.faults.otherwise = undefined;
    results.add(result);
    if (scene.server.requests.length - before < nth) return [...results];
  }
}

describe("a stale answer", () => {
  async function start() {
    const scene = await startTestGitHub();
    const { repository, world } = scene;
    world.push(repository, "change", { "README.md": "Changed" });
    const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
    return { ...scene, issue, target: { number: issue.number, key: "plan" }, github: scene.connect() };
  }

  it("doesn't leave a new check run in progress", async () => {
    const scene = await start();
    staleFromNow(scene, { method: "PATCH" });
    const check = await beginCheckRun(scene.github, { name: "plan", sha: scene.issue.pull?.headSha ?? "" }, calm);

    await finishCheckRun(
      scene.github,
      check,
      { conclusion: "success", title: "t", summary: "s", annotations: [] },
      calm,
    );
    expect(scene.repository.checkRuns.get(check.id)?.status).toBe("completed");
  });

  it("doesn't leave a comment twice", async () => {
    const scene = await start();
    const { target } = scene;
    const results = await withEachCallStale(scene, async (goStale) => {
      const github = scene.connect();
      scene.issue.comments.length = 0;
      goStale();
      await publishStickyComment(github, { ...target, parts: ["one"] }, calm);
      await openLiveComment(github, target).write((found) => `${found}, two`, calm);
      return scene.issue.comments.map(({ body }) => body).join(" | ");
    });
    expect(results).toEqual([expect.stringMatching(/^<!--.*-->\none, two$/)]);
  });

  it("doesn't hide a new comment, but a deleted one stays missing after five calls", async () => {
    const scene = await start();
    staleFromNow(scene, { times: 4 });
    const { id } = scene.world.comment(scene.issue, { author: "alice", body: "/talos status" });
    expect(await awaitComment(scene.github, id, calm)).toMatchObject({ id });

    scene.issue.comments.length = 0;
    expect(await awaitComment(scene.github, id, calm)).toBeUndefined();
    expect(scene.server.requests).toHaveLength(10);
  });

  it("doesn't hide the merge that started a run", async () => {
    const scene = await start();
    staleFromNow(scene, { path: /\/git\/ref\// });
    scene.world.mergePullRequest(scene.issue, "root");

    const sha = scene.repository.branches.get("main") ?? "";
    expect(await awaitDefaultBranch(scene.github, sha, calm)).toMatchObject({ sha });
  });
});
