import { describe, expect, it } from "vitest";
import { planCommentKey } from "../../../src/action/job/diff-names.ts";
import { screenChanges } from "../../../src/action/plan-phase/screen-changes.ts";
import { publishStickyComment } from "../../../src/adapters/github/sticky-comment.ts";
import { allPermissions, calm, startTestGitHub } from "../../support/github.ts";
import { orchard, orchardSettings, release } from "../../support/orchard.ts";
import { quietJob } from "../../support/quiet-job.ts";

const appUpdate = { "kubernetes/apps/web/helmrelease.yaml": release("2.1.0") };
const tuning = { "metal/tuning/sysctls.txt": 'vm.swappiness: "20"\n' };

/** Opens a pull request, and a job that could compare it with the nodes. */
async function openPull(edits: Readonly<Record<string, string>>, inputs: NodeJS.ProcessEnv = {}) {
  const files = { ...orchard, ".github/talos-chatops.yaml": orchardSettings("main") };
  const { world, repository, server } = await startTestGitHub({ files });
  const baseSha = repository.branches.get("main") ?? "";
  const headSha = world.push(repository, "change", edits);
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });

  const opened = quietJob({
    "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, allPermissions).value,
    GITHUB_API_URL: server.url,
    ...inputs,
  });
  const job = { ...opened, connector: { ...opened.connector, hasTalosconfig: true } };
  return { repository, issue, job, commits: { number: issue.number, baseSha, headSha, fork: false } };
}

describe("screenChanges() with a talosconfig", () => {
  it("answers an app update with a check, and without a comment", async () => {
    const { repository, issue, job, commits } = await openPull(appUpdate);

    expect(await screenChanges(commits, job)).toEqual({ kind: "answered" });
    expect([...repository.checkRuns.values()]).toMatchObject([{ name: "talos plan / main", conclusion: "success" }]);
    expect(issue.comments).toEqual([]);
  });

  it("replaces the plan of a change that the pull request has dropped", async () => {
    const { issue, job, commits } = await openPull(appUpdate);
    const plan = { number: issue.number, key: planCommentKey("main"), parts: ["vm.swappiness: 20"] };
    await publishStickyComment(job.repository.github, plan, calm);

    await screenChanges(commits, job);

    expect(issue.comments).toMatchObject([{ body: expect.not.stringContaining("vm.swappiness") }]);
  });

  it.each([
    { name: "a change for Talos", edits: { ...appUpdate, ...tuning } },
    { name: "a stacked pull request", edits: appUpdate, otherBase: "tuning" },
    { name: "a drift check", edits: appUpdate, inputs: { INPUT_MODE: "drift" } },
  ])("asks for a diff of $name", async ({ edits, inputs, otherBase }) => {
    const { repository, job, commits } = await openPull(edits, inputs);

    expect(await screenChanges({ ...commits, otherBase }, job)).toMatchObject({ kind: "needs-diff" });
    expect(repository.checkRuns.size).toBe(0);
  });
});
