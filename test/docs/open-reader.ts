/** What the pages assume that a reader has: a repository next to a clone, a terminal, and a cluster that is a little behind Git. */
import { execFile } from "node:child_process";
import { appendFile, symlink, writeFile } from "node:fs/promises";
import { delimiter, dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { onTestFinished, vi } from "vitest";
import { type ExampleOptions, startExampleCluster } from "../../playground/example-cluster.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { readCommandLine } from "../../src/cli/program.ts";
import { createOutput } from "../../src/cli/terminal/output.ts";
import { showError } from "../../src/cli/terminal/show-error.ts";
import { cliBundle } from "../support/bundles.ts";
import { calm } from "../support/github.ts";
import { scriptedTerminal } from "../support/scripted-terminal.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { readerFiles, settingsPath } from "./reader-files.ts";

export type Reader = Awaited<ReturnType<typeof openReader>>;

export async function openReader() {
  const factory = await startHttpService(({ path }) =>
    path.endsWith(".sha256") ? { status: 402 } : { status: 200, body: { id: "0".repeat(64) } },
  );
  onTestFinished(factory.close);
  const files = readerFiles(factory.url);
  const home = await temporaryFolder({
    ...Object.fromEntries(Object.entries(files).map(([path, text]) => [`home-ops/${path}`, text])),
    "talos-chatops/package.json": "{}",
  });
  const clone = join(home, "talos-chatops");
  await symlink(resolve(cliBundle, "../.."), join(clone, "dist"));
  await symlink(resolve("examples"), join(clone, "examples"));
  const environment: Record<string, string> = { HOME: home, TMPDIR: home, TALOSCONFIG: join(home, "talosconfig") };
  const terminal = { directory: join(home, "home-ops"), environment, bashrc: "" };
  return {
    files,
    clone,
    terminal,
    path: (name: string) => join(terminal.directory, name),
    startCluster: (options: Pick<ExampleOptions, "drift" | "empty"> = {}) => startCluster(terminal.directory, options),
    /** A process for each command would take minutes, so bash gets only the lines that need it. */
    run: (line: string) => (/^talos-chatops [^|<>$~&;]*$/.test(line) ? runInProcess : runInBash)(line, terminal),
  };
}

async function startCluster(root: string, options: Pick<ExampleOptions, "drift" | "empty">) {
  const { simulated } = await startExampleCluster({ root, secrets: root, speed: 5000, ...calm, ...options });
  onTestFinished(() => simulated.stop());
  simulated.etcd.dbSize = 262_144n;
  // At this speed, the index would grow between two answers, which looks like a lagging member.
  vi.spyOn(Object.getPrototypeOf(simulated.etcd), "index", "get").mockReturnValue(1000n);
  await writeFile(join(root, "../talosconfig"), simulated.talosconfig);
  await appendFile(
    join(root, settingsPath),
    `    maintenanceAddresses: ${JSON.stringify(simulated.maintenanceAddresses)}\n`,
  );
  return simulated;
}

interface Terminal {
  readonly directory: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly bashrc: string;
}

interface Result {
  readonly code: number;
  readonly text: string;
}

async function runInBash(line: string, { directory, environment, bashrc }: Terminal): Promise<Result> {
  const script = ["shopt -s expand_aliases", `talos-chatops() { node '${cliBundle}' "$@"; }`, bashrc, line].join("\n");
  const env = { ...environment, PATH: [dirname(process.execPath), process.env["PATH"]].join(delimiter) };
  const { stdout } = await promisify(execFile)("bash", ["--norc", "-eo", "pipefail", "-c", script], {
    cwd: directory,
    env,
  });
  return { code: 0, text: stdout };
}

/** The reader types what a prompt asks for, and accepts every default. */
async function runInProcess(line: string, { directory, environment }: Terminal): Promise<Result> {
  const invocation = readCommandLine(splitWords(line).slice(1), 100);
  if (invocation.kind !== "run") return { code: invocation.kind === "help" ? 0 : 1, text: invocation.text };
  const { stdin, stdout, text } = scriptedTerminal({ isTTY: true, answer: answerTo });
  const json = invocation.options.flag("json");
  const output = createOutput({ stdout, stderr: stdout, environment, color: false, json, verbose: false });
  const { run } = await invocation.command.load();
  try {
    const code = await run({
      ...invocation,
      output,
      environment,
      directory,
      stdin,
      ...calm,
      deferInterrupt: () => calm.signal,
    });
    return { code, text: text() };
  } catch (error) {
    showError(error, output);
    return { code: 1, text: text() };
  }
}

export function splitWords(line: string): readonly string[] {
  return [...line.matchAll(/(["'])(.*?)\1|\S+/g)].map(([word, , quoted]) => quoted ?? word);
}

/** Types the word that a confirmation asks for, and accepts the default of any other question. */
function answerTo(output: string): string {
  const question = output.split("\n").at(-1) ?? "";
  return question.endsWith("]: ") ? "" : (/\b(yes|main|talos-[\w,-]+)/.exec(question)?.[0] ?? "");
}
