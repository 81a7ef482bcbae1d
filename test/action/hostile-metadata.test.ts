/** What a person without write access controls in a public repository, apart from comments. */

import { describe, expect, it, vi } from "vitest";
import { maxBodyBytes } from "../../simulators/github/comments.ts";
import { commentEvent, pullRequestEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { admitAuthor } from "../../src/action/admit-author.ts";
import { chooseTask } from "../../src/action/choose-task.ts";
import { diffBranch } from "../../src/action/plan-phase/diff-event.ts";
import { listMarkedIssues } from "../../src/adapters/github/clean-repository.ts";
import { findDashboard } from "../../src/adapters/github/dashboard-issue.ts";
import { listBranchPulls } from "../../src/adapters/github/pull-request.ts";
import { readRequest } from "../../src/adapters/github/read-request.ts";
import { openRepositoryFiles } from "../../src/adapters/github/repository-files.ts";
import { listApprovingReviews } from "../../src/adapters/github/reviews.ts";
import { findOpenProposal } from "../../src/adapters/github/setup-pull-request.ts";
import { parseLabel } from "../../src/chatops/parse-label.ts";
import { issueMarker } from "../../src/shared/own-issue.ts";
import { calm } from "../support/github.ts";
import { clusterSettings, startRequestScene } from "../support/request-scene.ts";

const maxTitleLength = 256;
const maxLabelLength = 50;

const fillers = [" ", "\n", "`", "<!-- ", "\n/talos reboot all", "\u0001"];

/** Creates the longest title and body. The body starts with the dashboard's marker. */
const longestTexts = (filler: string) => ({
  title: "request 1: /talos sync".padEnd(maxTitleLength, filler),
  body: `${issueMarker("dashboard main")}\n`.padEnd(maxBodyBytes, filler),
});

async function startWithStranger(author = "mallory") {
  const scene = await startRequestScene();
  const { world, repository, server } = scene;
  return {
    ...scene,
    from: (login: string) => ({ repository, apiUrl: server.url, sender: world.addUser(login) }),
    openForkPull(branch: string, texts = longestTexts(" ")) {
      const head = world.fork(repository, author);
      world.push(head, branch, { "README.md": "Hello" }, { message: texts.body });
      return world.openPullRequest({ base: repository, head, branch, author, ...texts });
    },
  };
}

describe.each(fillers)("a stranger's longest texts, filled with %j,", (filler) => {
  it("only get a pull request the diff of a fork", async () => {
    const { from, openForkPull } = await startWithStranger();
    const issue = openForkPull("main", longestTexts(filler));
    const taskFor = (action: string) => chooseTask(pullRequestEvent(from("mallory"), { issue, action }));

    expect(taskFor("opened")).toMatchObject({ kind: "pull-request", fork: true });
    for (const action of ["edited", "closed"]) expect(taskFor(action)).toMatchObject({ kind: "ignored" });
  });

  it("don't make an issue ours, even for the owner's command", async () => {
    const { world, repository, connect, from } = await startWithStranger();
    const issue = world.openIssue(repository, { author: "mallory", ...longestTexts(filler) });
    const comment = world.comment(issue, { author: "acme", body: "/talos sync" });

    expect(chooseTask(commentEvent(from("acme"), { issue, comment }))).toMatchObject({ kind: "ignored" });
    expect(await readRequest(connect(), String(comment.id), calm)).toBeUndefined();
    expect(await listMarkedIssues(connect(), "acme", calm)).toEqual([]);
  });
});

it("a flood of forged dashboards costs no further call", async () => {
  const { world, repository, server, connect } = await startWithStranger();
  const forged = { author: "github-actions", ...longestTexts(" ") };
  for (let count = 0; count < 250; count++) world.openIssue(repository, forged);

  expect(await findDashboard(connect(), "main", calm)).toBeUndefined();
  expect(server.requests.filter(({ path }) => path.includes("/issues"))).toHaveLength(1);
});

it.each(["main", "talos-chatops/setup-1a2b3c4", "renovate/talos", "__proto__", "$(id)&head=#".padEnd(244, "`")])(
  "a fork's branch gets no live diff, and isn't taken for the branch of setup (%#)",
  async (branch) => {
    const { server, connect, run, openForkPull } = await startWithStranger();
    openForkPull(branch);

    await diffBranch(branch, run());

    expect(server.requests).toHaveLength(1);
    const proposal = { command: "setup", login: "mallory", into: "main" } as const;
    expect(await findOpenProposal(connect(), proposal, calm)).toBeUndefined();
  },
);

it.each([
  { login: "alice", isAdmitted: true },
  // A permission rule lists her for commands, but she has no role.
  { login: "carol", isAdmitted: false },
  { login: "carol".padEnd(39, "-x"), isAdmitted: false },
  { login: "constructor", isAdmitted: false },
  { login: "toString", isAdmitted: false },
  { login: "undefined", isAdmitted: false },
  { login: "github-actions", isAdmitted: false },
  { login: "a", isAdmitted: false },
])("admitAuthor() returns $isAdmitted if $login opens a pull request from our branch", async (row) => {
  const { world, repository, settle, run, from } = await startWithStranger();
  settle(`${clusterSettings}    permissions: [{ commands: [status], users: [carol] }]\n`);
  world.push(repository, "draft", { "README.md": "Hello" });
  const issue = world.openPullRequest({ base: repository, branch: "draft", author: row.login });
  const event = workflowRunEvent(from(row.login), issue);

  await admitAuthor(chooseTask(event), event.payload, run());

  expect(vi.mocked(process.stdout.write).mock.calls.join().includes("name=author::admitted")).toBe(row.isAdmitted);
});

it("a flood of approvals needs few lookups, and doesn't hide a collaborator's", async () => {
  const { world, issue, sha, connect } = await startWithStranger();
  const flood = Array.from({ length: 150 }, (_, index) => `stranger${index}`);
  for (const author of [...flood, "bob", ...flood]) world.reviewPullRequest(issue, { author, state: "APPROVED" });

  const reviews = await listApprovingReviews(connect(), { number: issue.number, sha }, calm);

  expect(reviews.map(({ by }) => by.login)).toContain("bob");
  expect(reviews).toHaveLength(21);
});

it("a stranger's further pull requests from our branch get no diff", async () => {
  const { world, repository, issue, connect } = await startWithStranger();
  world.push(repository, "other", { "README.md": "Hello" });
  const { pull } = world.openPullRequest({ base: repository, branch: "change", author: "mallory" });
  Object.assign(pull ?? {}, { baseRef: "other" });

  expect(await listBranchPulls(connect(), "change", calm)).toMatchObject([{ number: issue.number }]);
});

it("a stranger's only pull request from our branch gets no diff either, unless the repository is private", async () => {
  const { world, repository, connect } = await startWithStranger();
  world.push(repository, "other", { "README.md": "Hello" });
  const { number } = world.openPullRequest({ base: repository, branch: "other", author: "mallory" });
  expect(await listBranchPulls(connect(), "other", calm)).toEqual([]);

  Object.assign(repository, { isPrivate: true });
  expect(await listBranchPulls(connect(), "other", calm)).toMatchObject([{ number }]);
});

it("binary files, which cost a call each, can't use up the rate limit", async () => {
  const { world, repository, server, connect } = await startWithStranger();
  world.state.rateLimit = 200;
  const paths = Array.from({ length: 250 }, (_, index) => `talos/${index}.yaml`);
  const sha = world.push(repository, "change", Object.fromEntries(paths.map((path) => [path, `\0${path}`])));
  const files = openRepositoryFiles(connect(), sha);

  const results = await Promise.allSettled(paths.map((path) => files.read(path)));

  expect(results.at(-1)).toMatchObject({ reason: { code: "github_failed" } });
  expect(server.requests.filter(({ path }) => path.includes("/blobs/"))).toHaveLength(100);
});

it.each(["constructor", "__proto__", "toString/m1", ...fillers.map((filler) => filler.repeat(maxLabelLength))])(
  "a triager's odd label is no command (%#)",
  (name) => {
    expect(parseLabel(`talos/${name}`.slice(0, maxLabelLength))?.kind).not.toBe("command");
  },
);
