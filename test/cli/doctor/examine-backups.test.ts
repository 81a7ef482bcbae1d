import { expect, test } from "vitest";
import { checkStored } from "../../../src/cli/doctor/examine-backups.ts";

const now = Date.parse("2026-11-23T12:00:00Z");
const takenAgo = (hours: number, signed = true) => {
  const takenAt = new Date(now - hours * 3_600_000).toISOString();
  return { name: takenAt, location: "", takenAt, signed, bytes: 1, encrypted: true };
};

test.each([
  { name: "one for each night", snapshots: [takenAgo(9), takenAgo(33), takenAgo(57)], code: "backup_recent" },
  { name: "none", snapshots: [], code: "backup_empty" },
  { name: "a foreign file in place of the newest", snapshots: [takenAgo(9, false), takenAgo(33)], code: "backup_old" },
  { name: "one from a wrong clock", snapshots: [takenAgo(-900), takenAgo(33)], code: "backup_old" },
  {
    name: "an early and a late one on consecutive days",
    snapshots: [takenAgo(14), takenAgo(57)],
    code: "backup_recent",
  },
  { name: "a missing night", snapshots: [takenAgo(9), takenAgo(57)], code: "backup_gap" },
  {
    name: "a gap before last week",
    snapshots: [9, 33, 57, 81, 105, 129, 153, 177, 900].map((hours) => takenAgo(hours)),
    code: "backup_recent",
  },
])("checkStored() reports $code for $name", ({ snapshots, code }) => {
  expect(checkStored({ name: "main" }, snapshots, now).code).toBe(code);
});
