/** Pods inherit the search domains of their node, and try most names there first. */

import { describe, expect, it } from "vitest";
import { changedIn, hasChange, lacking, nodesNamed, outcomeOf, sysctl, upgrade } from "../support/world/lacking.ts";

describe("a new search domain", () => {
  it.each([
    { from: "a config", options: sysctl, skill: "search-list", cause: "wildcard record" },
    { from: "a release", options: upgrade, skill: "search-list", cause: "wildcard record" },
    {
      from: "the only node's release",
      options: { ...upgrade, nodes: nodesNamed("m1") },
      skill: "search-list",
      cause: "wildcard record",
    },
    { from: "a config", options: sysctl, skill: "search-answers", cause: "DNS lookups fail" },
  ] as const)("from $from is taken back, and the reason has $cause", async ({ options, skill, cause }) => {
    const { world, operate } = await lacking(options, [skill]);
    world.testPods.allowsOnlyDns = true;

    const result = await operate("sync");
    expect(result?.progress.reason).toMatchObject({ code: "canary_failed", message: expect.stringContaining(cause) });
    expect(changedIn(world)).toEqual([]);
  });

  it("isn't named if pods have no DNS at all", async () => {
    const result = await (await lacking(sysctl, ["cluster-dns"])).operate("sync");
    expect(result?.progress.reason?.message).not.toContain("search domain");
  });
});

describe("an old wildcard domain", () => {
  it.each([/m/, /m3/])("on the nodes %s stops nothing, and the report names it", async (names) => {
    const result = await (await lacking(upgrade, ["search-list"], ({ node }) => names.test(node.name))).operate("sync");
    expect(result?.progress).toMatchObject({ state: "succeeded", notes: [expect.stringContaining("wildcard")] });
  });

  it.each(["cluster-dns", "forwarding"] as const)("doesn't hide the loss of %s", async (lost) => {
    const { world, operate } = await lacking(sysctl);
    world.work.lacks = (one, skill) => skill === "search-list" || (skill === lost && hasChange(one));
    expect(outcomeOf(await operate("sync"))).toBe("canary_failed");
  });
});
