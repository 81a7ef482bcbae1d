/** The CLI in this process, for fast tests of what it prints. `run-cli.ts` starts the built program. */
import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Writable } from "node:stream";
import { describeCall } from "../../src/cli/describe-call.ts";
import { readCommandLine } from "../../src/cli/program.ts";
import { createOutput } from "../../src/cli/terminal/output.ts";
import { showError } from "../../src/cli/terminal/show-error.ts";
import type { CliOptions, CliRun } from "./run-cli.ts";

/**
 * Runs a command line as `src/cli/main.ts` does, without a terminal, a proxy or input.
 *
 * @throws UserError if the command line can't be parsed
 */
export async function callCli(args: readonly string[], options: Omit<CliOptions, "stdin"> = {}): Promise<CliRun> {
  const invocation = readCommandLine(args, 100);
  if (invocation.kind === "help") return { code: 0, stdout: invocation.text, stderr: "" };
  if (invocation.kind === "usage") return { code: 1, stdout: "", stderr: invocation.text };

  const [stdout, stderr] = [recordText(), recordText()];
  // Only a command that takes a snapshot creates this folder.
  const XDG_DATA_HOME = join(tmpdir(), `talos-chatops-data-${randomUUID()}`);
  const environment = { PATH: process.env["PATH"], HOME: "/nonexistent", XDG_DATA_HOME, ...options.environment };
  const flags = { color: false, json: invocation.options.flag("json"), verbose: invocation.options.flag("verbose") };
  const output = createOutput({ stdout, stderr, environment, ...flags, ...describeCall(invocation) });

  // Commands only ask whether it is a terminal.
  const stdin = new PassThrough().end() as unknown as NodeJS.ReadStream;
  const { signal } = new AbortController();
  const { directory = process.cwd() } = options;
  const call = { ...invocation, output, environment, directory, stdin, signal, deferInterrupt: () => signal };

  const { run } = await invocation.command.load();
  try {
    return { code: await run(call), stdout: stdout.text(), stderr: stderr.text() };
  } catch (error) {
    showError(error, output);
    return { code: 1, stdout: stdout.text(), stderr: stderr.text() };
  } finally {
    await rm(XDG_DATA_HOME, { recursive: true, force: true });
  }
}

function recordText() {
  const chunks: Buffer[] = [];
  const write = (chunk: Buffer, _: string, done: () => void) => {
    chunks.push(chunk);
    done();
  };
  return Object.assign(new Writable({ write }), { text: () => Buffer.concat(chunks).toString() });
}
