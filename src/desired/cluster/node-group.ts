import type { Node } from "./cluster.ts";

/** Returns the group of a node whose name ends in its address: `worker` for `worker-192.0.2.21`. */
export function groupOf({ name, address }: Node): string | undefined {
  // In a name, dashes replace the colons of an IPv6 address: `fd00::21` becomes `fd00-21`.
  const ending = `-${address.match(/[\w.]+/g)?.join("-")}`;
  return name.endsWith(ending) ? name.slice(0, -ending.length) : undefined;
}
