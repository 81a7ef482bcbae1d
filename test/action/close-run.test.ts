import { describe, expect, it, vi } from "vitest";
import { addJob, completeJob } from "../../simulators/github/runs/job-lifecycle.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { closeRun } from "../../src/action/close-run.ts";
import { findCluster } from "../../src/action/job/find-clusters.ts";
import { dashboardOf } from "../../src/action/job/post-problem.ts";
import { updateDashboard } from "../../src/adapters/github/dashboard-issue.ts";
import { commandTitle, openStates } from "../../src/report/operation/command-status.ts";
import { statesIn } from "../support/comment-facts.ts";
import { dashboardsOf } from "../support/dashboard.ts";
import { allPermissions, calm } from "../support/github.ts";
import { startRequestScene } from "../support/request-scene.ts";

const command = "reboot talos-m02";
const environment = "talos-main";

/** alice's operation has bob's approval, but its job ends in the queue. Returns what the job `close` posts. */
async function closeAfter(conclusion: "cancelled" | "failure") {
  const scene = await startRequestScene();
  const { world, repository, issue, comment, sha } = scene;
  const run = startRun(world.state, repository, {
    path: "talos.yaml",
    event: "issue_comment",
    actor: comment.user,
    ref: "main",
  });
  const site = { state: world.state, repository, run };
  const bob = world.addUser("bob");
  world.addEnvironment(repository, environment, { reviewers: [bob] });
  run.reviews.push({ state: "approved", user: bob, environment, comment: "" });
  completeJob(site, addJob(site, { name: command, labels: ["talos"], environment, steps: [] }), conclusion);

  const audience = { pullRequest: issue.number, people: ["alice"] };
  const operation = {
    number: 1,
    command,
    cluster: "main",
    environment,
    sha,
    digest: "0".repeat(64),
    audience,
  };
  const job = scene.run({
    GITHUB_RUN_ID: String(run.id),
    INPUT_OPERATION: JSON.stringify(operation),
    "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, { ...allPermissions, actions: "read" }).value,
  });
  // The job's own client would wait four seconds for an annotation that GitHub might show late.
  const github = scene.connect({ ...allPermissions, actions: "read" });
  const quickJob = { ...job, repository: { ...job.repository, github } };

  const reviews = "✋ `reboot talos-m02` is waiting for approval.";
  const cluster = (await findCluster("main", job)) ?? expect.fail("no cluster");
  await updateDashboard(github, dashboardOf(cluster, { reviews }, job.publisher), calm);

  // The job prints an annotation, which would show up in our own CI.
  const print = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const event = { author: comment.user, lines: [command], pullRequest: issue.number };
  await closeRun({ kind: "command", event }, quickJob).finally(() => print.mockRestore());
  return { comments: issue.comments.slice(1).map(({ body }) => body), dashboard: dashboardsOf(scene)[0]?.body };
}

describe("closeRun() for a job that no runner has taken", () => {
  it("calls nobody if a person has cancelled the job", async () => {
    const { comments } = await closeAfter("cancelled");
    expect(statesIn(comments)).toEqual(["stopped"]);
    expect(comments.join()).not.toContain("@alice");
  });

  it("calls the requester and the approver if the job has failed", async () => {
    const { comments, dashboard } = await closeAfter("failure");
    expect(comments).toEqual([expect.stringMatching(/✋ @alice @bob.*No runner picked up the job/s)]);
    expect(dashboard).not.toContain("waiting for approval");
  });
});

it("closeRun() finishes both comments of an interrupted `continue`, and names the resumed command", async () => {
  const { world, repository, issue, sha, run: openJob, connect } = await startRequestScene();
  const dashboard = world.openIssue(repository, { author: "acme", title: "Dashboard" });
  const run = startRun(world.state, repository, { path: "talos.yaml", event: "push", actor: issue.user, ref: "main" });
  const operation = {
    ...{ number: 1, command: "continue", cluster: "main", environment: "", sha, digest: "0".repeat(64) },
    request: { id: "1", pullRequest: dashboard.number },
    audience: { pullRequest: issue.number, people: ["alice"] },
  };
  const permissions = { ...allPermissions, actions: "read" } as const;
  const job = openJob({
    GITHUB_RUN_ID: String(run.id),
    INPUT_OPERATION: JSON.stringify(operation),
    "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, permissions).value,
  });
  const post = (number: number, command: string, state: string) =>
    job.publisher.comment({ number, key: command }, [
      `## ${commandTitle({ command, cluster: "main" })}: ${state}\n\n[run](${job.publisher.links.runUrl})`,
    ]);
  await post(dashboard.number, "continue", openStates.starts);
  await post(issue.number, "sync", openStates.running);

  await closeRun(
    { kind: "request", requestId: "1" },
    { ...job, repository: { ...job.repository, github: connect(permissions) } },
  );

  for (const comment of [dashboard.comments[0], issue.comments[1]]) expect(comment?.body).toContain("🛑 interrupted");
  expect(issue.comments.at(-1)?.body).toMatch(/sync was interrupted.*state is unknown/s);
});
