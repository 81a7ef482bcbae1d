/** An earlier release recorded its storage exemptions in the journal. Such an operation must still resume. */

import { expect, it } from "vitest";
import { outcomeOf } from "../../support/world/lacking.ts";
import { longhornCheck } from "../../support/world/longhorn.ts";
import { asStored } from "../../support/world/world.ts";
import { clusterWithLonghorn, minute } from "./cluster-with-storage.ts";

it.each(["undrainable/m3", "storage-wait/m3", "last-reboot"])("`continue` ignores the digest part %s", async (part) => {
  const { world, longhorn, ...scene } = await clusterWithLonghorn({ checks: [longhornCheck] });
  longhorn.rebuildMs = 90 * minute;
  expect(outcomeOf(await scene.operate("sync"))).toBe("waiting");

  const { record } = world;
  const carryover = record && { ...record.carryover, lastDisruptedNode: "m2" };
  const digestParts = { ...record?.digestParts, [part]: "0123456789ab" };
  world.record = asStored(record && carryover && { ...record, carryover, digestParts });

  longhorn.rebuildMs = minute;
  expect([outcomeOf(await scene.continue()), world.reboots.length, world.losses]).toEqual(["succeeded", 3, []]);
});
