import type { Problem } from "../../shared/errors.ts";
import type { Clock } from "../ports/clock.ts";

/** Looks for a state that only a person can change. */
type FindDeadEnd<Seen> = (seen: Seen) => Promise<Problem | undefined>;

/** A machine that boots can pass through such a state, but doesn't stay in it this long. */
const intervalMs = 30_000;

/**
 * Returns a function for each attempt of a wait. It answers once it has found the same dead end twice in a row.
 *
 * It calls `find` only twice a minute, and not at all during a short wait.
 */
export function watchForDeadEnd<Seen>(find: FindDeadEnd<Seen>, clock: Clock): FindDeadEnd<Seen> {
  let dueAt = clock.now() + intervalMs;
  let previous: Problem | undefined;

  return async (seen) => {
    if (clock.now() < dueAt) return undefined;

    const found = await find(seen);
    const hasLasted = found?.message === previous?.message;
    [previous, dueAt] = [found, clock.now() + intervalMs];
    return hasLasted ? found : undefined;
  };
}
