import { setTimeout } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { forNode, openTalosApi } from "../../support/talos-api.ts";
import { startNodePair } from "./start-node-pair.ts";

const block = { kind: "NetworkDefaultActionConfig", ingress: "block" };
const client = { subnet: "192.0.2.254/32" };
const office = { subnet: "198.51.100.0/24" };

function allow(ingress: object, ports: readonly unknown[] = [50_000]) {
  const portSelector = { ports, protocol: "tcp" };
  return { kind: "NetworkRuleConfig", name: JSON.stringify(ingress), portSelector, ingress: [ingress] };
}

/** Silence can only be seen by waiting. */
function isSilent(call: Promise<unknown>): Promise<boolean> {
  return Promise.race([call.then(() => false), setTimeout(300, true)]);
}

describe("the firewall of a simulated node", () => {
  it.each([
    { name: "lists it", documents: [block, allow(office), allow(client, ["49000-50001"])] },
    { name: "is for another port", documents: [allow(office, [6443])] },
  ])("accepts a client if a rule $name", async ({ documents }) => {
    const { configure, connect } = await startNodePair();
    configure({}, ...documents);

    expect((await connect().machine.hostname({})).messages).toMatchObject([{ hostname: "w1" }]);
  });

  it.each([
    { name: "no rule", documents: [block] },
    { name: "another subnet", documents: [block, allow(office)] },
    { name: "an exception", documents: [block, allow({ subnet: "192.0.2.0/24", except: "192.0.2.254/32" })] },
  ])("keeps open connections with `ingress: block` and $name, but answers no new one", async ({ documents }) => {
    const { configure, connect } = await startNodePair();
    const open = connect();
    await open.machine.version({});

    configure({}, ...documents);

    await open.machine.version({});
    expect(await isSilent(connect().machine.version({}))).toBe(true);
  });

  it("cuts open connections without `ingress: block`, until the rule is gone", async () => {
    const { configure, connect } = await startNodePair();
    const open = connect();
    await open.machine.version({});

    configure({}, allow(client), allow(office));
    const calls = [open.machine.version({}), connect().machine.version({})];
    expect(await isSilent(Promise.race(calls))).toBe(true);

    configure({});
    expect(await Promise.all(calls)).toHaveLength(2);
  });

  it("knows a forwarding node by its address, and keeps its connection until that node reboots", async () => {
    const nodes = [
      { name: "m1", role: "controlplane", address: "198.51.100.1" },
      { name: "w1", role: "worker" },
    ] as const;
    const { configure, cluster, pass } = await startNodePair({}, { nodes });
    const forward = () => openTalosApi(cluster, { endpoint: "m1" }).machine.version({}, forNode("w1"));

    configure({}, block, allow(office));
    await forward();
    configure({}, block, allow(client));
    await forward();

    void cluster.node("m1").reboot();
    await pass(60);
    await cluster.node("m1").settled();
    expect(await isSilent(forward())).toBe(true);
  });
});
