/** A release breaks the network agent, while the drain leaves a replica of the agent's operator pending. */

import { expect, it } from "vitest";
import { lacking, nodesNamed, upgrade, writesIn } from "../support/world/lacking.ts";
import { pod } from "../support/world/world.ts";

it.each([
  { other: "is ready", change: {}, next: "rollback w1" },
  { other: "isn't ready", change: { ready: false }, next: "uncordon w1" },
  { other: "runs another program", change: { images: { proxy: "proxy:1" } }, next: "uncordon w1" },
])("the node gets `$next` first if one operator pod is pending, and the other $other", async ({ change, next }) => {
  const { world, operate } = await lacking({ ...upgrade, nodes: nodesNamed("m1", "w1", "w2") }, ["cni"]);
  const operator = { ...pod("m1", "operator"), namespace: "kube-system", hostNetwork: true };
  const pending = { ...operator, name: "operator-2", node: undefined, trouble: "no-node", ready: false } as const;
  world.work.waitingPods = () => (world.at("w1").cordon ? [pending, { ...operator, ...change }] : []);

  await operate("upgrade w1");
  expect(writesIn(world, /^(reboot|rollback|uncordon) /).slice(0, 2)).toEqual(["reboot w1", next]);
});
