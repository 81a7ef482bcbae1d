import * as z from "zod/mini";
import { growingName, storedObject } from "../../shared/stored-schema.ts";
import type { EffectName } from "../../talos/changes/effect-table.ts";

/** What a change has to achieve on a node. The journal stores it. */
export const effectBaselineSchema = storedObject({
  names: z.array(growingName<EffectName>()),
  /** Hashes of the causes that the node had before, and names of controllers that may fail for any cause. */
  knownCauses: z.array(z.string()),
  /** Talos refused the previous config in a way that would fail the next boot. */
  brokeBoot: z.optional(z.boolean()),
});
