import * as z from "zod/mini";
import { storedObject } from "../../shared/stored-schema.ts";

/** An app that had a ready pod on a node before that node's drain, as the journal stores it. */
export const evictedAppSchema = storedObject({
  /** The kind of the app's controller, such as `Deployment`. */
  kind: z.string(),
  /** Default: `apps/v1`. */
  apiVersion: z.optional(z.string()),
  namespace: z.string(),
  name: z.string(),
  /** The number of ready pods before the drain, across all nodes. */
  readyPods: z.int(),
  /** The number of pods that already had no working node before the drain. */
  podsWithoutNode: z.optional(z.int()),
  /** The distinct `revisionOf` values of the app's pods. There are several during a rolling update. */
  revisions: z.array(z.string()),
  /** The drained nodes. */
  nodes: z.array(z.string()),
  /** An operation timed out waiting for the app to recover. */
  isOverdue: z.optional(z.boolean()),
  /** The Kubernetes Node on which the app's pod was stuck when the app became overdue. */
  stuckOn: z.optional(z.string()),
});
