/** A bad change as it is stored in the cluster. */
import * as z from "zod/mini";
import { storedObject } from "../../shared/stored-schema.ts";
import { baselineSchema } from "./journal-schema.ts";

/** A node that has the change. */
export const affectedNodeSchema = storedObject({
  name: z.string(),
  /** The node's `hashState` with the change. Undefined if it couldn't be read. */
  nodeStateHash: z.optional(z.string()),
  /** Set if it has its previous config again, and keeps the change only until it reboots. */
  keptUntilReboot: baselineSchema.shape.keptUntilReboot,
});

export const badChangeSchema = storedObject({
  /** The id of the operation that made it. */
  operation: z.string(),
  /** The node on which it has failed. */
  failedOn: z.string(),
  nodes: z.array(affectedNodeSchema),
});
