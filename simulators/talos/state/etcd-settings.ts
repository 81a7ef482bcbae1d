/** What Talos makes of the etcd settings in a machine's config. */
import { isMissing, textsIn, viewConfig } from "../../config-view.ts";
import { asObject } from "../../kubernetes/objects/json.ts";
import { isAtLeast } from "../version-profile.ts";
import { inSubnet } from "./in-subnet.ts";
import type { Machine } from "./machine.ts";

/**
 * Whether controllers bootstrap etcd and join it, and list its service only once it is about to start.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/{membership,service}.go.
 */
export const hasMembershipController = ({ profile }: Machine): boolean => isAtLeast(profile, "1.15");

/**
 * Whether `advertisedSubnets` matches an address. Without one, Talos writes no EtcdSpec.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/spec.go.
 */
export function hasEtcdAddress({ activeConfig, firstConfig, address, leasedAddress }: Machine): boolean {
  const subnets = includedSubnets(activeConfig);
  // A loopback address only stands in for a real one, so we believe the first config about the machine's network.
  const believed = includedSubnets(firstConfig).map((subnet) => subnet.replace(/\/.*/, ""));
  const addresses = [address, leasedAddress ?? address, ...believed];
  return subnets.length === 0 || subnets.some((subnet) => addresses.some((one) => inSubnet(one, subnet)));
}

const managedFlags = ["name", "data-dir", "listen-peer-urls", "listen-client-urls", "cert-file", "key-file"];

/** Whether `extraArgs` sets one of Talos' own flags. See Talos v1.15.0, internal/pkg/etcd/args.go, which has more. */
export function overridesEtcdFlag({ activeConfig }: Machine): boolean {
  return Object.keys(asObject(settingsIn(activeConfig)["extraArgs"])).some((flag) => managedFlags.includes(flag));
}

/** Whether the config names an etcd image that doesn't exist. Talos keeps trying to pull it. */
export const lacksEtcdImage = ({ activeConfig }: Machine): boolean => isMissing(settingsIn(activeConfig)["image"]);

const settingsIn = (config: Uint8Array | undefined) => viewConfig(config).section("EtcdMemberConfig", "cluster.etcd");

const includedSubnets = (config: Uint8Array | undefined) =>
  textsIn(settingsIn(config)["advertisedSubnets"]).filter((subnet) => !subnet.startsWith("!"));
