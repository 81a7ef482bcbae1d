import { describe, expect, test, vi } from "vitest";
import type { HealthCheck } from "../../src/desired/cluster/cluster.ts";
import { runChecks, skippedChecks } from "../../src/health/gates/run-checks.ts";
import { UserError } from "../../src/shared/errors.ts";

const { signal } = new AbortController();
const options = { signal };
const ceph: HealthCheck = {
  ...{ apiVersion: "ceph.rook.io/v1", kind: "CephCluster", namespace: "rook-ceph" },
  expr: "status.ceph.health in ['HEALTH_OK']",
};
const object = (name: string, status: unknown, labels = {}) => ({
  metadata: { name, namespace: "rook-ceph", labels },
  status,
});
const healthy = object("ceph", { ceph: { health: "HEALTH_OK" } });
const ill = object("ceph", { ceph: { health: "HEALTH_ERR" } });

const probe = (...objects: readonly unknown[]) => ({ resources: async () => objects });
const run = (check: HealthCheck, ...objects: readonly unknown[]) => runChecks([check], probe(...objects), options);

describe("runChecks()", () => {
  test("passes if the expression is true for every object", async () => {
    expect(await run(ceph, healthy, healthy)).toEqual([]);
    expect(await runChecks([], probe(), options)).toEqual([]);
  });

  test("reports a false check with the values that it read", async () => {
    expect(await run(ceph, healthy, ill)).toEqual([
      {
        code: "check_false",
        severity: "error",
        message: "The check of CephCluster rook-ceph is failing for 1 of 2 objects",
        hint: undefined,
        evidence: [ceph.expr, "rook-ceph/ceph: status.ceph.health is HEALTH_ERR"],
      },
    ]);
  });

  test.each<[string, HealthCheck, readonly unknown[], string]>([
    ["an expression that fails", ceph, [object("ceph", {})], "check_error"],
    ["one object that fails among others", ceph, [healthy, object("ceph", {}), ill], "check_error"],
    ["no object", ceph, [], "check_matches_nothing"],
    ["a false object, also with allowEmpty", { ...ceph, allowEmpty: true }, [ill], "check_false"],
    ["an expression that is none", { ...ceph, expr: "status ==" }, [healthy], "check_error"],
    ["an object that is none", ceph, [null], "check_error"],
  ])("%s", async (_, check, objects, code) => {
    expect(await run(check, ...objects)).toMatchObject([{ code, severity: "error" }]);
  });

  test.each([
    { namespace: "rook-ceph", asked: "rook-ceph" },
    { namespace: "", asked: undefined },
  ])("asks for the objects in the namespace '$namespace'", async ({ namespace, asked }) => {
    const resources = vi.fn(async () => [healthy]);

    await runChecks([{ ...ceph, namespace }], { resources }, options);

    expect(resources).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ namespace: asked }), { signal });
  });

  test.each([
    ["has(status.ceph) && status.ceph.health == 'HEALTH_OK'", "status.ceph.health is HEALTH_ERR"],
    ["has(status.other)", "status.other is missing"],
    ["size(status.ceph) > 1 && has(status.ceph.health)", "status.ceph is a map of 1, status.ceph.health is HEALTH_ERR"],
  ])("leaves out a parent only if it is just a guard: %s", async (expr, values) => {
    expect(await run({ ...ceph, expr }, ill)).toMatchObject([{ evidence: [expr, `rook-ceph/ceph: ${values}`] }]);
  });

  test("selects by labels", async () => {
    const labelled = { ...ceph, labelSelector: { matchLabels: { app: "web" } } };
    expect(await run(labelled, ill, object("web", { ceph: { health: "HEALTH_OK" } }, { app: "web" }))).toEqual([]);
    expect(await run(labelled, healthy)).toMatchObject([{ code: "check_matches_nothing" }]);
    const others = { ...ceph, labelSelector: { matchExpressions: [{ key: "app", operator: "Exists" as const }] } };
    expect(await run(others, healthy)).toMatchObject([{ code: "check_matches_nothing" }]);
  });

  test("shows no value of a Secret", async () => {
    const secret = { apiVersion: "v1", kind: "Secret", expr: "object.data.key == 'x'" };
    const findings = await run(secret, { metadata: { name: "s" }, data: { key: "aHVudGVyMg==" } });
    expect(findings).toMatchObject([{ code: "check_false", evidence: [secret.expr, "s"] }]);
  });

  test("shows seven lines of evidence at most, and how many more there are", async () => {
    const [finding] = await run(ceph, ...Array.from({ length: 30 }, () => ill));
    expect(finding?.evidence).toHaveLength(8);
    expect(finding?.evidence.at(-1)).toBe("and 24 more");
  });

  test("reports why the cluster couldn't be read", async () => {
    const resources = async () => {
      throw new UserError("Cannot list CephCluster: not allowed", { code: "kubernetes_failed", hint: "Add a role." });
    };
    expect(await runChecks([ceph], { resources }, options)).toMatchObject([
      { code: "check_error", evidence: [ceph.expr, "Cannot list CephCluster: not allowed"], hint: "Add a role." },
    ]);
  });

  test("doesn't put the text of an unexpected error into a finding", async () => {
    const bug = new TypeError("may quote a Secret");
    await expect(runChecks([ceph], { resources: () => Promise.reject(bug) }, options)).rejects.toBe(bug);
  });
});

test("skippedChecks() doesn't take a check that couldn't run for a passed one", () => {
  expect(skippedChecks([ceph])).toMatchObject([{ code: "check_error", severity: "error" }]);
  expect(skippedChecks([])).toEqual([]);
});
