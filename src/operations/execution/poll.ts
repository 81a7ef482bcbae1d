import type { Abortable } from "../../health/probes.ts";
import { isOutage, outageSeconds, UserError, type UserErrorOptions } from "../../shared/errors.ts";
import type { Clock } from "../ports/clock.ts";
import type { Detail } from "./record-progress.ts";

export interface Timing extends Abortable {
  readonly clock: Clock;
}

const shortestMs = 100;
const longestMs = 5000;

/** Returns the delay before the next attempt: a quarter of the time waited so far, between 100 ms and 5 s. */
export function backOffMs(waitedMs: number): number {
  return Math.min(longestMs, Math.max(shortestMs, waitedMs / 4));
}

/** Reports the state that an attempt found. A new state restarts the timeout, so don't include counters or times. */
export type NoteState = (state: string) => void;

/** Returns when the poll times out unless it finds a new state, in Unix milliseconds. */
export type Deadline = () => number;

export interface PollTiming extends Timing {
  /** A fixed pause between attempts, instead of a growing one. */
  readonly intervalMs?: number;
  /** Shows why a call is being retried. */
  readonly detail?: Detail;
}

/**
 * Calls `attempt` at growing intervals until it returns a value. Returns undefined after the timeout.
 *
 * The timeout restarts whenever an attempt reports a new state. A slow start that advances through stages therefore
 * gets more time, while a crash loop between known states doesn't.
 * @param endsAt a deadline that applies regardless of progress, in Unix milliseconds
 */
export async function poll<T>(
  attempt: (noteState: NoteState, deadline: Deadline) => Promise<T | undefined>,
  { clock, signal, intervalMs }: PollTiming,
  seconds: number,
  endsAt = Number.POSITIVE_INFINITY,
) {
  const start = clock.now();
  const states = new Set<string>();
  let advancedAt = start;
  const noteState = (state: string) => {
    if (!states.has(state)) advancedAt = clock.now();
    states.add(state);
  };
  const deadline = () => Math.min(advancedAt + seconds * 1000, endsAt);

  for (;;) {
    const answer = await attempt(noteState, deadline);
    if (answer !== undefined) return answer;

    const now = clock.now();
    const remainingMs = deadline() - now;
    if (remainingMs <= 0) return undefined;
    await clock.sleep(Math.min(remainingMs, intervalMs ?? backOffMs(now - start)), signal);
  }
}

/** Polls until there is no problem. After the timeout, it returns the last problem. */
export async function waitWhile(
  findProblem: (noteState: NoteState) => Promise<string | undefined>,
  timing: Timing,
  seconds: number,
  report?: Detail,
): Promise<string | undefined> {
  let problem: string | undefined;
  const attempt = async (noteState: NoteState, deadline: Deadline) => {
    problem = await findProblem(noteState);
    if (problem === undefined) return true;

    report?.(problem, deadline());
    return undefined;
  };

  await poll(attempt, timing, seconds);
  return problem;
}

/** Polls like `waitWhile`, but restarts the timeout whenever a new problem appears. */
export function waitInStages(
  findProblem: () => Promise<string | undefined>,
  timing: Timing,
  seconds: number,
  report?: Detail,
): Promise<string | undefined> {
  const findStage = async (noteState: NoteState) => {
    const problem = await findProblem();
    if (problem !== undefined) noteState(problem);
    return problem;
  };
  return waitWhile(findStage, timing, seconds, report);
}

/** The interval between checks of something that must stay healthy. */
export const sampleMs = 3000;

/** Returns the first problem that appears within the given time. */
export async function watchFor(
  findProblem: () => Promise<string | undefined>,
  { clock, signal }: Timing,
  seconds: number,
): Promise<string | undefined> {
  const end = clock.now() + seconds * 1000;
  for (;;) {
    const problem = await findProblem();
    const remainingMs = end - clock.now();
    if (problem !== undefined || remainingMs <= 0) return problem;
    await clock.sleep(Math.min(sampleMs, remainingMs), signal);
  }
}

