/** Bad changes that pass on the first node, and whose harm outlasts the revert of one node. */

import { starting } from "./app-scheduler.ts";
import { hasChange } from "./lacking.ts";
import type { World, WorldNode } from "./world.ts";

/** A `LinkConfig` disables the default DHCP client, so this adds one. */
export const jumboFrames =
  "---\napiVersion: v1alpha1\nkind: DHCPv4Config\nname: eth0\n" +
  "---\napiVersion: v1alpha1\nkind: LinkConfig\nname: eth0\nmtu: 9000\n";

/** Gives each node two apps whose volumes don't attach on a changed node. */
export function breakVolumes({ apps }: World, isBad = hasChange): void {
  for (const name of ["db", "web"]) apps.addToEachNode(name, { claims: [`default/${name}`] });
  apps.stateOf = (pod, host) => (pod.claims && isBad(host) ? starting : undefined);
}

/** Returns a check for the second node that gets the change. It stays true until no node has the change. */
export function findVictim(world: World, isBad = hasChange): (one: WorldNode) => boolean {
  const reached = new Set<WorldNode>();
  return (one) => {
    for (const any of world.nodes.filter(isBad)) reached.add(any);
    return one === [...reached][1] && world.nodes.some(isBad);
  };
}

/** Returns a check for a link with `jumboFrames`. As in Talos, it keeps them until the node boots without them. */
export function keepMtu(world: World): (one: WorldNode) => boolean {
  const boots = new Map<WorldNode, number>();
  const hasJumboFrames = (one: WorldNode) => {
    if (String(one.config).includes("mtu: 9000")) boots.set(one, one.bootTime);
    return boots.get(one) === one.bootTime;
  };
  world.talosResources = (one, type) => {
    const link = { id: "eth0", version: 1, createdAt: 0, updatedAt: 0 };
    const spec = { mtu: hasJumboFrames(one) ? 9000 : 1500, operationalState: "up" };
    return type.startsWith("LinkStatuses") ? [{ ...link, spec }] : [];
  };
  return hasJumboFrames;
}
