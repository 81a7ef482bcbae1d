/** Hashes values with a key from the cluster, so that a stored or published hash doesn't help to guess a secret. */
import { createHmac } from "node:crypto";
import type { Node } from "../desired/cluster/cluster.ts";
import { scalarAt } from "../talos/tree/config-node.ts";
import { rootDocument } from "../talos/tree/machine-config.ts";
import { parseLiveConfig } from "./compare-node.ts";
import type { LiveNode } from "./live-nodes.ts";

/** Returns 64 hexadecimal digits. The first field should name the purpose. */
export type KeyedHash = (...fields: readonly unknown[]) => string;

interface KeyHolder {
  readonly desired?: { readonly node: Node };
  readonly live?: LiveNode;
}

/**
 * Creates a hash function keyed with the Talos CA's key, or else `machine.token`. Any runner that plans can read both.
 *
 * @returns undefined if no control plane node provided a key. Workers aren't used, because a worker's owner could make
 * it report any key.
 */
export function openKeyedHash(nodes: readonly KeyHolder[]): KeyedHash | undefined {
  const roots = nodes
    .flatMap(({ desired, live }) => (desired?.node.role === "controlplane" && live ? { ...desired, live } : []))
    .sort((a, b) => (a.node.name < b.node.name ? -1 : 1))
    .map(({ node, live }) => rootDocument(parseLiveConfig(node, live).config)?.root);
  const find = (path: string) => roots.map((root) => scalarAt(root, path)?.text).find(Boolean);
  const key = find("machine.ca.key") ?? find("machine.token");
  if (key === undefined) return undefined;

  return (...fields) =>
    createHmac("sha256", key)
      .update(JSON.stringify(["talos-chatops", ...fields]))
      .digest("hex");
}
