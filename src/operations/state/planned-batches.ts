/** The batches of a plan. They are part of the result JSON, so don't rename a field. */
import type { Role } from "../../talos/role.ts";
import type { TaskKind } from "./estimate-time.ts";

export interface PlannedBatches {
  /** The `maxUnavailable` setting, resolved to a number of workers. */
  readonly maxUnavailable: number;
  readonly topologyKey?: string;
  /** In execution order. The operation chooses each batch again, so the real ones can differ. */
  readonly list: readonly PlannedBatch[];
}

export interface PlannedBatch {
  readonly nodes: readonly string[];
  readonly role: Role;
  /** The round, counting from 1. Only a sync can have several rounds. */
  readonly round: number;
  /** The value of the workers' topology label, if they have it. */
  readonly zone?: string;
  /** The slowest kind of work in the batch. */
  readonly work: TaskKind;
}
