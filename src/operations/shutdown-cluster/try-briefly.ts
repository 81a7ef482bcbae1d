import type { Abortable } from "../../health/probes.ts";
import { callWithin } from "../../shared/call-within.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";

/** The longest that a shutdown waits for one answer. */
const answerMs = 10_000;

/** Makes a call with a short time limit. @throws UserError for any failure */
export async function callBriefly<T>(call: (limit: Abortable) => Promise<T>, { signal }: Abortable): Promise<T> {
  const whenLate = () => new UserError("It didn't answer in time", { code: "timeout" });
  try {
    return await callWithin(call, { ms: answerMs, whenLate, signal });
  } catch (error) {
    signal.throwIfAborted();
    // Even a bug in one call must not leave the other nodes on. Its message may contain a secret.
    throw error instanceof UserError ? error : new UserError("The call failed", { code: "unreachable", cause: error });
  }
}

/** Makes a call that the shutdown can do without. Returns undefined if it fails or takes too long. */
export function tryBriefly<T>(call: (limit: Abortable) => Promise<T>, abortable: Abortable): Promise<T | undefined> {
  return callBriefly(call, abortable).catch(ignoreUserError);
}
