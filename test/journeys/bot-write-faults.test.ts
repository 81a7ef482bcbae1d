import { describe, expect, it } from "vitest";
import { failAt, faults, learnCalls } from "../support/bot-faults.ts";
import { startFleet } from "../support/bot-fleet.ts";
import { executedOnce, waitForOutcome } from "../support/request-end.ts";

describe("the bot", () => {
  it("reaches the same outcome when any write fails once", async () => {
    const fleet = await startFleet();
    const writes = (await learnCalls(fleet)).filter((name) => !name.startsWith("GET"));
    expect(writes.length).toBeGreaterThanOrEqual(4);
    // Each write and each kind of fault is tried, but not each pair.
    expect(writes.length).toBeLessThanOrEqual(faults.length);
    for (const [index, fault] of faults.entries()) {
      const name = writes[index % writes.length] ?? "";
      const hits = failAt(fleet, name, { fault });
      const ending = await waitForOutcome(fleet, fleet.say("/talos reboot talos-m01"));
      expect(ending, `${fault.kind} at ${name}`).toEqual(executedOnce(ending));
      expect(hits).toEqual([name]);
    }
  });

  it("replies exactly once, even if posting the reply fails", async () => {
    const fleet = await startFleet();
    for (const fault of faults) {
      failAt(fleet, "POST /repos/acme/home-ops/issues/…/comments", { fault });
      const { issue } = fleet.say("/talos whoami");
      const answers = () => issue.comments.filter(({ user }) => user === fleet.app.bot);
      await fleet.until("it answers", () => answers().length > 0);
      await fleet.rest();
      expect(answers(), fault.kind).toHaveLength(1);
    }
  });
});
