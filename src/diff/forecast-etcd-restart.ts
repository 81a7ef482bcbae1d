/**
 * Predicts whether Talos restarts a node's etcd member as soon as a config is active.
 *
 * Since 1.15, Talos does that when etcd's image, flags or trusted CAs change. The flags include the hostname and the
 * addresses that etcd listens on. Talos doesn't check whether the other members are healthy.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/service.go, and internal/pkg/etcd/args.go.
 */

import { changesEtcd } from "../talos/changes/transitions.ts";
import { isInSubnet } from "../talos/fields/ip-address.ts";
import { listLinkKinds } from "../talos/fields/network-fields.ts";
import { hasFeature } from "../talos/releases.ts";
import type { Role } from "../talos/role.ts";
import type { ConfigNode } from "../talos/tree/config-node.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import { Secret } from "../talos/tree/secret.ts";
import { withoutPureMoves } from "./compare-forms.ts";
import { type FoundValue, valuesAt } from "./dangers/watched-value.ts";
import { sideOf } from "./delayed-changes.ts";
import type { LiveNode } from "./live-nodes.ts";
import type { DocumentDiff } from "./node-diff.ts";

interface Target extends Pick<LiveNode, "etcdAddresses" | "hostname" | "version"> {
  readonly role: Role;
  /** The whole config that the node gets. */
  readonly desired: MachineConfig;
}

/** Checks whether these changes can restart etcd. An edit of its subnets always counts. */
export function restartsEtcd(documents: readonly DocumentDiff[], target: Target): boolean {
  if (target.role !== "controlplane" || !hasFeature(target.version, "restarts-etcd")) return false;

  const changed = withoutPureMoves(documents);
  const [live, desired] = [sideOf(changed, "live"), sideOf(changed, "desired")];
  // Without `etcdAddresses`, new subnets always count. Even if the member is in them, it stops listening on 0.0.0.0.
  if (changesEtcd({ live, desired })) return true;

  const changesHostname = listHostnameSettings(live) !== listHostnameSettings(desired);
  if (changesHostname && !pinsHostname(target)) return true;

  const isNew = (value: FoundValue) => isSecret(value.node) || !target.etcdAddresses?.includes(hostOf(value));
  const addresses = [
    ...listAdded(live, desired, addressPlaces).filter(isNew),
    ...listAdded(desired, live, addressPlaces),
  ];
  return addresses.some((address) => mayListenOn(address, target.desired));
}

const hostnamePlaces = ["machine.network.hostname", "HostnameConfig:hostname"];
const automaticHostnamePlaces = ["machine.features.stableHostname", "HostnameConfig:auto"];
const addressPlaces = [
  "machine.network.interfaces.*.addresses.*",
  "machine.network.interfaces.*.vlans.*.addresses.*",
  ...listLinkKinds("addresses").map((kind) => `${kind}:addresses.*.address`),
];

function listHostnameSettings(config: MachineConfig): string {
  return valuesAt(config, ...hostnamePlaces, ...automaticHostnamePlaces)
    .map(({ text }) => text)
    .join();
}

/** Checks that the config sets the node's current hostname. Otherwise DHCP, the platform or Talos may pick another. */
function pinsHostname({ desired, hostname }: Target): boolean {
  return valuesAt(desired, ...hostnamePlaces).some(
    ({ text, node }) => !isSecret(node) && text.split(".")[0] === hostname,
  );
}

function listAdded(before: MachineConfig, after: MachineConfig, places: readonly string[]): readonly FoundValue[] {
  const old = valuesAt(before, ...places).map(({ text }) => text);
  return valuesAt(after, ...places).filter(({ text }) => !old.includes(text));
}

/** Without subnets, etcd listens on 0.0.0.0. A secret counts as a match, so that the plan doesn't depend on its value. */
function mayListenOn(address: FoundValue, config: MachineConfig): boolean {
  const listened = valuesAt(config, "cluster.etcd.listenSubnets.*");
  const subnets = listened.length > 0 ? listened : valuesAt(config, "cluster.etcd.advertisedSubnets.*");
  return subnets.some(
    ({ node, text }) => isSecret(node) || isSecret(address.node) || isInSubnet(hostOf(address), text),
  );
}

const hostOf = ({ text }: FoundValue) => text.replace(/\/\d+$/, "");
const isSecret = (node: ConfigNode) => node.kind === "scalar" && node.value instanceof Secret;
