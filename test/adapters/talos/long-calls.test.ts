/** Long calls through an endpoint that doesn't notice when their node loses power. */

import { buffer } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { expect, test } from "vitest";
import type { Node } from "../../../src/desired/cluster/cluster.ts";
import type { NodeControl } from "../../../src/operations/ports/node-control.ts";
import { connectNodes, nodeOf } from "../../support/connect-nodes.ts";
import { startFreeCluster } from "../../support/start-cluster.ts";

const { signal } = new AbortController();
const image = "factory.talos.dev/metal-installer/376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";
const goneMs = 900;

type Control = Omit<NodeControl, "applyFirstConfig">;
type Call = (control: Control, node: Node) => Promise<unknown>;

const upgrade: Call = (control, node) =>
  control.upgradeAtOnce(node, `${image}:v1.12.12`, { stage: false, mode: "default", signal });
const pull: Call = (control, node) => control.pullImage(node, `${image}:v1.13.9`, { signal });
const install: Call = (control, node) => control.installImage(node, `${image}:v1.13.9`, { signal });
const snapshot: Call = (control, node) => buffer(control.snapshot(node, { signal }));
const reboot: Call = (control, node) => control.reboot(node, "default", { signal });

async function behindEndpoint(version: string, limits: { goneMs: number }, roles = ["os:admin"]) {
  const cluster = await startFreeCluster({
    nodes: ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane", version })),
  });
  const endpoints = [cluster.node("m1").endpoint];
  const { control } = await connectNodes(cluster, { endpoints, roles, limits: { ...limits, callMs: 3000 } });
  const outcomeOf = (call: Call) =>
    call(control, nodeOf(cluster, "m2")).then(
      () => "done",
      ({ code }) => code,
    );
  return { node: cluster.node("m2"), outcomeOf };
}

// A sequence counts as started once its node is down. The wait for the node shows what has become of it.
const calls = [
  { method: "Upgrade", version: "v1.12.11", call: upgrade, outcome: "done" },
  { method: "Reboot", version: "v1.13.8", call: reboot, outcome: "done" },
  { method: "ImagePull", version: "v1.12.11", call: pull, outcome: "unreachable" },
  { method: "Pull", version: "v1.13.8", call: pull, outcome: "unreachable" },
  { method: "Upgrade", version: "v1.13.8", call: install, outcome: "unreachable" },
  { method: "EtcdSnapshot", version: "v1.13.8", call: snapshot, outcome: "unreachable" },
];

const never = new Promise<void>(() => undefined);

test.for(calls)("$method on $version ends if its node loses power", async ({ method, version, ...row }) => {
  const { node, outcomeOf } = await behindEndpoint(version, { goneMs });
  node.beforeCall(method, 1, () => {
    node.cutPower();
    return never;
  });

  expect(await outcomeOf(row.call)).toBe(row.outcome);
});

test.for(calls)("$method on $version ends if its node is reset", async ({ method, version, ...row }) => {
  const { node, outcomeOf } = await behindEndpoint(version, { goneMs });
  node.beforeCall(method, 1, () => {
    node.cutPower();
    node.powerOn();
    return never;
  });

  expect(await outcomeOf(row.call)).toBe(row.outcome);
});

test.for([
  { method: "Pull", call: pull, role: "os:operator" },
  { method: "EtcdSnapshot", call: snapshot, role: "os:etcd:backup" },
])("$method as $role may be silent for long while its node answers", async ({ method, call, role }) => {
  const { node, outcomeOf } = await behindEndpoint("v1.13.8", { goneMs: 3000 }, [role]);
  node.beforeCall(method, 1, () => pause(4500));

  expect(await outcomeOf(call)).toBe("done");
});
