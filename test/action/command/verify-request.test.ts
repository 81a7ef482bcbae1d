import { describe, expect, it } from "vitest";
import type { RequestTask } from "../../../src/action/command/command-event.ts";
import type { RequestVerification } from "../../../src/action/command/verify-request.ts";
import { verifyRequest } from "../../../src/action/command/verify-request.ts";
import type { ErrorCode } from "../../../src/shared/errors.ts";
import { installBot } from "../../support/install-bot.ts";
import {
  clusterSettings,
  quickClock,
  type RequestScene,
  runId,
  startRequestScene,
} from "../../support/request-scene.ts";

const taskOf = (requestId: number): RequestTask => ({ kind: "request", requestId, startedByBot: true });
const codeOf = (result: RequestVerification) => (result.kind === "refused" ? result.error.code : result.kind);
const open = (scene: RequestScene, requestId = scene.request.id) =>
  verifyRequest(taskOf(requestId), scene.run().repository, quickClock());

describe("verifyRequest()", () => {
  it("returns the recorded command, requester and commit", async () => {
    const scene = await startRequestScene();
    const { issue, comment, request, bot } = scene;
    expect(await open(scene)).toEqual({
      kind: "verified",
      event: {
        id: `check-${request.id}`,
        sha: request.sha,
        cluster: request.record.cluster,
        comment: { id: comment.id, position: 1, since: request.record.requestedAt },
        admitted: true,
        request: { stored: request, appId: bot.app.id },
        pullRequest: issue.number,
        author: { id: comment.user.id, login: "alice" },
        lines: ["reboot talos-m02"],
      },
    });
  });

  it("waits until the bot has recorded the run id", async () => {
    const scene = await startRequestScene();
    const { bot, issue, world } = scene;
    const unbound = await bot.record(issue, world.comment(issue, { author: "alice", body: "/talos reboot talos-m01" }));
    const clock = quickClock(async () => bot.bind(unbound, runId));
    expect(codeOf(await verifyRequest(taskOf(unbound.id), scene.run().repository, clock))).toBe("verified");
    expect(clock.slept()).toBeGreaterThan(0);
  });

  it("gives up after a minute without a run id, and doesn't own the request", async () => {
    const scene = await startRequestScene();
    const { bot, issue, world } = scene;
    const unbound = await bot.record(issue, world.comment(issue, { author: "alice", body: "/talos reboot talos-m01" }));
    const clock = quickClock();
    const result = await verifyRequest(taskOf(unbound.id), scene.run().repository, clock);
    expect(codeOf(result)).toBe("request_unknown");
    expect(result).not.toHaveProperty("stored");
    expect(clock.slept()).toBe(60_000);
  });

  it("trusts the record of a label", async () => {
    const scene = await startRequestScene();
    const { bot, issue, comment } = scene;
    const origin = { kind: "label", label: "talos/reboot/talos-m02", eventId: 1 } as const;
    const request = await bot.bind(await bot.record(issue, comment, { origin }), runId);
    issue.comments.splice(0);
    expect(codeOf(await open(scene, request.id))).toBe("verified");
  });

  it("looks up the request of an operation that was handed over, and leaves the rest to its journal", async () => {
    const scene = await startRequestScene();
    const task = {
      ...taskOf(scene.request.id),
      handedOver: {
        author: { login: "github-actions[bot]", id: 41_898_282 },
        lines: ["continue"],
        handOver: { operation: "x" },
      },
    };
    const result = await verifyRequest(task, scene.run({ GITHUB_RUN_ID: "99" }).repository, quickClock());
    expect(result).toMatchObject({
      kind: "verified",
      event: { ...task.handedOver, request: { stored: { id: scene.request.id } } },
    });
    const unknown = await verifyRequest({ ...task, requestId: 1 }, scene.run().repository, quickClock());
    expect(codeOf(unknown)).toBe("request_unknown");
  });

  it.each<{ name: string; code: ErrorCode; happens: (scene: RequestScene) => unknown }>([
    {
      name: "an edited comment",
      code: "comment_changed",
      happens: ({ world, comment }) => world.editComment(comment, "/talos reboot all"),
    },
    {
      name: "an edit that keeps the text",
      code: "comment_changed",
      happens: ({ world, comment }) => world.editComment(comment, comment.body),
    },
    {
      name: "a deleted comment",
      code: "comment_changed",
      happens: ({ world, comment }) => world.deleteComment(comment),
    },
    {
      name: "a push",
      code: "head_moved",
      happens: ({ world, repository }) => world.push(repository, "change", { "x.yaml": "1" }),
    },
    {
      name: "a closed pull request",
      code: "input_invalid",
      happens: ({ world, issue }) => world.closePullRequest(issue, "alice"),
    },
    {
      name: "settings that name another App",
      code: "request_unknown",
      happens: (scene) => scene.settle(`${clusterSettings}bot: { appId: 1 }\n`),
    },
    {
      name: "settings that name no bot",
      code: "request_unknown",
      happens: (scene) => scene.settle(clusterSettings),
    },
    {
      name: "the request has finished",
      code: "request_expired",
      happens: ({ repository, request }) => {
        const check = repository.checkRuns.get(request.id);
        if (check !== undefined) check.status = "completed";
      },
    },
  ])("refuses after $name", async ({ code, happens }) => {
    const scene = await startRequestScene();
    await happens(scene);
    expect(codeOf(await open(scene))).toBe(code);
  });

  it.each<{ name: string; code: ErrorCode; environment: Readonly<Record<string, string>> }>([
    { name: "a re-run", code: "rerun_refused", environment: { GITHUB_RUN_ATTEMPT: "2" } },
    { name: "a run on another branch", code: "ref_refused", environment: { GITHUB_REF: "refs/heads/change" } },
    { name: "a run that the bot did not start for it", code: "request_unknown", environment: { GITHUB_RUN_ID: "99" } },
    {
      name: "another branch's run that it did not start",
      code: "ref_refused",
      environment: { GITHUB_RUN_ID: "99", GITHUB_REF: "refs/heads/x" },
    },
  ])("refuses $name", async ({ code, environment }) => {
    const scene = await startRequestScene();
    const result = await verifyRequest(taskOf(scene.request.id), scene.run(environment).repository, quickClock());
    expect(codeOf(result)).toBe(code);
  });

  it("refuses a manual run, even with the recorded run id", async () => {
    const scene = await startRequestScene();
    const task = { ...taskOf(scene.request.id), startedByBot: false };
    expect(codeOf(await verifyRequest(task, scene.run().repository, quickClock()))).toBe("request_unknown");
  });

  it("refuses a person who borrows another person's request for a command of their own", async () => {
    const scene = await startRequestScene();
    const task = {
      ...taskOf(scene.request.id),
      startedByBot: false,
      handedOver: { author: scene.world.addUser("bob"), lines: ["reboot talos-m02"] },
    };
    expect(codeOf(await verifyRequest(task, scene.run().repository, quickClock()))).toBe("request_unknown");
  });

  it("refuses a missing request and another App's request", async () => {
    const scene = await startRequestScene();
    const { issue, comment, repository, request } = scene;
    expect(codeOf(await open(scene, 1))).toBe("request_unknown");
    const other = installBot(scene, "another-app");
    const foreign = await other.bind(await other.record(issue, comment), runId);
    expect(codeOf(await open(scene, foreign.id))).toBe("request_unknown");
    // A workflow of any branch can make check runs with its own token.
    const actions = scene.world.state.apps.get("github-actions");
    const check = repository.checkRuns.get(request.id);
    const copy = { ...check, id: request.id + 1_000, app: actions };
    repository.checkRuns.set(copy.id, copy as NonNullable<typeof check>); // the fields of the one that is copied
    expect(codeOf(await open(scene, copy.id))).toBe("request_unknown");
  });

  it("refuses an expired request", async () => {
    const scene = await startRequestScene();
    const { bot, issue, comment } = scene;
    const past = new Date(Date.now() - 1_000).toISOString();
    const origin = { kind: "label", label: "talos/reboot/talos-m02", eventId: 2 } as const;
    const request = await bot.bind(await bot.record(issue, comment, { expiresAt: past, origin }), runId);
    const result = await open(scene, request.id);
    expect(codeOf(result)).toBe("request_expired");
    expect(result).toMatchObject({ stored: { id: request.id } });
  });

  it("refuses a duplicate request", async () => {
    const scene = await startRequestScene();
    const { bot, issue, comment } = scene;
    const second = await bot.bind(await bot.record(issue, comment), runId);
    expect(codeOf(await open(scene, second.id))).toBe("request_unknown");
    expect(codeOf(await open(scene))).toBe("verified");
  });

  it.each([
    { name: "another command", changes: { command: "reboot all" } },
    { name: "a command that the comment does not have", changes: { origin: { number: 2 } } },
    { name: "another person", changes: { requester: { id: 1, login: "mallory" } } },
    { name: "another pull request", changes: { pullRequest: 2 } },
    { name: "a comment that is not there", changes: { origin: { commentId: 1 } } },
  ])("refuses a record that names $name", async ({ changes }) => {
    const scene = await startRequestScene();
    const { bot, issue, comment, repository, request, world } = scene;
    world.openPullRequest({ base: repository, branch: "change", author: "alice" });
    const origin = { ...request.record.origin, ...changes.origin };
    if (origin.kind !== "comment") throw new Error("it came from a comment");
    const made = await bot.record(issue, comment, { ...changes, origin: { ...origin, commentId: origin.commentId } });
    // Only the first request with a key counts.
    repository.checkRuns.delete(request.id);
    const bound = await bot.bind(made, runId);
    expect(codeOf(await open(scene, bound.id))).toBe("comment_changed");
  });
});
