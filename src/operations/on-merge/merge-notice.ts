import type { GateFinding } from "../../health/gate.ts";
import type { Problem } from "../../shared/errors.ts";
import { shorten, shortList } from "../../shared/plain-text.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import type { Conflict } from "../rules/last-applied.ts";
import type { NodeState } from "../state/operation.ts";

/** What became of a push or a merge. */
export type MergeNotice =
  | { readonly kind: "unchanged" | "succeeded" }
  | { readonly kind: "not-active"; readonly changes: readonly Problem[] }
  /** Workers were left out. `isOpen`: the scheduled runs wait for those that are off. */
  | { readonly kind: "partial"; readonly findings: readonly GateFinding[]; readonly isOpen?: boolean }
  | { readonly kind: "blocked"; readonly needsConsent?: boolean }
  /** `isError`: the run couldn't decide, such as without the Kubernetes API. */
  | { readonly kind: "waiting"; readonly reason: string; readonly isError?: boolean }
  | { readonly kind: "held" | "asked" | "outdated"; readonly reason: string }
  | { readonly kind: "superseded" /** The name of the later push. */; readonly by: string }
  | {
      readonly kind: "failed" | "cancelled";
      readonly reason?: string;
      readonly nodes: readonly { readonly name: string; readonly state: NodeState }[];
    };

const conflictTexts: Readonly<Record<Conflict["cause"], (changes: string) => string>> = {
  aborted: (changes) => `The change of ${changes} was aborted`,
  by_hand: (changes) => `The sync would undo a change by hand to ${changes}. To keep that change, commit it`,
  failed: (changes) => `The change of ${changes} has failed before`,
  no_record: (changes) => `There is no record yet of ${changes}, so the sync could undo a change by hand`,
  not_from_git: (changes) =>
    `No commit has changed ${changes}. Either a secret has changed in its store, or a command has applied another branch`,
};

/** Says why a sync can't start by itself. The last sentence has no period. */
export function describeConflicts(conflicts: readonly Conflict[], plan: OperationPlan): string {
  const byCause = [...Map.groupBy(conflicts, ({ cause }) => cause)];
  return byCause.map(([cause, changes]) => conflictTexts[cause](nameChanges(changes, plan))).join(". ");
}

/** Names fields and their nodes, redacted: `machine.certSANs on talos-m01, talos-m02`. */
export function nameChanges(changes: readonly Omit<Conflict, "cause">[], { redactor }: OperationPlan): string {
  const fields = [...new Set(changes.map(({ field }) => field))];
  const shown = fields.map((name) => shorten(redactor.liveText(name), 80).replaceAll("`", "'"));
  return `${shortList(shown, 3)} on ${shortList([...new Set(changes.map(({ node }) => node))], 3)}`;
}
