/** A simulated GitHub whose runners start a small action that prints its inputs. */
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { commonFields } from "../../simulators/github/event-fields.ts";
import { waitUntil } from "../../simulators/github/runs/repository-changes.ts";
import type { WorldEvent } from "../../simulators/github/state.ts";
import { type RunnerService, type RunnerServiceOptions, startRunner } from "../../simulators/runner/start-runner.ts";
import { calm, startTestGitHub, type TestGitHub } from "../support/github.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

export interface RecordedEvent {
  /** `workflow_job.queued` */
  readonly name: string;
  readonly event: string;
  readonly payload: Readonly<Record<string, unknown>>;
}

export interface EchoRunner extends TestGitHub {
  readonly runner: RunnerService;
  /** The events since the start. */
  readonly heard: readonly RecordedEvent[];
  /** Calls the API as a user or with a token. Default: alice. */
  ask(method: string, path: string, options?: AskOptions): Promise<Answer>;
  /** Waits for a condition on the repository's runs. */
  until(condition: () => boolean): Promise<void>;
  /** Dispatches a workflow and returns the run's id. */
  dispatch(inputs?: Readonly<Record<string, string>>, file?: string): Promise<number>;
}

export interface AskOptions {
  readonly body?: unknown;
  readonly as?: string;
  readonly token?: string;
}

export interface Answer {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: tests read arbitrary fields of GitHub's responses
  readonly body: any;
}

/** Prints `print` and sets the output `value` to it. Then it exits with `exit`, or waits to be cancelled. */
const script = `
import { appendFileSync } from "node:fs";
const { INPUT_PRINT = "", INPUT_EXIT = "0", INPUT_WAIT = "", GITHUB_OUTPUT } = process.env;
process.stdout.write(INPUT_PRINT + "\\n");
appendFileSync(GITHUB_OUTPUT, "value=" + INPUT_PRINT.split("\\n")[0] + "\\n");
process.exitCode = Number(INPUT_EXIT);
if (INPUT_WAIT === "true") {
  const timer = setInterval(() => {}, 1000);
  process.on("SIGINT", () => clearInterval(timer));
}
`;

export const permissions = {
  contents: "read",
  checks: "write",
  actions: "write",
  deployments: "write",
  administration: "read",
} as const;

export interface EchoRunnerOptions
  extends Partial<Pick<RunnerServiceOptions, "atOnce" | "labels" | "scaleSet" | "secrets">> {
  readonly files: Readonly<Record<string, string>>;
}

export async function startEchoRunner({ files, ...options }: EchoRunnerOptions): Promise<EchoRunner> {
  const test = await startTestGitHub({ files });
  const { world, server, repository } = test;
  const folder = await temporaryFolder({ "main.mjs": script, "post.mjs": "" });
  const runner = startRunner({
    ...{ world, server, repository },
    action: { main: join(folder, "main.mjs"), post: join(folder, "post.mjs"), defaults: {} },
    ...options,
  });
  onTestFinished(() => runner.close());
  const heard: RecordedEvent[] = [];
  world.state.listeners.add((event) => void heard.push(hear(event, server.url)));
  const tokenOf = (login: string) =>
    world.addToken({ actor: world.addUser(login), permissions, repositories: [repository] }).value;
  const ask: EchoRunner["ask"] = async (method, path, { body, as = "alice", token = tokenOf(as) } = {}) => {
    const answer = await fetch(`${server.url}/repos/acme/home-ops${path}`, {
      method,
      headers: { authorization: `Bearer ${token}` },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const text = await answer.text();
    return { status: answer.status, body: text === "" ? undefined : JSON.parse(text) };
  };
  return {
    ...test,
    runner,
    heard,
    ask,
    until: (condition) => waitUntil(repository, condition, calm),
    async dispatch(inputs = {}, file = "run.yaml") {
      const body = { ref: "main", inputs, return_run_details: true };
      return (await ask("POST", `/actions/workflows/${file}/dispatches`, { body })).body.workflow_run_id;
    },
  };
}

function hear({ event, action, payload, sender, repository }: WorldEvent, apiUrl: string): RecordedEvent {
  const common = repository && commonFields({ apiUrl, repository }, sender);
  return {
    name: action === undefined ? event : `${event}.${action}`,
    event,
    payload: { ...(action !== undefined && { action }), ...payload(apiUrl), ...common },
  };
}
