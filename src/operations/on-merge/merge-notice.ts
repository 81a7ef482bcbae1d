import type { GateFinding } from "../../health/gate.ts";
import type { Problem } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import type { Conflict } from "../rules/last-applied.ts";
import { nameChanges, nameFields } from "../state/name-changes.ts";
import type { NodeState } from "../state/operation.ts";

/** The status of a push's sync, as reported to users. `asked` means that the sync requires confirmation. */
export type MergeNotice =
  /** `inactive` lists the changes of earlier syncs that aren't active yet. Users were already notified of them. */
  | { readonly kind: "unchanged" | "succeeded"; readonly inactive?: readonly Problem[] }
  | { readonly kind: "not-active"; readonly changes: readonly Problem[] }
  /** Some workers were skipped. With `isOpen`, scheduled runs will sync the powered-off workers later. */
  | { readonly kind: "partial"; readonly findings: readonly GateFinding[]; readonly isOpen?: boolean }
  /** The plan has errors. `reason` says why the sync would require confirmation even without them. */
  | { readonly kind: "blocked"; readonly needsConsent?: boolean; readonly reason?: string }
  /** A later run will try again. `isError` means that an error, such as an API outage, prevented a decision. */
  | { readonly kind: "waiting"; readonly reason: string; readonly isError?: boolean }
  | { readonly kind: "asked" | "held" | "outdated"; readonly reason: string }
  /** An abort suspended automatic sync. `isFirst` marks the first push since then, which may surprise the user. */
  | { readonly kind: "suspended"; readonly isFirst: boolean }
  | { readonly kind: "superseded" /** The name of the later push. */; readonly by: string }
  | {
      readonly kind: "failed" | "cancelled";
      readonly reason?: string;
      readonly nodes: readonly { readonly name: string; readonly state: NodeState }[];
    };

/** The plan of the automatic sync that a notice is about. */
export interface NoticePlan extends OperationPlan {
  /** The plan of the command that the notice offers, if it can differ. */
  readonly ofCommand?: OperationPlan;
}

/** Builds the notice for nodes that have the configs of the default branch. */
export function syncedNotice(kind: "unchanged" | "succeeded", findings: readonly GateFinding[]): MergeNotice {
  const inactive = findings.filter(({ code }) => code === "change_still_inactive");
  return inactive.length === 0 ? { kind } : { kind, inactive };
}

/** Checks whether a notice with a plan asks for a `sync` command. */
export function offersCommand(notice: MergeNotice): boolean {
  return notice.kind === "blocked" ? notice.needsConsent === true : ["asked", "suspended"].includes(notice.kind);
}

/** Explains why the conflicts prevent an automatic sync. The last sentence has no period. */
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
      // The finding `change_failed_before` says where and how it failed.
      return `The sync would retry an unsuccessful change to ${nameFields(conflicts, plan)}`;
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
