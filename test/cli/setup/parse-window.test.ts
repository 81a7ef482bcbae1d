import { expect, test } from "vitest";
import { parseWindow } from "../../../src/cli/setup/parse-window.ts";

test.each([
  ["2:00-5:30", { from: "02:00", to: "05:30", timezone: "Asia/Tokyo" }],
  [
    "Sun, sat 22:00 - 02:00 Europe/Berlin",
    { days: ["sat", "sun"], from: "22:00", to: "02:00", timezone: "Europe/Berlin" },
  ],
])("parseWindow() reads %s", (text, window) => {
  expect(parseWindow(text, "Asia/Tokyo")).toStrictEqual([window]);
});

test.each([
  "",
  "sun",
  "sunday 02:00-05:00",
  "mon-fri 02:00-05:00",
  "25:00-05:00",
  "02:00-05:00 sun",
  "02:00-05:00 Berlin",
])("parseWindow() refuses %j", (text) => {
  expect(parseWindow(text, "UTC")).toBeUndefined();
});
