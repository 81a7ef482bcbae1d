/** A failing check and its *causes*: the separate problems that it has found, such as one for each failing object. */

import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { shortLines } from "../../shared/plain-text.ts";
import type { GateFinding } from "../gate.ts";
import type { Staleness } from "../operators/storage-state.ts";

export interface CheckFailure {
  readonly check: HealthCheck;
  readonly finding: GateFinding;
  /** The `keys` of all causes. It is empty if there is nothing to compare, as after an error. */
  readonly objects: readonly string[];
  /** Set if the status is outdated. */
  readonly staleness?: Staleness;
  /** The check only fails for storage that may still be recovering from a reboot, which is slow but harmless. */
  readonly recoversSlowly?: boolean;
  /** The most important cause comes first. Undefined for a check Job. */
  readonly causes?: readonly Cause[];
  /** How many objects the check selects. */
  readonly objectCount?: number;
}

export interface Cause {
  /** `false` is an object that fails the expression, or a fault of the storage. */
  readonly kind: "error" | "no-match" | "false";
  readonly text: string;
  readonly hint: string | undefined;
  /**
   * The object with the values that the expression read, or the fault of the storage.
   * A new key makes the check worse. Used for comparison only, and never displayed.
   */
  readonly keys: readonly string[];
  /** Identify the cause when a user accepts it. There is at least one, and none has a part that keeps changing. */
  readonly ids: readonly string[];
  /** The parts that may change from one moment to the next, such as the numbers in an object's values. */
  readonly state?: string;
  readonly staleness?: Staleness;
  readonly recoversSlowly?: boolean;
  /** The storage can't serve some data. */
  readonly isOutage?: boolean;
}

/** A terminal shows eight lines of evidence, including the one that counts the rest. */
export const maxEvidence = 7;

/** Combines a check's causes into one failure. Undefined if there are none. */
export function toFailure(check: HealthCheck, causes: readonly Cause[], objectCount = 0): CheckFailure | undefined {
  const [first] = causes;
  if (first === undefined) return undefined;

  const current = causes.filter(({ staleness }) => staleness === undefined);
  const evidence = shortLines(listEvidence(check, causes), maxEvidence);
  return {
    check,
    finding: { ...describe(check, causes, objectCount), severity: "error", evidence, hint: first.hint },
    objects: [...new Set(causes.flatMap(({ keys }) => keys))],
    staleness: first.staleness,
    recoversSlowly: current.length > 0 && current.every(({ recoversSlowly }) => recoversSlowly),
    causes,
    objectCount,
  };
}

/** Lists the expression and every cause. The expression is omitted if no object matches, because it didn't run. */
export function listEvidence(check: HealthCheck, causes: readonly Cause[]): readonly string[] {
  const texts = causes.map(({ text }) => text);
  return causes[0]?.kind === "no-match" ? texts : [check.expr, ...texts];
}

function describe(
  check: HealthCheck,
  causes: readonly Cause[],
  objectCount: number,
): Pick<GateFinding, "code" | "message"> {
  const title = checkTitle(check);
  if (causes[0]?.kind === "error") return { code: "check_error", message: `Cannot evaluate the ${title}` };
  if (causes[0]?.kind === "no-match")
    return { code: "check_matches_nothing", message: `The ${title} matches no objects` };

  const failing = causes.filter(({ kind }) => kind === "false").length;
  const share = failing > 0 && objectCount > 1 ? ` for ${failing} of ${objectCount} objects` : "";
  return { code: "check_false", message: `The ${title} is failing${share}` };
}

/** Reduces each failure to the causes that pass `keep`, and drops it if none is left. Keeps a Job's failure as it is. */
export function filterCauses<Failure extends CheckFailure>(
  failures: readonly Failure[],
  keep: (cause: Cause, check: HealthCheck) => boolean,
): readonly Failure[] {
  return failures.flatMap((failure) => {
    const { check, causes, objectCount } = failure;
    if (causes === undefined) return failure;

    const kept = causes.filter((cause) => keep(cause, check));
    const narrowed = toFailure(check, kept, objectCount);
    return narrowed === undefined ? [] : { ...failure, ...narrowed };
  });
}

/** Checks whether a check is one of ours, and not from the settings. Only those select no Kubernetes objects. */
export const isBuiltIn = ({ apiVersion }: HealthCheck): boolean => apiVersion === "";

/** Names a check without its article: `check "No backup is running"`, `DaemonSet check`. */
export function checkTitle(check: HealthCheck): string {
  const { description, kind, name, namespace } = check;
  if (description !== undefined) return `${isBuiltIn(check) ? "built-in " : ""}check ${JSON.stringify(description)}`;
  const place = [namespace, name].filter((part) => part !== undefined).join("/");
  return place === "" ? `${kind} check` : `check of ${kind} ${place}`;
}