const failuresInRow = 3;

/**
 * Repeats a read up to three times while it shows a failure, so that one lost response doesn't count as a failure.
 *
 * @returns all readings. The last reading shows a failure only if all three did.
 */
export async function readUntilSure<T>(
  read: () => Promise<T>,
  showsFailure: (reading: T) => boolean,
  { clock, signal }: Timing,
): Promise<readonly T[]> {
  const readings = [await read()];
  while (readings.length < failuresInRow && readings.every(showsFailure)) {
    await clock.sleep(sampleMs, signal);
    readings.push(await read());
  }
  return readings;
}

/** How long the Kubernetes API can be unreachable after a control plane node goes down. */
export const apiSeconds = 60;

/** Retries an idempotent call while the Kubernetes API is unreachable. */
export function retryKubernetes<T>(call: () => Promise<T>, timing: PollTiming): Promise<T> {
  return retry(call, timing, apiSeconds, ({ code }) => code === "kubernetes_unreachable");
}

/** Retries an idempotent call while its node is unreachable. */
export function retryNode<T>(call: () => Promise<T>, timing: PollTiming): Promise<T> {
  return retry(call, timing, apiSeconds, ({ code }) => code === "unreachable");
}

/**
 * Retries an idempotent call while an external service is unavailable.
 *
 * The time counts from the first failure, because a download may have run for minutes before the outage began.
 * Each pause has the full length, because the service may be limiting our requests.
 */
export async function retryOutage<T>(
  call: () => Promise<T>,
  { clock, signal, intervalMs = longestMs, detail }: PollTiming,
  isTemporary: (error: unknown) => boolean = isOutage,
): Promise<T> {
  try {
    return await call();
  } catch (error) {
    if (!isTemporary(error)) throw error;
    return retry(call, { clock, signal, intervalMs, detail }, outageSeconds, isTemporary);
  }
}

/** Retries an idempotent call while it throws a UserError. After the timeout, it throws the last one. */
export async function retry<T>(
  call: () => Promise<T>,
  timing: PollTiming,
  seconds: number,
  isTemporary: (error: UserError) => boolean = () => true,
): Promise<T> {
  let last: UserError | undefined;
  const attempt = async (_: NoteState, deadline: Deadline) => {
    try {
      return { value: await call() };
    } catch (error) {
      if (!(error instanceof UserError) || !isTemporary(error)) throw error;
      timing.detail?.(`retrying after an error: ${error.message}`, deadline());
      last = error;
      return undefined;
    }
  };

  const answer = await poll(attempt, timing, seconds);
  if (answer !== undefined) return answer.value;

  if (last !== undefined) timing.detail?.(last.message);
  throw last;
}

/**
 * Runs a call, and aborts it when the time is up.
 *
 * @param what starts the error message: `Pulling the image`.
 * @throws UserError `node_timeout`
 */
export async function withTimeout<T>(
  what: string,
  { clock, signal }: Timing,
  seconds: number,
  run: (signal: AbortSignal) => Promise<T>,
  errorOptions?: Partial<UserErrorOptions>,
): Promise<T> {
  const overdue = new AbortController();
  const finished = new AbortController();
  const timer = clock.sleep(seconds * 1000, finished.signal).then(() => {
    const error = new UserError(`${what} took longer than ${seconds} seconds`, {
      code: "node_timeout",
      ...errorOptions,
    });
    overdue.abort(error);
    throw error;
  });

  const running = run(AbortSignal.any([signal, overdue.signal]));
  try {
    return await Promise.race([running, timer]);
  } finally {
    finished.abort();
  }
}

/** Runs a download or an upload as `withTimeout` does. Its timeout counts as an outage, and not as a faulty change. */
export const withTransferTimeout: typeof withTimeout = (what, timing, seconds, run) =>
  withTimeout(what, timing, seconds, run, {
    isOutage: true,
    hint: "Check the network. If it is only slow, increase `operations.installTimeout` in the settings.",
  });
