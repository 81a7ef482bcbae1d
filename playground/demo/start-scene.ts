/** Starts a playground for one scenario of the demo. */

import { workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { waitUntil } from "../../simulators/github/runs/repository-changes.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { quickOperations } from "../copy-example.ts";
import { exampleDrift } from "../example-drift.ts";
import { runExampleWorkflow } from "../example-workflow.ts";
import { type Playground, type PlaygroundOptions, runnerEnvironment, startPlayground } from "../start-playground.ts";
import { accidents, badFlag, upgradeCommand } from "./accidents.ts";
import type { Accident, Scene } from "./scene.ts";
import { watchJobs } from "./watch-jobs.ts";
import { addWorkers, workerDrift } from "./workers.ts";

export type SceneOptions = Pick<PlaygroundOptions, "bundles" | "speed">;

const settingsFile = ".github/talos-chatops.yaml";
const syncFile = ".github/workflows/talos-chatops.yaml";
const demoSettings = "    onMerge: sync\n    notifications: [{ type: ntfy, also: [succeeded] }]\n";
/** A snapshot could exceed the shortened `installTimeout`. */
const accidentSettings = "    snapshots: { beforeControlPlanes: false }\n";

/** The same at any speed of the nodes, because it also limits real calls, which a busy machine slows down. */
const shortSeconds = 15;

const addBadFlag = {
  branch: "tune-api-server",
  title: "Tune the API server",
  body: "A blog post recommends this flag.",
  edit: (template: string) => template.replace(/^( +)enable-aggregator-routing:.*$/m, '$&\n$1no-such-flag: "true"'),
};

/** @param scenario `plan`, `empty`, `workers`, or the name of an accident */
export async function startScene(scenario: string, options: SceneOptions): Promise<Scene> {
  const accident = new Map(Object.entries(accidents)).get(scenario);
  const isEmpty = scenario === "empty";
  const hasBadFlag = scenario === badFlag.name;
  const hasWorkers = scenario === "workers";
  const drift = hasWorkers ? workerDrift : exampleDrift;
  const jobs = watchJobs();
  const { signal } = new AbortController();
  const ntfy = await startHttpService(() => ({ status: 200 }));
  const playground = await startPlayground({
    ...options,
    empty: isEmpty,
    drift: isEmpty || hasBadFlag ? {} : drift,
    editExample: hasWorkers ? addWorkers : undefined,
    change: hasBadFlag ? addBadFlag : undefined,
    settings: (text) =>
      `${hasBadFlag ? withShortTimeouts(text, ["rebootTimeout"]) : text}${demoSettings}${accident ? accidentSettings : ""}`,
    environments: { runner: { ...runnerEnvironment, TALOS_NTFY_URL: `${ntfy.url}/talos` } },
    onSpawn: jobs.onSpawn,
    cancelTimes: { terminateMs: 100, killMs: 200 },
    signal,
  }).catch(async (error: unknown) => {
    await ntfy.close();
    throw error;
  });
  const scene: Scene = {
    ...{ ...playground, isEmpty, hasBadFlag, hasWorkers, accident, jobs, ntfy },
    stop: () => playground.stop().finally(ntfy.close),
    node: playground.cluster.node("talos-m02"),
    shortenTimeouts: (...names) => setTimeouts(playground, names),
    merge: (person) => merge(playground, person),
  };
  if (isEmpty) prepareBootstrap(scene);
  else if (accident) prepareAccident(scene, accident, signal);
  else await postPlan(scene, options.bundles);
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

function setTimeouts({ repository, world }: Playground, names: readonly string[]): void {
  const text = repository.objects.files(repository.branches.get("main") ?? "")[settingsFile]?.content.toString() ?? "";
  world.push(repository, "main", { [settingsFile]: withShortTimeouts(text, names) });
}

function withShortTimeouts(settings: string, names: readonly string[]): string {
  const operations = [quickOperations, ...names.map((name) => `${name}: ${shortSeconds}s`)];
  return settings.replace(/operations: .*/, `operations: { ${operations.join(", ")} }`);
}

/** The simulated runners take only dispatched runs. The workflow does the same for a push. */
function merge({ issue, repository, world }: Playground, person: string): void {
  const actor = world.addUser(person);
  if (issue.pull?.merge) throw new Error("The pull request is already merged");
  if (repository.roles.get(actor.id) === "read") throw new Error(`${person} needs write access to merge`);
  world.mergePullRequest(issue, person);
  startRun(world.state, repository, { path: syncFile, event: "workflow_dispatch", actor, ref: "refs/heads/main" });
}
