import { describe, expect, it } from "vitest";
import { dispatchEvent } from "../../simulators/github/event-payloads.ts";
import { type BotScene, startBotScene } from "../support/bot-scene.ts";
import { changeMtu, node, openPull } from "../support/drive-action.ts";
import { byComment, letBobWrite, outputs, shown, states } from "../support/request-results.ts";

describe.concurrent("the bot's requests", () => {
  it("aren't executed if the approval is for another plan than the posted one", async () => {
    const scene = await startBotScene({ settings: byComment });
    letBobWrite(scene);
    const first = await scene.request("/talos apply talos-m02");
    await scene.approve(first.request, { ...first.notes[0], digest: "0".repeat(64) } as (typeof first.notes)[number]);
    const second = await scene.runNext(first.request);
    expect(outputs(second)).toMatchObject({ outcome: "refused" });
    expect(second.comments.join()).toContain("plan_changed");
    expect(second.notes.at(-1)).toMatchObject({ outcome: "refused", code: "plan_changed" });
    expect(scene.cluster.writes()).toEqual([]);
  });

  it.each([
    { name: "approved alone", author: "alice", role: "write", code: "approval_missing" },
    { name: "approved by a user without permission", author: "bob", role: "triage", code: "permission_denied" },
  ] as const)("are refused when $name", async ({ author, role, code }) => {
    const scene = await startBotScene({ settings: byComment });
    scene.world.setRole(scene.repository, author, role);
    const first = await scene.request("/talos reboot talos-m02");
    await scene.approve(first.request, first.notes[0], author);
    const second = await scene.runNext(first.request);
    expect(states(second)).toEqual(["plan failed", "operate skipped"]);
    expect(second.notes).toMatchObject([{ phase: "plan", outcome: "refused", code }]);
    expect(shown(second)).toContain(code);
    expect(scene.cluster.writes()).toEqual([]);
  });

  it.each<{ name: string; code: string; before: (scene: BotScene) => void }>([
    {
      name: "the requester has lost permission",
      code: "permission_denied",
      before: ({ world, repository }) => world.setRole(repository, "alice", "read"),
    },
    {
      name: "the branch was pushed to",
      code: "head_moved",
      before: ({ world, repository }) => void world.push(repository, "change", { "x.yaml": "1" }),
    },
    {
      name: "the pull request was closed",
      code: "input_invalid",
      before: ({ world, issue }) => world.closePullRequest(issue, "alice"),
    },
  ])("are refused with an explanation when $name", async ({ code, before }) => {
    const scene = await startBotScene();
    const answer = await scene.request("/talos reboot talos-m02", { before: () => before(scene) });
    expect(states(answer)).toEqual(["plan failed", "operate skipped"]);
    expect(shown(answer)).toContain(code);
    expect(answer.notes).toMatchObject([{ phase: "plan", outcome: "refused", code }]);
  });

  it.each<{ name: string; code: string; meanwhile: (scene: BotScene) => void | Promise<void> }>([
    {
      name: "the comment was edited",
      code: "comment_changed",
      meanwhile: ({ world, issue }) => {
        const comment = issue.comments.find(({ user }) => user.type === "User");
        if (comment) world.editComment(comment, "/talos reboot all");
      },
    },
    {
      name: "another person rejects it",
      code: "approval_missing",
      meanwhile: async (scene) => {
        const [check] = [...scene.repository.checkRuns.values()].filter(({ app }) => app === scene.bot.app);
        const { readRequest } = await import("../../src/adapters/github/request-store.ts");
        const request = await readRequest(scene.bot.github, check?.id ?? 0, { signal: new AbortController().signal });
        if (request === undefined) throw new Error("no request was recorded");
        await scene.bot.judge(request, scene.say("/talos reject", { author: "bob" }), { digest: "0".repeat(64) });
      },
    },
  ])("are refused after a review when $name", async ({ code, meanwhile }) => {
    const scene = await startBotScene();
    const answer = await scene.request("/talos reboot talos-m02", { meanwhile: () => meanwhile(scene) });
    expect(states(answer)).toEqual(["plan done", "operate failed"]);
    expect(outputs(answer)).toMatchObject({ outcome: "refused" });
    expect(JSON.parse(outputs(answer)["result"] ?? "")).toMatchObject({ state: "refused", error: { code } });
    expect(answer.notes.at(-1)).toMatchObject({ phase: "operate", outcome: "refused", code });
    expect(shown(answer)).toContain(code);
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("are refused with an explanation for a fork", async () => {
    const scene = await startBotScene();
    const { bot, cluster, repository, world } = scene;
    const issue = openPull(scene, {
      head: world.fork(repository, "mallory"),
      ...{ branch: "theirs", change: changeMtu, path: node },
    });
    const comment = world.comment(issue, { author: "alice", body: "/talos apply talos-m02" });
    const answer = await scene.runNext(await bot.record(issue, comment));
    expect(answer.notes).toMatchObject([{ outcome: "refused", code: "fork_refused" }]);
    expect(issue.comments.at(-1)?.body).toContain("fork_refused");
    expect(cluster.nodes.flatMap(({ calls }) => calls)).toEqual([]);
  });

  it("can't be executed or reported on by a manual run with their id", async () => {
    const scene = await startBotScene();
    const { bot, repository, server, world } = scene;
    const request = await bot.record(scene.issue, scene.say("/talos reboot talos-m02"));
    const sender = world.addUser("alice");
    const inputs = { "request-id": String(request.id) };
    const event = dispatchEvent({ repository, apiUrl: server.url, sender }, inputs);
    const answer = await scene.dispatch({}, { event });
    expect(states(answer)).toEqual(["plan failed", "operate skipped"]);
    expect(answer.jobs[0]?.step?.summary).toContain("request_unknown");
    expect(answer.comments).toEqual([]);
  });

  it("aren't executed again by a re-run", async () => {
    const scene = await startBotScene();
    const first = await scene.request("/talos reboot talos-m02", { approver: undefined });
    const again = await scene.execute(first.request, first.run, { attempt: 2 });
    expect(states(again)).toEqual(["plan failed", "operate skipped"]);
    expect(shown(again)).toContain("rerun_refused");
    expect(scene.cluster.writes()).toEqual([]);
  });
});
