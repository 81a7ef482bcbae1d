import type { GateFinding } from "../../health/gate.ts";
import type { Problem } from "../../shared/errors.ts";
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
