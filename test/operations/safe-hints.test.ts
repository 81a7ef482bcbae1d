/** A hint's command works when it is read, and can't lose data. */
import { describe, expect, it } from "vitest";
import { budgetFor } from "../support/fake-kubernetes.ts";
import { hasChange, lacking, nodesNamed, sysctl, upgrade } from "../support/world/lacking.ts";
import { pod } from "../support/world/world.ts";

describe.each([
  { code: "drain_without_target", options: upgrade, flag: "--no-drain" },
  { code: "budget_blocks_drain", options: { ...upgrade, nodes: nodesNamed("m1") }, flag: "--drain-delete" },
])("$code", ({ code, options, flag }) => {
  it.each([
    { claims: [], isOffered: true },
    { claims: ["default/db"], isOffered: false },
  ])(`offers ${flag} with the volumes $claims: $isOffered`, async ({ claims, isOffered }) => {
    const { world, prepare } = await lacking(options, ["cni"], ({ node }) => node.name !== "m1");
    world.at("m1").pods = [...world.at("m1").pods, { ...pod("m1", "db"), labels: { role: "primary" }, claims }];
    world.budgets = [{ ...budgetFor("db", { role: "primary" }), namespace: "default" }];

    const { findings } = await prepare("upgrade m1");
    expect(findings.find((one) => one.code === code)?.hint?.includes(flag)).toBe(isOffered);
  });
});

it("names the serving certificate if the API server has lost a kubelet", async () => {
  const { world, operate } = await lacking(sysctl);
  for (const one of world.nodes) Object.defineProperty(one, "isKubeletUnreadable", { get: () => hasChange(one) });
  expect((await operate("sync"))?.progress.reason?.hint).toContain("kubectl get csr");
});
