/**
 * Limits the CPU time and memory of a diff with a watchdog thread, because a pull request controls the diff's input.
 *
 * Never change a node inside `run`: exceeding the limit or canceling ends the process immediately.
 */
import { closeSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { Worker } from "node:worker_threads";
import { UserError } from "../../shared/errors.ts";

export interface DiffLimit {
  /** Runs the work, and exits with code 1 if it uses too much CPU time or memory. Idle time doesn't count. */
  run<Result>(work: () => Promise<Result>): Promise<Result>;
  /** Raises the limit by `count` nodes. Only count nodes that an untrusted pull request can't have added. */
  allowNodes(count: number): void;
}

interface LimitOptions {
  readonly signal: AbortSignal;
  /**
   * Reports `diff_too_large`.
   * Must be synchronous, because it interrupts the work and the process exits right after.
   */
  readonly report: (error: UserError) => void;
}

const basicLimit = { seconds: 20, mebibytes: 512 };
const limitPerNode = { seconds: 0.25, mebibytes: 1 };
const cancelSignals = ["SIGINT", "SIGTERM"] as const;

/** Creates the limit for this process's diffs, which must not run concurrently. */
export function createDiffLimit({ signal, report }: LimitOptions): DiffLimit {
  const nodeCount = sharedNumber();
  return {
    allowNodes: (count) => void Atomics.add(nodeCount, 0, count),
    async run(work) {
      // Let pending signals be handled first. They would be lost when their listeners are removed.
      await setImmediate();
      signal.throwIfAborted();

      const restoreListeners = removeCancelListeners();
      const stopWatchdog = startWatchdog(nodeCount, report);
      // Garbage counts against the limit, and V8 would let the heap grow to four times its live size before collecting.
      setFlagsFromString("--heap-growing-percent=50");
      try {
        return await work();
      } finally {
        setFlagsFromString("--heap-growing-percent=0");
        stopWatchdog();
        restoreListeners();
      }
    },
  };
}

function sharedNumber(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(4));
}

/**
 * Removes the SIGINT and SIGTERM listeners, so that these signals end the process. Returns a function to restore them.
 * A busy main thread would never call a listener, and worker threads can't listen for signals.
 */
function removeCancelListeners(): () => void {
  const removed = cancelSignals.map((name) => ({ name, listeners: process.listeners(name) }));
  for (const { name } of removed) process.removeAllListeners(name);

  return () => {
    for (const { name, listeners } of removed) for (const listener of listeners) process.on(name, listener);
  };
}

const exitFunctionName = "talosChatopsExitDiff";

/**
 * The watchdog thread's code. It uses the inspector, without opening a port, to run `exit` on the main thread even in
 * the middle of a loop or regular expression. The inspector can't interrupt native code, so the watchdog kills the
 * process after two more seconds of CPU time.
 *
 * `nodes` and `isOver` are numbers shared with the main thread. `goesOn` sleeps for 100 ms, and returns false once the
 * work has ended. The compiler doesn't check this script, so keep its names in sync with `workerData` below.
 */
const watchdogScript = `
const { isOver, nodes, start, basicLimit, limitPerNode } = require("node:worker_threads").workerData;
const limitOf = (unit) => Math.round(basicLimit[unit] + Atomics.load(nodes, 0) * limitPerNode[unit]);
const usedSeconds = () => (({ user, system }) => (user + system) / 1e6 - start.seconds)(process.cpuUsage());
const usedMebibytes = () => process.memoryUsage.rss() / 2 ** 20 - start.mebibytes;
const goesOn = () => Atomics.wait(isOver, 0, 0, 100) === "timed-out";

let exceeded;
while (!exceeded && goesOn()) {
  if (usedSeconds() > limitOf("seconds")) exceeded = limitOf("seconds") + " seconds";
  if (usedMebibytes() > limitOf("mebibytes")) exceeded = limitOf("mebibytes") + " MiB of memory";
}

if (exceeded) {
  const session = new (require("node:inspector").Session)();
  session.connectToMainThread();
  session.post("Runtime.evaluate", { expression: "globalThis.${exitFunctionName}?.('" + exceeded + "')" });

  const lastSecond = usedSeconds() + 2;
  while (goesOn()) {
    if (usedSeconds() < lastSecond) continue;
    require("node:fs").writeSync(2, "error: the diff needs more than " + exceeded + " (diff_too_large)\\n");
    process.kill(process.pid, "SIGKILL");
  }
  session.disconnect();
}`;

function startWatchdog(nodes: Int32Array, report: LimitOptions["report"]): () => void {
  Reflect.set(globalThis, exitFunctionName, (exceeded: string) => exit(exceeded, report));

  const isOver = sharedNumber();
  const { user, system } = process.cpuUsage();
  const start = { seconds: (user + system) / 1e6, mebibytes: process.memoryUsage.rss() / 2 ** 20 };
  const workerData = { isOver, nodes, start, basicLimit, limitPerNode };
  new Worker(watchdogScript, { eval: true, workerData, env: {}, execArgv: [] }).unref();

  return () => {
    Reflect.deleteProperty(globalThis, exitFunctionName);
    Atomics.store(isOver, 0, 1);
    Atomics.notify(isOver, 0);
  };
}

function exit(exceeded: string, report: LimitOptions["report"]): void {
  const hint = "Look for a very large or unusual file in the changes, split the pull request, or select fewer nodes.";
  try {
    report(new UserError(`Cannot finish the diff: it needs more than ${exceeded}`, { code: "diff_too_large", hint }));
  } finally {
    // Close stderr, or Node.js would print that it is waiting for the debugger.
    closeSync(2);
    process.exit(1);
  }
}
