import { describe, expect, it } from "vitest";
import { openMergeHistory, readBranch } from "../../../src/action/command/merge-history.ts";
import { findApprover } from "../../../src/operations/on-merge/find-approver.ts";
import { findPush } from "../../../src/operations/on-merge/find-push.ts";
import { allPermissions, startTestGitHub } from "../../support/github.ts";
import { quietJob } from "../../support/quiet-job.ts";
import { clusterSettings, startRequestScene } from "../../support/request-scene.ts";
import { mergeScene } from "../../support/world/merge-scene.ts";

/** carol's pull request. bob reviews the environment in person, and dave as a member of a team. */
async function openPull({ pusher = "carol", hasTeamToken = true } = {}) {
  const { world, repository, server } = await startTestGitHub({ files: { "talos/base.yaml": "" } });
  for (const login of ["bob", "carol", "dave"]) world.setRole(repository, login, "write");
  const reviewers = [world.addUser("bob"), world.addTeam("acme", "infra", ["dave"])];
  world.addEnvironment(repository, "talos-main", { reviewers, preventsSelfReview: true });

  world.push(repository, "change", { "talos/base.yaml": "a" }, { author: pusher });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "carol" });
  const job = quietJob({
    GITHUB_API_URL: server.url,
    GITHUB_REF: "refs/heads/main",
    "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, { ...allPermissions, actions: "read" }).value,
    "INPUT_TEAM-TOKEN": hasTeamToken ? world.addWorkflowToken(repository, { members: "read" }).value : "",
  });

  async function mergeBy(login: string) {
    const sha = world.mergePullRequest(issue, login, "squash");
    const cluster = { ...(await mergeScene()).cluster, environment: "talos-main" };
    const history = openMergeHistory(cluster, job.repository, job.publisher);
    const merge = await findPush({ cluster, history, sha });
    return findApprover(merge?.pull ? { ...merge, pull: merge.pull } : expect.fail("no merge"), 0, {
      cluster,
      history,
      sha,
    });
  }
  return { world, repository, server, issue, mergeBy };
}

const noReviewer = expect.stringContaining("No reviewer of talos-main");

describe("findApprover() on GitHub", () => {
  it.each(["bob", "dave"])("accepts a merge by the reviewer %s", async (login) => {
    expect(await (await openPull()).mergeBy(login)).toMatchObject({ approvedBy: [login] });
  });

  it("doesn't take a person for a member of a team that it can't read", async () => {
    expect(await (await openPull({ hasTeamToken: false })).mergeBy("dave")).toEqual(noReviewer);
  });

  it.each(["bob", "github-actions[bot]"])(
    "needs a second person if %s has pushed an earlier commit",
    async (pusher) => {
      const { world, repository, mergeBy } = await openPull({ pusher });
      world.push(repository, "change", { "talos/base.yaml": "b" }, { author: "carol" });
      expect(await mergeBy("bob")).toContain("bob may have pushed");
    },
  );

  it.each([
    { name: "the branch's pushes", path: /\/activity\?.*change/ },
    { name: "the team's members", path: /\/memberships\// },
  ])("fails if $name can't be read", async ({ path }) => {
    const { server, mergeBy } = await openPull();
    server.faults.add({ path, fault: { kind: "status", status: 400 } });
    await expect(mergeBy("dave")).rejects.toMatchObject({ code: "github_failed" });
  });

  it("doesn't accept a reviewer who has only turned on auto-merge", async () => {
    const { world, issue, mergeBy } = await openPull();
    Object.assign(issue.pull ?? {}, { autoMergeBy: world.addUser("bob") });
    expect(await mergeBy("bob")).toEqual(noReviewer);
  });

  it("accepts a review of the last commit", async () => {
    const { world, issue, mergeBy } = await openPull();
    world.reviewPullRequest(issue, { author: "bob", state: "APPROVED" });
    expect(await mergeBy("carol")).toMatchObject({ approvedBy: ["bob"] });
  });

  it("doesn't accept a review of an earlier commit", async () => {
    const { world, repository, issue, mergeBy } = await openPull();
    world.reviewPullRequest(issue, { author: "bob", state: "APPROVED" });
    world.push(repository, "change", { "talos/base.yaml": "b" }, { author: "carol" });
    expect(await mergeBy("carol")).toEqual(noReviewer);
  });

  it("doesn't accept a review that was dismissed", async () => {
    const { world, issue, mergeBy } = await openPull();
    world.dismissReview(world.reviewPullRequest(issue, { author: "bob", state: "APPROVED" }));
    expect(await mergeBy("carol")).toEqual(noReviewer);
  });
});

it("readBranch() reads the latest settings, even if the run started at an older commit", async () => {
  const { repository, run, settle } = await startRequestScene();
  const job = run({ GITHUB_SHA: repository.branches.get("main") ?? expect.unreachable() });
  settle(clusterSettings.replace("talos-main", "stricter"));

  const { settings } = await readBranch(job.repository);
  expect(settings.clusters).toMatchObject([{ environment: "stricter" }]);
});
