import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createSnapshotCheck } from "../../../src/adapters/snapshots/snapshot-stream.ts";
import { makeSnapshot } from "../../support/snapshot.ts";

function check(bytes: Uint8Array, cuts: readonly number[] = []) {
  const snapshot = createSnapshotCheck();
  const places = [0, ...cuts.map((cut) => cut % bytes.length).toSorted((a, b) => a - b), bytes.length];
  for (const [index, start] of places.slice(0, -1).entries()) snapshot.update(bytes.subarray(start, places[index + 1]));
  return snapshot.finish();
}

const whole = makeSnapshot(3);

describe("createSnapshotCheck()", () => {
  test("returns the size and hash of a complete snapshot, however it is split", async () => {
    const sha256 = createHash("sha256").update(whole.subarray(0, -32)).digest("hex");
    await fc.assert(
      fc.property(fc.array(fc.nat()), (cuts) => {
        expect(check(whole, cuts)).toEqual({ bytes: whole.length, sha256, state: "complete" });
      }),
    );
  });

  test.each([
    { name: "nothing", bytes: Buffer.alloc(0), state: "truncated" },
    { name: "a hash alone", bytes: makeSnapshot(0), state: "truncated" },
    { name: "one without its hash", bytes: whole.subarray(0, -32), state: "truncated" },
    { name: "one that ends in the middle of a page", bytes: whole.subarray(0, 700), state: "truncated" },
    { name: "one that ends behind a page, as if a hash followed", bytes: whole.subarray(0, 544), state: "damaged" },
    { name: "one with a changed byte", bytes: Buffer.concat([Buffer.of(8), whole.subarray(1)]), state: "damaged" },
    {
      name: "one with a changed hash",
      bytes: Buffer.concat([whole.subarray(0, -1), Buffer.of(0)]),
      state: "damaged",
    },
  ])("reports $name as $state", ({ bytes, state }) => {
    expect(check(bytes, [100, 600])).toMatchObject({ bytes: bytes.length, state });
  });
});
