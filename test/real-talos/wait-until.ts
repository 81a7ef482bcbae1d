import { setTimeout as sleep } from "node:timers/promises";

/** Long enough for a reboot, or for the restart of the only API server. */
const limitMs = 600_000;
const pauseMs = 2000;

/**
 * Asks again until the answer is true. An error counts as "not yet".
 *
 * @param goal completes "waited until …"
 * @throws after ten minutes, with the last error
 */
export async function waitUntil(goal: string, isReached: () => Promise<boolean>): Promise<void> {
  const endsAt = Date.now() + limitMs;
  for (;;) {
    const answer = await isReached().catch((error: unknown) => String(error));
    if (answer === true) return;
    if (Date.now() > endsAt) throw new Error(`waited in vain until ${goal}${answer ? `: ${answer}` : ""}`);
    await sleep(pauseMs);
  }
}
