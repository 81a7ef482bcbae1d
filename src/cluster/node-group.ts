import type { Node } from "./cluster.ts";

/** Returns the name that a node shares with others, if only its address tells it from them: `worker-192.0.2.21`. */
export function groupOf({ name, address }: Node): string | undefined {
  const ending = `-${address.match(/[\w.]+/g)?.join("-")}`;
  return name.endsWith(ending) ? name.slice(0, -ending.length) : undefined;
}
