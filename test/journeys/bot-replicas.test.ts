/** Two bot replicas receive deliveries that can be lost, duplicated or reordered. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { DeliveryFault } from "../../simulators/github/webhooks/delivery-faults.ts";
import { type Fleet, startFleet } from "../support/bot-fleet.ts";
import { executedOnce, waitForOutcome } from "../support/request-end.ts";

type Way = "first" | "second" | "both";

/** Routes the next deliveries in a repeating pattern. */
function route({ balancer, bots }: Fleet, ways: readonly Way[]): void {
  let next = 0;
  balancer.choose = () => {
    const way = ways[next++ % ways.length];
    const [first, second] = bots.map(({ url }) => url);
    return [way !== "second" && first, way !== "first" && second].filter((url) => typeof url === "string");
  };
}

const way = fc.constantFrom<Way>("first", "second", "both");

const fault = fc.constantFrom<DeliveryFault>(
  { kind: "drop" },
  { kind: "answer-lost" },
  { kind: "duplicate" },
  { kind: "reorder" },
  { kind: "delay", delayMs: 20 },
  { kind: "delay", delayMs: 200 },
);

describe("two replicas of the bot", () => {
  it("reach the same state when deliveries are lost, duplicated, delayed and reordered", async () => {
    const fleet = await startFleet({ replicas: 2 });
    await fc.assert(
      fc.asyncProperty(
        fc.array(way, { minLength: 5, maxLength: 20 }),
        fc.array(fault, { minLength: 1, maxLength: 12 }),
        async (ways, faults) => {
          route(fleet, ["both", ...ways]);
          const rules = fleet.server.webhooks.faults;
          for (const one of faults) rules.add({ fault: one });
          const ending = await waitForOutcome(fleet, fleet.say("/talos reboot talos-m02"));
          expect(ending).toEqual(executedOnce(ending));
        },
      ),
      { numRuns: 3, endOnFailure: true },
    );
  });
});
