import type { GateFinding } from "../../health/gate.ts";
import type { Problem } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import type { Conflict } from "../rules/last-applied.ts";
import { nameChanges, nameFields } from "../state/name-changes.ts";
import type { NodeState } from "../state/operation.ts";

/** What became of a push or a merge. */
export type MergeNotice =
  | { readonly kind: "unchanged" | "succeeded" }
  | { readonly kind: "not-active"; readonly changes: readonly Problem[] }
  /** Workers were left out. `isOpen`: the scheduled runs wait for those that are off. */
  | { readonly kind: "partial"; readonly findings: readonly GateFinding[]; readonly isOpen?: boolean }
  /** `reason`: why the sync would have to ask in any case. */
  | { readonly kind: "blocked"; readonly needsConsent?: boolean; readonly reason?: string }
  /** `isError`: the run couldn't decide, such as without the Kubernetes API. */
  | { readonly kind: "waiting"; readonly reason: string; readonly isError?: boolean }
  | { readonly kind: "asked" | "held" | "outdated"; readonly reason: string }
  /** `isFirst`: no earlier commit has had to wait since the abort, so the owner may not expect that. */
  | { readonly kind: "suspended"; readonly isFirst: boolean }
  | { readonly kind: "superseded" /** The name of the later push. */; readonly by: string }
  | {
      readonly kind: "failed" | "cancelled";
      readonly reason?: string;
      readonly nodes: readonly { readonly name: string; readonly state: NodeState }[];
    };

/** Says why a sync can't start by itself. The last sentence has no period. */
export function describeConflicts(conflicts: readonly Conflict[], plan: OperationPlan): string {
  const byCause = [...Map.groupBy(conflicts, ({ cause }) => cause)];
  return byCause.map(([cause, some]) => describeCause(cause, some, plan)).join(". ");
}

function describeCause(cause: Conflict["cause"], conflicts: readonly Conflict[], plan: OperationPlan): string {
  const changes = nameChanges(conflicts, plan);
  switch (cause) {
    case "by_hand":
      return `The sync would overwrite a manual change to ${changes}. To keep that change, commit it`;
    case "failed":
      // These are the nodes that lack the change, and most of them have never got it.
      return `This change to ${nameFields(conflicts, plan)} has failed before`;
    case "no_record":
      return `There is no record yet of ${changes}, so the sync could overwrite a manual change`;
    case "not_from_git":
      return `No commit changed ${changes}. Either a secret changed in its store, or a command applied another branch`;
    case "trial": {
      const pulls = shortList([...new Set(conflicts.map(({ trial }) => `#${trial?.pullRequest}`))], 3);
      return `The sync would overwrite a change applied from ${pulls}: ${changes}. To keep that change, merge it`;
    }
    default:
      return cause satisfies never;
  }
}
