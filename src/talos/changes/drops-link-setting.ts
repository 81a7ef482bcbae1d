/** Finds out whether a link outlives one of its settings, in whichever form the configs have the link. */

import { effectiveConfig } from "../forms/effective-config.ts";
import { linkForms } from "../forms/link-forms.ts";
import { textOf } from "../forms/values.ts";
import { type ConfigNode, type MapNode, nodeAt, scalarAt } from "../tree/config-node.ts";
import type { MachineConfig } from "../tree/machine-config.ts";
import { Secret } from "../tree/secret.ts";
import type { Transition } from "./transitions.ts";

interface Setting {
  readonly link: MapNode;
  /** Set if the field is a map. */
  readonly key?: string;
  readonly value: ConfigNode;
}

/** Talos deletes any other link together with its document. */
const physicalKinds = ["LinkConfig", "EthernetConfig"];

/** What Linux starts with. A VLAN takes the MTU of its parent, and a bridge that of its ports, so they aren't here. */
const bootValues: Readonly<Record<string, string>> = {
  "LinkConfig.mtu": "1500",
  "BondConfig.mtu": "1500",
  "LinkConfig.multicast": "true",
  "BondConfig.adLACPActive": "on",
};

/**
 * Checks whether a link that goes on existing loses a setting, unless a boot would give it the same value.
 * @param field of a link's document: `LinkConfig.mtu`. Each entry of a map is a setting of its own.
 */
export function dropsLinkSetting({ live, desired }: Transition, field: string): boolean {
  const [kind = "", ...steps] = field.split(".");
  const links = listLinks(desired, kind);
  const before = listLinks(live, kind).flatMap((link) => listSettings(link, steps));
  const after = links.flatMap((link) => listSettings(link, steps));

  const lost = subtract(before, after).filter(({ value }) => textOf(value) !== bootValues[field]);
  if (!physicalKinds.includes(kind)) return lost.some(({ link }) => links.some((other) => isSameLink(link, other)));

  // No config says which link a selector finds. A setting that moves from or to a selector counts as still being set.
  const gained = subtract(after, before);
  return lost.length > ([...lost, ...gained].some(isSelected) ? gained.length : 0);
}

function listLinks(config: MachineConfig, kind: string): readonly MapNode[] {
  return effectiveConfig(config, linkForms).documents.flatMap(({ id, root }) => (id.kind === kind ? root : []));
}

function listSettings(link: MapNode, steps: readonly string[]): readonly Setting[] {
  const value = nodeAt(link, steps.join("."));
  if (value?.kind === "map") return [...value.entries].map(([key, entry]) => ({ link, key, value: entry }));
  return value === undefined ? [] : [{ link, value }];
}

function subtract(settings: readonly Setting[], others: readonly Setting[]): readonly Setting[] {
  return settings.filter(({ link, key }) => !others.some((other) => other.key === key && isSameLink(link, other.link)));
}

const isSameLink = (one: MapNode, other: MapNode) => textOf(nodeAt(one, "name")) === textOf(nodeAt(other, "name"));

/** The name of such a link hides its selector. */
const isSelected = ({ link }: Setting) => scalarAt(link, "name")?.value instanceof Secret;
