/** `npm run test:github`: tries the main path on real GitHub. See docs/contributing/real-github.md. */

import { join } from "node:path";
import { createInterface } from "node:readline/promises";
import { parseArgs } from "node:util";
import { UserError } from "../../src/shared/errors.ts";
import { stopPrograms } from "./programs.ts";
import { listReplies, removeRepository } from "./repository.ts";
import { browserStep, steps } from "./steps.ts";
import { openTrial, project, refusal, type Trial } from "./trial.ts";
import { describeRuns } from "./workflow-runs.ts";

const usage = "Run npm run test:github -- <owner>/<new repository> [--action <owner>/talos-chatops@<commit>] [--keep].";
const token = process.env["GITHUB_TOKEN"] ?? "";

try {
  process.exitCode = await main();
} catch (error) {
  say(`error: ${error instanceof Error ? error.message : error}`);
  if (error instanceof UserError) say(`hint: ${error.hint}`);
  process.exitCode = 2;
}

async function main(): Promise<number> {
  const { keep, ...options } = readArguments();
  const interrupt = new AbortController();
  const trial = await openTrial({ ...options, token, say, signal: interrupt.signal });
  await confirm(trial, keep);

  // npm passes Ctrl-C on a second time, which must not end the clean-up.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => interrupt.abort());
  try {
    return (await runSteps(trial)) ? 0 : 1;
  } finally {
    const { appPage } = trial.made;
    if (appPage) say(`Left for you: delete the App. Open ${appPage}, then App settings, Advanced.`);
    await stopPrograms(trial).finally(() => removeRepository(trial, { keep }));
  }
}

function readArguments() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      action: { type: "string" },
      keep: { type: "boolean", default: false },
      // For the run against the simulator.
      bundles: { type: "string", default: join(project, "dist") },
      ports: { type: "string", default: "18200,18201" },
    },
  });

  const [name = ""] = positionals;
  if (positionals.length !== 1 || !/^[\w-]+\/[\w.-]+$/.test(name))
    throw refusal("Name one repository to create", usage);
  if (token === "") throw refusal("GITHUB_TOKEN isn't set", "Use a classic token with repo, workflow, delete_repo.");
  return { ...values, name };
}

async function confirm({ name, action, login }: Trial, keep: boolean): Promise<void> {
  const stepsBeforeBrowser = steps.findIndex((step) => step.name === browserStep);
  say(`This tries ${action} on GitHub, as ${login}. It takes about half an hour, and creates:

- the public repository ${name}, with example files and made-up secrets. ${keep ? "It is kept." : "It is deleted at the end, also after Ctrl-C."}
- jobs on GitHub's machines. One of them runs three simulated nodes, and is the repository's self-hosted runner.
- a GitHub App, which you confirm in your browser. Only you can delete it, so its page is shown at the end.

On this machine, only setup and the bot run, in a temporary folder. Your token isn't stored on GitHub.

The first ${stepsBeforeBrowser} of ${steps.length} steps run unattended. The test then prints a link, and waits for you to create and install the App.
Come back within an hour, because the simulated nodes stop after 90 minutes.
`);
  if (name.split("/")[0] === action.split("/")[0]) {
    say(
      "note: Your users don't own the action. To try it as they do, name another owner, such as a free organization.\n",
    );
  }

  const terminal = createInterface({ input: process.stdin });
  say("Type yes to start:");
  const { value: answer = "" } = await terminal[Symbol.asyncIterator]().next();
  terminal.close();
  if (answer.trim() !== "yes") throw refusal("Nothing was created", "Type yes.");
}

/** Prints one line for each step. Each step needs the ones before it, so the first failure ends the run. */
async function runSteps(trial: Trial): Promise<boolean> {
  const { signal } = trial;
  for (const [index, { name, run }] of steps.entries()) {
    const startedAt = Date.now();
    try {
      signal.throwIfAborted();
      await run(trial);
      say(`passed   ${name} (${Math.round((Date.now() - startedAt) / 1000)} s)`);
    } catch (error) {
      if (signal.aborted) say(`stopped  ${name}`);
      else say(`failed   ${name}\n${(await explain(trial, error)).replace(/^/gm, "         ")}`);

      for (const rest of steps.slice(index + 1)) say(`not run  ${rest.name}`);
      return false;
    }
  }
  return true;
}

/** Describes a failure with everything that goes away with the repository. */
async function explain(trial: Trial, error: unknown): Promise<string> {
  const { exchange, lines } = trial.seen;
  const runs = await describeRuns(trial).catch(() => []);
  const replies = await listReplies(trial).catch(() => []);

  return [
    error instanceof Error ? error.message : String(error),
    exchange,
    ...runs,
    ...replies.slice(-1).map((body) => `last comment: ${body.slice(0, 1500)}`),
    ...lines.slice(-10).map((line) => `output: ${line}`),
  ].join("\n");
}

/** Everything is printed through here, so that the token never is. */
function say(text: string): void {
  console.log(token === "" ? text : text.replaceAll(token, "***"));
}
