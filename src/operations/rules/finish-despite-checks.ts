/** After the last change, a check that evaluates to false has nothing left to block, so it is only reported. */

import type { GateFinding } from "../../health/gate.ts";
import { plural } from "../../shared/plain-text.ts";
import { findWorseChecks, toWait } from "./failing-checks.ts";
import { obstacleOf, obstacles } from "./obstacles.ts";
import type { Decision, FailedCheck } from "./rollout.ts";
import type { RolloutScope } from "./rollout-scope.ts";
import { findOverdue } from "./wait-or-pause.ts";

/** How long to wait before warning. Storage often needs a few minutes to recover after a reboot. */
const graceSeconds = 300;

const revertAdvice = "Investigate the failure. If a commit is the cause, revert it and run `sync`.";

/**
 * Waits briefly for the failing checks, and then finishes with a warning.
 * Returns undefined if a check can still pause or revert the rollout.
 */
export function finishDespiteChecks(scope: RolloutScope, now: number): Decision | undefined {
  const failed = findWorseChecks(scope);
  if (!scope.plan.endsDespiteChecks || failed.length === 0 || !failed.every(isOnlyFalse)) return undefined;

  // A status whose refresh isn't overdue yet may take longer, if its operator has a long interval.
  const needsFullTimeout = (one: FailedCheck) => one.staleness?.isOverdue === false || one.recoversSlowly;
  const limitOf = (one: FailedCheck) => (needsFullTimeout(one) ? one.seconds : Math.min(one.seconds, graceSeconds));
  const waits = failed.map((check) => toWait({ ...check, seconds: limitOf(check) }, scope));
  const isOver = waits.every((wait) => findOverdue([wait], scope, now) !== undefined);
  return isOver ? { kind: "finish", warning: toWarning(failed) } : { kind: "wait", waits };
}

function isOnlyFalse({ check, finding, staleness }: FailedCheck): boolean {
  // The meaning of `check_false` is `not-yet`. It is looked up so that this rule follows a change to the table.
  const isHarm = check.onFailure === "revert" || obstacles.check_false.meaning === "harm";
  return (obstacleOf(finding) === "check_false" || staleness !== undefined) && !isHarm;
}

function toWarning(failed: readonly FailedCheck[]): GateFinding {
  const messages = failed.map(({ finding }) => finding.message);
  return {
    code: "check_still_false",
    severity: "warning",
    message: `${plural(failed.length, "check")} failed after the last node was updated. ${messages.join(". ")}`,
    // The first line is the expression.
    evidence: failed.flatMap(({ finding }) => finding.evidence.slice(1)),
    hint: failed.every(({ recoversSlowly }) => recoversSlowly) ? failed[0]?.finding.hint : revertAdvice,
  };
}
