import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { setTimeout } from "node:timers/promises";
import { atEnd } from "../../support/at-end.ts";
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

export interface Server {
  readonly pid: number | undefined;
  /** The end of what it has printed. */
  log(): string;
  /** Kills the process and waits until it is gone. */
  stop(): Promise<void>;
}

const keptLogLength = 20_000;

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

/**
 * Starts a server and waits until `isReady` says so. It is stopped when the test ends, or the file for `beforeAll`.
 *
 * @param options.isReady may throw, which means "not yet"
 * @throws with the server's log if it exits first
 */
export async function startServer(
  name: string,
  args: readonly string[],
  options: ProgramOptions & { isReady(): Promise<boolean> },
): Promise<Server> {
  const child = startProcess(name, args, options);
  let log = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk: string) => {
      log = (log + chunk).slice(-keptLogLength);
    });
  }
  await once(child, "spawn");

  const exited = once(child, "exit");
  const stop = async () => {
    child.kill("SIGKILL");
    await exited;
  };
  atEnd(stop);

  while (!(await options.isReady().catch(() => false))) {
    const hasExited = child.exitCode !== null || child.signalCode !== null;
    if (hasExited) throw new Error(`${name} exited before it was ready:\n${log}`);
    await setTimeout(200);
  }
  return { pid: child.pid, log: () => log, stop };
}

/** A port on loopback on which nothing listens now. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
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
