/** The operations that the law of outages is tested on, and what counts as their ending. */

import { vi } from "vitest";
import { addJob } from "../../../simulators/github/runs/job-lifecycle.ts";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import { lateMs, type Outage } from "./network.ts";
import { type Action, startAction } from "./start-action.ts";

type Job = () => ReturnType<Action["runJob"]>;

/** Each function prepares its operation, and returns the job that executes it. */
const preparations = {
  upgrade: (action: Action) => planCommand(action, "upgrade m2"),
  "failing upgrade": (action: Action) => {
    action.cluster.at("m2").fault = "rolls-back";
    return planCommand(action, "upgrade m2");
  },
  async sync(action: Action) {
    const { world, repository } = action.services.github;
    await planSync(action);
    await action.time.pass(5_000);
    const change = action.services.change("old", { talos: "v1.13.9", kubernetes: "v1.34.2" });
    world.push(repository, "main", change, { author: "alice" });
    return planSync(action);
  },
  async snapshot(action: Action) {
    const { task, variables } = startWorkflow(action, "schedule");
    const job = () => action.runJob(task, { ...variables, INPUT_MODE: "snapshot" });
    // The retention has something to delete afterwards.
    for (let day = 0; day < 3; day++) {
      await job();
      vi.setSystemTime(Date.now() + 86_400_000);
    }
    return job;
  },
} satisfies Record<string, (action: Action) => Promise<Job>>;

export type Subject = keyof typeof preparations;
export const subjects = Object.keys(preparations) as Subject[];

/** Starts all services, and plans the operation without any fault. */
export async function prepareSubject(subject: Subject) {
  const action = await startAction(subject === "sync" ? "sync" : "plan");
  const { world, repository } = action.services.github;
  world.setRole(repository, "alice", "admin");
  if (subject !== "sync") world.addEnvironment(repository, "talos-main", { reviewers: [world.addUser("alice")] });
  world.push(repository, "main", action.services.files, { author: "alice" });
  return { action, job: await preparations[subject](action) };
}

/** Runs a job with an outage, and describes how it has ended. */
export async function runWithOutage(action: Action, job: Job, outage?: Outage) {
  const { cluster, network, services, time } = action;
  network.reset(outage);
  const { outputs, log, hasFailed } = await job();
  await time.pass(lateMs);
  const { calls } = network;
  network.reset();

  const { issues, checkRuns } = services.github.repository;
  const comments = [...issues.values()].flatMap((issue) => issue.comments.map(({ body }) => headingOf(body)));
  const events = services.webhook.requests.map(({ text }) => JSON.parse(text).event);
  const ending = {
    outcome: outputs.get("outcome"),
    hasFailed,
    // After a slow pull or snapshot, the rollout decides again whether the node may start, and repeats its dry run.
    writes: cluster.log
      .filter((write) => !/^(save|acquire|release|pull )/.test(write))
      .filter((write, index, all) => !(write.startsWith("dry-run ") && write === all[index - 1])),
    pulls: cluster.pulled.size,
    violations: cluster.violations,
    cordoned: cluster.nodes.filter(({ cordon }) => cordon).length,
    isLocked: cluster.lease !== undefined,
    journal: cluster.record?.status.kind,
    isPushRefused: (cluster.merges.handled?.refusedAt ?? 0) > 0,
    backups: services.bucket.objects.size,
    // A retry may repeat a report.
    comments: new Set(comments),
    checks: new Set([...checkRuns.values()].map(({ name, conclusion }) => `${name}: ${conclusion}`)),
    notifications: new Set(events.filter((event) => event !== "started")),
    alerts: services.alertmanager.firing().map(({ labels }) => labels["alertname"]),
  };
  return { ending, calls, log };
}

/** Returns the start of a comment, with its state but without a duration. */
function headingOf(body: string): string {
  const line = body.split("\n").find((text) => text !== "" && !text.startsWith("<!--")) ?? "";
  return line.replace(/ (in|after) \d.*/, "").slice(0, 70);
}

export function startWorkflow({ services }: Action, event: "issue_comment" | "schedule" | "workflow_dispatch") {
  const { world, repository } = services.github;
  const actor = world.addUser("alice");
  const run = startRun(world.state, repository, { path: "talos.yaml", event, ref: "refs/heads/main", actor });
  const job = addJob({ state: world.state, repository, run }, { name: "plan", labels: [], environment: "", steps: [] });
  job.startedAt = new Date().toISOString();
  const task = { kind: "commit", trigger: "schedule", sha: run.sha, onDefaultBranch: true } as const;
  return { run, task, variables: { GITHUB_EVENT_NAME: event, GITHUB_RUN_ID: String(run.id), GITHUB_SHA: run.sha } };
}

/** Comments on the pull request of a new Talos version, and approves the plan. */
export async function planCommand(action: Action, line: string): Promise<Job> {
  const { world, repository } = action.services.github;
  const issue = repository.issues.get(1) ?? openPullRequest(action);
  await action.time.pass(5_000);

  const { id, user, body } = world.comment(issue, { author: "alice", body: `/talos ${line}` });
  const { run, variables } = startWorkflow(action, "issue_comment");
  run.reviews.push({ state: "approved", user, environment: "talos-main", comment: "" });
  const author = { id: user.id, login: user.login };
  const event = { id: String(id), author, lines: [body], pullRequest: issue.number, commentId: id };
  return plan(action, { kind: "command", event }, variables);
}

function openPullRequest({ services }: Action) {
  const { world, repository } = services.github;
  world.push(repository, "upgrade", services.change("new", { talos: "v1.13.9" }));
  return world.openPullRequest({ base: repository, branch: "upgrade", author: "alice" });
}

/** Starts a scheduled run of the sync workflow. */
export function planSync(action: Action): Promise<Job> {
  const { task, variables } = startWorkflow(action, "schedule");
  return plan(action, task, { ...variables, INPUT_MODE: "sync" });
}

async function plan(action: Action, ...[task, variables]: Parameters<Action["runJob"]>): Promise<Job> {
  const { outputs, log } = await action.runJob(task, variables);
  const [operation] = JSON.parse(JSON.parse(`"${outputs.get("operations") || "[]"}"`));

  return () => {
    if (operation === undefined) throw new Error(`Nothing was planned:\n${log}`);
    const inputs = { INPUT_OPERATION: JSON.stringify(operation), "INPUT_PLAN-DIGEST": operation.digest };
    return action.runJob(task, { ...variables, ...inputs, INPUT_PHASE: "operate" });
  };
}
