/** Finds the changes that can cut a node off the network, and separates them from the rest of a config. */

import { networkFields } from "../talos/fields/network-fields.ts";
import { build, without, withValue } from "../talos/forms/values.ts";
import { nodeAt } from "../talos/tree/config-node.ts";
import { type ConfigDocument, type MachineConfig, rootDocument, toDocument } from "../talos/tree/machine-config.ts";
import { touchedBy } from "./delayed-changes.ts";
import type { DocumentDiff } from "./node-diff.ts";

/** Talos' network documents. One that is added to `networkFields` counts as a network change unless it is listed here. */
const networkKinds = Object.keys(networkFields);
const harmlessKinds = ["Hostname", "HTTPProbe", "Resolver", "StaticHost", "TCPProbe", "TimeSync"].map(
  (name) => `${name}Config`,
);
const linkFields = ["machine.network.interfaces", "machine.network.kubespan"];

/** Checks for a *network change*: a change to links, addresses, routes, DHCP, KubeSpan or the firewall. */
export function changesNetwork(documents: readonly DocumentDiff[]): boolean {
  return documents.some((document) => {
    const { kind } = document.id;
    if (kind !== undefined) return networkKinds.includes(kind) && !harmlessKinds.includes(kind);
    return document.changes.some((change) => linkFields.some(touchedBy(document, change)));
  });
}

/** A node that stops using DHCP needs its hostname, nameservers and time servers at once, so these move together. */
const rootFields = ["machine.network", "machine.time"];

const isNetworkDocument = ({ id }: ConfigDocument) => networkKinds.includes(id.kind ?? "");

/** Returns `live` with the network settings of `desired`. */
export function withNetworkOf(desired: MachineConfig, live: MachineConfig): MachineConfig {
  const withDesiredFields = ({ id, root }: ConfigDocument): ConfigDocument => {
    let changed = root;
    for (const field of rootFields) {
      const value = nodeAt(rootDocument(desired)?.root, field);
      changed = value === undefined ? without(changed, field) : withValue(changed, field, value);
    }
    return { id, root: changed };
  };

  const kept = live.documents
    .filter((document) => !isNetworkDocument(document))
    .map((document) => (document.id.kind === undefined ? withDesiredFields(document) : document));
  return { documents: [...kept, ...desired.documents.filter(isNetworkDocument)] };
}

/** Returns a config that has only the network settings. */
export function extractNetwork(config: MachineConfig): MachineConfig {
  return withNetworkOf(config, { documents: [toDocument(build({}))] });
}
