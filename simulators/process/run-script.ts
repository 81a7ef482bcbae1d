/** Runs a Node.js script to its end. A new process spends most of its time compiling, so later scripts can reuse one. */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { Socket } from "node:net";
import type { Readable } from "node:stream";
import {
  clockAheadVariables,
  fairTimeoutsFlags,
  loopbackFlag,
  quickRetriesFlag,
  recordingVariables,
  spawnNode,
} from "./spawn-node.ts";

type Environment = Readonly<Record<string, string>>;

export interface RunningScript {
  /** Send it no signal after the script has ended, because it may then run another one. */
  readonly child: ChildProcess;
  /** `exitCode` is null after a kill. `output` has stdout and stderr. */
  readonly ended: Promise<{ readonly exitCode: number | null; readonly output: string }>;
}

/** A process that runs `serve-scripts.js`. */
interface IdleProcess {
  readonly child: ChildProcess;
  /** How far its date was ahead for the last script that used each GitHub API. */
  readonly aheadMsByApi: Map<string, number>;
}

const idle: IdleProcess[] = [];
const maxIdle = 4;

/** These use more memory to collect garbage less often, and keep the compiled code for the next script. */
const heapFlags = [
  "--min-semi-space-size=32",
  "--initial-old-space-size=256",
  "--single-threaded-gc",
  "--no-memory-reducer",
  "--no-flush-bytecode",
];

/** Ends a script's part of each stream. One character can't be split between two chunks. */
const endMark = "\u0004";

/** Every reused process has these preloads, and each script enables them with its own variables. */
const optionalPreloads = [clockAheadVariables(0), recordingVariables("")].map(({ NODE_OPTIONS = "" }) => NODE_OPTIONS);

/** Runs a script in a process of its own. */
export function runInNewProcess(script: string, environment: Environment): RunningScript {
  const child = spawnNode([script], { environment });
  const ended = Promise.all([once(child, "close"), readOutput(child)]);
  return { child, ended: ended.then(([, output]) => ({ exitCode: child.exitCode, output })) };
}

/** Runs a script in a process that has run others, unless one of its variables needs a new process. */
export function runInReusedProcess(script: string, environment: Environment): RunningScript {
  if (Object.entries(environment).some(needsNewProcess)) return runInNewProcess(script, environment);

  const aheadMs = Number(environment["CLOCK_AHEAD_MS"] ?? 0);
  const apiUrl = environment["GITHUB_API_URL"] ?? "";
  const { child, aheadMsByApi } = takeIdle(apiUrl, aheadMs) ?? { child: startProcess(), aheadMsByApi: new Map() };
  aheadMsByApi.set(apiUrl, aheadMs);

  keepAlive(child, "ref");
  const { PATH, QUICK_RETRIES = "" } = process.env;
  child.send({ script, environment: { PATH, QUICK_RETRIES, ...environment }, endMark });

  const ended = Promise.all([readExitCode(child), readOutput(child, endMark)]).then(([exitCode, output]) => {
    release({ child, aheadMsByApi });
    return { exitCode, output };
  });
  return { child, ended };
}

/** Node.js reads its own variables only at the start, and a proxy replaces `fetch` for good. */
function needsNewProcess([name, value]: readonly [string, string]): boolean {
  return /^NODE_|_proxy$/i.test(name) && value !== "" && !optionalPreloads.includes(value);
}

/** For one API, the date of a process never goes back, because Octokit's limiter for that API would wait until it has caught up. */
function takeIdle(apiUrl: string, aheadMs: number): IdleProcess | undefined {
  const index = idle.findLastIndex(
    ({ child, aheadMsByApi }) => (aheadMsByApi.get(apiUrl) ?? aheadMs) <= aheadMs && child.connected && !child.killed,
  );
  return index < 0 ? undefined : idle.splice(index, 1)[0];
}

function startProcess(): ChildProcess {
  const preloads = [loopbackFlag, ...optionalPreloads, quickRetriesFlag, ...fairTimeoutsFlags];
  const execArgv = [...preloads, ...heapFlags];
  const env = { NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"] };
  return fork(new URL("serve-scripts.js", import.meta.url), { execArgv, env, silent: true });
}

function release(finished: IdleProcess): void {
  keepAlive(finished.child, "unref");
  idle.push(finished);
  if (idle.length > maxIdle) idle.shift()?.child.kill();
}

/** An idle process must not keep this one alive. It ends when this one does. */
function keepAlive(child: ChildProcess, method: "ref" | "unref"): void {
  const pipes = child.stdio.filter((stream) => stream instanceof Socket);
  for (const handle of [child, child.channel, ...pipes]) handle?.[method]();
}

async function readExitCode(child: ChildProcess): Promise<number | null> {
  const ended = new AbortController();
  const events = ["message", "close"].map((name) => once(child, name, { signal: ended.signal }));
  const [exitCode] = await Promise.race(events).finally(() => ended.abort());
  return exitCode;
}

/** Reads stdout and stderr until both have closed, or have sent `mark`. */
async function readOutput({ stdout, stderr }: ChildProcess, mark?: string): Promise<string> {
  let output = "";
  const read = (stream: Readable) =>
    new Promise<void>((resolve) => {
      const end = () => {
        stream.off("data", add).off("close", end);
        resolve();
      };
      const add = (chunk: string) => {
        const isLast = mark !== undefined && chunk.endsWith(mark);
        output += isLast ? chunk.slice(0, -mark.length) : chunk;
        if (isLast) end();
      };
      stream.setEncoding("utf8").on("data", add).on("close", end);
    });

  await Promise.all([stdout, stderr].filter((stream) => stream !== null).map(read));
  return output;
}
