/**
 * Checks links, addresses and routes. Talos silently skips the settings of a link that doesn't exist.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/address_spec.go.
 */

import * as z from "zod/mini";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { textBelow, valuesAt, valuesBelow } from "../../diff/dangers/watched-value.ts";
import { UserError } from "../../shared/errors.ts";
import { isInSubnet } from "../../talos/fields/ip-address.ts";
import { listLinkKinds } from "../../talos/fields/network-fields.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { type Mismatch, type MismatchSource, openMismatch, readResources } from "./mismatch.ts";

/** Compares the links, addresses and routes of the config with those of the kernel. */
export async function findNetworkMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  return (
    await Promise.all([findLinkMismatches(source), findAddressMismatches(source), findRouteMismatches(source)])
  ).flat();
}

/** Checks that a spec comes from the machine config, rather than from DHCP, the platform or Talos' defaults. */
const isConfigured = ({ layer }: { readonly layer: string }) => layer === "configuration";

const linkSpecSchema = z.object({ name: z.string(), up: z.boolean(), mtu: z.number(), layer: z.string() });
const linkStatusSchema = z.object({
  alias: z.optional(z.string()),
  altNames: z.nullish(z.array(z.string())),
  flags: z.string(),
  mtu: z.number(),
});

async function findLinkMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const specs = await readResources(source, "network/LinkSpecs.net.talos.dev", linkSpecSchema);
  const wanted = specs.map(({ spec }) => spec).filter(isConfigured);
  if (wanted.length === 0) return [];

  const links = await readResources(source, "network/LinkStatuses.net.talos.dev", linkStatusSchema);
  return wanted.flatMap(({ name, up, mtu }) => {
    const link = links.find(({ id, spec }) => [id, spec.alias, ...(spec.altNames ?? [])].includes(name))?.spec;
    if (link === undefined) return [openMismatch("a configured link doesn't exist", name)];
    if (up && !link.flags.split(",").includes("UP")) return [openMismatch("a link is down", name)];
    return mtu > 0 && link.mtu !== mtu ? [openMismatch("a link has another MTU", `${name} has ${link.mtu}`, mtu)] : [];
  });
}

/**
 * Finds static addresses that aren't assigned to any link.
 * They are read from the config, because Talos creates no resource for an interface whose selector matches no link.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/device_config.go.
 */
async function findAddressMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const wanted = await readStaticAddresses(source);
  if (wanted.length === 0) return [];

  const live = await readResources(source, "network/AddressStatuses.net.talos.dev", z.object({ address: z.string() }));
  const withoutLength = (address: string) => address.replace(/\/.*/, "");
  // A subnet without a length is one address. Unlike `===`, this accepts any spelling of an IPv6 address.
  const isSameAddress = (a: string, b: string) => isInSubnet(withoutLength(a), withoutLength(b));
  return wanted
    .filter((address) => !live.some(({ spec }) => isSameAddress(spec.address, address)))
    .map((address) => openMismatch("a configured address is on no link", address));
}

/**
 * Reads the node's active config.
 * @returns undefined if the talosconfig's role may not read it. Other sensitive resources are then empty too.
 * @throws UserError `unreachable`
 */
export async function readLiveConfig({ node, liveNodes, signal }: MismatchSource): Promise<MachineConfig | undefined> {
  const reading = await liveNodes.read(node, { signal });
  if (reading.kind === "read") return parseLiveConfig(node, reading.live).config;
  if (reading.problem.kind === "credential") return undefined;
  throw new UserError(reading.problem.message, { code: "unreachable" });
}

async function readStaticAddresses(source: MismatchSource): Promise<readonly string[]> {
  const config = await readLiveConfig(source);
  if (config === undefined) return [];

  const interfaces = valuesAt(config, "machine.network.interfaces.*").filter(
    (item) => textBelow(item, "ignore") !== "true",
  );
  const paths = ["addresses.*", "cidr", "vlans.*.addresses.*", "vlans.*.cidr"];
  return [
    ...interfaces.flatMap((item) => paths.flatMap((path) => valuesBelow(item, path))),
    ...valuesAt(config, ...listLinkKinds().map((kind) => `${kind}:addresses.*.address`)),
  ].map(({ text }) => text);
}

const routeFields = { family: z.string(), dst: z.string(), gateway: z.string(), table: z.coerce.string() };
const routeSchema = z.object(routeFields);

async function findRouteMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const specSchema = z.object({ ...routeFields, layer: z.string() });
  const specs = await readResources(source, "network/RouteSpecs.net.talos.dev", specSchema);
  const wanted = specs.map(({ spec }) => spec).filter(isConfigured);
  if (wanted.length === 0) return [];

  const statuses = await readResources(source, "network/RouteStatuses.net.talos.dev", routeSchema);
  const live = new Set(statuses.map(({ spec }) => describeRoute(spec)));
  const missing = wanted.map(describeRoute).filter((route) => !live.has(route));
  return missing.map((route) => openMismatch("the kernel lacks a configured route", route));
}

function describeRoute({ family, dst, gateway, table }: z.infer<typeof routeSchema>): string {
  const destination = dst === "" || dst.endsWith("/0") ? `default (${family})` : dst;
  return `${destination}${gateway === "" ? "" : ` via ${gateway}`} in table ${table}`;
}
