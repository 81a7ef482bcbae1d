import type { ConfigNode, MapNode } from "../tree/config-node.ts";
import { mapChildren } from "../tree/config-node.ts";
import type { Deletion } from "./config-patch.ts";
import type { MergePlace } from "./merge-place.ts";

/**
 * Applies one `$patch: delete` below a document's root.
 * See Talos v1.13.9, pkg/machinery/config/configloader/internal/decoder/selector.go.
 *
 * @throws UserError `patch_failed` if the parent, the map key or the list item is missing.
 */
export function deleteAt(map: MapNode, deletion: Deletion, place: MergePlace): MapNode {
  const [step, ...path] = deletion.path;
  if (typeof step !== "string") throw notFoundError(deletion, place);

  const below = place.below(step);
  const child = map.entries.get(step);
  // Talos can delete an unset struct field, but fails on a missing map key.
  const isMissing = child === undefined && (place.isFreeYaml || place.field?.kind === "map");
  if (isMissing || isAtomic(place)) throw notFoundError(deletion, below);

  const rest = deleteFrom(child, { ...deletion, path }, below);
  return mapChildren(map, (value, key) => (key === step ? rest : value));
}

/** Returns what remains of a node after the deletion, or undefined if the node itself is deleted. */
function deleteFrom(node: ConfigNode | undefined, deletion: Deletion, place: MergePlace): ConfigNode | undefined {
  const { path, element } = deletion;
  if (path.length > 0) {
    if (node?.kind === "map") return deleteAt(node, deletion, place);
    // A struct that isn't a pointer exists in Go even if the YAML omits it.
    if (!node && place.rule === "struct") return deleteAt({ kind: "map", entries: new Map() }, deletion, place);
    throw notFoundError(deletion, place);
  }

  if (element === undefined) {
    if (!node)
      place.warn("patch_deletes_nothing", deletion, "isn't set, so there is nothing to delete", "Remove the deletion.");
    return undefined;
  }

  // Talos searches only lists of structs, and free-form YAML has none. See `deleteStructFrom` in selector.go.
  if (node?.kind !== "list" || place.isFreeYaml) throw notFoundError(deletion, place);
  const index = node.items.findIndex((item) => item.kind === "map" && hasText(item, element.key, element.value));
  if (index < 0) throw notFoundError(deletion, place);
  return { ...node, items: node.items.toSpliced(index, 1) };
}

/**
 * Checks whether a list item has this text at a key.
 *
 * Talos compares fields as strings, and a missing field counts as empty. A plain number or boolean only matches if the
 * field's Go type has a `String` method, as a route's `table` does.
 * See Talos v1.13.9, pkg/machinery/config/configloader/internal/decoder/selector.go.
 */
function hasText(item: MapNode, key: string, text: string): boolean {
  const value = item.entries.get(key);
  if (value === undefined) return text === "";
  if (value.kind !== "scalar") return false;

  const hasStringForm = value.quoted || typeof value.value === "string" || key === "table";
  return hasStringForm && value.text === text;
}

/** Checks whether Talos can delete this value only as a whole. */
function isAtomic(place: MergePlace): boolean {
  if (place.rule === "pair" || place.rule === "url") return true;
  const holdsFreeYaml = place.field?.kind === "map" && place.field.item.kind === "any";
  return holdsFreeYaml && !place.has("patch-deletes-in-free-yaml");
}

function notFoundError(deletion: Deletion, place: MergePlace) {
  return place.fail(
    deletion,
    "cannot be deleted: it doesn't exist",
    "A patch can delete only what the base or an earlier patch sets.",
  );
}
