import { setFlagsFromString } from "node:v8";

/**
 * Runs `work` with V8 tuned for a process that usually ends within a second, to save CPU time.
 *
 * By default, V8 spends a fifth of such a run on optimizing functions that will hardly run again, and on collecting a
 * young generation that only grows in small steps. Functions that are hot in a long run are still optimized.
 */
export function withLateOptimization<Value>(work: () => Promise<Value>): Promise<Value> {
  setFlags({ maglevAfterCalls: 10_000, turbofanAfterCalls: 30_000, growthFactor: 16 });
  return work().finally(() => setFlags(defaults));
}

const defaults = { maglevAfterCalls: 400, turbofanAfterCalls: 3000, growthFactor: 2 };

function setFlags({ maglevAfterCalls, turbofanAfterCalls, growthFactor }: typeof defaults): void {
  setFlagsFromString(`--invocation-count-for-maglev=${maglevAfterCalls}`);
  setFlagsFromString(`--invocation-count-for-turbofan=${turbofanAfterCalls}`);
  setFlagsFromString(`--semi-space-growth-factor=${growthFactor}`);
}
