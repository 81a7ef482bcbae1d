import { expect, it } from "vitest";
import { findHold } from "../../../src/operations/on-merge/find-hold.ts";
import { readCluster } from "../../support/world/operate-scene.ts";
import { World } from "../../support/world/world.ts";

const world = new World({});
const cluster = { ...(await readCluster(world, {})), after: ["test", "staging"], soakSeconds: 60 };
const now = world.time.now();
const confirmed = { kind: "confirmed", cluster: "staging", sha: "a", at: now, since: now - 60_000 } as const;

it.each([
  { name: "has been healthy for long enough", report: confirmed, holds: false },
  { name: "hasn't reported", report: undefined, holds: true },
  { name: "has reported on another commit", report: { ...confirmed, sha: "b" }, holds: true },
  { name: "has reported over an hour ago", report: { ...confirmed, at: now - 3_600_001, since: 0 }, holds: true },
  { name: "hasn't been healthy for long enough", report: { ...confirmed, since: now - 59_000 }, holds: true },
  { name: "hasn't confirmed its health", report: { ...confirmed, kind: "soaking" }, holds: true },
  { name: "has failed", report: { ...confirmed, kind: "held", reason: "has failed" }, holds: true },
] as const)("findHold() holds a merge if staging $name: $holds", async ({ report, holds }) => {
  const readReport = async (name: string) => (name === "staging" ? report : confirmed);
  const hold = await findHold({ cluster, sha: "a", readReport, ports: { clock: world.time } });
  expect(hold !== undefined).toBe(holds);
});
