/** Runs an action in a separate process, and passes inputs and the event like a real runner. */

import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { EventPayload } from "../github/event-payloads.ts";
import { type RunningScript, runInNewProcess, runInReusedProcess } from "../process/run-script.ts";
import { readRunFile } from "./read-run-file.ts";
import { readStepOutput, type StepOutput } from "./workflow-commands.ts";

export interface ActionRun {
  /** The script that `runs.main` of action.yml names. */
  readonly main: string;
  readonly event: EventPayload;
  /** `owner/name` */
  readonly repository: string;
  readonly apiUrl: string;
  /** By their names in action.yml, defaults included. */
  readonly inputs: Readonly<Record<string, string>>;
  /** What the workflow sets with `env:`. */
  readonly environment?: Readonly<Record<string, string>>;
  /** The script in `runs.post`. It runs even if the main step fails. */
  readonly post?: string;
  /** Cancels like the real runner: SIGINT, then SIGTERM, then SIGKILL. */
  readonly signal?: AbortSignal;
  readonly cancelTimes?: CancelTimes;
  /** Gives each step a new process, as a real runner does. By default, steps reuse one. */
  readonly newProcesses?: boolean;
  /** Called for the main step, and for the post step. */
  readonly onStart?: (step: RunningScript, run: ActionRun) => void;
}

/** Delays after cancellation. The real runner uses 7,500 and 10,000 ms. */
export interface CancelTimes {
  readonly terminateMs: number;
  readonly killMs: number;
}

export interface ActionResult extends StepOutput {
  readonly exitCode: number | null;
  /** Everything that was written, before masking. */
  readonly output: string;
  readonly outputs: Readonly<Record<string, string>>;
  readonly summary: string;
  /** The result of the post step, if there is one. */
  readonly post?: { readonly exitCode: number | null; readonly log: string };
}

/** The process inherits no credentials or settings from this one. */
export async function runAction(run: ActionRun): Promise<ActionResult> {
  const folder = await mkdtemp(join(tmpdir(), "talos-chatops-run-"));
  try {
    const files = {
      event: join(folder, "event.json"),
      output: join(folder, "output"),
      summary: join(folder, "summary.md"),
      state: join(folder, "state"),
    };
    await writeFile(files.event, JSON.stringify(run.event.payload));
    await writeFile(files.output, "");
    await writeFile(files.summary, "");
    await writeFile(files.state, "");
    const environment = environmentOf(run, folder, files);
    const { exitCode, output } = await start(run.main, environment, run, run.signal);
    const post = run.post === undefined ? undefined : await runPost(run.post, environment, files.state, run);
    const { log, annotations } = readStepOutput(output);
    return {
      ...(post && { post: { exitCode: post.exitCode, log: post.log } }),
      exitCode,
      output,
      log,
      annotations: [...annotations, ...(post?.annotations ?? [])],
      outputs: readRunFile(await readFile(files.output, "utf8")),
      summary: await readFile(files.summary, "utf8"),
    };
  } finally {
    await rm(folder, { recursive: true });
  }
}

function environmentOf(
  { event, inputs, ...run }: ActionRun,
  folder: string,
  files: { readonly event: string; readonly output: string; readonly summary: string; readonly state: string },
): Record<string, string> {
  return {
    HOME: folder,
    CI: "true",
    GITHUB_ACTIONS: "true",
    GITHUB_EVENT_NAME: event.name,
    GITHUB_EVENT_PATH: files.event,
    GITHUB_OUTPUT: files.output,
    GITHUB_STEP_SUMMARY: files.summary,
    GITHUB_STATE: files.state,
    GITHUB_REPOSITORY: run.repository,
    GITHUB_API_URL: run.apiUrl,
    GITHUB_SERVER_URL: run.apiUrl.replace(/\/api\/v3$/, ""),
    GITHUB_SHA: event.sha,
    GITHUB_REF: event.ref,
    GITHUB_RUN_ID: "4242",
    GITHUB_RUN_ATTEMPT: "1",
    GITHUB_WORKSPACE: folder,
    RUNNER_TEMP: folder,
    ...Object.fromEntries(Object.entries(inputs).map(([name, value]) => [`INPUT_${name.toUpperCase()}`, value])),
    ...run.environment,
  };
}

/** Passes the main step's saved state as environment variables. */
async function runPost(script: string, environment: Record<string, string>, stateFile: string, run: ActionRun) {
  const state = Object.entries(readRunFile(await readFile(stateFile, "utf8")));
  const saved = Object.fromEntries(state.map(([name, value]) => [`STATE_${name}`, value]));
  const { exitCode, output } = await start(script, { ...environment, ...saved }, run);
  return { exitCode, ...readStepOutput(output) };
}

const runnerTimes: CancelTimes = { terminateMs: 7_500, killMs: 10_000 };

async function start(script: string, environment: Record<string, string>, run: ActionRun, signal?: AbortSignal) {
  const { cancelTimes = runnerTimes, newProcesses, onStart } = run;
  const step = newProcesses ? runInNewProcess(script, environment) : runInReusedProcess(script, environment);
  onStart?.(step, run);

  const timers: NodeJS.Timeout[] = [];
  const cancel = () => {
    step.child.kill("SIGINT");
    timers.push(setTimeout(() => step.child.kill("SIGTERM"), cancelTimes.terminateMs));
    timers.push(setTimeout(() => step.child.kill("SIGKILL"), cancelTimes.killMs));
  };
  if (signal?.aborted) cancel();
  signal?.addEventListener("abort", cancel);

  try {
    return await step.ended;
  } finally {
    signal?.removeEventListener("abort", cancel);
    for (const timer of timers) clearTimeout(timer);
  }
}
