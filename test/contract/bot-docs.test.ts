import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { createMetrics } from "../../src/bot/telemetry/create-metrics.ts";

const page = readFileSync("docs/reference/bot.md", "utf8");

describe("docs/reference/bot.md", () => {
  test("lists exactly the bot's metrics", async () => {
    const text = await createMetrics({ queued: () => 0, working: () => 0, ready: () => true }).text();
    const there = [...text.matchAll(/^# HELP (talos_chatops_\w+)/gm)].map(([, name]) => name);
    const named = [...page.matchAll(/`(talos_chatops_\w+)`/g)].map(([, name]) => name);
    expect(named.toSorted()).toEqual(there.toSorted());
  });

  test("states the real shutdown time and queue limits", () => {
    expect(readFileSync("src/bot/start-bot.ts", "utf8")).toContain("stopWithinMs = 25_000");
    expect(readFileSync("src/bot/start-bot.ts", "utf8")).toContain("capacity: 1_000, capacityBytes: 16 * 2 ** 20");
    expect(page).toContain("| Queued deliveries | 1,000, or 16 MiB in total;");
    expect(page).toContain("| Graceful shutdown | 25 seconds |");
  });
});
