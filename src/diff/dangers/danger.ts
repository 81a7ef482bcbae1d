/** A danger is a change that Talos accepts, but whose harm a health check sees too late, or a revert can't undo. */

import type { ConsentName } from "../../shared/consents.ts";
import type { Note } from "../../shared/errors.ts";
import type { Origin } from "../../talos/tree/config-node.ts";

/** A row of the table in docs/reference/consents.md. */
export interface DangerRule {
  /** Only a rule for access can have none. Its change is shown first, and a merge can approve it. */
  readonly consent?: ConsentName;
  /** What happens, as a sentence without a full stop. */
  readonly change: string;
  readonly reason: string;
  /** A worker that keeps the old value can lose its way into the cluster. */
  readonly strandsWorkers?: true;
  /** What the change waits for, if `reason` says that. An offline diff then has no second note about the wait. */
  readonly waitsFor?: "first-install" | "new-volume";
}

export interface Danger {
  readonly rule: DangerRule;
  /** Such as `cluster.ca.crt`. Never a value from a config, which may be a secret. */
  readonly place: string;
  readonly origin?: Origin;
}

/** Turns a danger into a warning that names the consent it needs. */
export function describeDanger(danger: Danger): Note {
  const { reason, consent } = danger.rule;
  const hint = `${reason} The command requires \`--allow ${consent}\`. Automatic sync won't apply this change.`;
  return { ...explainDanger(danger), hint };
}

/** Turns a danger into a warning that names no command. */
export function explainDanger({ rule, place, origin }: Danger): Note {
  const message = `${rule.change} (${place})`;
  return { code: "dangerous_change", severity: "warning", message, hint: rule.reason, location: origin };
}

/** Turns dangers into warnings that name no command. Many keys share one. */
export function explainDangers(dangers: readonly Danger[]): readonly Note[] {
  const keys = dangers.filter(({ rule }) => rule.consent === "keys");
  if (keys.length <= maxKeyWarnings) return dangers.map(explainDanger);
  return [noteKeys(keys), ...dangers.filter((danger) => !keys.includes(danger)).map(explainDanger)];
}

const maxKeyWarnings = 2;

/** Many keys change at once if they move to another store, or are replaced. */
function noteKeys([first]: readonly Danger[]): Note {
  return {
    code: "dangerous_change",
    severity: "warning",
    message: "The cluster's keys and tokens change, or are read from another place",
    hint: "Check that their values stay the same. Nodes with different keys reject each other.",
    location: first?.origin && { file: first.origin.file },
  };
}
