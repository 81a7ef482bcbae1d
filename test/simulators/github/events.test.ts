import { describe, expect, it } from "vitest";
import type { Issue } from "../../../simulators/github/state.ts";
import { home, type InstalledApp, startInstalledApp } from "./start-installed-app.ts";

interface Scene extends InstalledApp {
  readonly issue: Issue;
  readonly pull: Issue;
  readonly headSha: string;
}

/** Creates an issue, a pull request and an App that gets all later events. Payloads are validated after the test. */
async function start(): Promise<Scene> {
  const moreEvents = ["check_run", "check_suite", "issues", "push"];
  const scene = await startInstalledApp({ moreEvents });
  const { world, repository, server, receiver } = scene;
  const headSha = world.push(repository, "change", { "a.yaml": "a: 1\n" });
  const pull = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
  const issue = world.openIssue(repository, { author: "alice", title: "Hello" });
  await server.webhooks.settled();
  receiver.forget();
  return { ...scene, issue, pull, headSha };
}

const comment = ({ world, pull }: Scene) => world.comment(pull, { author: "alice", body: "/talos plan" });

async function checkRun({ asInstallation, repository, headSha }: Scene, more: object = {}) {
  const { data } = await asInstallation.rest.checks.create({ ...home, name: "talos", head_sha: headSha, ...more });
  const run = repository.checkRuns.get(data.id);
  if (run === undefined) throw new Error("no check run");
  return run;
}

