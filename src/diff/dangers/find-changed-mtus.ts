import { parseNumber } from "../../talos/fields/parse-scalar.ts";
import { effectiveSettings } from "../../talos/forms/effective-config.ts";
import { byDefault, flagOf, revealText, writtenAt } from "../../talos/forms/values.ts";
import type { Schematic } from "../../talos/schematic/parse-schematic.ts";
import { type ConfigNode, itemsAt, type MapNode, nodeAt, scalarAt } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { hasProposal, matchItems } from "../limit-guesses.ts";
import type { ConfigPair } from "./config-rule.ts";
import { type Links, linkKey, listLinks, lowerLinkNames } from "./list-links.ts";
import { splitKernelArguments } from "./split-kernel-arguments.ts";
import { valuesAt, type WatchedValue } from "./watched-value.ts";

interface Mtu extends Pick<WatchedValue, "text" | "origin"> {
  /** NaN for a secret or an unresolved reference, so that any change of its text counts. */
  readonly bytes: number;
}

interface MtuChange {
  readonly place: string;
  readonly before: Mtu;
  readonly after: Mtu;
}

const ethernetDefault: Mtu = { text: "1500", bytes: 1500 };
const wireguardDefault: Mtu = { text: "1420", bytes: 1420 };

/**
 * Finds the links, routes and tunnels whose effective MTU changes.
 *
 * For example, removing `mtu: 1500` from a VLAN is a change if its parent has 9000. Adding a VLAN to that parent
 * isn't, because the parent already sends frames of that size.
 */
export function findChangedMtus({ live, desired }: ConfigPair): readonly WatchedValue[] {
  const changes = [
    ...compareLinks(listLinks(live), listLinks(desired)),
    { place: "KubeSpan", before: kubeSpanMtu(live) ?? wireguardDefault, after: kubeSpanMtu(desired) },
    { place: "Flannel", before: flannelMtu(live), after: flannelMtu(desired) },
  ];

  const changed = changes.flatMap(({ place, before, after }) => {
    const isSame = after === undefined || after.text === before.text || after.bytes === before.bytes;
    return isSame ? [] : [{ text: "", place, origin: after.origin }];
  });

  const [oldBond, bond] = [live, desired].map((config) =>
    valuesAt(config, kernelArguments).find(({ text }) => findBond(text)),
  );
  if (!changesBondMtu(findBond(oldBond?.text), findBond(bond?.text))) return changed;
  return [...changed, { text: "", place: "the kernel argument bond", origin: bond?.origin }];
}

/** Finds a different MTU in the kernel arguments of a new schematic. */
export function findChangedBondMtu(live: Schematic | undefined, desired: Schematic | undefined): string | undefined {
  const [oldBond, bond] = [live, desired].map((schematic) => findBond(schematic?.extraKernelArgs.join(" ")));
  return desired && changesBondMtu(oldBond, bond) ? "extraKernelArgs in the schematic" : undefined;
}

const kernelArguments = "machine.install.extraKernelArgs.*";
const findBond = (text = "") => splitKernelArguments(text).find((argument) => argument.startsWith("bond="));

/**
 * Checks whether a kernel argument of the form `bond=NAME:PORTS:OPTIONS:MTU` changes the MTU.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/network/cmdline.go.
 */
function changesBondMtu(before = "", after = ""): boolean {
  const portsOf = (argument: string) => argument.split(":")[1];
  const bytesOf = (argument: string) => Number(argument.split(":")[3] || ethernetDefault.bytes);
  // The old MTU only shows that the old ports can carry jumbo frames.
  const known = portsOf(before) === portsOf(after) ? bytesOf(before) : Math.min(bytesOf(before), ethernetDefault.bytes);
  return before !== after && (bytesOf(after) !== bytesOf(before) || bytesOf(after) > known);
}

function compareLinks(live: Links, desired: Links): readonly MtuChange[] {
  const [liveMtus, desiredMtus] = [readLinkMtus(live), readLinkMtus(desired)];
  const pairs = pairLinks(liveMtus, desiredMtus);
  const previousMtu = (link: MapNode) => liveMtus.get(pairs.get(link) ?? link);

  const changes = [...desiredMtus].flatMap(([link, after]) => {
    // A dummy link sends nothing to the network.
    if (writtenAt(link, "kind") === "DummyLinkConfig") return [];

    // A new link is compared with the links below it. If those are new too, they get their own comparison.
    const below = lowerLinks(link, desired).flatMap((lower) => previousMtu(lower) ?? desiredMtus.get(lower) ?? []);
    const before = previousMtu(link) ?? smallest(below) ?? defaultMtu(link);
    const change = { place: `link ${writtenAt(link, "name")}`, before, after };
    return [change, ...compareRoutes(pairs.get(link), link, change)];
  });

  const kept = new Set(pairs.values());
  const removed = [...liveMtus].filter(([link]) => isPhysical(link) && !kept.has(link));
  const place = "a link that returns to the default of 1500";
  const resets = removed.flatMap(([link, before]) => {
    const change = { place, before, after: ethernetDefault };
    return [change, ...compareRoutes(link, undefined, change)];
  });
  return [...changes, ...resets];
}

type LinkMtus = ReadonlyMap<MapNode, Mtu>;

