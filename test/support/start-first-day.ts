/** A repository that has never seen talos-chatops. Its jobs get only the workflows and secrets that `setup` put there. */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parse, parseDocument } from "yaml";
import { addApp } from "../../playground/playground-repository.ts";
import { startBotProcess } from "../../playground/start-bot-process.ts";
import { readShippedAction } from "../../playground/start-playground.ts";
import {
  commentEvent,
  dispatchEvent,
  type EventPayload,
  pullRequestEvent,
  workflowRunEvent,
} from "../../simulators/github/event-payloads.ts";
import type { Issue, WorkflowRun } from "../../simulators/github/state.ts";
import { clockAheadVariables } from "../../simulators/process/spawn-node.ts";
import { type JobResult, type RunnerOptions, runWorkflow } from "../../simulators/runner/run-workflow.ts";
import { startRunner } from "../../simulators/runner/start-runner.ts";
import { startArtifactService } from "../../simulators/services/start-artifact-service.ts";
import type { ActionSceneOptions } from "./action-scene.ts";
import { settings, startActionScene } from "./action-scene.ts";
import { atEnd } from "./at-end.ts";
import { bundles } from "./bundles.ts";
import { cloneForSetup, textsOf } from "./clone-for-setup.ts";
import { beforeUpdate } from "./open-renovate-pull.ts";
import { type Versions, variablesFile, variablesWith, withoutConfigs } from "./terraform-versions.ts";

export type FirstDay = Awaited<ReturnType<typeof startFirstDay>>;

interface TriggerOptions extends Pick<RunnerOptions, "review"> {
  readonly branch?: string;
  /** For `workflow_run`: the name of the workflow that has ended. */
  readonly after?: string;
  /** How far the runner's clock is ahead. */
  readonly laterMs?: number;
}

const oneOldNode: ActionSceneOptions["drift"] = { "talos-m02": beforeUpdate["talos-m02"] };

interface FirstDayOptions extends Pick<ActionSceneOptions, "drift"> {
  readonly isPrivate?: boolean;
  readonly plan?: string;
  readonly runner?: typeof runWorkflow;
  /** The repository has these versions as Terraform variables, and no configs. */
  readonly terraform?: Versions;
}

