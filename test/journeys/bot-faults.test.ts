/** Injects faults into the GitHub calls that the bot makes for a request. */
import { describe, expect, it } from "vitest";
import { failAt, faults, learnCalls } from "../support/bot-faults.ts";
import { startFleet } from "../support/bot-fleet.ts";
import { executedOnce, waitForOutcome } from "../support/request-end.ts";

describe("the bot", () => {
  it("reaches the same outcome when a read fails once or repeatedly", async () => {
    const fleet = await startFleet();
    const reads = (await learnCalls(fleet)).filter((name) => name.startsWith("GET") && !/\/git\//.test(name));
    for (const [index, name] of reads.entries()) {
      const times = [1, 6][index % 2] ?? 1;
      const fault = faults[index % faults.length] ?? { kind: "drop" };
      const hits = failAt(fleet, name, { fault, times });
      const ending = await waitForOutcome(fleet, fleet.say("/talos reboot talos-m01"));
      expect(ending, `${fault.kind} at ${name}, ${times} times`).toEqual(executedOnce(ending));
      expect(hits).toContain(name);
      fleet.server.faults.clear();
    }
  });

  it("authenticates and sweeps despite faults", async () => {
    const fleet = await startFleet();
    await Promise.all(fleet.bots.map((bot) => fleet.end(bot, "kill")));
    fleet.server.faults.add({ path: /^\/app$/, fault: { kind: "status", status: 502 } });
    fleet.server.faults.add({ path: /\/access_tokens$/, fault: { kind: "drop-answer" } });
    fleet.server.faults.add({
      path: /^\/app\/hook\/deliveries/,
      fault: { kind: "secondary-limit", retryAfterSeconds: 5 },
    });

    const said = fleet.say("/talos reboot talos-m01");
    await fleet.start();
    const ending = await waitForOutcome(fleet, said);
    expect(ending).toEqual(executedOnce(ending));
  });

  it("waits for the rate limit to reset, and posts no duplicates", async () => {
    const fleet = await startFleet();
    const { server, app } = fleet;
    server.faults.add({
      actor: app.bot.login,
      after: 12,
      times: 3,
      fault: { kind: "primary-limit", resetInSeconds: 20 },
    });
    const said = fleet.say("/talos reboot talos-m01");
    const ending = await waitForOutcome(fleet, said);
    expect(ending).toEqual(executedOnce(ending));
    expect(fleet.log().join("\n")).toContain('"kind":"primary"');
    const shown = server.requests
      .filter(
        ({ method, path, body }) => method === "PATCH" && /\/check-runs\/\d+$/.test(path) && body.includes("summary"),
      )
      .map(({ body }) => body);
    expect(shown).toEqual([...new Set(shown)]);
  });
});
