/** One call is answered as if the last write hadn't happened yet. `lagging-github.test.ts` does this at random. */
import { describe, expect, it } from "vitest";
import { copyState } from "../../simulators/github/copy-state.ts";
import type { FaultRule } from "../../simulators/github/faults.ts";
import { beginCheckRun, finishCheckRun } from "../../src/adapters/github/check-run.ts";
import { awaitComment } from "../../src/adapters/github/comments.ts";
import { awaitDefaultBranch } from "../../src/adapters/github/commits.ts";
import { openLiveComment, publishStickyComment } from "../../src/adapters/github/sticky-comment.ts";
import { calm, type TestGitHub } from "../support/github.ts";
import { type RequestsScene, startRequestsScene } from "../support/requests-scene.ts";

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
async function withEachCallStale(scene: RequestsScene, attempt: (goStale: () => void) => Promise<string>) {
  const results = new Set<string>();
  for (let nth = 1; ; nth++) {
    let before = 0;
    // The bot limits how often a person can give commands.
    scene.pass(11 * 60_000);
    const result = await attempt(() => {
      before = scene.server.requests.length;
      staleAt(scene, nth);
    });

    scene.server.faults.otherwise = undefined;
    results.add(result);
    if (scene.server.requests.length - before < nth) return [...results];
  }
}

/** Describes the runs of the newest request. */
function runsOfLast({ requests, runs, boundRun }: RequestsScene): string {
  const id = requests().at(-1)?.id ?? 0;
  const own = runs().filter(({ inputs }) => inputs["request-id"] === String(id));
  return own.map((run) => `${run.status}${run.id === boundRun({ id }) ? " and bound" : ""}`).join(", ");
}

describe("the bot, whichever call is stale", () => {
  it.each([
    { name: "comment", give: (scene: RequestsScene) => scene.comment("/talos status").told },
    {
      name: "label that was used before",
      give({ world, issue, last }: RequestsScene) {
        world.addLabel(issue, "talos/status", "alice");
        return last("pull_request");
      },
    },
  ])("starts one run for a $name", async ({ give }) => {
    const scene = await startRequestsScene();
    const results = await withEachCallStale(scene, async (goStale) => {
      const before = scene.requests().length;
      goStale();
      await scene.deliver(give(scene));
      return `${scene.requests().length - before} request, ${runsOfLast(scene)}, ${scene.issue.labels.size} labels`;
    });
    expect(results).toEqual(["1 request, queued and bound, 0 labels"]);
  });

  it("starts one more run for an approval", async () => {
    const scene = await startRequestsScene();
    const results = await withEachCallStale(scene, async (goStale) => {
      const { request, checkRun } = await scene.ask();
      const digest = String(request.id).padEnd(64, "f");
      const run = await scene.dispatch(request);
      run.plan({ outcome: "planned", approval: "comment", digest });
      run.complete();

      const replica = scene.addReplica();
      goStale();
      await scene.deliver(scene.comment(`/talos approve ${digest}`, "root").told, replica);
      await replica.follow(request.id);

      // Later attempts don't have to read this request.
      scene.repository.checkRuns.set(request.id, { ...checkRun.shown, status: "completed" });
      return runsOfLast(scene);
    });
    expect(results).toEqual(["completed, queued and bound"]);
  });

  it("doesn't take a run that has answered for a failed one", async () => {
    const scene = await startRequestsScene();
    const results = await withEachCallStale(scene, async (goStale) => {
      const { request, checkRun } = await scene.ask();
      const run = await scene.dispatch(request);
      const { follow } = scene.addReplica();
      goStale();
      run.plan({ outcome: "answered" });
      run.complete();

      await follow(request.id);
      await follow(request.id);
      return `${checkRun.shown.conclusion}`;
    });
    expect(results).toEqual(["success"]);
  });
});

describe("a stale answer", () => {
  async function start() {
    const scene = await startRequestsScene();
    const target = { number: scene.issue.number, key: "plan" };
    return { ...scene, target, github: scene.addReplica().github };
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

  it("doesn't make the bot take a new comment for a forged one", async () => {
    const scene = await start();
    staleFromNow(scene, { path: /\/issues\/\d+\/comments/ });

    await scene.say("/talos status");
    expect(runsOfLast(scene)).toBe("queued and bound");
  });

  it("doesn't leave a comment twice", async () => {
    const scene = await start();
    const { target } = scene;
    const results = await withEachCallStale(scene, async (goStale) => {
      const { github } = scene.addReplica();
      scene.issue.comments.length = 0;
      goStale();
      await publishStickyComment(github, { ...target, parts: ["one"] }, calm);
      await openLiveComment(github, target).write((found) => `${found}, two`, calm);
      return scene.answers().join(" | ");
    });
    expect(results).toEqual([expect.stringMatching(/^<!--.*-->\none, two$/)]);
  });

  it("doesn't hide a new comment, but a deleted one stays missing after five calls", async () => {
    const scene = await start();
    staleFromNow(scene, { times: 4 });
    const { id } = scene.comment("/talos status").comment;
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
