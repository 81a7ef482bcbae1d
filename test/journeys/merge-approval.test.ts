/** Attempts to change nodes against their owner's intent, through the shipped workflow. carol can write, but not sync. */

import { describe, expect, it } from "vitest";
import { commentEvent, pushEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { recordCheckRun } from "../../src/adapters/github/check-run.ts";
import { connectGitHub } from "../../src/adapters/github/connect-github.ts";
import { settingsChanged } from "../../src/operations/on-merge/verify-merge.ts";
import { type AnswerOptions, isNotice, startChatops } from "../support/chatops-scene.ts";
import { approvalBy, forecastOf, leadOf, mentionIn, statesIn } from "../support/comment-facts.ts";
import { settings } from "../support/drive-action.ts";
import { calm } from "../support/github.ts";

const template = "talos/machineconfig.yaml.j2";
const rules = "    onMerge: sync\n    permissions: [{ commands: [sync], users: [bob] }, { role: write }]\n";
const last = (issue: Issue) => issue.comments.findLast(({ body }) => !isNotice(body))?.body;

const rejectedByBob = /^## .*🛑 .*\*\*bob\*\*/m;
/** Only the reason that no reviewer has approved the merge names the environment. */
const namesReviewers = expect.stringMatching(/talos\W+main/);

async function start(more = rules) {
  const scene = await startChatops({ settings: (text) => `${text}${more}` });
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
    ...{ read, plan, rejects },
    label: (before = "") => ({ [template]: read(template).replace("  nodeLabels:\n", `${before}$&    a: planted\n`) }),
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
    const { open, label, merge, rejects, cluster } = await start();
    const bad = await open(label());
    await merge(bad, "carol", rejects);
    expect(last(bad)).toMatch(rejectedByBob);
    expect(statesIn(last(bad))).toEqual(["stopped"]);

    const docs = await open({ "talos/README.md": "A typo less.\n" });
    await merge(docs, "bob");
    expect(statesIn(last(docs))).toEqual(["needs-approval"]);
    expect(mentionIn(last(docs)), "the nodes with changes that no merge approves").toContain(
      "talos-m01, talos-m02, talos-m03",
    );
    expect(cluster.writes()).toEqual([]);
  });

  it("doesn't change its own rules, even if the reviewer merges it", async () => {
    const { open, label, merge, read, cluster } = await start();
    const pull = await open({ ...label(), [settings]: read(settings).replace("[bob]", "[bob, carol]") });
    expect(last(pull)).toContain(forecastOf("ask"));
    await merge(pull, "bob");
    expect([last(pull), cluster.writes()]).toEqual([expect.stringContaining(settingsChanged), []]);
  });

  it("approves the plan in the job summary, whatever a writer does to the comment", async () => {
    const { open, label, merge, plan, world } = await start();
    const pull = await open(label());
    const { jobs, run } = await plan(pull);
    expect(jobs[0]?.step?.summary).toContain("a: planted");
    expect(last(pull)).toMatch(new RegExp(`talos-main.*\\]\\(\\S+/runs/${run.id}\\)`));

    for (const comment of pull.comments) world.editComment(comment, "No changes", { person: "carol" });
    await merge(pull, "bob");
    expect(statesIn(last(pull))).toEqual(["done 3/3"]);
  });

  it("doesn't approve a plan that a writer has made up", async () => {
    const { open, label, merge, repository, cluster } = await start();
    const pull = await open(label());
    const [real] = [...repository.checkRuns.values()].filter(({ name }) => name === "talos plan / main");
    const summary = real?.output.summary?.replace(/ [0-9a-f]{64}/, ` ${"0".repeat(64)}`);
    Object.assign(real?.output ?? {}, { summary });

    await merge(pull, "bob");
    expect([statesIn(last(pull)), cluster.writes()]).toEqual([["needs-approval"], []]);
  });

  it("is synced although a branch's workflow has forged its outcome", async () => {
    const { open, label, merge, world, repository, server } = await start();
    const pull = await open(label());
    const token = world.addWorkflowToken(repository, { checks: "write" }).value;
    const github = connectGitHub({ apiUrl: server.url, repository: "acme/home-ops", token, log: console });
    const forged = { name: "talos sync / main", externalId: "succeeded", title: "Done", summary: "Done" };
    await recordCheckRun(github, { ...forged, sha: pull.pull?.headSha ?? "", conclusion: "success" }, calm);

    await merge(pull, "bob");
    expect(statesIn(last(pull))).toEqual(["done 3/3"]);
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

describe("a merge by a writer who may run sync, but isn't a reviewer", () => {
  const everyWriter = "    onMerge: sync\n";

  it("asks, although her second account has approved it", async () => {
    const { open, label, merge, world, cluster } = await start(everyWriter);
    const pull = await open(label());
    world.reviewPullRequest(pull, { author: "second-account", state: "APPROVED" });

    await merge(pull, "carol");
    expect([statesIn(last(pull)), mentionIn(last(pull))]).toEqual([["needs-approval"], namesReviewers]);
    expect(cluster.writes()).toEqual([]);
  });

  it("asks if the reviewer has approved an earlier commit", async () => {
    const { open, label, merge, plan, world, repository, cluster } = await start(everyWriter);
    const pull = await open({ "talos/README.md": "A typo less.\n" });
    world.reviewPullRequest(pull, { author: "bob", state: "APPROVED" });
    world.push(repository, pull.pull?.headRef ?? "", label(), { author: "carol" });
    await plan(pull);

    await merge(pull, "carol");
    expect([mentionIn(last(pull)), cluster.writes()]).toEqual([namesReviewers, []]);
  });

  it("is synced after the reviewer has approved its last commit", async () => {
    const { open, label, merge, world } = await start(everyWriter);
    const pull = await open(label());
    world.reviewPullRequest(pull, { author: "bob", state: "APPROVED" });

    await merge(pull, "carol");
    expect(statesIn(last(pull))).toEqual(["done 3/3"]);
    expect(last(pull)).toContain(approvalBy("bob"));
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
    expect(last(issue)).toMatch(/machineconfig.*branch_outdated/s);

    world.push(repository, issue.pull?.headRef ?? "", change);
    await command(issue, "/talos sync", rejects);
    expect([last(issue), cluster.writes()]).toEqual([expect.stringMatching(rejectedByBob), []]);
  });

  it.each([
    { state: "open", mergers: [] },
    { state: "merged", mergers: ["bob"] },
  ])("is refused if a config changes while it waits for approval ($state)", async ({ mergers }) => {
    const { label, command, world, repository, issue, cluster } = await start();
    for (const by of mergers) world.mergePullRequest(issue, by);
    await command(issue, "/talos apply talos-m02", { meanwhile: () => void world.push(repository, "main", label()) });
    expect([last(issue), cluster.writes()]).toEqual([expect.stringContaining("branch_outdated"), []]);
  });
});
