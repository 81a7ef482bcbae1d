import { expect, it } from "vitest";
import { runLateFailure } from "./run-late-failure.ts";
import { seedsUpTo } from "./seeds-up-to.ts";

/** With this seed, a third node drops off while the last observation waits for two offline nodes. */
const duringLastObservation = 885806215;

it.each([...seedsUpTo(20), duringLastObservation])(
  "the late failure with seed %i stops the next node, and is reported",
  async (seed) => {
    expect((await runLateFailure(seed)).failure).toBeUndefined();
  },
);
