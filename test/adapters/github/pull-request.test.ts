import { describe, expect, it } from "vitest";
import { listChangedFiles, readDefaultBranch, readMergeBase } from "../../../src/adapters/github/commits.ts";
import { isFork, readPullRequest } from "../../../src/adapters/github/pull-request.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

describe("isFork()", () => {
  it.each([
    { name: "the repository itself", head: 1, base: 1, fork: false },
    { name: "another repository", head: 2, base: 1, fork: true },
    { name: "a deleted repository", head: undefined, base: 1, fork: true },
    { name: "null", head: null, base: 1, fork: true },
    { name: "two unknown repositories", head: undefined, base: undefined, fork: true },
    { name: "ids of another type", head: "1", base: "1", fork: true },
  ])("is $fork for $name", ({ head, base, fork }) => {
    expect(isFork(head, base)).toBe(fork);
  });
});

describe("readPullRequest()", () => {
  it("detects a fork, even a deleted one", async () => {
    const { world, repository, connect } = await startTestGitHub();
    const fork = world.fork(repository, "mallory");
    world.push(repository, "ours", { "a.yaml": "1" });
    world.push(fork, "theirs", { "a.yaml": "2" });
    const ours = world.openPullRequest({ base: repository, branch: "ours", author: "alice" });
    const theirs = world.openPullRequest({ base: repository, head: fork, branch: "theirs", author: "mallory" });
    const github = connect();
    expect(await readPullRequest(github, ours.number, calm)).toEqual({
      number: ours.number,
      open: true,
      fork: false,
      headSha: repository.branches.get("ours"),
      headRef: "ours",
      baseSha: repository.branches.get("main"),
    });
    expect(await readPullRequest(github, theirs.number, calm)).toMatchObject({ fork: true });
    world.removeRepository(fork);
    expect(await readPullRequest(github, theirs.number, calm)).toMatchObject({ fork: true });
  });

  it("still detects a fork after a merge into a branch whose name starts with the default branch's", async () => {
    const { world, repository, connect } = await startTestGitHub();
    const fork = world.fork(repository, "mallory");
    world.push(repository, "main-next", { "b.yaml": "1" });
    world.push(fork, "theirs", { "a.yaml": "2" });
    const issue = world.openPullRequest({ base: repository, head: fork, branch: "theirs", author: "mallory" });
    Object.assign(issue.pull ?? {}, { baseRef: "main-next" });
    world.mergePullRequest(issue, "alice");

    expect(await readPullRequest(connect(), issue.number, calm)).toMatchObject({ fork: true, otherBase: "main-next" });
  });

  it("fails for an issue", async () => {
    const { world, repository, connect } = await startTestGitHub();
    const issue = world.openIssue(repository, { author: "alice", title: "x" });
    await expect(readPullRequest(connect(), issue.number, calm)).rejects.toMatchObject({ code: "github_failed" });
  });
});

describe("readMergeBase()", () => {
  it("returns the common ancestor", async () => {
    const { world, repository, connect } = await startTestGitHub();
    const parted = repository.branches.get("main") ?? "";
    const head = world.push(repository, "change", { "a.yaml": "1" });
    const base = world.push(repository, "main", { "b.yaml": "1" });
    const github = connect();
    expect(await readMergeBase(github, { base, head }, calm)).toBe(parted);
    expect(await readDefaultBranch(github, calm)).toEqual({ name: "main", sha: base, isPublic: true });
  });
});

describe("listChangedFiles()", () => {
  it("lists what the pull request changes, over several pages", async () => {
    const { world, repository, connect } = await startTestGitHub();
    const paths = Array.from({ length: 120 }, (_, index) => `f${String(index).padStart(3, "0")}.yaml`);
    world.push(repository, "change", { ...Object.fromEntries(paths.map((path) => [path, "1"])), "README.md": null });
    world.push(repository, "main", { "elsewhere.yaml": "1" });
    const pull = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
    expect(await listChangedFiles(connect(), pull.number, calm)).toEqual(["README.md", ...paths]);
  });
});
