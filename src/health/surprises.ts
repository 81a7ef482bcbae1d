/**
 * A *surprise* is a warning that a command must not pass unread. Without a reviewer, a plan with a surprise only runs
 * if the command has that plan's ID. See decision 20 in docs/internals/decisions.md.
 */

import { sha256 } from "../diff/digest-plan.ts";
import type { GateCode, GateFinding } from "./gate.ts";
import { gateTable } from "./gate-codes/gate-table.ts";

/** Checks whether a finding is a surprise. A finding with a consent isn't one, because `--allow` decides on it. */
export function isSurprise({ code, severity, consent }: GateFinding): boolean {
  return severity !== "info" && consent === undefined && gateTable.get(code)?.isSurprise === true;
}

/**
 * These surprises follow from the plan's changes, which its ID already covers, and from where the command is posted.
 * They have no IDs, because an offered command has to work before and after a merge.
 */
const aboutChanges: readonly GateCode[] = ["changed_by_hand", "unexpected_change"];

/** Lists an ID for each risk among the surprises, such as one pod that a drain deletes. */
export function listSurpriseIds(findings: readonly GateFinding[]): readonly string[] {
  const ids = findings
    .filter((finding) => isSurprise(finding) && !aboutChanges.includes(finding.code))
    .flatMap(({ code, message, evidence }) =>
      (evidence.length === 0 ? [""] : evidence).map((line) => sha256(`${code} ${message} ${line}`).slice(0, 12)),
    );
  return [...new Set(ids)].sort();
}

/** Finds the first surprise with a risk that isn't among the `accepted` IDs. */
export function findNewRisk(findings: readonly GateFinding[], accepted: readonly string[]): GateFinding | undefined {
  const known = new Set(accepted);
  return findings.find((finding) => listSurpriseIds([finding]).some((id) => !known.has(id)));
}

/** Checks whether a plan needs a confirmation. `accepted` has the surprises of the operation that it resumes. */
export function hasNewSurprise(findings: readonly GateFinding[], accepted: readonly string[] = []): boolean {
  return findings.some(({ code }) => aboutChanges.includes(code)) || findNewRisk(findings, accepted) !== undefined;
}
