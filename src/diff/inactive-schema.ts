/** The stored form of a config change that was applied to a node, but is waiting for an event such as a reboot. */
import * as z from "zod/mini";
import { growingName, type Stored, storedObject } from "../shared/stored-schema.ts";
import type { Trigger } from "../talos/changes/delay-rules.ts";

export const inactiveChangeSchema = storedObject({
  /** The node's address. Its name isn't stable, because renaming a file renames its node. */
  address: z.string(),
  /** The field as `delayRules` spells it, so it contains no text from a config. */
  field: z.string(),
  waitsFor: growingName<Trigger>(),
  /** For `new-volume`: the name of the volume's document. */
  volume: z.optional(z.string()),
  /** The keyed hash of the field's value that is still in effect. A config with that value has nothing to activate. */
  activeValue: z.string(),
  /** Identifies what keeps the old value, such as a boot or some pods. The change is active once all are gone. */
  holders: z.array(z.string()),
});

export type InactiveChange = Stored<typeof inactiveChangeSchema>;
