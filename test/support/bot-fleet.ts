import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { type BotProcess, startBotProcess } from "../../playground/start-bot-process.ts";
import { type GitHubServer, startGitHub } from "../../simulators/github/start-github.ts";
import type { App, Comment, Installation, Issue, Repository } from "../../simulators/github/state.ts";
import { createWorld, type World } from "../../simulators/github/world.ts";
import { type RunnerService, startRunner } from "../../simulators/runner/start-runner.ts";
import { eventNeeds, permissionNeeds, webhookPath } from "../../src/shared/app-needs.ts";
import { busyBotMs, isBotIdle, readBotMetrics } from "./bot-metrics.ts";
import { bundles } from "./bundles.ts";
import { type Balancer, startBalancer } from "./delivery-balancer.ts";
import { quickNow } from "./quick-time.ts";
import { checkDeliveries } from "./webhook-schemas.ts";

export interface Fleet {
  readonly world: World;
  readonly server: GitHubServer;
  readonly app: App;
  readonly installation: Installation;
  readonly repository: Repository;
  readonly runner: RunnerService;
  readonly balancer: Balancer;
  /** The running replicas. */
  readonly bots: readonly BotProcess[];
  /** The logs of all processes, including stopped ones. */
  readonly log: () => readonly string[];
  start(environment?: Readonly<Record<string, string>>): Promise<BotProcess>;
  /** The replica gets no more deliveries. */
  end(bot: BotProcess, how: "kill" | "stop"): Promise<number | null>;
  /** Opens a pull request. */
  open(): Issue;
  /** Posts a comment. Default: on a new pull request. */
  say(body: string, place?: { readonly author?: string; readonly issue?: Issue }): PostedComment;
  /** Polls with a timeout that is long enough for a busy machine. */
  until(what: string, condition: () => boolean | Promise<boolean>): Promise<void>;
  /** Waits until no deliveries, runs or bot tasks remain. */
  rest(): Promise<void>;
  /** Sums one of a replica's metrics over its labels. */
  metric(bot: BotProcess, name: string): Promise<number>;
}

export interface PostedComment {
  readonly issue: Issue;
  readonly comment: Comment;
}

export interface FleetOptions {
  readonly replicas?: number;
  /** Speed of the clock that the bots and GitHub use. */
  readonly speed?: number;
  readonly prefix?: "/api/v3";
  readonly approvals?: "environment" | "comment";
  readonly reviewers?: readonly string[];
  /** Replaces the default settings. */
  readonly settings?: string | null;
}

export const workflowPath = ".github/workflows/talos-chatops.yaml";

const clusterSettings = (approvals: string) => `clusters:
  main:
    environment: talos-main
    approvals: { change: ${approvals}, destroy: ${approvals} }
    config: { base: talos/machineconfig.yaml.j2 }
    nodes:
      talos-m01: { address: 192.168.5.201, role: controlplane }
      talos-m02: { address: 192.168.5.202, role: controlplane }
`;

