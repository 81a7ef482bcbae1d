import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";

export interface SpawnOptions {
  readonly environment?: NodeJS.ProcessEnv;
  readonly directory?: string;
}

/** The Node.js flag that keeps a process from connecting to anything outside loopback. */
export const loopbackFlag = `--import=${new URL("loopback-only.js", import.meta.url)}`;

/** The Node.js flag that shortens the pauses between retries while `QUICK_RETRIES` is set. */
export const quickRetriesFlag = `--import=${new URL("quick-retries.js", import.meta.url)}`;

/** The Node.js flags that keep a stall from causing timeouts. Only the tests set `FAIR_TIMEOUTS`. */
export const fairTimeoutsFlags = process.env["FAIR_TIMEOUTS"]
  ? [`--import=${new URL("fair-timeouts.js", import.meta.url)}`]
  : [];

/** Returns the variables that make the operations of a Node.js program run `factor` times as fast. */
export function timeLapseVariables(factor: number): Readonly<Record<string, string>> {
  return { NODE_OPTIONS: `--import=${new URL("time-lapse.js", import.meta.url)}`, TIME_LAPSE: String(factor) };
}

/** Returns the variables that put the date of a Node.js program ahead. */
export function clockAheadVariables(aheadMs: number): Readonly<Record<string, string>> {
  return { NODE_OPTIONS: `--import=${new URL("clock-ahead.js", import.meta.url)}`, CLOCK_AHEAD_MS: String(aheadMs) };
}

/** Returns the variables that make a Node.js program append its HTTP requests to a file. */
export function recordingVariables(file: string): Readonly<Record<string, string>> {
  return { NODE_OPTIONS: `--import=${new URL("record-requests.js", import.meta.url)}`, RECORDED_REQUESTS: file };
}

/**
 * Returns the variables that redirect a program's connections from each `host:port` to a listener on loopback.
 * Listening on the original address isn't portable: without root, macOS only provides 127.0.0.1.
 */
export function forwardingVariables(
  listeners: Readonly<Record<string, { readonly host: string; readonly port: number }>>,
): Readonly<Record<string, string>> {
  return { FORWARDED_PORTS: JSON.stringify(listeners) };
}

/**
 * Starts a script that inherits no credentials or settings from this machine's environment.
 * The tests add flags with `SPAWNED_NODE_FLAGS`, because `NODE_OPTIONS` refuses most of V8's.
 */
export function spawnNode(
  args: readonly string[],
  { environment, directory }: SpawnOptions = {},
): ChildProcessWithoutNullStreams {
  const { PATH, NODE_COMPILE_CACHE, QUICK_RETRIES, SPAWNED_NODE_FLAGS } = process.env;
  const flags = SPAWNED_NODE_FLAGS?.split(" ") ?? [];
  return spawn(process.execPath, [loopbackFlag, quickRetriesFlag, ...fairTimeoutsFlags, ...flags, ...args], {
    cwd: directory,
    env: { PATH, NODE_COMPILE_CACHE, QUICK_RETRIES, ...environment },
  });
}
