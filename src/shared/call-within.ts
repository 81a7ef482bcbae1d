import { untilAborted } from "./until-aborted.ts";

/**
 * Makes a call with a time limit, which also holds if the call ignores its signal.
 *
 * @throws the result of `whenLate` once the time is up
 */
export async function callWithin<Value>(
  call: (limit: { readonly signal: AbortSignal }) => Promise<Value>,
  { ms, whenLate, signal }: { readonly ms: number; readonly whenLate: () => Error; readonly signal: AbortSignal },
): Promise<Value> {
  const limit = AbortSignal.any([signal, AbortSignal.timeout(ms)]);
  try {
    return await untilAborted(() => call({ signal: limit }), limit);
  } catch (error) {
    throw limit.aborted && !signal.aborted ? whenLate() : error;
  }
}
