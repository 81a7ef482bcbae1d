import { listLinkKinds } from "../../talos/fields/network-fields.ts";
import { effectiveConfig } from "../../talos/forms/effective-config.ts";
import { linkForms } from "../../talos/forms/link-forms.ts";
import { build, overlay, revealText, writtenAt } from "../../talos/forms/values.ts";
import { type ConfigNode, itemsAt, type MapNode, nodeAt } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasProposal } from "../limit-guesses.ts";

/** The settings of each link in the form of a document, by `linkKey`. They can contain secrets. */
export type Links = ReadonlyMap<string, MapNode>;

/** Lists the links of a config in any form, including those that are only mentioned as a port or a parent. */
export function listLinks(config: MachineConfig): Links {
  const kinds = listLinkKinds();
  const { documents } = effectiveConfig(config, linkForms);
  const declared = documents.filter(({ id }) => kinds.includes(id.kind ?? "")).map(({ root }) => root);
  const mentioned = declared.flatMap(lowerLinkNames).map((name) => build({ kind: "LinkConfig", name }));

  const all = [...mentioned, ...declared, ...declared.flatMap(vethPeer)];
  const byKey = Map.groupBy(all, (link) => linkKey(nodeAt(link, "name")));
  return new Map([...byKey].map(([key, entries]) => [key, mergeEntries(entries)]));
}

/** Returns a link's key within a config. Names from a pull request never match secret names, to prevent guessing. */
export const linkKey = (name: ConfigNode | undefined) => `${hasProposal(name)} ${revealText(name)}`;

/** Lists the links that a link is built on: the ports of a bond or bridge, or the parent of a VLAN. */
export function lowerLinkNames(link: MapNode): readonly ConfigNode[] {
  return [...itemsAt(link, "links"), nodeAt(link, "parent") ?? []].flat();
}

function vethPeer(link: MapNode): readonly MapNode[] {
  const peer = nodeAt(link, "peer");
  return peer?.kind === "map" ? [overlay(build({ kind: "VethConfig" }), peer)] : [];
}

/** Merges the entries of one link, which `machine.network.interfaces` can list several times. */
function mergeEntries(entries: readonly MapNode[]): MapNode {
  const joined = (key: string) => entries.flatMap((entry) => itemsAt(entry, key));
  // A link that is only mentioned gets the kind LinkConfig, so any other kind is more specific.
  const kind = entries.map((entry) => writtenAt(entry, "kind")).find((name) => name !== "LinkConfig");
  return overlay(build({}), ...entries, build({ kind, addresses: joined("addresses"), routes: joined("routes") }));
}
