import type { StageName } from "../../desired/cluster/cluster.ts";

/** A stage of `bootstrap`, as shown in the plan. */
export interface PlannedStage {
  readonly name: StageName;
  /** What the stage does, or why it is skipped. */
  readonly summary: string;
  readonly details: readonly string[];
  readonly unchanged: boolean;
  readonly graph: readonly GraphEntry[];
  readonly consequences: readonly string[];
}

export interface GraphEntry {
  readonly name: string;
  /** The names of the entries that this entry depends on. */
  readonly needs: readonly string[];
}
