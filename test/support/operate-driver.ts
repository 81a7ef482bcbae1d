/** Executes an operation and kills its own process after a step, without any cleanup. */
import { flushCompileCache } from "node:module";
import { operate } from "../../src/operations/operate.ts";
import type { StepName } from "../../src/operations/state/operation.ts";
import { type OperatorOptions, openOperator } from "./open-operator.ts";

export interface DriverOptions {
  readonly place: OperatorOptions;
  readonly line: string;
  readonly identity: string;
  /** The last step that a node finishes. */
  readonly killAfter: StepName;
}

const order = JSON.parse(process.argv[2] ?? "{}") as DriverOptions; // the calling test wrote it
const never = new AbortController().signal;

const operator = await openOperator(order.place, order.identity, {
  onOperation: ({ nodes }) => {
    const steps = nodes.flatMap((node) => node.steps);
    if (!steps.some(({ name, state }) => name === order.killAfter && state === "done")) return;
    flushCompileCache();
    process.kill(process.pid, "SIGKILL");
  },
});
await operate(operator.request(order.line), operator.ports, undefined, {
  signal: never,
  stop: never,
});
operator.close();
