import { describe, expect, test } from "vitest";
import type { OperationName } from "../../../src/chatops/command.ts";
import { checkEndpoints } from "../../../src/cli/doctor/examine-talos.ts";
import { gateAccess, gateRole } from "../../../src/health/gates/gate-access.ts";
import { definitionOf } from "../../../src/operations/table.ts";
import { observedCluster } from "../../support/observed-cluster.ts";

const { nodes } = observedCluster(["talos-m01", "talos-m02"], {
  facts: { "talos-m02": { virtualAddresses: ["10.0.0.10", "fd00::10"] } },
});

const judge = (endpoints: readonly string[], daysLeft = 100) =>
  gateAccess({ endpoints, daysLeft, roles: ["os:admin"] }, nodes).map(({ code, severity }) => `${severity} ${code}`);

test("doctor names the virtual IP, because plans don't", () => {
  const answers = nodes.map((observed) => ({ node: observed.node.name, problem: undefined, observed }));
  const findings = checkEndpoints({ endpoints: ["10.0.0.10"], daysLeft: 100, roles: ["os:admin"] }, answers);
  expect(findings).toMatchObject([{ code: "virtual_ip_endpoint", severity: "warning" }]);
});

describe("gateAccess()", () => {
  test.each([["10.0.0.10"], ["10.0.0.10:50000"], ["https://10.0.0.10"], ["[fd00::10]:50000"], ["fd00::10"]])(
    "finds the virtual IP in %s",
    (endpoint) => {
      expect(judge(["10.0.0.1", endpoint])).toEqual(["warning virtual_ip_endpoint"]);
    },
  );

  test("accepts other addresses", () => {
    expect(judge(["10.0.0.1", "10.0.0.100", "fd00::1", "talos.default"])).toEqual([]);
  });

  test.each([
    [0, ["warning credential_expiring"]],
    [29, ["warning credential_expiring"]],
    [30, []],
  ])("with %i days left", (days, expected) => {
    expect(judge([], days)).toEqual(expected);
  });

  test("doesn't warn about a certificate that Talos renews", () => {
    expect(gateAccess({ endpoints: [], daysLeft: 0, shortLived: true, roles: ["os:reader"] }, nodes)).toEqual([]);
  });
});

describe("gateRole()", () => {
  test.each<[OperationName, readonly string[], readonly string[]]>([
    ["reboot", ["os:operator"], []],
    ["reboot", ["os:reader"], ["error credential_role"]],
    ["upgrade", ["os:operator"], ["error credential_role"]],
    ["apply", ["os:reader", "os:admin"], []],
    ["etcd snapshot", ["os:reader", "os:etcd:backup"], []],
    ["etcd snapshot", ["os:etcd:backup"], ["error credential_role"]],
    ["etcd snapshot", ["os:reader"], ["error credential_role"]],
    ["shutdown", [], ["error credential_role"]],
  ])("%s with %j", (name, roles, expected) => {
    const findings = gateRole({ endpoints: [], daysLeft: 300, roles }, name, definitionOf({ name }).traits);
    expect(findings.map(({ code, severity }) => `${severity} ${code}`)).toEqual(expected);
  });
});
