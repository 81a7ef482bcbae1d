/**
 * A gate is a condition that must hold before a node changes: a function from an observation to findings.
 *
 * To add a gate, give its code a row in `gate-codes/`, and write the function in `gates/`. Call it from `gateNode`
 * (before each node), `gateOperation` (once) or `gateCluster` (`health`). Gates that need the diff are in `operations/`.
 */

import type { ConsentName } from "../shared/consents.ts";
import type { Problem } from "../shared/errors.ts";
import type { GateCode } from "./gate-codes/gate-table.ts";

export type { GateCode };

export interface GateFinding extends Problem {
  readonly code: GateCode;
  /** An error blocks the operation. A warning is shown to the approver. */
  readonly severity: "error" | "warning";
  /** The observed facts, such as `talos-m01: 2 of 3 members`. */
  readonly evidence: readonly string[];
  readonly node?: string;
  /** The name for `--allow` that makes this finding a warning. Set by `requireConsent`. */
  readonly consent?: ConsentName;
}

/** Returns the findings that block an operation. */
export const errorsOf = (findings: readonly GateFinding[]) => findings.filter(({ severity }) => severity === "error");

/** Puts errors before warnings, and keeps the order within each. */
export function errorsFirst(findings: readonly GateFinding[]): readonly GateFinding[] {
  return [...errorsOf(findings), ...findings.filter(({ severity }) => severity === "warning")];
}

/** Returns a copy of the finding that doesn't block. */
export const asWarning = (finding: GateFinding): GateFinding => ({ ...finding, severity: "warning" });
