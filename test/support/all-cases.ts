/**
 * Journeys that repeat other tests run only with `ALL_CASES=1`, which the nightly workflow and a release set.
 *
 * Every other run must still have each row and each column of a table, and each attack.
 */

/** Use it with `it.runIf` for a test whose parts other tests cover. */
export const runsAllCases = process.env["ALL_CASES"] === "1";

/** Returns the rows of a table that only a run of all cases adds. */
export function furtherCases<Case>(...cases: readonly Case[]): readonly Case[] {
  return runsAllCases ? cases : [];
}

/** Returns the seeds from 1 to `last` in a run of all cases, and otherwise the first third of them. */
export function seedsUpTo(last: number): readonly number[] {
  return Array.from({ length: runsAllCases ? last : Math.ceil(last / 3) }, (_, index) => index + 1);
}
