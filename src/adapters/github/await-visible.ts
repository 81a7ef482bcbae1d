/**
 * Waits out GitHub's replication lag.
 * A read can miss a write that GitHub has already confirmed or sent an event for.
 */

import { setTimeout } from "node:timers/promises";
import { fieldsOf } from "../../shared/untrusted-json.ts";
import { failureStatus } from "./github-error.ts";

/**
 * The delays between reads. Measured lags are under a second: https://github.com/tektoncd/pipelines-as-code/issues/2920
 */
const pausesSeconds = [0.25, 0.75, 1, 2];

/** After this time, we assume that every read shows a write. */
export const maxLagMs = 1000 * pausesSeconds.reduce((sum, pause) => sum + pause);

/** `secondMs` is the length of a second, which tests shorten. */
type Connection = { readonly secondMs?: number };
type CallOptions = { readonly signal: AbortSignal | undefined };

/**
 * Repeats `read` until its result passes `isVisible`, for up to five attempts within `maxLagMs`.
 *
 * @returns the last result, even if it doesn't pass. The caller must then treat the data as missing.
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

/**
 * Retries a call while GitHub returns 404, like `awaitVisible`. This is safe for writes, because a 404 changes nothing.
 */
export async function awaitFound<T>(github: Connection, call: () => Promise<T>, options: CallOptions): Promise<T> {
  const attempt = () => Promise.allSettled([call()]);
  const isFound = ([result]: Awaited<ReturnType<typeof attempt>>) =>
    result.status === "fulfilled" || !isNotFound(result.reason);

  const [result] = await awaitVisible(github, attempt, isFound, options);
  if (result.status === "rejected") throw result.reason;
  return result.value;
}

/** Recognizes a 404, which the GraphQL API reports as status 200 with an error of the type `NOT_FOUND`. */
function isNotFound(error: unknown): boolean {
  const { errors } = fieldsOf(error);
  const lacksNode = Array.isArray(errors) && errors.some((one) => fieldsOf(one)["type"] === "NOT_FOUND");
  return lacksNode || failureStatus(error) === 404;
}
