import type { StageName } from "../../desired/cluster/cluster.ts";

/** A stage as the approver sees it. */
export interface PlannedStage {
  readonly name: StageName;
  /** What it does, or why it is skipped. */
  readonly summary: string;
  readonly details: readonly string[];
  readonly unchanged: boolean;
  readonly graph: readonly GraphEntry[];
  readonly consequences: readonly string[];
}

export interface GraphEntry {
  readonly name: string;
  /** Names of other entries. */
  readonly needs: readonly string[];
}
