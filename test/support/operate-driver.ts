/** Executes an operation and kills its own process after a number of steps, without any cleanup. */
import { flushCompileCache } from "node:module";
import { operate } from "../../src/operations/operate.ts";
import { type OperatorOptions, openOperator } from "./open-operator.ts";

export interface DriverOptions {
  readonly place: OperatorOptions;
  readonly line: string;
  readonly identity: string;
  /** How many steps finish before the kill. Default: no kill. */
  readonly killAfter?: number;
}

const order = JSON.parse(process.argv[2] ?? "{}") as DriverOptions; // the calling test wrote it
const never = new AbortController().signal;

const operator = await openOperator(order.place, order.identity, {
  onOperation: ({ steps, nodes }) => {
    const ended = [...steps, ...nodes.flatMap((node) => node.steps)].filter(({ state }) => state !== "running");
    if (ended.length !== order.killAfter) return;
    flushCompileCache();
    process.kill(process.pid, "SIGKILL");
  },
});
await operate(operator.request(order.line), operator.ports, undefined, {
  signal: never,
  stop: never,
});
operator.close();
