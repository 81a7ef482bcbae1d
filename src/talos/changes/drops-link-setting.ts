/** Detects settings that are removed from a network link, in `machine.network.interfaces` or in a link document. */

import { effectiveConfig } from "../forms/effective-config.ts";
import { linkForms } from "../forms/link-forms.ts";
import { revealText } from "../forms/values.ts";
import { type ConfigNode, type MapNode, nodeAt, scalarAt } from "../tree/config-node.ts";
import type { MachineConfig } from "../tree/machine-config.ts";
import { Secret } from "../tree/secret.ts";
import type { Transition } from "./transitions.ts";

interface Setting {
  readonly link: MapNode;
  /** The entry's key, if the field is a map. */
  readonly key?: string;
  readonly value: ConfigNode;
}

/**
 * The kinds for physical links, which still exist when their document is removed. Talos deletes other links.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/link_spec.go.
 */
const physicalKinds = ["LinkConfig", "EthernetConfig"];

/** The Linux defaults at boot. VLANs and bridges aren't listed, because they inherit the MTU of other links. */
const bootValues: Readonly<Record<string, string>> = {
  "LinkConfig.mtu": "1500",
  "BondConfig.mtu": "1500",
  "LinkConfig.multicast": "true",
  "BondConfig.adLACPActive": "on",
};

/**
 * Checks whether the change removes a setting from a link that will still exist. Values that equal the boot default are
 * ignored.
 *
 * @param field a path such as `LinkConfig.mtu`. If the field is a map, each entry counts as a separate setting.
 */
export function dropsLinkSetting({ live, desired }: Transition, field: string): boolean {
  const [kind = "", ...steps] = field.split(".");
  const desiredLinks = listLinks(desired, kind);
  const path = steps.join(".");
  const before = listLinks(live, kind).flatMap((link) => listSettings(link, path));
  const after = desiredLinks.flatMap((link) => listSettings(link, path));

  const lost = subtract(before, after).filter(({ value }) => revealText(value) !== bootValues[field]);
  if (!physicalKinds.includes(kind))
    return lost.some(({ link }) => desiredLinks.some((other) => isSameLink(link, other)));

  // The config doesn't say which link a `deviceSelector` matches. If one is involved, assume that each added setting
  // replaces a removed one. For example, an MTU that moves from `eth0` to a `deviceSelector` isn't lost.
  const gained = subtract(after, before);
  const replacedCount = [...lost, ...gained].some(usesSelector) ? gained.length : 0;
  return lost.length > replacedCount;
}

function listLinks(config: MachineConfig, kind: string): readonly MapNode[] {
  return effectiveConfig(config, linkForms).documents.flatMap(({ id, root }) => (id.kind === kind ? root : []));
}

function listSettings(link: MapNode, path: string): readonly Setting[] {
  const value = nodeAt(link, path);
  if (value?.kind === "map") return [...value.entries].map(([key, entry]) => ({ link, key, value: entry }));
  return value === undefined ? [] : [{ link, value }];
}

function subtract(settings: readonly Setting[], others: readonly Setting[]): readonly Setting[] {
  return settings.filter(({ link, key }) => !others.some((other) => other.key === key && isSameLink(link, other.link)));
}

const isSameLink = (one: MapNode, other: MapNode) => identify(one) === identify(other);

/**
 * The name of an `EthernetConfig` with a selector is only a label.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/network/ethernet_config.go.
 */
const identify = (link: MapNode) => revealText(nodeAt(link, "selector.match") ?? nodeAt(link, "name"));

/** Checks whether a `deviceSelector` identifies the link. `nameComparedBy` stores it as a `Secret` in the name. */
const usesSelector = ({ link }: Setting) => scalarAt(link, "name")?.value instanceof Secret;
