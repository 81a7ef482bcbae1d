import * as z from "zod/mini";
import { storedObject } from "../../shared/stored-schema.ts";

/** An app that had a ready pod on a node before that node's drain, as the journal stores it. */
export const evictedAppSchema = storedObject({
  /** Of its controller, such as `Deployment`. */
  kind: z.string(),
  /** Default: `apps/v1`. */
  apiVersion: z.optional(z.string()),
  namespace: z.string(),
  name: z.string(),
  /** How many of its pods were ready, on all nodes. */
  readyPods: z.int(),
  /** How many of its pods had no working node already. */
  podsWithoutNode: z.optional(z.int()),
  /** The `revisionOf` its pods. There are several during a rolling update. */
  revisions: z.array(z.string()),
  /** The drained nodes. */
  nodes: z.array(z.string()),
  /** An operation has waited for it in vain. */
  isOverdue: z.optional(z.boolean()),
  /** The Kubernetes Node on which its pod was stuck then. */
  stuckOn: z.optional(z.string()),
});
