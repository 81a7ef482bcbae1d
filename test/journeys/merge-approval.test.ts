/** Attempts to change nodes against their owner's intent, through the shipped workflow. carol can write, but not sync. */

import { describe, expect, it } from "vitest";
import { commentEvent, pushEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { recordCheckRun } from "../../src/adapters/github/check-run.ts";
import { connectGitHub } from "../../src/adapters/github/connect-github.ts";
import { forecastOf, leadOf, mentionIn, statesIn } from "../support/comment-facts.ts";
import { calm } from "../support/github.ts";
import { type AnswerOptions, isNotice, startChatops } from "../support/start-chatops.ts";

const nodeFile = "talos/nodes/talos-m03.yaml.j2";
const rules = "    onMerge: sync\n    permissions: [{ commands: [sync], users: [bob] }, { role: write }]\n";
const last = (issue: Issue) => issue.comments.findLast(({ body }) => !isNotice(body))?.body;

const rejectedByBob = /^## .*🛑 .*\*\*bob\*\*/m;

async function start() {
  const scene = await startChatops({ settings: (text) => `${text}${rules}` });
  const { world, repository } = scene;
  for (const login of ["bob", "carol"]) world.setRole(repository, login, "write");
  const origin = { ...scene.origin, sender: world.addUser("bob") };
  const head = () => repository.branches.get("main") ?? "";
  const read = (path: string) => repository.objects.files(head())[path]?.content.toString() ?? "";
  const plan = (issue: Issue) => scene.dispatch({}, { event: workflowRunEvent(origin, issue) });
  const rejects: AnswerOptions = {
    allJobs: true,
    review: async (run, environment) => world.review(run, environment, "bob", "rejected"),
  };

  return {
    ...scene,
    ...{ plan, rejects },
    label: (before = "") => ({
      [nodeFile]: read(nodeFile).replace("machine:\n", `$&${before}  nodeLabels:\n    a: planted\n`),
    }),
    addComment: () => ({ [nodeFile]: `${read(nodeFile)}# Only a comment\n` }),
    async open(files: Readonly<Record<string, string>>) {
      const branch = `change-${repository.issues.size}`;
      world.push(repository, branch, files, { author: "carol" });
      const issue = world.openPullRequest({ base: repository, branch, author: "carol" });
      await plan(issue);
      return issue;
    },
    async merge(issue: Issue, by: string, options?: AnswerOptions) {
      const before = head();
      world.mergePullRequest(issue, by, "squash");
      const event = pushEvent(origin, { branch: "main", before });
      await scene.dispatch({}, { event, approver: undefined, ...options });
      expect(last(issue), "each attempt has to fail for its own reason").not.toContain("no record");
    },
    command(issue: Issue, body: string, options?: AnswerOptions) {
      // A comment must be newer than the commit that it refers to.
      for (const push of repository.activity) Object.assign(push, { timestamp: new Date(0).toISOString() });
      const comment = world.comment(issue, { author: "bob", body });
      return scene.answer(comment, { event: commentEvent(origin, { issue, comment }), ...options });
    },
  };
}

describe("a merge", () => {
  it("doesn't approve a change that a reviewer has rejected", async () => {
    const { open, label, addComment, merge, rejects, cluster } = await start();
    const bad = await open(label());
    await merge(bad, "carol", rejects);
    expect(last(bad)).toMatch(rejectedByBob);
    expect(statesIn(last(bad))).toEqual(["stopped"]);

    const docs = await open({ "talos/README.md": "A typo less.\n" });
    await merge(docs, "bob");
    expect(statesIn(last(docs))).toEqual(["needs-approval"]);

    // Unlike the docs, this pull request gets a live plan.
    const harmless = await open(addComment());
    await merge(harmless, "bob");
    expect(statesIn(last(harmless))).toEqual(["needs-approval"]);
    expect(mentionIn(last(harmless)), "the node with a change that no merge approves").toContain("talos-m03");
    expect(cluster.writes()).toEqual([]);
  });

  it("approves the plan in the job summary, whatever a writer does to the comment", async () => {
    const { open, label, merge, plan, world } = await start();
    const pull = await open(label());
    const { jobs, run } = await plan(pull);
    expect(jobs[0]?.step?.summary).toContain("a: planted");
    expect(last(pull)).toMatch(new RegExp(`talos-main.*\\]\\(\\S+/runs/${run.id}\\)`));

    for (const comment of pull.comments) world.editComment(comment, "No changes", { person: "carol" });
    await merge(pull, "bob");
    expect(statesIn(last(pull))).toEqual(["done 1/1"]);
  });

  it("is synced although a branch's workflow has forged its outcome", async () => {
    const { open, label, merge, world, repository, server } = await start();
    const pull = await open(label());
    const token = world.addWorkflowToken(repository, { checks: "write" }).value;
    const github = connectGitHub({ apiUrl: server.url, repository: "acme/home-ops", token, log: console });
    const forged = { name: "talos sync / main", externalId: "succeeded", title: "Done", summary: "Done" };
    await recordCheckRun(github, { ...forged, sha: pull.pull?.headSha ?? "", conclusion: "success" }, calm);

    await merge(pull, "bob");
    expect(statesIn(last(pull))).toEqual(["done 1/1"]);
  });

  it("doesn't approve a plan that was cut off", async () => {
    const { open, label, merge, cluster } = await start();
    const padding =
      '  sysfs:\n{% for i in range(1100) %}\n    note{{ i }}: {{ "some words " * 80 }}end\n{% endfor %}\n';
    const pull = await open(label(padding));
    expect(pull.comments.map(({ body }) => body).join()).not.toContain(forecastOf("sync"));
    await merge(pull, "bob");
    expect(cluster.writes()).toEqual([]);
  });

  it("stays aborted when its check run expires", async () => {
    const { open, label, command, dispatch, world, repository, issue, cluster } = await start();
    const pull = await open(label());
    world.mergePullRequest(pull, "bob");
    await command(issue, "/talos abort");
    const notice = last(pull);
    expect([statesIn(notice), leadOf(notice)]).toEqual([["stopped"], expect.stringContaining("bob")]);

    repository.checkRuns.clear();
    await dispatch({});
    expect([last(pull), cluster.writes()]).toEqual([notice, []]);
  });
});

describe("a command", () => {
  it("is refused until its pull request has the default branch's config changes", async () => {
    const { label, command, plan, rejects, world, repository, issue, cluster } = await start();
    const change = label();
    world.push(repository, "main", { ...change, "talos/README.md": "Not a config" });
    await plan(issue);
    expect(last(issue), "a refusal replaces the forecast").toMatch(/^⛔ \*\*/m);
    await command(issue, "/talos sync");
    expect(last(issue)).toMatch(/talos-m03.*branch_outdated/s);

    world.push(repository, issue.pull?.headRef ?? "", change);
    await command(issue, "/talos sync", rejects);
    expect([last(issue), cluster.writes()]).toEqual([expect.stringMatching(rejectedByBob), []]);
  });

  it("on a merged pull request is refused if a config changes while it waits for approval", async () => {
    const { label, command, world, repository, issue, cluster } = await start();
    world.mergePullRequest(issue, "bob");
    await command(issue, "/talos apply talos-m02", { meanwhile: () => void world.push(repository, "main", label()) });
    expect([last(issue), cluster.writes()]).toEqual([expect.stringContaining("branch_outdated"), []]);
  });
});
