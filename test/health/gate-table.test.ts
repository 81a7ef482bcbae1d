import { expect, test } from "vitest";
import { findingsIn, gateSubjects, gateTable } from "../../src/health/gate-codes/gate-table.ts";

test("gateSubjects has no code in two subjects", () => {
  expect(Object.values(gateSubjects).flatMap(Object.keys)).toEqual([...gateTable.keys()]);
});

test.each([
  { area: "nodes", codes: ["probe_failed", "kubernetes_skew"] },
  { area: "Kubernetes", codes: ["kubernetes_skew"] },
  { area: "etcd", codes: [] },
] as const)("findingsIn() gives $codes for $area", ({ area, codes }) => {
  const findings = [{ code: "probe_failed" }, { code: "kubernetes_skew" }] as const;
  expect(findingsIn(findings, area).map(({ code }) => code)).toEqual(codes);
});
