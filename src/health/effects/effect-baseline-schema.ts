import * as z from "zod/mini";
import { growingName, storedObject } from "../../shared/stored-schema.ts";
import type { EffectName } from "../../talos/changes/effect-table.ts";

/** What a change has to achieve on a node. The journal stores it. */
export const effectBaselineSchema = storedObject({
  /** The effects that the node must show after the change. */
  names: z.array(growingName<EffectName>()),
  /**
   * The mismatches between the node's config and its state that don't count against the change, such as a link that was
   * already missing. An entry is the hash of one of `Mismatch.causes`, or the name of a Talos controller that may fail.
   */
  knownCauses: z.array(z.string()),
  /** The config before the change would already fail the next boot, so a revert won't make a reboot safe. */
  brokeBoot: z.optional(z.boolean()),
});
