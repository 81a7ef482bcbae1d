/**
 * A simulated GitHub with the App's requests. The test simulates the runs and controls the delivery of their events.
 */
import { readFileSync } from "node:fs";
import { onTestFinished } from "vitest";
import { mintToken } from "../../simulators/github/apps.ts";
import { enterEnvironment } from "../../simulators/github/runs/gate.ts";
import { addJob, annotateJob, beginJob, completeJob, queueJob } from "../../simulators/github/runs/job-lifecycle.ts";
import { completeRun, startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import type { RunSite } from "../../simulators/github/runs/run-site.ts";
import type { Job, JobConclusion, RunConclusion, Runner, WorkflowRun } from "../../simulators/github/runs/run-state.ts";
import { startGitHub } from "../../simulators/github/start-github.ts";
import type { CheckRun } from "../../simulators/github/state.ts";
import { createWorld } from "../../simulators/github/world.ts";
import { connectGitHub } from "../../src/adapters/github/connect-github.ts";
import { dispatchWorkflow } from "../../src/adapters/github/dispatch-workflow.ts";
import { bindRun, createApproval, createRequest } from "../../src/adapters/github/request-store.ts";
import type { ApprovalComment } from "../../src/bot/commands/record-approval.ts";
import { recordApproval } from "../../src/bot/commands/record-approval.ts";
import { createHandlers } from "../../src/bot/create-handlers.ts";
import type { BotLog } from "../../src/bot/telemetry/create-log.ts";
import type { ApprovalRecord, StoredApproval } from "../../src/chatops/approval-record.ts";
import type { ApprovalCommand } from "../../src/chatops/command.ts";
import type { RequestRecord } from "../../src/chatops/request-record.ts";
import { formatRunNote, type RunNote, runNoteTitle } from "../../src/chatops/run-note.ts";
import { calm } from "./github.ts";

const example = readFileSync(new URL("../../examples/workflows/bot.yaml", import.meta.url), "utf8");
const workflow = "talos.yaml";
const start = Date.parse("2026-11-02T10:00:00Z");

const settings = (appId: number) => `bot: { appId: ${appId}, workflow: ${workflow} }
clusters:
  main:
    environment: talos-main
    config: { base: talos/machineconfig.yaml.j2 }
    nodes:
      talos-m01: { address: 10.0.0.1, role: controlplane }
`;

const permissions = {
  actions: "write",
  checks: "write",
  contents: "read",
  deployments: "write",
  issues: "write",
  members: "read",
  pull_requests: "write",
} as const;

const runner: Runner = {
  id: 1,
  name: "runner",
  labels: ["self-hosted"],
  version: "2.330.0",
  isOnline: true,
  isBusy: false,
};

export interface WebhookEvent {
  readonly name: string;
  readonly payload: unknown;
}

export type FollowScene = Awaited<ReturnType<typeof startFollowScene>>;

export async function startFollowScene() {
  let now = start;
  const world = createWorld(() => new Date(now));
  world.state.rateLimit = 1_000_000;
  world.state.installationRateLimit = 1_000_000;
  const app = world.addApp({ slug: "talos", permissions });
  const repository = world.addRepository("acme/home-ops", {
    files: { [`.github/workflows/${workflow}`]: example, ".github/talos-chatops.yaml": settings(app.id) },
  });
  const headSha = world.push(repository, "change", { "a.yaml": "1" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
  const installation = world.install(app, repository);
  const server = await startGitHub(world);
  onTestFinished(() => server.close());
  const events: WebhookEvent[] = [];
  world.state.listeners.add(({ event: name, action, payload, sender }) => {
    const place = { id: repository.id, name: "home-ops", owner: { login: "acme" }, default_branch: "main" };
    const fields = JSON.parse(JSON.stringify(payload(server.url)));
    if (name !== "installation") events.push({ name, payload: { action, repository: place, sender, ...fields } });
  });
  const connect = (token: string) =>
    connectGitHub({
      token,
      apiUrl: server.url,
      repository: "acme/home-ops",
      log: { warn: () => {} },
      retryUnitMs: 1,
      paced: false,
    });
  const github = () => connect(mintToken(world.state, installation).value);
  const pass = (ms = 5_000) => {
    now += ms;
  };
  const outcomes: string[] = [];
  const addReplica = (sleep = async () => {}) => {
    const clock = { now: () => now, sleep };
    const metrics = { acknowledged() {}, dispatched() {}, request: (outcome: string) => void outcomes.push(outcome) };
    const { handlers, follower } = createHandlers(".github/talos-chatops.yaml", metrics, clock);
    const repo = { github: github(), url: "https://github.test/acme/home-ops", appId: app.id, log, ...calm };
    const handle = async (event: WebhookEvent, id = "guid", client = repo.github) => {
      const [, handler] = handlers.find(([name]) => name.split(".")[0] === event.name) ?? [];
      await handler?.({ id, ...event }, { ...repo, github: client });
    };
    const deliver = async (event: WebhookEvent) => {
      if (/^workflow_|^deployment_review$/.test(event.name)) await handle(event);
    };
    const decide = (command: ApprovalCommand, comment: ApprovalComment) =>
      recordApproval(repo, { command, comment }, follower, clock);
    const follow = (id: number) => follower.follow(repo, id);
    return { repo, github: repo.github, follower, handle, deliver, decide, follow };
  };
  const ask = async (more: Partial<RequestRecord> = {}, body = "/talos reboot talos-m01") => {
    const comment = world.comment(issue, { author: "alice", body });
    const requester = world.addUser("alice");
    const record: RequestRecord = {
      version: 1,
      command: "reboot talos-m01",
      risk: "change",
      cluster: "main",
      pullRequest: issue.number,
      headSha,
      requester: { id: requester.id, login: "alice" },
      origin: { kind: "comment", commentId: comment.id, number: 1 },
      requestedAt: new Date(now).toISOString(),
      expiresAt: new Date(now + 3_600_000).toISOString(),
      ...more,
    };
    const request = await createRequest(github(), record, calm);
    return { comment, request, checkRun: watch(repository.checkRuns.get(request.id)) };
  };
  /** Dispatches and binds a run, like the bot. */
  const dispatch = async ({ id, record }: { readonly id: number; readonly record: RequestRecord }) => {
    pass();
    const inputs = { "request-id": String(id), command: record.command };
    const told = await dispatchWorkflow(github(), { workflow, ref: "main", inputs }, calm);
    await bindRun(github(), { id, status: "queued" }, told?.url ?? "", calm);
    return playRun(runOf(told?.runId ?? 0));
  };
  const runOf = (id: number): WorkflowRun => {
    const run = repository.runs.get(id);
    if (run === undefined) throw new Error(`there is no run ${id}`);
    return run;
  };
  const playRun = (run: WorkflowRun) => play({ state: world.state, repository, run }, pass);
  /** Hands over, like a run whose runner is on the next node. */
  const handOver = async ({ id }: { readonly id: number }) => {
    pass();
    const inputs = { "request-id": String(id), command: "continue", operation: "op-1" };
    const own = connect(world.addWorkflowToken(repository, { actions: "write" }).value);
    const told = await dispatchWorkflow(own, { workflow, ref: "main", inputs }, calm);
    return playRun(runOf(told?.runId ?? 0));
  };
  /** A run of the repository's tests. */
  const startOther = () => {
    const actor = world.addUser("alice");
    const run = startRun(world.state, repository, {
      path: ".github/workflows/ci.yaml",
      event: "push",
      actor,
      ref: "main",
    });
    const other = playRun(run);
    other.plan(undefined);
    other.complete();
  };
  /** A person selects Run workflow. */
  const startByHand = () => {
    const actor = world.addUser("mallory");
    const place = { path: `.github/workflows/${workflow}`, event: "workflow_dispatch", ref: "refs/heads/main" };
    return playRun(startRun(world.state, repository, { ...place, actor, inputs: { command: "reset talos-m01" } }));
  };
  const say = (
    { id }: { readonly id: number },
    decision: ApprovalRecord["decision"],
    login: string,
  ): Promise<StoredApproval> => {
    const about = { request: id, digest: "d".repeat(64), commentId: 1, number: 1, at: new Date(now).toISOString() };
    const person = { id: world.addUser(login).id, login };
    return createApproval(github(), { sha: headSha, record: { version: 1, decision, person, ...about } }, calm);
  };
  return {
    world,
    server,
    startByHand,
    say,
    handOver,
    startOther,
    boundRun: ({ id }: { readonly id: number }) =>
      Number(/\d+$/.exec(repository.checkRuns.get(id)?.detailsUrl ?? "")?.[0]),
    app,
    repository,
    issue,
    events,
    outcomes,
    pass,
    addReplica,
    ask,
    dispatch,
    playRun,
    now: () => now,
    runs: () => [...repository.runs.values()],
    reactions: (commentId: number) =>
      issue.comments.find(({ id }) => id === commentId)?.reactions.map(({ content }) => content) ?? [],
  };
}

/** Simulates the jobs of one run. */
function play(site: RunSite, pass: () => void) {
  const request = Number(site.run.inputs["request-id"]);
  const begin = (job: Job) => {
    pass();
    beginJob(site, job, runner);
  };
  const end = (job: Job, note: Partial<RunNote> | undefined, conclusion: JobConclusion = "success") => {
    pass();
    if (note !== undefined) {
      const message = formatRunNote({ version: 1, request, phase: "plan", outcome: "answered", ...note });
      const place = { path: ".github", start_line: 1, end_line: 1, start_column: null, end_column: null };
      annotateJob(site, job, [
        { ...place, annotation_level: "notice", title: runNoteTitle, message, raw_details: null },
      ]);
    }
    completeJob(site, job, conclusion);
  };
  return {
    run: site.run,
    begin,
    end,
    queuePlan() {
      const job = addJob(site, { name: "plan", labels: ["self-hosted"], environment: "", steps: ["plan"] });
      queueJob(site, job);
      return job;
    },
    /** Simulates the whole plan job. */
    plan(note: Partial<RunNote> | undefined, conclusion: JobConclusion = "success") {
      const job = this.queuePlan();
      begin(job);
      end(job, note, conclusion);
    },
    enterOperate(environment: string) {
      pass();
      const job = addJob(site, { name: "reboot", labels: ["self-hosted"], environment, steps: ["operate"] });
      enterEnvironment(site, job);
      return job;
    },
    complete(conclusion?: RunConclusion) {
      pass();
      completeRun(site, conclusion);
    },
  };
}

/** Records every status of a check run. */
function watch(checkRun: CheckRun | undefined) {
  if (checkRun === undefined) throw new Error("there is no such check run");
  const statuses = [checkRun.status];
  Object.defineProperty(checkRun, "status", {
    get: () => statuses.at(-1),
    set: (status: string) => void statuses.push(status),
    enumerable: true,
  });
  return { statuses, shown: checkRun };
}

const log: BotLog = { debug() {}, info() {}, warn() {}, failure() {}, with: () => log };
