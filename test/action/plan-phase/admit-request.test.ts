/** A relayed comment or label runs at most once, whoever dispatches its ID and however often. */
import { describe, expect, it } from "vitest";
import { copyState } from "../../../simulators/github/copy-state.ts";
import { type RunStart, startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import type { WorkflowRun } from "../../../simulators/github/state.ts";
import { admitRequest } from "../../../src/action/plan-phase/admit-request.ts";
import { issueMarker } from "../../../src/shared/own-issue.ts";
import { allPermissions } from "../../support/github.ts";
import { clusterSettings, startRequestScene } from "../../support/request-scene.ts";

const path = ".github/workflows/bot.yaml";

async function startRelay() {
  const scene = await startRequestScene();
  const { world, repository, comment } = scene;
  world.push(repository, "main", { [path]: "on: workflow_dispatch\njobs: {}\n" });
  const app = world.addApp({ slug: "talos-bot", permissions: {} });
  const token = world.addWorkflowToken(repository, { ...allPermissions, actions: "read" }).value;

  const dispatch = (id: string | number = comment.id, changes: Partial<RunStart> = {}) => {
    const start = { path, event: "workflow_dispatch", actor: app.bot, ref: "refs/heads/main" };
    const inputs = { "request-id": String(id) };
    return startRun(world.state, repository, { ...start, inputs, title: `request ${id}: /talos`, ...changes });
  };
  const admit = (run: WorkflowRun, variables: Record<string, string> = {}) => {
    const job = scene.run({
      "INPUT_GITHUB-TOKEN": token,
      GITHUB_RUN_ID: String(run.id),
      GITHUB_WORKFLOW_REF: `acme/home-ops/${run.path}@${run.ref}`,
      GITHUB_REF: run.ref,
      ...variables,
    });
    return admitRequest(String(run.inputs["request-id"]), job);
  };
  const label = (name: string, person = "bob", issue = scene.issue) => {
    world.addLabel(issue, name, person);
    return `label-${issue.events.at(-1)?.id}`;
  };
  return { ...scene, app, dispatch, admit, label };
}

type Relay = Awaited<ReturnType<typeof startRelay>>;

const shifted = (run: WorkflowRun, minutes: number) =>
  Object.assign(run, { createdAt: new Date(Date.parse(run.createdAt) + minutes * 60_000).toISOString() });

describe("admitRequest()", () => {
  it("takes the commands, the author and the pull request from the comment", async () => {
    const { admit, dispatch, comment, issue } = await startRelay();
    expect(await admit(dispatch())).toEqual({
      id: String(comment.id),
      requestedAt: comment.createdAt,
      author: { id: comment.user.id, login: "alice" },
      lines: [expect.stringContaining("reboot talos-m02")],
      pullRequest: issue.number,
      commentId: comment.id,
    });
  });

  it("takes nothing but the abort from an edited comment", async () => {
    const { admit, dispatch, comment, world } = await startRelay();
    world.editComment(comment, "/talos unlock\n/talos abort\n\n/talos reboot all", { person: "bob" });
    expect((await admit(dispatch()))?.lines).toEqual(["/talos abort"]);
  });

  it("takes a label's command and its time from the issue event", async () => {
    const { admit, dispatch, label } = await startRelay();
    expect(await admit(dispatch(label("talos/reboot/talos-m01")))).toMatchObject({
      author: { login: "bob" },
      lines: ["reboot talos-m01"],
      requestedAt: expect.any(String),
    });
  });

  it("takes no destructive command from a label", async () => {
    const { admit, dispatch, label } = await startRelay();
    expect(await admit(dispatch(label("talos/reset/talos-m01")))).toMatchObject({ lines: [] });
  });

  it("accepts a comment on the dashboard", async () => {
    const { admit, dispatch, world, repository, app } = await startRelay();
    const issue = world.openIssue(repository, { author: app.bot.login, title: "Cluster", body: issueMarker("main") });
    const { id } = world.comment(issue, { author: "alice", body: "/talos status" });
    expect(await admit(dispatch(id))).toMatchObject({ pullRequest: issue.number });
  });

  it("admits only the oldest run, even if it starts last and 120 other runs lie between them", async () => {
    const { admit, dispatch, issue } = await startRelay();
    const first = dispatch();
    for (let other = 0; other < 120; other++) dispatch(1);

    expect(await admit(dispatch())).toBeUndefined();
    expect(await admit(first)).toBeDefined();
    expect(issue.comments).toHaveLength(1);
  });

  it("doesn't repeat a comment that triggered the workflow before the bot was set up", async () => {
    const { admit, dispatch, comment } = await startRelay();
    dispatch(1, { event: "issue_comment", actor: comment.user });
    expect(await admit(dispatch())).toBeUndefined();
  });

  it("doesn't repeat a comment that triggered the workflow under its author's former login", async () => {
    const { admit, dispatch, comment } = await startRelay();
    dispatch(1, { event: "issue_comment", actor: { ...comment.user, login: "former-alice" } });
    expect(await admit(dispatch())).toBeUndefined();
  });

  it("doesn't let a writer's dispatch use up the request", async () => {
    const { admit, dispatch, comment, world } = await startRelay();
    dispatch(comment.id, { actor: world.addUser("bob") });
    expect(await admit(dispatch())).toBeDefined();
  });

  it("refuses a replay after the first run was deleted, and accepts a new comment", async () => {
    const { admit, dispatch, issue, repository, world } = await startRelay();
    repository.runs.delete(dispatch().id);

    await expect(admit(dispatch())).rejects.toMatchObject({ code: "request_unknown" });
    expect(issue.comments.at(-1)?.body).toContain("request_unknown");

    const again = world.comment(issue, { author: "alice", body: "/talos reboot talos-m02" });
    expect(await admit(dispatch(again.id))).toBeDefined();
  });

  it.each([0, 1])("refuses a replay if a run from %i min after the comment hides the deleted run", async (minutes) => {
    const { admit, dispatch, comment, repository } = await startRelay();
    repository.runs.delete(dispatch().id);
    shifted(Object.assign(dispatch(1), { createdAt: comment.createdAt }), minutes);

    await expect(admit(shifted(dispatch(), 2))).rejects.toMatchObject({ code: "request_unknown" });
  });

  it("doesn't reply to a dispatch that a user has forged", async () => {
    const { admit, dispatch, comment, issue } = await startRelay();
    await expect(admit(dispatch(comment.id, { actor: comment.user }))).rejects.toThrow();
    expect(issue.comments).toHaveLength(1);
  });

  it("refuses a label that a user has removed again, but not one that the bot has removed", async () => {
    const { admit, dispatch, label, world, issue, app } = await startRelay();
    const handled = label("talos/sync");
    world.removeLabel(issue, "talos/sync", app.bot.login);
    const withdrawn = label("talos/sync");
    world.removeLabel(issue, "talos/sync", "bob");

    expect(await admit(dispatch(handled))).toBeDefined();
    await expect(admit(dispatch(withdrawn))).rejects.toMatchObject({ code: "comment_changed" });
  });

  it.each([
    { staleReads: 2, result: { author: { login: "alice" } } },
    { staleReads: 100, result: { code: "github_failed" } },
  ])("waits briefly for a comment that GraphQL misses $staleReads times", async ({ staleReads, result }) => {
    const { admit, dispatch, world, server, issue } = await startRelay();
    const state = copyState(world.state);
    const run = dispatch(world.comment(issue, { author: "alice", body: "/talos status" }).id);
    server.faults.add({ path: /graphql/, fault: { kind: "stale", state }, times: staleReads });

    expect(await admit(run).catch((error: unknown) => error)).toMatchObject(result);
  });

  it("refuses a re-run", async () => {
    const { admit, dispatch } = await startRelay();
    await expect(admit(dispatch(), { GITHUB_RUN_ATTEMPT: "2" })).rejects.toMatchObject({ code: "rerun_refused" });
  });

  it("refuses if it can't list the runs", async () => {
    const { admit, dispatch, world, repository } = await startRelay();
    const variables = { "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, allPermissions).value };
    await expect(admit(dispatch(), variables)).rejects.toMatchObject({ code: "github_failed" });
  });

  it.each<[string, string, (relay: Relay) => WorkflowRun]>([
    ["a user's dispatch", "request_unknown", ({ dispatch, comment }) => dispatch(comment.id, { actor: comment.user })],
    [
      "a workflow's dispatch",
      "request_unknown",
      ({ dispatch, comment, world }) =>
        dispatch(comment.id, { actor: world.addUser("github-actions[bot]", { type: "Bot" }) }),
    ],
    [
      "an App's run that isn't a dispatch",
      "request_unknown",
      ({ dispatch, comment }) => dispatch(comment.id, { event: "push" }),
    ],
    ["a title without the ID", "request_unknown", ({ dispatch, comment }) => dispatch(comment.id, { title: "Talos" })],
    [
      "another workflow",
      "request_unknown",
      ({ dispatch, comment }) => dispatch(comment.id, { path: ".github/workflows/copy-of-bot.yaml" }),
    ],
    [
      "a title with the ID of a label event",
      "request_unknown",
      ({ dispatch, comment }) => dispatch(comment.id, { title: `request label-${comment.id}: /talos` }),
    ],
    ["another branch", "ref_refused", ({ dispatch, comment }) => dispatch(comment.id, { ref: "refs/heads/change" })],
    ["an old comment", "request_expired", ({ dispatch }) => shifted(dispatch(), 21)],
    ["a run that guessed a future ID", "request_expired", ({ dispatch }) => shifted(dispatch(), -10)],
    ["an unrelated label", "comment_changed", ({ dispatch, label }) => dispatch(label("bug"))],
    ["a bot's label", "comment_changed", ({ dispatch, label, app }) => dispatch(label("talos/sync", app.bot.login))],
    [
      "the removal of a label",
      "comment_changed",
      ({ dispatch, label, world, issue }) => {
        label("talos/sync");
        world.removeLabel(issue, "talos/sync", "alice");
        return dispatch(`label-${issue.events.at(-1)?.id}`);
      },
    ],
    [
      "a label that was withdrawn after 100 other events",
      "comment_changed",
      ({ dispatch, label, world, issue }) => {
        const id = label("talos/sync");
        for (let count = 0; count < 100; count++) label(`area/${count}`);
        world.removeLabel(issue, "talos/sync", "bob");
        return dispatch(id);
      },
    ],
    [
      "a label that was withdrawn after the bot removed a similar label",
      "comment_changed",
      ({ dispatch, label, world, issue, app }) => {
        const id = label("talos/sync");
        label("talos/sync/talos-m01");
        world.removeLabel(issue, "talos/sync/talos-m01", app.bot.login);
        world.removeLabel(issue, "talos/sync", "bob");
        return dispatch(id);
      },
    ],
    [
      "a label whose history is unreadable",
      "github_failed",
      ({ dispatch, label, server }) => {
        server.faults.add({ path: /\/issues\/\d+\/events/, fault: { kind: "status", status: 403 } });
        return dispatch(label("talos/sync"));
      },
    ],
    [
      "a comment on an issue that only quotes the dashboard's marker",
      "comment_changed",
      ({ dispatch, world, repository, app }) => {
        const body = `> ${issueMarker("main")}`;
        const issue = world.openIssue(repository, { author: app.bot.login, title: "Digest", body });
        return dispatch(world.comment(issue, { author: "alice", body: "/talos sync" }).id);
      },
    ],
    [
      "a label on an issue",
      "comment_changed",
      ({ dispatch, label, world, repository }) =>
        dispatch(label("talos/sync", "bob", world.openIssue(repository, { author: "bob", title: "Help" }))),
    ],
    [
      "a comment on an ordinary issue",
      "comment_changed",
      ({ dispatch, world, repository }) => {
        const issue = world.openIssue(repository, { author: "bob", title: "Help" });
        return dispatch(world.comment(issue, { author: "alice", body: "/talos sync" }).id);
      },
    ],
    [
      "a comment that an App posted for a user",
      "comment_changed",
      ({ dispatch, world, issue, app }) =>
        dispatch(world.comment(issue, { author: "alice", body: "/talos sync", app }).id),
    ],
  ])("refuses %s with %s", async (_, code, start) => {
    const relay = await startRelay();
    await expect(relay.admit(start(relay))).rejects.toMatchObject({ code });
  });

  it.each<[string, string, (relay: Relay) => unknown]>([
    [
      "an edit",
      "comment_changed",
      ({ world, comment }) => world.editComment(comment, "/talos unlock", { person: "bob" }),
    ],
    [
      "an edit in the comment's first second",
      "comment_changed",
      ({ world, comment }) => {
        world.editComment(comment, "/talos unlock", { person: "bob" });
        comment.updatedAt = comment.createdAt;
      },
    ],
    ["a deletion", "comment_changed", ({ world, comment }) => world.deleteComment(comment)],
    ["the removal of the bot from the settings", "request_unknown", ({ settle }) => settle(clusterSettings)],
  ])("refuses a comment after %s", async (_, code, change) => {
    const relay = await startRelay();
    change(relay);
    await expect(relay.admit(relay.dispatch())).rejects.toMatchObject({ code });
  });
});