describe("a webhook event", () => {
  it.each<{ name: string; act: (scene: Scene) => unknown; told: readonly string[] }>([
    { name: "a comment", act: comment, told: ["issue_comment created"] },
    {
      name: "an edited comment",
      act: (scene) => scene.world.editComment(comment(scene), "/talos diff"),
      told: ["issue_comment created", "issue_comment edited"],
    },
    {
      name: "a deleted comment",
      act: (scene) => scene.world.deleteComment(comment(scene), { person: "bob" }),
      told: ["issue_comment created", "issue_comment deleted"],
    },
    {
      name: "a push",
      act: ({ world, repository }) => world.push(repository, "main", { "b.yaml": "b: 1\n" }),
      told: ["check_suite requested", "push"],
    },
    {
      name: "a push to a pull request",
      act: ({ world, repository }) => world.push(repository, "change", { "a.yaml": null }),
      told: ["check_suite requested", "pull_request synchronize", "push"],
    },
    {
      name: "a pull request",
      act: ({ world, repository }) => {
        world.push(repository, "other", { "a.yaml": "a: 1\n" });
        world.openPullRequest({ base: repository, branch: "other", author: "alice" });
      },
      told: ["check_suite requested", "pull_request opened", "push"],
    },
    {
      name: "a pull request from a fork",
      act: ({ world, repository }) => {
        const fork = world.fork(repository, "mallory");
        world.push(fork, "other", { "a.yaml": "a: 1\n" });
        world.openPullRequest({ base: repository, head: fork, branch: "other", author: "mallory" });
      },
      told: ["pull_request opened"],
    },
    {
      name: "a pull request whose fork is gone",
      act: ({ world, repository }) => {
        const fork = world.fork(repository, "mallory");
        world.push(fork, "other", { "a.yaml": "a: 1\n" });
        const pull = world.openPullRequest({ base: repository, head: fork, branch: "other", author: "mallory" });
        world.removeRepository(fork);
        world.addLabel(pull, "talos/plan", "alice");
      },
      told: ["pull_request labeled", "pull_request opened"],
    },
    {
      name: "a pull request that closes and opens again",
      act: ({ world, pull }) => {
        world.closePullRequest(pull, "alice");
        world.reopenPullRequest(pull, "alice");
      },
      told: ["pull_request closed", "pull_request reopened"],
    },
    {
      name: "labels",
      act: ({ world, pull, issue }) => {
        world.addLabel(pull, "talos/plan", "alice");
        world.removeLabel(pull, "talos/plan", "alice");
        world.addLabel(issue, "bug", "alice");
      },
      told: ["issues labeled", "pull_request labeled", "pull_request unlabeled"],
    },
    {
      name: "label changes without effect",
      act: ({ world, pull }) => {
        world.addLabel(pull, "talos/plan", "alice");
        world.addLabel(pull, "talos/plan", "alice");
        world.removeLabel(pull, "other", "alice");
      },
      told: ["pull_request labeled"],
    },
    {
      name: "another installed repository",
      act: ({ world, app }) => world.install(app, world.addRepository("acme/other")),
      told: ["installation_repositories added"],
    },
    {
      name: "an uninstall",
      act: ({ world, installation }) => world.uninstall(installation),
      told: ["installation deleted"],
    },
    {
      name: "a comment of the App",
      act: ({ asInstallation, pull }) =>
        asInstallation.rest.issues.createComment({ ...home, issue_number: pull.number, body: "Planned" }),
      told: ["issue_comment created"],
    },
    {
      name: "changes to the App's own comment",
      act: async ({ asInstallation, pull }) => {
        const { data } = await asInstallation.rest.issues.createComment({
          ...{ ...home, issue_number: pull.number, body: "Planned" },
        });
        await asInstallation.rest.issues.updateComment({ ...home, comment_id: data.id, body: "Done" });
        await asInstallation.rest.issues.deleteComment({ ...home, comment_id: data.id });
      },
      told: ["issue_comment created", "issue_comment deleted", "issue_comment edited"],
    },
    {
      name: "a label that the App removes",
      act: async ({ world, asInstallation, pull }) => {
        world.addLabel(pull, "talos/plan", "alice");
        await asInstallation.rest.issues.removeLabel({ ...home, issue_number: pull.number, name: "talos/plan" });
      },
      told: ["pull_request labeled", "pull_request unlabeled"],
    },
    {
      name: "an issue that the App opens and closes",
      act: async ({ asInstallation }) => {
        const { data } = await asInstallation.rest.issues.create({ ...home, title: "Lock", labels: ["talos"] });
        await asInstallation.rest.issues.update({ ...home, issue_number: data.number, body: "free" });
        await asInstallation.rest.issues.update({ ...home, issue_number: data.number, state: "closed" });
      },
      told: ["issues closed", "issues edited", "issues labeled", "issues opened"],
    },
    {
      name: "a check run of the App",
      act: async (scene) => {
        const { id } = await checkRun(scene);
        await scene.asInstallation.rest.checks.update({ ...home, check_run_id: id, status: "in_progress" });
        await scene.asInstallation.rest.checks.update({ ...home, check_run_id: id, conclusion: "success" });
      },
      told: ["check_run completed", "check_run created"],
    },
  ])("is sent for $name", async ({ act, told }) => {
    const scene = await start();
    await act(scene);
    await scene.server.webhooks.settled();
    // Deliveries can arrive in any order.
    expect(scene.receiver.names().toSorted()).toEqual(told);
    expect(scene.receiver.received.every(({ isSigned }) => isSigned)).toBe(true);
  });

  it("names the sender", async () => {
    const scene = await start();
    const { world, pull, receiver, server, asInstallation } = scene;
    world.addLabel(pull, "talos/plan", "bob");
    await asInstallation.rest.issues.removeLabel({ ...home, issue_number: pull.number, name: "talos/plan" });
    await server.webhooks.settled();
    const senders = receiver.received.map(({ payload }) => [payload["action"], payload["sender"]]);
    expect(new Map(senders as [string, unknown][])).toEqual(
      new Map<string, unknown>([
        ["labeled", expect.objectContaining({ login: "bob", type: "User" })],
        ["unlabeled", expect.objectContaining({ login: "talos-bot[bot]", type: "Bot" })],
      ]),
    );
  });

  it("shows the state at the time of the event", async () => {
    const scene = await start();
    const { world, repository, pull, receiver, server } = scene;
    const second = world.push(repository, "change", { "a.yaml": "a: 2\n" });
    world.addLabel(pull, "talos/plan", "alice");
    world.push(repository, "change", { "a.yaml": "a: 3\n" });
    await server.webhooks.settled();
    const labeled = receiver.received.find(({ payload }) => payload["action"] === "labeled");
    expect(labeled?.payload).toMatchObject({ pull_request: { head: { sha: second } } });
  });
});
