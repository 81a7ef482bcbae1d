/** A change that can cut a node off is applied in try mode first, or requires consent. */

import { describe, expect, it } from "vitest";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { nodesNamed, outcomeOf, writesIn } from "../support/world/lacking.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsReboot, routingRule, since112, syncing } from "../support/world/sync-configs.ts";

const document = (kind: string, fields: string) => `---\n{ apiVersion: v1alpha1, kind: ${kind}, ${fields} }\n`;
const interfaces = "  network:\n    interfaces: [{ interface: eth0, addresses: [10.0.0.200/24] }]\n";
const networkChanges = [
  { machine: interfaces },
  { documents: routingRule },
  { documents: document("LinkConfig", "name: lo, addresses: [{ address: 192.0.2.1/32 }]") },
  { documents: document("DHCPv4Config", "name: eth1") },
  {
    documents: document(
      "NetworkRuleConfig",
      "name: web, portSelector: { ports: [80], protocol: tcp }, ingress: [{ subnet: 10.0.0.0/8 }]",
    ),
  },
];
const withReboot = { documents: routingRule, machine: needsReboot };
const withUpgrade = { documents: routingRule, talos: "v1.13.9" };
const hasNetworkChange = (config: Uint8Array) => /10\.0\.0\.200|Rule|LinkConfig|DHCP/.test(String(config));

async function open(options: SceneOptions, { cutsOff = false } = {}) {
  const scene = await operateScene({ nodes: nodesNamed("m1", "m2", "m3"), ...options });
  const { world } = scene;
  if (cutsOff) world.defects = ({ config }) => (hasNetworkChange(config) ? [{ part: "network" }] : []);
  const changed = () => world.nodes.filter(({ config, staged }) => hasNetworkChange(staged ?? config));
  const consentsOf = async (line: string) =>
    (await scene.prepare(line)).findings.flatMap(({ consent }) => consent ?? []);
  return { ...scene, changed, consentsOf };
}

describe("a network change that cuts a node off", () => {
  it.each([
    ...networkChanges.map((change) => ({ ...change, talos: "v1.13.9" })),
    { machine: interfaces + needsReboot },
    { ...withReboot, talos: "v1.13.9" },
    { ...withReboot, kubernetes: "v1.34.2" },
  ])("is undone before any reboot: %j", async (desired) => {
    const { world, operate, changed } = await open(syncing({}, desired), { cutsOff: true });

    // A link's document turns DHCP off, which may have set the hostname.
    expect(outcomeOf(await operate("sync --allow identity"))).toBe("canary_failed");
    expect([changed(), world.reboots]).toEqual([[], []]);
  });

  it("is undone without `autoRevert` too", async () => {
    const options = { ...syncing({}, { documents: routingRule }), settings: "    operations: { autoRevert: false }\n" };
    const { operate, changed } = await open(options, { cutsOff: true });

    expect([outcomeOf(await operate("sync")), changed()]).toEqual(["canary_failed", []]);
  });

  it("is tried after the upgrade if only the new Talos can read it", async () => {
    const options = syncing(
      { talos: "v1.11.5" },
      { talos: "v1.12.6", machine: needsReboot, documents: networkChanges[2]?.documents },
    );
    const { world, operate, changed } = await open(options, { cutsOff: true });

    expect(outcomeOf(await operate("sync --allow identity"))).toBe("canary_failed");
    expect([changed(), world.reboots.length]).toEqual([[], 3]);
  });
});

describe("a good network change", () => {
  it.each([withReboot, withUpgrade, { ...withReboot, ...withUpgrade }])(
    "costs no further reboot: %j",
    async (desired) => {
      const { world, operate, changed } = await open(syncing({}, desired));

      const result = await operate("sync");

      expect(result?.prepared.nodes[0]?.summary).toMatch(/^network: 1 change, without a reboot; then /);
      expect([outcomeOf(result), changed().length, world.reboots.length]).toEqual(["succeeded", 3, 3]);
      expect(writesIn(world, /^apply-(try|staged) m2/)).toEqual(["apply-try m2", "apply-staged m2"]);
    },
  );

  it("brings the nameservers that replace those from DHCP", async () => {
    const { world, operate } = await open(syncing({}, { machine: interfaces + needsReboot, documents: since112 }));
    const tried: string[] = [];
    world.onTry = ({ config }) => tried.push(String(config));

    await operate("sync m2");

    expect(tried).toEqual([expect.stringContaining("10.0.0.53")]);
    expect(tried[0]).not.toContain("needs-reboot");
  });

  it.each([4, 5, 6, 7, 8, 10, 14, 18])("is finished after a kill at write %i", async (at) => {
    const scene = await open(syncing({}, withReboot));
    await scene.operate("sync", { process: scene.world.process("killed", { at, after: true }) });
    await scene.world.time.elapse(20_000);

    expect([outcomeOf(await scene.continue()), scene.changed().length]).toEqual(["succeeded", 3]);
    expect(scene.world.reboots).toHaveLength(3);
  });
});

describe("a network change that can't be tried", () => {
  const offloads = document("EthernetConfig", "name: eth0, features: { tx-tcp-segmentation: false }");

  it.each([
    { command: "apply all", options: syncing({}, withReboot) },
    { command: "apply all --mode staged", options: syncing({}, { documents: routingRule }) },
    { command: "apply all --mode no-reboot", options: syncing({}, { documents: routingRule }) },
    { command: "sync", options: syncing({ documents: offloads }, { documents: "" }) },
  ])("requires consent for $command", async ({ command, options }) => {
    const { world, operate, consentsOf } = await open(options);

    expect(await consentsOf(command)).toEqual(["network"]);
    expect([outcomeOf(await operate(command)), writesIn(world, /^apply/)]).toEqual(["gate_refused", []]);
    expect(outcomeOf(await operate(`${command} --allow network`))).toBe("succeeded");
  });

  it("requires consent on a node with a staged config", async () => {
    const { world, consentsOf } = await open(syncing({}, { documents: routingRule }));
    world.at("m3").staged = Buffer.from(syncing({}, { machine: needsReboot }).desired);

    expect([await consentsOf("sync m2"), await consentsOf("sync")]).toEqual([[], ["network"]]);
  });

  it("isn't promised a rollback", async () => {
    const scene = await open(syncing({}, withReboot));
    const describePlan = async (line: string) =>
      buildPlanView(await scene.prepare(line), { ...scene.request(line), risk: "change", next: { kind: "starts" } })
        .safeguard;

    expect(await describePlan("sync")).toMatch(/it is rolled back and the operation stops\.$/);
    expect(await describePlan("apply all --allow network")).toMatch(
      /s, the operation stops\. A node that loses its network can't be rolled back\.$/,
    );
  });
});