export async function startFleet(options: FleetOptions = {}): Promise<Fleet> {
  const { replicas = 1, speed = 60, prefix, approvals = "environment", reviewers = [] } = options;
  const time = { speed, since: Date.now() };
  const world = createWorld(() => new Date(quickNow(time)));
  // Hours pass within a minute or two.
  world.state.installationRateLimit = 1_000_000;
  const server = await startGitHub(world, prefix && { prefix });
  onTestFinished(() => server.close());
  onTestFinished(() => checkDeliveries(world));
  const app = world.addApp({
    slug: "talos-bot",
    permissions: Object.fromEntries(permissionNeeds.map(({ name, access }) => [name, access])),
    events: eventNeeds.map(({ name }) => name),
  });
  const settings =
    options.settings === undefined ? `${clusterSettings(approvals)}bot: { appId: ${app.id} }\n` : options.settings;
  const repository = world.addRepository("acme/home-ops", {
    files: {
      ...(settings !== null && { ".github/talos-chatops.yaml": settings }),
      [workflowPath]: await readFile("examples/workflows/bot.yaml", "utf8"),
    },
  });
  for (const login of ["alice", "bob"]) world.setRole(repository, login, "write");
  const people = reviewers.map((login) => world.addUser(login));
  world.addEnvironment(repository, "talos-main", { reviewers: people, branches: "protected" });
  const action = join(import.meta.dirname, "stand-in-action.ts");
  const runner = startRunner({
    ...{ world, server, repository, atOnce: 2, labels: ["talos"] },
    action: { main: action, defaults: {} },
    environment: { CLOCK_SPEED: String(speed), APPROVAL: approvals },
  });
  onTestFinished(() => runner.close());
  const balancer = await startBalancer();
  const running: BotProcess[] = [];
  const all: BotProcess[] = [];
  balancer.choose = () => running.slice(0, 1).map(({ url }) => url);
  const start: Fleet["start"] = async (environment = {}) => {
    const bot = await startBotProcess({
      main: join(bundles, "bot", "index.mjs"),
      app,
      apiUrl: server.url,
      environment: {
        NODE_OPTIONS: `--import=${join(import.meta.dirname, "quick-clock.ts")}`,
        CLOCK_SPEED: String(time.speed),
        CLOCK_SINCE: String(time.since),
        ...environment,
      },
    });
    app.webhookUrl = `${balancer.url}${webhookPath}`;
    running.push(bot);
    all.push(bot);
    await until("readyz answers", async () => (await fetch(`${bot.url}/readyz`)).ok);
    return bot;
  };
  const end: Fleet["end"] = async (bot, how) => {
    const at = running.indexOf(bot);
    if (at >= 0) running.splice(at, 1);
    if (how === "stop") return bot.stop();
    await bot.kill();
    return null;
  };
  onTestFinished(async () => void (await Promise.all(running.map((bot) => bot.kill()))));
  const installation = world.install(app, repository);
  for (let count = 0; count < replicas; count++) await start();
  let pulls = 0;
  const open = () => {
    pulls += 1;
    const branch = `change-${pulls}`;
    world.push(repository, branch, { "a.yaml": `number: ${pulls}\n` });
    // A comment must be newer than the commit that it refers to.
    const earlier = new Date(world.state.now().getTime() - 60_000).toISOString();
    repository.activity.splice(0, 1, ...repository.activity.slice(0, 1).map((one) => ({ ...one, timestamp: earlier })));
    return world.openPullRequest({ base: repository, branch, author: "alice" });
  };
  const log = () => all.flatMap((bot) => bot.log);
  const metric: Fleet["metric"] = async (bot, name) => (await readBotMetrics(bot.url))(name);
  // A test may kill a bot while its metrics are read.
  const isIdle = async () =>
    (await Promise.all(running.map(({ url }) => isBotIdle(url).catch(() => false)))).every(Boolean);
  return {
    ...{ world, server, app, installation, repository, runner, balancer, start, end, open, metric },
    bots: running,
    log,
    until: (what, condition) => until(what, condition, () => log().slice(-30).join("\n")),
    say(body, { author = "alice", issue = open() } = {}) {
      return { issue, comment: world.comment(issue, { author, body }) };
    },
    async rest() {
      // One replica's work can create work for another.
      for (let quiet = 0; quiet < 2; ) {
        const before = server.requests.length + balancer.count;
        await server.webhooks.settled();
        await runner.settled();
        await until("the bots are idle", async () => (await isIdle()) || pause(busyBotMs, false));
        quiet = server.requests.length + balancer.count === before ? quiet + 1 : 0;
        await pause(5);
      }
    },
  };
}

const patienceMs = 120_000;

async function until(
  what: string,
  condition: () => boolean | Promise<boolean>,
  facts: () => string = () => "",
): Promise<void> {
  const late = Date.now() + patienceMs;
  while (!(await condition())) {
    if (Date.now() > late) throw new Error(`timed out waiting until ${what}\n${facts()}`);
    await pause(40);
  }
}
