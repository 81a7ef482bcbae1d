import { nearestName } from "../../shared/nearest-name.ts";
import type { ConfigNode, ConfigPath, MapNode } from "../tree/config-node.ts";
import { isEmpty, mapChildren, scalarAt } from "../tree/config-node.ts";
import { type DocumentId, documentId } from "../tree/machine-config.ts";
import type { Deletion, PatchDocument } from "./config-patch.ts";
import { patchError } from "./patch-error.ts";

/**
 * The keys that identify the root document.
 * See Talos v1.13.9, pkg/machinery/config/configloader/internal/decoder/decoder.go.
 */
const rootKeys = ["cluster", "debug", "machine", "persist"];

/** Separates a document's `$patch: delete` markers from its content. An empty document is dropped. */
export function readPatchDocument(node: MapNode, file: string): readonly PatchDocument[] {
  const id = identify(node, file);
  const { origin } = node;
  if (isDeleteMarker(node)) {
    if (id.kind !== undefined) return [{ id, deletes: [{ path: [], origin }], origin }];
    throw patchError({ file, origin: node.origin }, "the v1alpha1 document cannot be deleted");
  }

  const deletes: Deletion[] = [];
  const root = extractDeletions(node, [], file, deletes);
  if (root?.kind !== "map" || isEmptyRoot(root)) {
    return deletes.length === 0 ? [] : [{ id, deletes, origin }];
  }

  refuseUnknown(root, id, file);
  return [{ id, deletes, root, origin }];
}

function identify(node: MapNode, file: string): DocumentId {
  const id = documentId(node);
  if (id.kind === undefined || id.apiVersion !== undefined) return id;
  const place = { file, origin: node.origin };
  throw patchError(place, `a ${id.kind} document has no apiVersion`, "Write apiVersion: v1alpha1.");
}

function refuseUnknown(root: MapNode, id: DocumentId, file: string): void {
  if (id.kind !== undefined || rootKeys.some((key) => root.entries.has(key))) return;

  const [first = ""] = root.entries.keys();
  const nearest = nearestName(first, rootKeys);
  const place = { file, origin: root.entries.get(first)?.origin ?? root.origin };
  if (nearest !== undefined) {
    const hint = `Write ${nearest}: instead of ${first}:.`;
    throw patchError(place, `${nearest} is misspelled, and the document has no kind`, hint);
  }

  const hint = "A patch of the v1alpha1 document starts with machine: or cluster:.";
  throw patchError(place, "a document has neither kind nor any key of the v1alpha1 document", hint);
}

/** Checks whether a document has no key besides `version`. */
export function isEmptyRoot(root: MapNode): boolean {
  return [...root.entries].every(([key, value]) => key === "version" && value.kind === "scalar");
}

/** Moves the delete markers to `deletes` and returns the rest. A map or list that becomes empty is dropped. */
function extractDeletions(
  node: ConfigNode,
  path: ConfigPath,
  file: string,
  deletes: Deletion[],
): ConfigNode | undefined {
  if (node.kind === "scalar" || isEmpty(node)) return node;
  if (node.kind === "map" && isDeleteMarker(node)) {
    deletes.push(readDeletion(node, path, file));
    return undefined;
  }

  const rest = mapChildren(node, (child, step) => extractDeletions(child, [...path, step], file, deletes));
  return isEmpty(rest) ? undefined : rest;
}

/** Reads a delete marker. In a list item, the first key besides `$patch` selects the item, as in `interface: eth0`. */
function readDeletion({ entries, origin }: MapNode, markerPath: ConfigPath, file: string): Deletion {
  const isItem = typeof markerPath.at(-1) === "number";
  const path = isItem ? markerPath.slice(0, -1) : markerPath;
  if (path.some((step) => typeof step === "number")) {
    const hint = "Delete the whole element and add it again.";
    throw patchError({ file, path, origin }, "cannot be deleted: it is inside a list element", hint);
  }
  if (!isItem) return { path, origin };

  const [key, value] = [...entries].find(([name]) => name !== "$patch") ?? [];
  if (key !== undefined) return { path, origin, element: { key, value: value?.kind === "scalar" ? value.text : "" } };
  const hint = "Add one of the element's keys next to $patch: delete.";
  throw patchError({ file, path, origin }, "does not say which element to delete", hint);
}

const isDeleteMarker = (map: MapNode) => scalarAt(map, "$patch")?.text === "delete";
