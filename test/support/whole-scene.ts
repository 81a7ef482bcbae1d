/**
 * The end-to-end setup: the bot's bundle in its own process, webhooks over HTTP, runners that run the shipped workflows
 * with the action's bundle, and simulated nodes.
 */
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
import type { Comment, Issue, Repository } from "../../simulators/github/state.ts";
import { atEnd } from "./at-end.ts";
import { busyBotMs, isBotIdle } from "./bot-metrics.ts";
import { bundles } from "./bundles.ts";
import { approvalCommandIn } from "./comment-facts.ts";
import { findLeaks, listClusterSecrets } from "./example-secrets.ts";
import { type WatchOptions, watchCluster } from "./watch-cluster.ts";
import { checkDeliveries } from "./webhook-schemas.ts";

export interface WholeOptions
  extends Partial<Omit<PlaygroundOptions, "bundles" | "signal">>,
    Pick<WatchOptions, "violations"> {}

export interface WholeScene extends Playground {
  /** Posts a comment. Default: as alice, on the first pull request. */
  say(body: string, options?: { readonly author?: string; readonly on?: Issue }): Comment;
  /** Adds a label. Default: as alice, on the first pull request. */
  label(name: string, options?: { readonly author?: string; readonly on?: Issue }): WholeRequest;
  /** Opens another pull request, whose last push was a while ago. */
  openPull(branch: string, files: Readonly<Record<string, string>>, options?: { readonly head?: Repository }): Issue;
  /** Changes the settings of the default branch. */
  settle(edit: (text: string) => string): void;
  /** Waits for a condition. On a timeout, the error describes the current state. */
  until(condition: () => boolean | undefined): Promise<void>;
  /** Waits until all deliveries, bot tasks and jobs are done or waiting for a person. */
  settled(): Promise<void>;
  /** Waits until all runs of a request are complete, and returns the conclusion of the last run. */
  concluded(request: WholeRequest): Promise<string | null>;
  /** Returns the request's run once it waits for an environment. */
  inReview(request: WholeRequest): Promise<WorkflowRun>;
  /** Waits for the request's run, approves it and returns it. */
  approve(request: WholeRequest, person?: string): Promise<WorkflowRun>;
  /** Waits for the request's plan, and returns the `/talos approve` line from its job summary. */
  approvalCommandFor(request: WholeRequest): Promise<string>;
  /** Runs that name the request. */
  runsOf(request: WholeRequest): readonly WorkflowRun[];
  /** The replies from the bot and the action since a comment. */
  answersTo(comment: Comment): readonly string[];
  /** Waits until everything is idle, and returns the replies. */
  answered(comment: Comment): Promise<string>;
  /** Checks that no request, log or comment contains a secret. */
  expectNoSecrets(): void;
}

/** A comment, or the result of `label`. */
export interface WholeRequest {
  readonly id: number | `label-${number}`;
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
  const { issue, repository, runner, world } = playground;
  const until: Actions["until"] = (condition) => waitFor(condition, playground);
  const runsOf: Actions["runsOf"] = ({ id }) =>
    [...repository.runs.values()].filter(({ title }) => title.startsWith(`request ${id}:`));
  const isComplete = (request: WholeRequest) =>
    runsOf(request).length > 0 && runsOf(request).every(({ status }) => status === "completed");
  const answersTo: Actions["answersTo"] = (comment) => {
    const thread = [...repository.issues.values()].find(({ comments }) => comments.includes(comment));
    const since = (thread?.comments ?? []).filter(({ id, user }) => id > comment.id && user.type === "Bot");
    return since.map(({ body }) => body);
  };
  const inReview: Actions["inReview"] = async (request) => {
    // After a handover, the earlier run has already been reviewed.
    const waiting = () => runsOf(request).find(({ status }) => status === "waiting");
    await until(() => waiting() !== undefined || isComplete(request));
    const run = waiting();
    if (run === undefined) throw new Error(`no run waits for a review\n${describe(playground)}`);
    return run;
  };
  return {
    until,
    runsOf,
    inReview,
    say: (body, { author = "alice", on = issue } = {}) => world.comment(on, { author, body }),
    label(name, { author = "alice", on = issue } = {}) {
      world.addLabel(on, name, author);
      const { id } = on.events.at(-1) ?? expect.fail("the label has no event");
      return { id: `label-${id}` };
    },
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
    async concluded(request) {
      await until(() => isComplete(request));
      return runsOf(request).at(-1)?.conclusion ?? null;
    },
    async approve(request, person = "bob") {
      const run = await inReview(request);
      for (const { environment } of run.gates.filter(({ state }) => state === "waiting")) {
        world.review(run, environment, person, "approved");
      }
      return run;
    },
    async approvalCommandFor(request) {
      const planJob = () =>
        runner.finished.find(({ job, runId }) => job === "plan" && runId === runsOf(request)[0]?.id);
      await until(() => planJob() !== undefined);
      return approvalCommandIn(planJob()?.step?.summary);
    },
    answersTo,
    async answered(comment) {
      await untilSettled(playground);
      return answersTo(comment).join("\n\n");
    },
    expectNoSecrets: () => expectNoSecrets(playground),
  };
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
  const runs = [...repository.runs.values()].map(
    ({ conclusion, id, status, title }) => `${id} ${title}: ${status} ${conclusion}`,
  );
  const comments = issue.comments.map(({ body, user }) => `${user.login}: ${body.slice(0, 300)}`);
  return [...runs, ...runner.problems, ...comments, ...bot.log.slice(-15)].join("\n");
}

function expectNoSecrets(playground: Playground): void {
  const { app, bot, cluster, issue, repository, runner, server } = playground;
  const published = [
    ...server.requests.map(({ method, path, body }) => `${method} ${path} ${body}`),
    ...bot.log,
    ...issue.comments.map(({ body }) => body),
    ...[...repository.checkRuns.values()].map(({ output }) => JSON.stringify(output)),
    ...runner.finished.map(
      ({ step }) => `${step?.log} ${step?.summary} ${JSON.stringify(step?.outputs)} ${step?.post?.log}`,
    ),
  ].join("\n");
  const secrets = [
    ...listClusterSecrets(cluster.talosconfig),
    ...[playgroundStore.AKEYLESS_ACCESS_KEY, app.webhookSecret],
    ...app.privateKey.split("\n").filter((line) => line.length > 40),
  ];
  expect(published.length).toBeGreaterThan(1000);
  expect(findLeaks(published, secrets)).toEqual([]);
}
