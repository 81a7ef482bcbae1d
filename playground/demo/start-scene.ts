/** Starts a playground for one scenario of the demo. */

import { accelerate, systemClock } from "../../simulators/clock.ts";
import { workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { waitUntil } from "../../simulators/github/runs/repository-changes.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { timeLapseVariables } from "../../simulators/process/spawn-node.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { quickOperations } from "../copy-example.ts";
import { runExampleWorkflow } from "../example-workflow.ts";
import { recordNodes } from "../record-nodes.ts";
import { type Playground, type PlaygroundOptions, runnerEnvironment, startPlayground } from "../start-playground.ts";
import { accidents, badFlag, upgradeCommand } from "./accidents.ts";
import { keepSnapshots, snapshotKeyVariables } from "./keep-snapshots.ts";
import { clusterName, renameCluster } from "./rename-cluster.ts";
import type { Accident, Scene } from "./scene.ts";
import { undoUpdate, updateTalos } from "./update-talos.ts";
import { watchJobs } from "./watch-jobs.ts";
import { addWorkers, workerDrift } from "./workers.ts";

export interface SceneOptions extends Pick<PlaygroundOptions, "bundles"> {
  /** How much faster than real time the nodes and the runners live. The comments then show the times of a real cluster. */
  readonly timeLapse?: number;
  /** How much faster than the runners the nodes live. Tests use it, because they don't read the times. */
  readonly speed?: number;
}

const settingsFile = ".github/talos-chatops.yaml";
const syncFile = ".github/workflows/talos-chatops.yaml";
const syncSettings = "    onMerge: sync\n";
const phoneSettings = "    notifications: [{ type: ntfy, also: [succeeded] }]\n";

/** In real time at any speed, because it also limits real calls, which a busy machine slows down. */
const shortSeconds = 15;

const addBadFlag = {
  branch: "tune-api-server",
  title: "Tune the API server",
  body: "A blog post recommends this flag.",
  edit: (template: string) => template.replace(/^( +)enable-aggregator-routing:.*$/m, '$&\n$1no-such-flag: "true"'),
};

/** The start of `update` and of the accidents: the nodes match the default branch, and the pull request updates Talos. */
const updateStart: Partial<PlaygroundOptions> = { drift: {}, editExample: undoUpdate, change: updateTalos };

/** How the other scenarios start. */
const starts: Readonly<Record<string, Partial<PlaygroundOptions>>> = {
  empty: { empty: true, drift: {} },
  workers: { drift: workerDrift, editExample: addWorkers },
  config: { drift: {} },
  [badFlag.name]: { drift: {}, change: addBadFlag },
};

/** @param scenario `update`, `config`, `empty`, `workers`, or the name of an accident */
export async function startScene(scenario: string, options: SceneOptions): Promise<Scene> {
  const { bundles, timeLapse = 1, speed = 1 } = options;
  const accident = new Map(Object.entries(accidents)).get(scenario);
  const isEmpty = scenario === "empty";
  const hasBadFlag = scenario === badFlag.name;
  const hasWorkers = scenario === "workers";
  const hasConfigChange = scenario === "config";
  const start = starts[scenario] ?? updateStart;
  const settings = [syncSettings, phoneSettings];
  const pace = (text: string, names: readonly string[]) => withPace(text, names, timeLapse);
  // A time lapse requires a new process for each step. Without one, the steps reuse a process, which is much cheaper.
  const clockVariables = timeLapse === 1 ? {} : timeLapseVariables(timeLapse);
  const jobs = watchJobs();
  const { signal } = new AbortController();
  const ntfy = await startHttpService(() => ({ status: 200 }));
  const playground = await startPlayground({
    ...{ bundles, speed, ...start },
    async editExample(root) {
      await renameCluster(root);
      await start.editExample?.(root);
      // In an accident, a snapshot could exceed the shortened `installTimeout`.
      await keepSnapshots(root, { beforeControlPlanes: accident === undefined });
    },
    reachesApiServers: true,
    environmentName: `talos-${clusterName}`,
    clock: timeLapse === 1 ? systemClock : accelerate(systemClock, timeLapse),
    settings: (text) => `${pace(text, hasBadFlag ? ["rebootTimeout"] : [])}${settings.join("")}`,
    environments: {
      runner: { ...runnerEnvironment, ...clockVariables, ...snapshotKeyVariables, TALOS_NTFY_URL: `${ntfy.url}/talos` },
    },
    onStart: jobs.onStart,
    cancelTimes: { terminateMs: 100, killMs: 200 },
    signal,
  }).catch(async (error: unknown) => {
    await ntfy.close();
    throw error;
  });
  const scene: Scene = {
    ...{ ...playground, isEmpty, hasBadFlag, hasWorkers, hasConfigChange, accident, jobs, ntfy },
    stop: () => playground.stop().finally(ntfy.close),
    node: playground.cluster.node("talos-m02"),
    shortenTimeouts: (...names) => editSettings(playground, (text) => pace(text, names)),
    merge: (person) => merge(playground, person),
  };
  if (!isEmpty) await recordNodes(scene, { name: clusterName });
  if (isEmpty) prepareBootstrap(scene);
  else if (accident) prepareAccident(scene, accident, signal);
  else await postPlan(scene, bundles);
  return scene;
}

function prepareBootstrap({ issue, repository, world }: Scene): void {
  world.setRole(repository, "alice", "admin");
  Object.assign(issue, { title: "Build the cluster", body: "Three new machines have booted the Talos ISO." });
}

function prepareAccident(scene: Scene, accident: Accident, signal: AbortSignal): void {
  const { issue, repository, world } = scene;
  world.comment(issue, { author: "alice", body: upgradeCommand });
  const isPlanned = () => [...repository.runs.values()].some(({ status }) => status === "waiting");
  void waitUntil(repository, isPlanned, { signal }).then(() => accident.cause(scene));
}

async function postPlan(scene: Scene, bundles: string): Promise<void> {
  const { issue, repository, server } = scene;
  const event = workflowRunEvent({ repository, apiUrl: server.url, sender: issue.user }, issue);
  await runExampleWorkflow("bot", event, { ...scene, bundles });
}

function editSettings({ repository, world }: Playground, edit: (text: string) => string): void {
  const text = repository.objects.files(repository.branches.get("main") ?? "")[settingsFile]?.content.toString() ?? "";
  world.push(repository, "main", { [settingsFile]: edit(text) });
}

/** Shortens the named time limits, and no others. In a time lapse, the nodes get the default stabilization time. */
function withPace(settings: string, names: readonly string[], timeLapse: number): string {
  const stabilization = timeLapse === 1 ? quickOperations : "stabilization: 30s";
  const operations = [stabilization, ...names.map((name) => `${name}: ${shortSeconds * timeLapse}s`)];
  return settings.replace(/stabilization: \w+(, \w+Timeout: \w+)*/, operations.join(", "));
}

/** The simulated runners take only dispatched runs. The workflow does the same for a push. */
function merge({ issue, repository, world }: Playground, person: string): void {
  const actor = world.addUser(person);
  if (issue.pull?.merge) throw new Error("The pull request is already merged");
  if (repository.roles.get(actor.id) === "read") throw new Error(`${person} needs write access to merge`);
  world.mergePullRequest(issue, person);
  startRun(world.state, repository, { path: syncFile, event: "workflow_dispatch", actor, ref: "refs/heads/main" });
}
