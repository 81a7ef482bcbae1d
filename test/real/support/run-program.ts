import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { programVariables } from "./programs.ts";

export interface ProgramOptions {
  readonly directory?: string;
  readonly stdin?: string | Uint8Array;
  /** A program gets these and the PATH, but none of this machine's credentials or settings. */
  readonly environment?: Readonly<Record<string, string>>;
}

export interface ProgramRun {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Runs a program and waits for it to exit.
 *
 * @throws if it isn't installed
 */
export async function runProgram(name: string, args: readonly string[], options: ProgramOptions = {}) {
  const child = startProcess(name, args, options);
  const text = { stdout: "", stderr: "" };
  for (const stream of ["stdout", "stderr"] as const) {
    child[stream].on("data", (chunk: string) => {
      text[stream] += chunk;
    });
  }

  await once(child, "close");
  return { code: child.exitCode, ...text } satisfies ProgramRun;
}

/** Runs a program that must succeed, and returns what it printed. */
export async function outputOf(name: string, args: readonly string[], options: ProgramOptions = {}): Promise<string> {
  const { code, stdout, stderr } = await runProgram(name, args, options);
  if (code !== 0) throw new Error(`${name} ${args.join(" ")} exited with ${code}:\n${stdout}${stderr}`);
  return stdout;
}

function startProcess(name: string, args: readonly string[], options: ProgramOptions): ChildProcessWithoutNullStreams {
  const env = { ...programVariables, HOME: "/nonexistent", ...options.environment };
  const child = spawn(name, args, { cwd: options.directory, env });
  child.stdout.setEncoding("utf8");
  child.stderr.setEncoding("utf8");
  // It may exit before it has read all input.
  child.stdin.on("error", () => undefined).end(options.stdin);
  return child;
}
