import type { Problem } from "../../shared/errors.ts";
import type { Clock } from "../ports/clock.ts";

/** Looks for a dead end: a problem that won't go away without manual intervention. */
type FindDeadEnd<Seen> = (seen: Seen) => Promise<Problem | undefined>;

/** The time between checks. A booting machine can briefly look like a dead end, but not for this long. */
const intervalMs = 30_000;

/**
 * Wraps `find` for use in a polling loop, so that a dead end is only reported after two consecutive checks found it.
 *
 * `find` is called at most every 30 seconds, and never during the first 30 seconds.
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
