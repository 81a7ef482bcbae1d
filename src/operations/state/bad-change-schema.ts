/** The stored form of a *bad change*: a change that failed on one node, and that other nodes still have. */
import * as z from "zod/mini";
import { storedObject } from "../../shared/stored-schema.ts";
import { baselineSchema } from "./journal-schema.ts";

/** A node that has the change. */
export const affectedNodeSchema = storedObject({
  name: z.string(),
  /** The node's `hashState` with the change. Undefined if the node couldn't be read. */
  nodeStateHash: z.optional(z.string()),
  /** Set if the previous config was restored, but the change stays in effect until the node reboots. */
  keptUntilReboot: baselineSchema.shape.keptUntilReboot,
});

export const badChangeSchema = storedObject({
  /** The ID of the operation that made the change. */
  operation: z.string(),
  /** The node on which the change failed. */
  failedOn: z.string(),
  nodes: z.array(affectedNodeSchema),
});
