import { describe, expect, it } from "vitest";
import { isWindowOpen, type MaintenanceWindow, nextWindow } from "../../../src/desired/cluster/windows.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { memoryFiles } from "../../support/memory-files.ts";

const sunday = (from: string, to: string, timezone = "Europe/Berlin"): MaintenanceWindow => ({
  days: ["sun"],
  from,
  to,
  timezone,
});
const at = (utc: string) => Date.parse(`2026-${utc}Z`);

describe("maintenance windows", () => {
  // Berlin skips 02:00 to 03:00 on 29 March 2026, and repeats that hour on 25 October.
  it.each([
    ["in winter", sunday("02:00", "05:00"), "01-01T12:07:30", "01-04T01:00", "01-04T04:00"],
    ["in summer", sunday("02:07", "05:00"), "07-01T12:00", "07-05T00:07", "07-05T03:00"],
    ["past midnight", sunday("23:00", "01:00"), "01-03T23:30", "01-04T22:00", "01-05T00:00"],
    ["for a whole day", sunday("00:00", "00:00"), "01-01T12:00", "01-03T23:00", "01-04T23:00"],
    ["when its start is skipped", sunday("02:20", "05:00"), "03-28T12:00", "03-29T01:00", "03-29T03:00"],
    ["when its end is skipped", sunday("01:00", "02:30"), "03-28T12:00", "03-29T00:00", "03-29T01:00"],
    ["a week later if all of it is skipped", sunday("02:00", "03:00"), "03-22T12:00", "04-05T00:00", "04-05T01:00"],
    ["with a repeated hour", sunday("02:00", "05:00"), "10-24T12:00", "10-25T00:00", "10-25T04:00"],
    ["again in the repeated hour", sunday("02:00", "02:30"), "10-25T00:45", "10-25T01:00", "10-25T01:30"],
    [
      "when half an hour is skipped",
      sunday("02:10", "03:00", "Australia/Lord_Howe"),
      "10-01T00:00",
      "10-03T15:30",
      "10-03T16:00",
    ],
    [
      "when midnight is skipped",
      sunday("00:00", "02:00", "America/Havana"),
      "03-07T00:00",
      "03-08T05:00",
      "03-08T06:00",
    ],
  ])("a window opens and closes %s", (_, window, now, opens, closes) => {
    expect(nextWindow([window], at(now))?.opensAt).toBe(at(opens));
    const edges = [at(opens) - 1, at(opens), at(closes) - 1, at(closes)];
    expect(edges.map((time) => isWindowOpen([window], time))).toEqual([false, true, true, false]);
  });

  it("nextWindow() names the earliest of several windows", () => {
    const daily = { from: "22:00", to: "23:00", timezone: "Asia/Kathmandu" };
    expect(nextWindow([sunday("02:00", "05:00"), daily], at("01-01T12:00"))?.text).toBe(
      "Thu 2026-01-01 22:00 Asia/Kathmandu",
    );
  });

  it.each([
    ["from: 2am, to: 05:00, timezone: UTC", "must be a time"],
    ["from: 02:00, to: 05:00, timezone: Berlin", "must be a time zone"],
    ["from: 02:00, to: 05:00, timezone: UTC, days: []", "must list at least one day"],
  ])("readSettings() refuses { %s }", async (window, rule) => {
    const text = `clusters:\n  main:\n    config: { base: a.yaml }\n    windows: [{ ${window} }]\n`;
    const reading = readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }));
    await expect(reading).rejects.toMatchObject({ message: expect.stringContaining(rule), location: { line: 4 } });
  });
});