/** Starts with the settings only in alice's clone, as after `init`. */
export async function startFirstDay({
  isPrivate = false,
  plan = "team",
  drift = oneOldNode,
  runner = runWorkflow,
  terraform,
}: FirstDayOptions = {}) {
  const scene = await startActionScene({ drift, speed: 200 });
  const { world, repository, server, from } = scene;
  Object.assign(repository, { isPrivate, plan });
  Object.assign(repository.owner, { type: "Organization" });
  for (const login of ["bob", "carol"]) world.setRole(repository, login, "write");
  if (terraform) world.push(repository, "main", moveToTerraform(textsOf(repository), terraform));

  const clone = await cloneForSetup(scene);
  await clone.write(".talos/config", scene.cluster.talosconfig);
  world.push(repository, "main", { [settings]: null });

  const app = addApp(world, "acme");
  const action = await readShippedAction(bundles);
  const { environment, close } = await startArtifactService(repository);
  atEnd(close);

  const finished: JobResult[] = [];

  /** Runs one workflow, and lists the jobs that weren't skipped. bob approves by default. */
  const execute = async (path: string, text: string, event: EventPayload, options?: Partial<RunnerOptions>) => {
    const workflow = { path, text, secrets: repository.secrets };
    const results = await runner(workflow, event, {
      ...{ ...from, world, action, environment, actor: from.sender },
      review: async (run, name) => world.review(run, name, "bob", "approved"),
      ...options,
    });

    const jobs = results.filter(({ state }) => state !== "skipped");
    finished.push(...jobs);
    return jobs.map(({ job, state, environment }) => `${job} ${state} ${environment}`.trim());
  };

  const withClockAhead = (laterMs: number | undefined) =>
    laterMs ? { environment: { ...environment, ...clockAheadVariables(laterMs) } } : {};

  /** Runs the branch's workflows that listen to the event. */
  const trigger = async (event: EventPayload, { branch = "main", after, review, laterMs }: TriggerOptions = {}) => {
    const options = { ...(review && { review }), ...withClockAhead(laterMs) };
    const jobs: string[] = [];
    for (const [path, text] of Object.entries(textsOf(repository, branch))) {
      const listener = path.startsWith(".github/workflows/") && parse(text).on[event.name];
      if (!listener || (after !== undefined && !listener.workflows.includes(after))) continue;
      if (event.name === "schedule" && !hasMinuteOf(listener, event)) continue;

      jobs.push(...(await execute(path, text, event, options)));
    }
    return jobs;
  };

  const startBotAlone = async () => {
    const bot = await startBotProcess({ main: join(bundles, "bot", "index.mjs"), app, apiUrl: server.url });
    world.install(app, repository);
    atEnd(async () => void (await bot.stop()));
  };

  return {
    ...scene,
    ...clone,
    app,
    finished,
    execute,
    trigger,
    startBotAlone,
    /** Runs what a push to the pull request starts. */
    async check(issue: Issue) {
      const branch = issue.pull?.headRepository === repository ? issue.pull.headRef : "main";
      const offline = await trigger(pullRequestEvent(from, { issue, action: "opened" }), { branch });
      const name = [...repository.runs.values()].at(-1)?.name;
      return [...offline, ...(await trigger(workflowRunEvent(from, issue), { after: name }))];
    },
    say(issue: Issue, body: string, author = "alice", options?: TriggerOptions) {
      // A command must be newer than the commit that it refers to.
      const timestamp = new Date(Date.now() - 7 * 86_400_000).toISOString();
      for (const push of repository.activity) Object.assign(push, { timestamp });
      const comment = world.comment(issue, { author, body });
      return trigger(commentEvent({ ...from, sender: comment.user }, { issue, comment }), options);
    },
    /** Executes a run that was started through the API. */
    takeRun(run: WorkflowRun, { laterMs, review }: Pick<TriggerOptions, "laterMs" | "review"> = {}) {
      const event = dispatchEvent({ ...from, sender: run.actor }, run.inputs, run.path);
      return execute(run.path, textsOf(repository)[run.path] ?? "", event, {
        run,
        actor: run.actor,
        ...(review && { review }),
        ...withClockAhead(laterMs),
      });
    },
    startRunner() {
      const { secrets } = repository;
      const { close } = startRunner({
        world,
        server,
        repository,
        action,
        environment,
        secrets,
        scaleSet: "talos",
      });
      atEnd(close);
    },
  };
}

/** Puts the nodes' loopback addresses into the settings. With the example's own, a runner reaches only the cluster's endpoint. */
export async function routeToApiServers({
  cluster,
  root,
  write,
}: Pick<FirstDay, "cluster" | "root" | "write">): Promise<void> {
  const document = parseDocument(await readFile(join(root, settings), "utf8"));
  for (const { name, host } of cluster.nodes) document.setIn(["clusters", "main", "nodes", name, "address"], host);
  await write(settings, String(document));
}

/** A scheduled run belongs to the workflow with its entry. Tests choose their own hours. */
function hasMinuteOf(entries: readonly { readonly cron: string }[], { payload }: EventPayload): boolean {
  return entries.some(({ cron }) => Number.parseInt(cron, 10) === Number.parseInt(String(payload["schedule"]), 10));
}

function moveToTerraform(files: Readonly<Record<string, string>>, versions: Versions) {
  return {
    ...Object.fromEntries(Object.keys(files).map((path) => [path, null])),
    [settings]: withoutConfigs(files[settings] ?? ""),
    [variablesFile]: variablesWith(versions),
  };
}
