/**
 * The end-to-end setup: the bot's bundle in its own process, webhooks over HTTP, runners that run the shipped workflows
 * with the action's bundle, and simulated nodes.
 */
import { readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { expect } from "vitest";
import { letTimePass } from "../../playground/playground-repository.ts";
import {
  type Playground,
  type PlaygroundOptions,
  playgroundStore,
  startPlayground,
} from "../../playground/start-playground.ts";
import type { WorkflowRun } from "../../simulators/github/runs/run-state.ts";
import type { CheckRun, Comment, Issue, Repository } from "../../simulators/github/state.ts";
import { listJobs, readRunNotes } from "../../src/adapters/github/workflow-run.ts";
import { parseRecord, type RequestRecord } from "../../src/chatops/request-record.ts";
import type { RunNote } from "../../src/chatops/run-note.ts";
import { atEnd } from "./at-end.ts";
import { busyBotMs, isBotIdle } from "./bot-metrics.ts";
import { bundles } from "./bundles.ts";
import { calm, connectTo } from "./github.ts";
import { type WatchOptions, watchCluster } from "./watch-cluster.ts";
import { checkDeliveries } from "./webhook-schemas.ts";

export interface WholeOptions
  extends Partial<Omit<PlaygroundOptions, "bundles" | "signal">>,
    Pick<WatchOptions, "violations"> {}

export interface WholeScene extends Playground {
  /** Posts a comment. Default: as alice, on the first pull request. */
  say(body: string, options?: { readonly author?: string; readonly on?: Issue }): Comment;
  /** Opens another pull request, whose last push was a while ago. */
  openPull(branch: string, files: Readonly<Record<string, string>>, options?: { readonly head?: Repository }): Issue;
  /** Changes the settings of the default branch. */
  settle(edit: (text: string) => string): void;
  /** Waits for a condition. On a timeout, the error describes the current state. */
  until(condition: () => boolean | undefined): Promise<void>;
  /** Waits until all deliveries, bot tasks and jobs are done or waiting for a person. */
  settled(): Promise<void>;
  /** All requests, including duplicates, oldest first. */
  requests(): readonly WholeRequest[];
  /** The current state of a comment's requests, in command order. */
  requestsOf(comment: Comment): readonly WholeRequest[];
  /** Waits for a comment's only request. */
  requestOf(comment: Comment): Promise<WholeRequest>;
  /** Waits until a request is concluded, and returns the result. */
  concluded(request: WholeRequest): Promise<string | null>;
  /** Returns the request's run once it waits for an environment. */
  inReview(request: WholeRequest): Promise<WorkflowRun>;
  /** Waits for the request's run, approves it and returns it. */
  approve(request: WholeRequest, person?: string): Promise<WorkflowRun>;
  /** The notes that a request's runs sent to the bot, oldest first. */
  notesOf(request: WholeRequest): Promise<readonly RunNote[]>;
  /** Runs that name the request. */
  runsOf(request: WholeRequest): readonly WorkflowRun[];
  /** The replies from the bot and the action since a comment. */
  answersTo(comment: Comment): readonly string[];
  /** Waits until everything is idle, and returns the replies. */
  answered(comment: Comment): Promise<string>;
  /** Checks that no request, log or comment contains a secret. */
  expectNoSecrets(): void;
}

export interface WholeRequest {
  readonly check: CheckRun;
  readonly record: RequestRecord;
}

const settings = ".github/talos-chatops.yaml";

export async function startWhole({ violations = [], ...options }: WholeOptions = {}): Promise<WholeScene> {
  const { signal } = new AbortController();
  const playground = await startPlayground({ speed: 40, ...options, bundles, signal });
  const { cluster, world } = playground;
  const watched = watchCluster(cluster, { violations });
  atEnd(async () => {
    await playground.bot.stop();
    await watched();
    await playground.stop();
    checkDeliveries(world);
  });
  return { ...playground, ...createActions(playground) };
}

type Actions = Omit<WholeScene, keyof Playground>;

function createActions(playground: Playground): Actions {
  const { app, issue, repository, server, world } = playground;
  const observer = connectTo({ world, server, repository }, { actions: "read", checks: "read" });
  const until: Actions["until"] = (condition) => waitFor(condition, playground);
  const requests = () => [...repository.checkRuns.values()].filter((check) => check.app === app).flatMap(readRequest);
  const requestsOf: Actions["requestsOf"] = ({ id }) =>
    requests().filter(({ record: { origin } }) => origin.kind === "comment" && origin.commentId === id);
  const runsOf: Actions["runsOf"] = ({ check }) =>
    [...repository.runs.values()].filter(({ title }) => title.startsWith(`request ${check.id}:`));
  const answersTo: Actions["answersTo"] = (comment) => {
    const thread = [...repository.issues.values()].find(({ comments }) => comments.includes(comment));
    const since = (thread?.comments ?? []).filter(({ id, user }) => id > comment.id && user.type === "Bot");
    return since.map(({ body }) => body);
  };
  const inReview: Actions["inReview"] = async (request) => {
    // After a handover, the earlier run has already been reviewed.
    const waiting = () => runsOf(request).find(({ status }) => status === "waiting");
    await until(() => waiting() !== undefined || request.check.status === "completed");
    const run = waiting();
    if (run === undefined) throw new Error(`no run waits for a review\n${describe(playground)}`);
    return run;
  };
  return {
    until,
    requests,
    requestsOf,
    runsOf,
    inReview,
    say: (body, { author = "alice", on = issue } = {}) => world.comment(on, { author, body }),
    openPull(branch, files, { head = repository } = {}) {
      world.push(head, branch, files, { author: "alice" });
      letTimePass(head);
      return world.openPullRequest({ base: repository, head, branch, author: "alice" });
    },
    settle(edit) {
      const text = repository.objects.files(repository.branches.get("main") ?? "")[settings]?.content.toString("utf8");
      world.push(repository, "main", { [settings]: edit(text ?? "") });
    },
    settled: () => untilSettled(playground),
    async requestOf(comment) {
      await until(() => requestsOf(comment).length > 0);
      const [request] = requestsOf(comment);
      if (request === undefined) throw new Error("the request is gone again");
      return request;
    },
    async concluded({ check }) {
      await until(() => check.status === "completed");
      return check.conclusion;
    },
    async approve(request, person = "bob") {
      const run = await inReview(request);
      for (const { environment } of run.gates.filter(({ state }) => state === "waiting")) {
        world.review(run, environment, person, "approved");
      }
      return run;
    },
    async notesOf(request) {
      const notes = runsOf(request).map(async ({ id }) => {
        const jobs = await listJobs(observer, id, calm);
        return readRunNotes(observer, { jobs, request: request.check.id }, calm);
      });
      return (await Promise.all(notes)).flat();
    },
    answersTo,
    async answered(comment) {
      await untilSettled(playground);
      return answersTo(comment).join("\n\n");
    },
    expectNoSecrets: () => expectNoSecrets(playground),
  };
}

function readRequest(check: CheckRun): readonly WholeRequest[] {
  const record = parseRecord(check.output.text);
  return record === undefined ? [] : [{ check, record }];
}

const longestMs = 200_000;
const lookEveryMs = 50;

async function waitFor(condition: () => boolean | undefined | Promise<boolean>, playground: Playground): Promise<void> {
  const end = performance.now() + longestMs;
  while (!(await condition())) {
    if (performance.now() > end) throw new Error(`timed out waiting for the condition\n${describe(playground)}`);
    await setTimeout(lookEveryMs);
  }
}

/** Requires two idle checks in a row, because the bot's work can cause new deliveries and jobs. */
async function untilSettled(playground: Playground): Promise<void> {
  const { bot, runner, server } = playground;
  let before = -1;
  await waitFor(async () => {
    await server.webhooks.settled();
    const isIdle = await isBotIdle(bot.url);
    await (isIdle ? runner.settled() : setTimeout(busyBotMs));
    const seen = server.requests.length;
    const isOver = isIdle && seen === before;
    before = seen;
    return isOver;
  }, playground);
}

/** Describes the current state for a timeout error. */
function describe({ bot, issue, repository, runner }: Playground): string {
  const checks = [...repository.checkRuns.values()].map(
    ({ app, conclusion, id, name, output, status }) =>
      `${app.slug} ${id} ${name}: ${status} ${conclusion ?? ""} ${output.title ?? ""}`,
  );
  const runs = [...repository.runs.values()].map(
    ({ conclusion, id, status, title }) => `${id} ${title}: ${status} ${conclusion}`,
  );
  const comments = issue.comments.map(({ body, user }) => `${user.login}: ${body.slice(0, 300)}`);
  return [...checks, ...runs, ...runner.problems, ...comments, ...bot.log.slice(-15)].join("\n");
}

function expectNoSecrets(playground: Playground): void {
  const { app, bot, cluster, issue, repository, runner, server } = playground;
  const published = [
    ...server.requests.map(({ method, path, body }) => `${method} ${path} ${body}`),
    ...bot.log,
    ...issue.comments.map(({ body }) => body),
    ...[...repository.checkRuns.values()].map(({ output }) => JSON.stringify(output)),
    ...[...repository.deployments.values()].map((deployment) => JSON.stringify(deployment)),
    ...runner.finished.map(
      ({ step }) => `${step?.log} ${step?.summary} ${JSON.stringify(step?.outputs)} ${step?.post?.log}`,
    ),
  ].join("\n");
  const values: Readonly<Record<string, string>> = JSON.parse(readFileSync("examples/secrets/talos.json", "utf8"));
  const keys = [...cluster.talosconfig.matchAll(/key: (\S+)/g)].map(([, key = ""]) => key);
  const secrets = [
    ...Object.values(values),
    ...keys,
    ...[playgroundStore.AKEYLESS_ACCESS_KEY, app.webhookSecret],
    ...app.privateKey.split("\n").filter((line) => line.length > 40),
  ];
  expect(published.length).toBeGreaterThan(1000);
  expect(secrets.filter((secret) => published.includes(secret) || published.includes(btoa(secret)))).toEqual([]);
}
