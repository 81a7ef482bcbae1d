/**
 * Writes the advice about failing checks.
 *
 * Without a reviewer, a command from a hint runs before anyone has read its plan. A pause therefore has to name
 * everything that `--allow failing-checks` would accept.
 */

import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { checkTitle } from "../../health/gates/check-failure.ts";
import type { Reason } from "../state/operation.ts";
import type { ObservedState } from "./rollout.ts";

type CheckResults = Pick<ObservedState, "failedChecks" | "acceptedChecks">;

/**
 * Offers `--allow failing-checks`. The risk and the command share a sentence, because a notification may cut a hint.
 * The flag also accepts the other current failures, so every offer names the risk.
 */
export const offerToAccept =
  "To accept all current failures and skip the check Jobs, which can lose data if a check protects your data, run `<command> --allow failing-checks`.";

/** Replaces the offer if the flag hasn't helped, because it only accepts failures that stay the same. */
export const removeCheckHint =
  "If the failures are clearing, wait and run `continue`. If they keep returning, repeating the command won't help, so remove the check from the settings for this repair, and restore it afterward. Nothing waits for the check in the meantime, so change one node at a time.";

/**
 * Adds all failing checks to the reason for a pause.
 *
 * @param awaited the check that has timed out, which the reason already describes
 */
export function withFailingChecks(reason: Reason, results: CheckResults, awaited?: HealthCheck): Reason {
  const { failedChecks = [], acceptedChecks = [] } = results;
  // A check Job that has no result yet hasn't failed.
  const failed = [...failedChecks, ...acceptedChecks].filter(({ finding }) => finding.code !== "check_not_run");
  const checks = [...new Set(failed.map(({ check }) => check))];
  const titles = checks.map((check) => `the ${checkTitle(check)}`).join(", ");

  if (checks.every((check) => check === awaited)) return reason;
  if (!checks.some((check) => check === awaited))
    return { ...reason, message: `${reason.message}. Also failing: ${titles}` };
  // The list comes first, because a notification may cut the message.
  return { ...reason, message: `Failing checks: ${titles}. ${reason.message}` };
}
