/** An operation takes over from one that has left a node cordoned, and pauses before its rollout begins. */

import { expect, it } from "vitest";
import { lacking, upgrade } from "../support/world/lacking.ts";
import { afterFirst, cordonedIn, killedAfter, minute, startCluster } from "./storage/cluster-with-storage.ts";

it("uncordons a node whose drain was interrupted", async () => {
  const { world, operate } = await startCluster();
  await operate("reboot m2", killedAfter(world, "cordon m2"));
  await world.time.elapse(10 * minute);
  world.pullMs = 600 * minute;

  const result = await operate("sync");
  expect([result?.progress.state, cordonedIn(world)]).toEqual(["paused", []]);
});

it("keeps the cordon of a node on which pods don't start since its change, and reports it", async () => {
  const settings = "    operations: { autoRevert: false }\n";
  const { world, operate } = await lacking({ ...upgrade, settings }, ["new-pods"]);
  await operate("sync");
  await world.time.elapse(10 * minute);
  world.pullMs = 2 * minute;
  world.pulled.clear();
  const loseNode = () => world.time.after(1000, () => world.goDown(world.at("m3"), "off"));

  const result = await operate("sync", afterFirst(world, "acquire", loseNode));
  expect([result?.progress.state, cordonedIn(world)]).toEqual(["paused", ["m2"]]);
  expect(result?.progress.findings.map(({ message }) => message)).toContainEqual(expect.stringContaining("cordoned"));
});
