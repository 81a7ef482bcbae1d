import { describe, expect, it } from "vitest";
import { bindWithoutDiff } from "../../../src/operations/engine/planning/bind-plan.ts";
import { changedParts, describeParts } from "../../../src/operations/engine/planning/compare-digests.ts";
import { operateScene } from "../../support/world/operate-scene.ts";

describe("bind()", () => {
  it.each([
    { role: "worker", address: "10.0.0.2" },
    { role: "controlplane", address: "10.0.0.3" },
  ] as const)("detects that an approved node became a $role at $address", async (other) => {
    const { request } = await operateScene();
    const approved = { name: "m2", role: "controlplane", address: "10.0.0.2" } as const;
    const digest = (node: { readonly name: string }) => bindWithoutDiff(request("reboot m2"), [node]).digest;
    const { value, parts } = digest(approved);
    const changed = changedParts({ digest: value, parts }, digest({ ...approved, ...other }));
    expect(changed).toEqual(["place/m2"]);
    expect(describeParts(changed)).toBe("the role or the address of m2");
    expect(changedParts({ digest: value, parts }, digest(approved))).toEqual([]);
  });
});
