/** `health` runs the same probes as an operation. */
import { expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { gateCluster } from "../../src/health/gates/gate-cluster.ts";
import { renderHealthTerminal } from "../../src/report/health/render-health-terminal.ts";
import { inspectCluster } from "../../src/report/inspect/inspect-cluster.ts";
import { observedCluster } from "../support/observed-cluster.ts";
import type { Skill } from "../support/world/node-work.ts";
import { operateScene, portsOf } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

const virtualIp = "---\napiVersion: v1alpha1\nkind: Layer2VIPConfig\nname: 10.0.0.100\nlink: eth0\n";

async function healthWithout(skill: Skill | undefined, names = ["m2"]) {
  const { world, request } = await operateScene(syncing({ documents: virtualIp }, {}));
  world.work.lacks = ({ node }, asked) => asked === skill && names.includes(node.name);

  const { access } = portsOf(world, world.process("laptop"), {});
  const ports = { openAccess: async () => access, redactor: createRedactor(), now: 0 };
  return inspectCluster({ ...request("sync"), selectors: ["all"], runsChecks: true }, ports, new AbortController());
}

it.each([
  { skill: undefined, found: [] },
  { skill: "api-clients", found: ["m2 error"] },
  { skill: "virtual-ip", found: ["m2 error"] },
  { skill: "names", found: ["m2 warning"] },
  { skill: "time", found: ["m2 warning"] },
  { skill: "registry", found: ["m2 warning"] },
] as const)("a node that lacks $skill gives $found", async ({ skill, found }) => {
  const { findings } = await healthWithout(skill);
  const failed = findings.filter(({ code }) => code === "probe_failed");
  expect(failed.map(({ node, severity }) => `${node} ${severity}`)).toEqual(found);
});

it.each([
  { server: "time.cloudflare.com", code: "probe_failed" },
  { server: "nts.example.com", code: "probe_not_run" },
])("an unreachable $server with NTS gives $code", async ({ server, code }) => {
  const { world, request } = await operateScene(syncing({}, {}));
  world.work.lacks = ({ node }, skill) => skill === "time" && node.name === "m2";
  world.work.timeOf = () => ({ timeServers: [server], useNTS: true });

  const { access } = portsOf(world, world.process("laptop"), {});
  const ports = { openAccess: async () => access, redactor: createRedactor(), now: 0 };
  const command = { ...request("sync"), selectors: ["all"], runsChecks: true };
  expect((await inspectCluster(command, ports, new AbortController())).findings).toMatchObject([{ code }]);
});

it("a virtual IP without a holder makes the cluster unhealthy", async () => {
  const report = await healthWithout("virtual-ip", ["m1", "m2", "m3"]);
  const text = renderHealthTerminal(report, { color: false, width: 200 });
  expect(report.nodes.map(({ healthy }) => healthy)).toEqual([false, false, false, true]);
  expect(text).toContain("no node holds the virtual IP");
});

it("a node under pressure is named", () => {
  const observation = observedCluster(["c-m1"], { kubernetesNodes: { "c-m1": { pressure: ["DiskPressure"] } } });
  expect(gateCluster(observation)).toContainEqual(expect.objectContaining({ code: "node_pressure", node: "c-m1" }));
});

it("an extension's service that fails is a warning", () => {
  const services = [{ id: "ext-tailscale", state: "Waiting", healthy: false }];
  const observation = observedCluster(["c-m1", "c-w1"], { facts: { "c-w1": { services } } });
  expect(gateCluster(observation)).toMatchObject([{ code: "services_unhealthy", severity: "warning", node: "c-w1" }]);
});
