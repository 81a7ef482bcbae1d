/** What runs on the owner's machine: `setup` and the bot, in a temporary home folder. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { copyExample } from "../../playground/copy-example.ts";
import { playgroundStore } from "../../playground/start-playground.ts";
import type { Finding } from "../../src/cli/doctor/finding.ts";
import { apiUrl, project, type Trial, waitUntil } from "./trial.ts";

/** What `doctor` rightly finds in the lab: its runner lives for all jobs, and holds the only talosconfig. */
const labErrors = ["runner_persistent", "secret_missing", "talosconfig_invalid"];

export function cloneOf({ made }: Trial): string {
  if (made.home === undefined) throw new Error("the example wasn't copied yet");
  return join(made.home, "clone");
}

/** Copies the example, and points it at the lab's services. */
export async function createClone(trial: Trial): Promise<void> {
  const [gateway = "", factory = ""] = trial.ports.split(",").map((port) => `http://127.0.0.1:${port}`);
  trial.made.home = await mkdtemp(join(tmpdir(), "talos-chatops-github-"));
  await copyExample(join(project, "examples/talos-v1.11"), cloneOf(trial), { gateway, factory });
}

/** Runs `setup`, and shows the lines that ask you to use the browser. Returns the number of its pull request. */
export async function runSetup(trial: Trial, flags: readonly string[]): Promise<number> {
  const { name, action, token, made, say, signal } = trial;
  const options = { cwd: cloneOf(trial), env: environmentOf(trial) };
  execFileSync("git", ["init", "--quiet"], options);
  execFileSync("git", ["add", "."], options);

  const args = ["setup", `--repository=${name}`, `--action=${action}`, "--yes", "--json", ...flags];
  const child = start(trial, "cli", { args, variables: { ...playgroundStore, GITHUB_TOKEN: token } });
  createInterface(child.stderr).on("line", (line) => {
    if (/http:\/\/localhost:\d+\/\s|\/installations\/new/.test(line)) say(`         ${line}`);
    made.appPage ??= /https?:\S+\/apps\/[\w-]+/.exec(line)?.[0];
  });

  const [chunks] = await Promise.all([child.stdout.toArray(), once(child, "close", { signal })]);
  return readSetupResult(Buffer.concat(chunks).toString());
}

/** `setup` ends with `doctor`, which must find no other error than the lab's. */
function readSetupResult(output: string): number {
  const { pullRequest, findings = [] }: { pullRequest?: string; findings?: Finding[] } = JSON.parse(output || "{}");
  const errors = findings.filter(({ severity, code }) => severity === "error" && !labErrors.includes(code));
  if (errors.length > 0) throw new Error(`doctor found errors: ${JSON.stringify(errors)}`);
  if (pullRequest === undefined) throw new Error(`setup opened no pull request: ${output}`);

  return Number(pullRequest.split("/").at(-1));
}

/** Starts the bot. It finds the file that `setup` wrote, and polls GitHub for comments and labels. */
export async function startBot(trial: Trial): Promise<void> {
  const { seen, signal } = trial;
  const child = start(trial, "bot", { args: [], variables: { PORT: "0" } });
  createInterface(child.stdout).on("line", (line) => seen.lines.push(line));

  const isReady = async () => seen.lines.some((line) => line.includes('"message":"ready"'));
  await waitUntil("the bot has signed in", isReady, { signal, minutes: 2 });
}

function start(trial: Trial, program: string, given: { readonly args: readonly string[]; readonly variables: object }) {
  const main = join(trial.bundles, program, "index.mjs");
  const env = { ...environmentOf(trial), ...given.variables };
  const child = spawn(process.execPath, [main, ...given.args], { cwd: cloneOf(trial), env });

  createInterface(child.stderr).on("line", (line) => trial.seen.lines.push(line));
  trial.made.programs.push(child);
  return child;
}

/** The programs inherit only what they need for the network, so that they can't find your talosconfig or your bot. */
function environmentOf({ made }: Trial): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(([name]) => /^(PATH|NODE_\w+|\w+_proxy)$/i.test(name));
  return { ...Object.fromEntries(inherited), HOME: made.home, GITHUB_API_URL: apiUrl };
}

/** Stops the programs, and deletes their folder with the App's key. */
export async function stopPrograms({ made: { programs, home } }: Trial): Promise<void> {
  for (const child of programs) child.kill("SIGKILL");
  if (home) await rm(home, { recursive: true, force: true, maxRetries: 3 });
}
