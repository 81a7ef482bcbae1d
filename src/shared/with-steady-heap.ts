import { setFlagsFromString } from "node:v8";

/**
 * Runs `work` while preventing V8's young generation from growing, to save memory.
 *
 * V8 doubles the young generation whenever the objects that survived collections add up to its size. Parsed configs and
 * chunks waiting for gzip survive, so a diff of 100 nodes or a 2 GiB snapshot would take at least 50 MiB more.
 * The flag is set at runtime, because neither an action nor our CLI can pass flags to Node.js.
 */
export function withSteadyHeap<Value>(work: () => Promise<Value>): Promise<Value> {
  setFlagsFromString("--semi-space-growth-factor=1");
  return work().finally(() => setFlagsFromString("--semi-space-growth-factor=2"));
}
