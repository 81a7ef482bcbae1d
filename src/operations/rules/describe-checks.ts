/**
 * Writes the advice about failing checks.
 *
 * Without a reviewer, a command from a hint runs before anyone has read its plan. A pause therefore has to name
 * everything that `--allow failing-checks` would accept.
 */

import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { checkTitle } from "../../health/gates/check-failure.ts";
import { findCheckedStorage, nameCheckedStorage } from "../../health/operators/table.ts";
import type { Reason } from "../state/operation.ts";
import type { FailedCheck, ObservedState } from "./rollout.ts";

type CheckResults = Pick<ObservedState, "failedChecks" | "acceptedChecks">;

/**
 * Offers `--allow failing-checks`. The risk and the command share a sentence, because a notification may cut a hint.
 * The flag also accepts the other current failures, so every offer names the risk.
 */
export function offerToAccept(check?: HealthCheck, results: CheckResults = { failedChecks: [] }): string {
  if (check && findCheckedStorage(check))
    return "To proceed anyway, at the risk of losing data, run `<command> --allow failing-checks`.";

  const storage = nameStorage(results.failedChecks ?? []);
  if (storage !== "")
    return `To accept the other failures, wait until \`health\` shows that ${storage} has recovered, and only then run \`<command> --allow failing-checks\`. If it doesn't recover, \`health\` shows the cause.`;

  return "To accept all current failures and skip the check Jobs, which can lose data if any of them protects storage, run `<command> --allow failing-checks`.";
}

/** Replaces the offer if the flag hasn't helped, because it only accepts failures that stay the same. */
export const removeCheckHint =
  "If the failures are clearing, wait and run `continue`. If they keep returning, repeating the command won't help, so remove the check from the settings for this repair, and restore it afterward. Nothing waits for the check in the meantime, so change one node at a time, and check your storage before each node.";

/**
 * Adds all failing checks to the reason for a pause, and starts its hint with the risk if storage is among them.
 *
 * @param awaited the check that has timed out, which the reason already describes
 */
export function withFailingChecks(reason: Reason, results: CheckResults, awaited?: HealthCheck): Reason {
  const failed = listFailing(results);
  const checks = [...new Set(failed.map(({ check }) => check))];
  const titles = checks.map((check) => `the ${checkTitle(check)}`).join(", ");
  const hint = [warnOfStorage(failed), reason.hint].filter(Boolean).join(" ");

  if (checks.every((check) => check === awaited)) return { ...reason, hint };
  if (awaited === undefined) return { ...reason, message: `${reason.message}. Also failing: ${titles}`, hint };
  // The list comes first, because a notification may cut the message.
  return { ...reason, message: `Failing checks: ${titles}. ${reason.message}`, hint };
}

/** Lists the failures, with storage first. A check Job that has no result yet hasn't failed. */
function listFailing({ failedChecks = [], acceptedChecks = [] }: CheckResults): readonly FailedCheck[] {
  const failed = [...failedChecks, ...acceptedChecks].filter(({ finding }) => finding.code !== "check_not_run");
  return [...failed.filter(isStorage), ...failed.filter((one) => !isStorage(one))];
}

const isStorage = ({ check }: FailedCheck) => findCheckedStorage(check) !== undefined;

function warnOfStorage(failed: readonly FailedCheck[]): string | undefined {
  const storage = nameStorage(failed);
  if (storage === "") return undefined;

  const isOnlyUnreadable = failed
    .filter(isStorage)
    .every(({ causes }) => causes?.every(({ kind }) => kind === "error"));
  return `${storage} ${isOnlyUnreadable ? "may not have" : "hasn't"} recovered, and accepting its failure can lose data.`;
}

const nameStorage = (failed: readonly FailedCheck[]) => nameCheckedStorage(failed.map(({ check }) => check));
