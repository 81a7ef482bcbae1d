/** Starts a simulated cluster, a simulated GitHub with a pull request, the bot, and runners for the action. */

import { appendFile, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { parse } from "yaml";
import type { Clock } from "../simulators/clock.ts";
import { type GitHubServer, startGitHub } from "../simulators/github/start-github.ts";
import { createWorld, type World } from "../simulators/github/world.ts";
import { simulatedHelmPath } from "../simulators/helm/programs.ts";
import { forwardingVariables } from "../simulators/process/spawn-node.ts";
import { type RunnerService, type RunnerServiceOptions, startRunner } from "../simulators/runner/start-runner.ts";
import { startAkeyless } from "../simulators/services/start-akeyless.ts";
import { startImageFactory } from "../simulators/services/start-image-factory.ts";
import type { SimulatedCluster } from "../simulators/talos/start-simulated-cluster.ts";
import { copyExample, readItems } from "./copy-example.ts";
import { type Drift, startExampleCluster } from "./example-cluster.ts";
import { exampleDrift } from "./example-drift.ts";
import { addPlaygroundRepository, type PlaygroundRepository, type RepositoryOptions } from "./playground-repository.ts";
import { type BotProcess, type BotProcessOptions, startBotProcess } from "./start-bot-process.ts";

export interface PlaygroundOptions
  extends RepositoryOptions,
    Pick<RunnerServiceOptions["action"], "onStart" | "newProcesses">,
    Partial<Pick<RunnerServiceOptions, "atOnce" | "cancelTimes">> {
  /** Folder of the bundles: `action/index.mjs`, `action/post.mjs`, `bot/index.mjs`. */
  readonly bundles: string;
  /** Speed of the simulated clock. */
  readonly speed: number;
  /** The clock that `speed` is relative to. The runners must have the same pace. Default: the system clock. */
  readonly clock?: Clock;
  /** The runners' talosconfig. Default: the one of the simulated cluster. */
  readonly talosconfig?: (own: string) => string;
  /** How the nodes differ from the repository. Default: the example drift. */
  readonly drift?: Readonly<Record<string, Drift>>;
  /** Changes the copy of the example before the nodes start. */
  readonly editExample?: (root: string) => Promise<void>;
  /** Starts with empty machines in maintenance mode, for `bootstrap`. */
  readonly empty?: boolean;
  /** Lets the runners reach each node's own API server. By default, they only reach the cluster endpoint. */
  readonly reachesApiServers?: boolean;
  /** Environment variables for the bot and the runners. */
  readonly environments?: {
    readonly bot?: NonNullable<BotProcessOptions["environment"]>;
    readonly runner?: NonNullable<RunnerServiceOptions["environment"]>;
  };
  readonly signal: AbortSignal;
}

export interface Playground extends PlaygroundRepository {
  readonly world: World;
  readonly server: GitHubServer;
  readonly cluster: SimulatedCluster;
  readonly runner: RunnerService;
  readonly bot: BotProcess;
  /** Folder with the initial files of the default branch. */
  readonly root: string;
  stop(): Promise<void>;
}

const project = join(import.meta.dirname, "..");
const secrets = join(project, "examples", "secrets");

/** The credentials that runs use for the secret store. */
export const playgroundStore = {
  AKEYLESS_ACCESS_ID: "p-playground",
  AKEYLESS_ACCESS_KEY: "playground-access-key-5b1e90c2",
} as const;

/** The default variables of the runners. */
export const runnerEnvironment = { PATH: [simulatedHelmPath, process.env["PATH"]].join(delimiter) };

export async function startPlayground(options: PlaygroundOptions): Promise<Playground> {
  const folder = await mkdtemp(join(tmpdir(), "talos-playground-"));
  try {
    return await startIn(folder, options);
  } catch (error) {
    await rm(folder, { recursive: true, force: true });
    throw error;
  }
}

async function startIn(folder: string, options: PlaygroundOptions): Promise<Playground> {
  const { bundles, speed, talosconfig = (own) => own, drift = exampleDrift, environments = {}, signal } = options;
  const { empty = false, clock } = options;
  const { AKEYLESS_ACCESS_ID: accessId, AKEYLESS_ACCESS_KEY: accessKey } = playgroundStore;
  const [akeyless, factory] = await Promise.all([
    startAkeyless({ items: await readItems(secrets), accessId, accessKey }),
    startImageFactory({ versions: ["v1.11.4", "v1.11.5"], schematics: "any" }),
  ]);
  const addresses = { gateway: akeyless.url, factory: factory.url };
  const root = await copyExample(join(project, "examples", "talos-v1.11"), join(folder, "repository"), addresses);
  await options.editExample?.(root);
  const { simulated: cluster } = await startExampleCluster({ root, secrets, drift, speed, clock, empty, signal });
  const maintenanceAddresses = `    maintenanceAddresses: ${JSON.stringify(cluster.maintenanceAddresses)}\n`;
  await appendFile(join(root, ".github", "talos-chatops.yaml"), maintenanceAddresses);
  const world = createWorld(wholeSeconds);
  const server = await startGitHub(world);
  const workflow = await readFile(join(project, "examples", "workflows", "bot.yaml"), "utf8");
  const added = await addPlaygroundRepository(world, { root, workflow }, options);
  const { app, repository } = added;
  const action = await readShippedAction(bundles);
  const runner = startRunner({
    ...{ world, server, repository },
    secrets: { TALOSCONFIG: talosconfig(cluster.talosconfig), ...playgroundStore },
    action: { ...action, onStart: options.onStart, newProcesses: options.newProcesses },
    labels: ["talos"],
    atOnce: options.atOnce ?? 2,
    environment: {
      ...(environments.runner ?? runnerEnvironment),
      ...(options.reachesApiServers && forwardingVariables(cluster.kubernetes.listenersByNodeAddress)),
    },
    ...(options.cancelTimes && { cancelTimes: options.cancelTimes }),
  });
  const bot = await startBotProcess({
    ...{ main: join(bundles, "bot", "index.mjs"), app, apiUrl: server.url },
    ...(environments.bot && { environment: environments.bot }),
  });
  return {
    ...added,
    ...{ world, server, cluster, runner, bot, root },
    async stop() {
      await Promise.all([bot.stop(), runner.close()]);
      await Promise.all([server.close(), cluster.stop(), akeyless.close(), factory.close()]);
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** GitHub's timestamps have a resolution of one second. */
function wholeSeconds(): Date {
  return new Date(Math.floor(Date.now() / 1000) * 1000);
}

/** Reads the action that users get. */
export async function readShippedAction(bundles: string): Promise<RunnerServiceOptions["action"]> {
  const { inputs }: { inputs: Readonly<Record<string, { default: string }>> } = parse(
    await readFile(join(project, "action.yml"), "utf8"),
  );
  return {
    main: join(bundles, "action", "index.mjs"),
    post: join(bundles, "action", "post.mjs"),
    defaults: Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.default])),
  };
}
