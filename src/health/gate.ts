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
  /**
   * - `error` blocks the operation.
   * - `warning` is a risk of this change that the user can act on. A routine update has no warnings.
   * - `info` describes a normal part of the work, or an option that the user has chosen.
   */
  readonly severity: "error" | "warning" | "info";
  /** The observed facts, such as `talos-m01: 2 of 3 members`. */
  readonly evidence: readonly string[];
  readonly node?: string;
  /** A link to the report of the earlier failure, for `change_failed_before`. */
  readonly url?: string;
  /** The name for `--allow` that makes this finding a warning. Set by `requireConsent`. */
  readonly consent?: ConsentName;
  /** Unless it is refused, the operation waits or pauses for this finding. A pull request's forecast lists these. */
  readonly isAwaited?: boolean;
  /**
   * The work that waits for this finding. Without it, all work waits, except repairs and reverts that pass their gates.
   * Only `listUndelayed` reads it, and `prepare` then removes it.
   */
  readonly holds?: { readonly nodes: readonly string[]; readonly work: "any" | "disruptive" };
}

/** Returns the findings that block an operation. */
export const errorsOf = (findings: readonly GateFinding[]) => findings.filter(({ severity }) => severity === "error");

/**
 * Puts errors before the other findings, and otherwise keeps the order.
 * An etcd alarm makes every member unhealthy, so it comes before the errors that it causes.
 */
export function errorsFirst<Finding extends Pick<GateFinding, "severity" | "code">>(
  findings: readonly Finding[],
): readonly Finding[] {
  const isError = ({ severity }: Finding) => Number(severity === "error");
  const isAlarm = ({ code }: Finding) => Number(code === "etcd_alarm");
  return findings.toSorted((a, b) => isError(b) - isError(a) || isAlarm(b) - isAlarm(a));
}

/** Turns an error into a warning that the operation waits for. */
export function asWait(finding: GateFinding): GateFinding {
  return {
    ...asWarning(finding),
    isAwaited: true,
    hint: `The operation waits until this is resolved. ${finding.hint ?? ""}`.trim(),
  };
}

/** Turns an error into a warning. Other findings stay as they are. */
export function asWarning(finding: GateFinding): GateFinding {
  return finding.severity === "error" ? { ...finding, severity: "warning" } : finding;
}
