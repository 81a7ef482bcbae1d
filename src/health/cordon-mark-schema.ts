import * as z from "zod/mini";

/**
 * Stored as JSON in the annotation `talos-chatops/cordon` of each Node that we cordon.
 *
 * A kubelet can write that annotation too, so we read only these fields. We never write back a mark that we have read.
 */
export const cordonMarkSchema = z.object({
  /** Id of the operation. */
  operation: z.string(),
  /** ISO 8601. */
  at: z.string(),
});
