/** GitHub can answer from a replica that hasn't seen a write yet, even after it has answered or announced that write. */

import { setTimeout } from "node:timers/promises";
import { failureStatus } from "./github-error.ts";

/** Measured lags are under a second: https://github.com/tektoncd/pipelines-as-code/issues/2920 */
const pausesSeconds = [0.25, 0.75, 1, 2];

/** After this time, we assume that every read shows a write. */
export const maxLagMs = 1000 * pausesSeconds.reduce((sum, pause) => sum + pause);

type Connection = { readonly secondMs?: number };
type CallOptions = { readonly signal: AbortSignal | undefined };

/**
 * Reads until the answer shows something that must be there, in up to five attempts within `maxLagMs`.
 *
 * @returns the last answer, even if it still doesn't show it. The caller must then treat it as missing.
 */
export async function awaitVisible<T>(
  { secondMs = 1000 }: Connection,
  read: () => Promise<T>,
  isVisible: (answer: T) => boolean,
  { signal }: CallOptions,
): Promise<T> {
  for (const seconds of pausesSeconds) {
    const answer = await read();
    if (isVisible(answer)) return answer;
    await setTimeout(seconds * secondMs, undefined, { signal });
  }
  return read();
}

/** Repeats a call while GitHub answers 404, as `awaitVisible` does. A write that got a 404 has changed nothing. */
export async function awaitFound<T>(github: Connection, call: () => Promise<T>, options: CallOptions): Promise<T> {
  const attempt = () => Promise.allSettled([call()]);
  const isFound = ([result]: Awaited<ReturnType<typeof attempt>>) =>
    result.status === "fulfilled" || failureStatus(result.reason) !== 404;

  const [result] = await awaitVisible(github, attempt, isFound, options);
  if (result.status === "rejected") throw result.reason;
  return result.value;
}
