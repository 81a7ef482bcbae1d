import type { Abortable } from "../../health/probes.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { type Timing, withTimeout } from "../execution/poll.ts";

/** The longest that a shutdown waits for one answer. */
export const answerSeconds = 10;

/** Makes a call that the shutdown can do without. Returns undefined if it fails or takes too long. */
export function tryBriefly<T>(call: (limit: Abortable) => Promise<T>, timing: Timing): Promise<T | undefined> {
  return withTimeout("The call", timing, answerSeconds, (signal) => call({ signal })).catch(ignoreUserError);
}
