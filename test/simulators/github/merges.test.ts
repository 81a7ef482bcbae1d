import { describe, expect, it } from "vitest";
import { openApi } from "../../../src/adapters/github/connect-github.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

async function openPull() {
  const github = await startTestGitHub({ files: { "talos/a": "1", "talos/b": "1" } });
  const { world, repository } = github;
  world.push(repository, "change", { "talos/a": "2" });
  world.push(repository, "change", { "talos/b": null });
  return { ...github, issue: world.openPullRequest({ base: repository, branch: "change", author: "alice" }) };
}

describe("mergePullRequest()", () => {
  it.each([
    { method: "merge", added: 3, listed: 3 },
    { method: "squash", added: 1, listed: 2 },
    { method: "rebase", added: 2, listed: 3 },
  ] as const)("keeps the changes of both branches with $method", async ({ method, added, listed }) => {
    const { world, repository, issue, connect } = await openPull();
    world.push(repository, "main", { other: "1" });
    const sha = world.mergePullRequest(issue, "bob", method);
    const files = Object.entries(repository.objects.files(sha)).map(([path, { content }]) => `${path}=${content}`);
    expect(files).toEqual(["other=1", "talos/a=2"]);
    expect(issue.pull?.merge?.commits).toHaveLength(added);
    const { rest, repo } = await openApi(connect(), calm);
    const { data: commits } = await rest.repos.listCommits({ ...repo, path: "talos" });
    expect(commits).toHaveLength(listed);
    const pulls = await rest.repos.listPullRequestsAssociatedWithCommit({ ...repo, commit_sha: commits[0]?.sha ?? "" });
    expect(pulls.data).toMatchObject([{ number: issue.number, state: "closed" }]);
    const { data: pull } = await rest.pulls.get({ ...repo, pull_number: issue.number });
    expect(pull).toMatchObject({ merged: true, merged_by: { login: "bob" }, merge_commit_sha: sha });
  });

  it("refuses a conflict", async () => {
    const { world, repository, issue } = await openPull();
    world.push(repository, "main", { "talos/a": "3" });
    expect(() => world.mergePullRequest(issue, "bob")).toThrow("conflict in talos/a");
    expect(issue.state).toBe("open");
  });
});
