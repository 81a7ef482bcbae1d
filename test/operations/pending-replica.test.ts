/** A release breaks the network agent, while the drain leaves a replica of the agent's operator pending. */

import { expect, it } from "vitest";
import { lacking, nodesNamed, upgrade, writesIn } from "../support/world/lacking.ts";
import { pod } from "../support/world/world.ts";

it.each([
  { other: "is ready", change: {}, next: "rollback m2" },
  { other: "isn't ready", change: { ready: false }, next: "uncordon m2" },
  { other: "runs another program", change: { images: { proxy: "proxy:1" } }, next: "uncordon m2" },
])("the node gets `$next` first if one operator pod is pending, and the other $other", async ({ change, next }) => {
  const { world, operate } = await lacking({ ...upgrade, nodes: nodesNamed("m1", "m2") }, ["cni"]);
  const operator = { ...pod("m1", "operator"), namespace: "kube-system", hostNetwork: true };
  const pending = { ...operator, name: "operator-2", node: undefined, trouble: "no-node", ready: false } as const;
  world.work.waitingPods = () => (world.at("m2").cordon ? [pending, { ...operator, ...change }] : []);

  await operate("upgrade m2");
  expect(writesIn(world, /^(reboot|rollback|uncordon) /).slice(0, 2)).toEqual(["reboot m2", next]);
});
