/** The whole bot in the test's process, on virtual time, with a simulated GitHub. No runner executes the workflow. */
import { readFileSync } from "node:fs";
import { onTestFinished } from "vitest";
import { startGitHub } from "../../simulators/github/start-github.ts";
import type { Comment } from "../../simulators/github/state.ts";
import { createWorld, type World } from "../../simulators/github/world.ts";
import { type RunningBot, startBot } from "../../src/bot/start-bot.ts";
import { createLog } from "../../src/bot/telemetry/create-log.ts";
import { addBotApp, optionsFor, readMetric, realClock, type SentDelivery, sendDelivery } from "../support/start-bot.ts";
import { useVirtualTime } from "../support/virtual-time.ts";

export const settingsPath = ".github/talos-chatops.yaml";
export const workflowPath = ".github/workflows/talos.yaml";
export const minuteMs = 60_000;

export const clusterSettings = `clusters:
  main:
    config: { base: talos/machineconfig.yaml.j2 }
    nodes:
      talos-m01: { address: 10.0.0.1, role: controlplane }
      talos-w01: { address: 10.0.0.2, role: worker }
`;

/** How the bot learns about events. With `webhook`, every poll fails, so that polling can't hide a broken webhook. */
export type EventSource = "polling" | "webhook" | "both";
export type Relay = Awaited<ReturnType<typeof startRelay>>;

export const feedPath = /\/issues\/(comments|events)\?/;
const listingPath = /^\/(app|installation)\b/;

export const reactionsOf = ({ reactions }: Comment) => reactions.map(({ content }) => content);

/** Starts one bot for a public repository with an open pull request. root is an admin, alice writes, and tina triages. */
export async function startRelay(source: EventSource = "polling") {
  const world = createWorld(() => new Date());
  const server = await startGitHub(world);
  // The first `fetch` creates a timer that the whole process shares, which must be a real one.
  await fetch(`${server.url}/app`).then((response) => response.text());
  const time = useVirtualTime(server.webhooks.settled);
  const bots: RunningBot[] = [];
  const stopBots = async () => {
    await time.until(Promise.all(bots.splice(0).map((bot) => bot.stop())));
  };
  onTestFinished(() => stopBots().finally(time.restore).finally(server.close));

  const { app, repository, installation, pull } = populate(world);
  app.isWebhookActive = source !== "polling";
  if (source === "webhook")
    server.faults.add({ path: feedPath, fault: { kind: "status", status: 404 }, times: Infinity });

  const logged: Readonly<Record<string, unknown>>[] = [];
  const log = createLog({ level: "info", secrets: [], write: (line) => logged.push(JSON.parse(line)) });
  const options = optionsFor(app, server, source === "polling" ? { webhookSecrets: [] } : {});
  const addBot = async () => {
    const bot = await startBot(options, { log, clock: realClock });
    bots.push(bot);
    app.webhookUrl = `http://127.0.0.1:${bot.port}${options.webhookPath}`;
    await time.until(bot.ready);
  };
  await addBot();
  // The first poll is over by then, so a test's first request has to wait for almost a whole interval.
  await time.pass(100);

  /** Lets the ten seconds pass within which the bot must respond. */
  const wait = () => time.pass(10_000);
  const comment = (body: string, author = "alice", issue = pull) => world.comment(issue, { author, body });
  const runs = () => [...repository.runs.values()];

  return {
    ...{ world, server, time, app, repository, installation, pull, addBot, stopBots, wait, comment, runs },
    /** Posts a comment, and waits for the bot. */
    async say(...args: Parameters<typeof comment>) {
      const posted = comment(...args);
      await wait();
      return posted;
    },
    /** Adds a label, waits for the bot, and returns the request ID. */
    async label(name: string, person = "alice", issue = pull) {
      world.addLabel(issue, name, person);
      const id = `label-${issue.events.at(-1)?.id}`;
      await wait();
      return id;
    },
    async restart() {
      await stopBots();
      await addBot();
      await time.pass(30_000);
    },
    /** Sends a webhook that GitHub never sent, waits for the bot, and returns the HTTP status. */
    async forge(event: string, fields: object, differences: Partial<SentDelivery> = {}) {
      const place = {
        repository: { name: "home-ops", owner: { login: "acme" } },
        installation: { id: installation.id },
      };
      const { status } = await sendDelivery(
        app.webhookUrl ?? "",
        app.webhookSecret,
        { ...place, ...fields },
        { event, ...differences },
      );
      await wait();
      return status;
    },
    /** Returns the paths of the API calls during the work, apart from polling. */
    async callsDuring(work: () => Promise<unknown>) {
      const before = server.requests.length;
      await work();
      const paths = server.requests.slice(before).map(({ path }) => path);
      return paths.filter((path) => !feedPath.test(path) && !listingPath.test(path));
    },
    metric: async (name: string) => readMetric(await (await fetch(new URL("/metrics", app.webhookUrl))).text(), name),
    /** The request IDs of all runs, oldest first. */
    dispatched: () => runs().map(({ inputs }) => inputs["request-id"]),
    replies: (issue = pull) => issue.comments.filter(({ user }) => user === app.bot).map(({ body }) => body),
    outcomes: () => logged.flatMap(({ outcome }) => outcome ?? []),
    reasons: () => logged.flatMap(({ reason }) => reason ?? []),
    errors: () => logged.filter(({ level }) => level === "error"),
  };
}

function populate(world: World) {
  const app = addBotApp(world);
  const files = {
    [workflowPath]: readFileSync(new URL("../../examples/workflows/bot.yaml", import.meta.url), "utf8"),
    [settingsPath]: `bot: { appId: ${app.id}, workflow: talos.yaml }\n${clusterSettings}`,
  };
  const repository = world.addRepository("acme/home-ops", { files });
  world.setRole(repository, "root", "admin");
  world.setRole(repository, "alice", "write");
  world.setRole(repository, "tina", "triage");

  world.push(repository, "change", { "a.yaml": "1" });
  const pull = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
  return { app, repository, pull, installation: world.install(app, repository) };
}