/** Reads the MTU of each link. A bond passes its MTU to its ports. Other links inherit from the links below them. */
function readLinkMtus(links: Links): LinkMtus {
  const bonds = [...links.values()].filter((link) => writtenAt(link, "kind") === "BondConfig");
  const mtus = new Map<MapNode, Mtu>();
  for (const bond of bonds) {
    for (const link of [bond, ...lowerLinks(bond, links)])
      mtus.set(link, mtuAt(link) ?? mtuAt(bond) ?? ethernetDefault);
  }

  const resolve = (link: MapNode): Mtu => {
    const cached = mtus.get(link);
    if (cached !== undefined) return cached;

    // This entry ends the recursion if an invalid config has a cycle.
    mtus.set(link, ethernetDefault);
    const mtu = mtuAt(link) ?? smallest(lowerLinks(link, links).map(resolve)) ?? defaultMtu(link);
    mtus.set(link, mtu);
    return mtu;
  };
  return new Map([...links.values()].map((link) => [link, resolve(link)]));
}

/** Maps desired links to live links: by name first, and then those that may only have been renamed. */
function pairLinks(live: LinkMtus, desired: LinkMtus): ReadonlyMap<MapNode, MapNode> {
  const pairs = new Map(matchBy("name", [...desired.keys()], [...live.keys()]));
  const unpaired = new Set(live.keys());
  for (const old of pairs.values()) unpaired.delete(old);

  const pairRenamed = (accepts: (before: Mtu | undefined, after: Mtu) => boolean) => {
    for (const [link, mtu] of [...desired].filter(([one]) => !pairs.has(one))) {
      const old = [...unpaired].find((one) => mayBeRenamed(one, link, mtu.bytes) && accepts(live.get(one), mtu));
      if (old === undefined) continue;
      pairs.set(link, old);
      unpaired.delete(old);
    }
  };
  // Pair links with equal MTUs first. Otherwise two renamed links could be swapped, and both would look changed.
  pairRenamed((before, after) => before?.text === after.text);
  pairRenamed(() => true);
  return pairs;
}

/**
 * Checks whether two names can mean the same link.
 *
 * Virtual links of the same type always can. Physical links only can if one has a selector. A config doesn't say which
 * links a selector matches, so a different selector with jumbo frames counts as a new link. A selector that only moves
 * to a `LinkAliasConfig` has the same name in both forms.
 */
function mayBeRenamed(old: MapNode, link: MapNode, mtu: number): boolean {
  const isSameType = ["kind", "vlanID"].every((key) => writtenAt(old, key) === writtenAt(link, key));
  if (!isSameType) return false;
  if (!isPhysical(link)) return true;

  // A link with a selector is named by `nameComparedBy`, which stores the selector as a `Secret`.
  const hasSelector = [old, link].some((one) => scalarAt(one, "name")?.value instanceof Secret);
  return hasSelector && mtu <= ethernetDefault.bytes;
}

/** Compares the routes that set an MTU in either config. Without such a route, the MTU of the link applies. */
function compareRoutes(old: MapNode | undefined, link: MapNode | undefined, { place, before, after }: MtuChange) {
  const routesOf = (one?: MapNode) => itemsAt(one, "routes").filter((route) => mtuAt(route) !== undefined);
  const pairs = matchBy("destination", routesOf(link), routesOf(old));
  const kept = new Set(pairs.values());
  const removed = routesOf(old).filter((route) => !kept.has(route));

  const compare = (from?: ConfigNode, to?: ConfigNode): MtuChange => {
    return { place: `a route of ${place}`, before: mtuAt(from) ?? before, after: mtuAt(to) ?? after };
  };
  return [
    ...routesOf(link).map((route) => compare(pairs.get(route), route)),
    ...removed.map((route) => compare(route)),
  ];
}

function matchBy<Item extends ConfigNode>(key: string, desired: readonly Item[], live: readonly Item[]) {
  return matchItems(desired, live, {
    groupOf: () => undefined,
    keyOf: (item) => revealText(nodeAt(item, key)),
    isProposed: (item) => hasProposal(nodeAt(item, key)),
    isExclusive: true,
  });
}

function kubeSpanMtu(config: MachineConfig): Mtu | undefined {
  const settings = effectiveSettings(config, "KubeSpanConfig");
  return flagOf(settings, "enabled") === false ? undefined : (mtuAt(settings) ?? wireguardDefault);
}

function flannelMtu(config: MachineConfig): Mtu {
  const [document] = valuesAt(config, "KubeFlannelCNIConfig:");
  return mtuAt(document?.node, "backendMTU") ?? ethernetDefault;
}

/**
 * Reads an explicit MTU. Talos treats 0 as unset.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/network/link_spec.go.
 */
function mtuAt(settings: ConfigNode | undefined, key = "mtu"): Mtu | undefined {
  const node = scalarAt(settings, key);
  const text = revealText(node);
  if (node === undefined || text === "" || node.text === "0") return undefined;

  const bytes = node.value instanceof Secret ? undefined : parseNumber(text);
  return { text, bytes: bytes ?? Number.NaN, origin: node.origin === byDefault ? undefined : node.origin };
}

const lowerLinks = (link: MapNode, links: Links) =>
  lowerLinkNames(link).flatMap((name) => links.get(linkKey(name)) ?? []);

/** Returns the smallest MTU. If any is unknown, so is the result, whose text then changes with any of the values. */
function smallest(mtus: readonly Mtu[]): Mtu | undefined {
  const unknown = mtus.find(({ bytes }) => Number.isNaN(bytes));
  if (unknown === undefined) return mtus.toSorted((a, b) => a.bytes - b.bytes)[0];

  const texts = new Set(mtus.map(({ text }) => text));
  return { ...unknown, text: [...texts].sort().join() };
}

const defaultMtu = (link: MapNode) =>
  writtenAt(link, "kind") === "WireguardConfig" ? wireguardDefault : ethernetDefault;

const isPhysical = (link: MapNode) => writtenAt(link, "kind") === "LinkConfig";
