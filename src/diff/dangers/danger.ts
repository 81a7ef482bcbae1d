/** A danger is a valid change whose damage health checks would detect too late, or a rollback couldn't undo. */

import type { ConsentName } from "../../shared/consents.ts";
import type { Note } from "../../shared/errors.ts";
import type { Origin } from "../../talos/tree/config-node.ts";

/** A row of the table in docs/reference/consents.md. */
export interface DangerRule {
  /**
   * The required `--allow` value. Only refusals and access rules may omit it. The changes of an access rule are shown
   * first, and a merge can approve them.
   */
  readonly consent?: ConsentName;
  /** No consent allows the change, because it takes away a key that the cluster is using. */
  readonly isRefused?: true;
  /** Describes the change, as a sentence without a final period. */
  readonly change: string;
  readonly reason: string;
  /** The risk is only that the new value is untested, so the revert of a failed change needs no consent. */
  readonly isSafeToRevert?: true;
  /** A worker that keeps the old value can lose its connection to the cluster. */
  readonly strandsWorkers?: true;
  /** The event that activates the change. Set if `reason` mentions the delay, so an offline diff doesn't repeat it. */
  readonly waitsFor?: "first-install" | "new-volume";
}

export interface Danger {
  readonly rule: DangerRule;
  /** The affected field, such as `cluster.ca.crt`. Never a config value, which could be a secret. */
  readonly place: string;
  readonly origin?: Origin;
}

/** Turns a danger into a warning that names the consent it needs, or into an error if no consent allows it. */
export function describeDanger(danger: Danger): Note {
  const { reason, consent, isRefused } = danger.rule;
  if (isRefused) return { ...explainDanger(danger), code: "key_in_use", severity: "error" };

  const hint = `${reason} The command requires \`--allow ${consent}\`. Automatic sync won't apply this change.`;
  return { ...explainDanger(danger), hint };
}

/** Turns a danger into a warning that doesn't mention `--allow`. */
export function explainDanger({ rule, place, origin }: Danger): Note {
  const message = `${rule.change} (${place})`;
  return { code: "dangerous_change", severity: "warning", message, hint: rule.reason, location: origin };
}

/** Applies `explainDanger` to each danger. More than `maxKeyWarnings` key changes are merged into one warning. */
export function explainDangers(dangers: readonly Danger[]): readonly Note[] {
  const keys = dangers.filter(({ rule }) => rule.consent === "keys");
  if (keys.length <= maxKeyWarnings) return dangers.map(explainDanger);
  return [noteKeys(keys), ...dangers.filter((danger) => !keys.includes(danger)).map(explainDanger)];
}

const maxKeyWarnings = 2;

/** Returns a single warning for many changed keys, as when all keys are replaced or move to another store. */
function noteKeys([first]: readonly Danger[]): Note {
  return {
    code: "dangerous_change",
    severity: "warning",
    message: "The cluster's keys and tokens change, or are read from another place",
    hint: "Check that their values stay the same. Nodes with different keys reject each other.",
    location: first?.origin && { file: first.origin.file },
  };
}
