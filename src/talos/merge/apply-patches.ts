import type { Note } from "../../shared/errors.ts";
import { canonicalSpelling } from "../fields/canonical-spelling.ts";
import type { Field } from "../fields/field.ts";
import { childField, findField } from "../fields/find-field.ts";
import { hasFeature } from "../releases.ts";
import { type ConfigNode, isEmpty, mapChildren } from "../tree/config-node.ts";
import {
  type ConfigDocument,
  documentKey,
  formatDocumentId,
  type MachineConfig,
  rootDocument,
  rootFirst,
} from "../tree/machine-config.ts";
import { applyJsonPatch } from "./apply-json-patch.ts";
import type { ConfigPatch, Deletion, StrategicPatch } from "./config-patch.ts";
import { deleteAt } from "./delete-at.ts";
import { mergeNodes } from "./merge-nodes.ts";
import { type MergeContext, MergePlace } from "./merge-place.ts";
import { patchError } from "./patch-error.ts";
import { isEmptyRoot } from "./read-patch-document.ts";

export interface PatchedConfig {
  readonly config: MachineConfig;
  /** Warnings about surprising results, such as duplicate entries or cleared values. */
  readonly notes: readonly Note[];
}

/** Applies patches in order, like `talosctl machineconfig patch` of that version. Throws `patch_failed`. */
export function applyPatches(
  config: MachineConfig,
  patches: readonly ConfigPatch[],
  { talosVersion }: { readonly talosVersion: string },
): PatchedConfig {
  if (patches.length === 0) return { config, notes: [] };

  const notes: Note[] = [];
  const patched = patches.reduce((current, patch) => {
    if (patch.kind === "json6902") return applyJsonPatch(current, patch);
    return applyStrategicPatch(current, patch, talosVersion, notes);
  }, config);

  // talosctl applies a JSON patch to the text. Only a strategic patch makes it decode the config and write it again.
  // See Talos v1.13.9, pkg/machinery/config/configpatcher/apply.go.
  const hasStrategicPatch = patches.some(({ kind }) => kind === "strategic");
  const documents = hasStrategicPatch ? patched.documents.map(trimDocument) : patched.documents;
  return { config: withoutEmptyRoot({ documents }), notes };
}

/**
 * Drops the root document if deletions have emptied it, because Talos can't load an empty root document.
 * See Talos v1.13.9, pkg/machinery/config/configloader/internal/decoder/decoder.go.
 */
function withoutEmptyRoot(config: MachineConfig): MachineConfig {
  const root = rootDocument(config);
  if (root === undefined || !isEmptyRoot(root.root)) return config;
  return { documents: config.documents.filter((document) => document !== root) };
}

/**
 * Merges documents with the same apiVersion, kind and name, and appends the others.
 * See Talos v1.13.9, pkg/machinery/config/configpatcher/strategic.go.
 */
function applyStrategicPatch(config: MachineConfig, patch: StrategicPatch, talosVersion: string, notes: Note[]) {
  refuseRepeated(patch, talosVersion);

  const documents = new Map(config.documents.map((document) => [documentKey(document.id), document]));
  for (const { id, deletes, root, origin } of patch.documents) {
    const context = { file: patch.file, document: id, talosVersion, notes };
    for (const deletion of deletes) applyDeletion(documents, deletion, context);
    if (root === undefined) continue;

    const old = documents.get(documentKey(id));
    if (old === undefined) checkSecretNames(documents, root, context);
    const merged = old ? mergeNodes(old.root, root, new MergePlace(context)) : root;
    // An existing document keeps its own id and origin.
    if (merged.kind === "map") documents.set(documentKey(id), { id, origin, ...old, root: merged });
  }

  return { documents: rootFirst(documents.values()) };
}

/**
 * Warns if a document is added next to others of its kind, and one of their names is a secret.
 *
 * Comparing the resolved names instead would let a pull request test its guesses of a secret.
 */
function checkSecretNames(
  documents: ReadonlyMap<string, ConfigDocument>,
  added: ConfigNode,
  context: MergeContext,
): void {
  const others = [...documents.values()].map(({ id }) => id).filter(({ kind }) => kind === context.document.kind);
  const hasSecretName = [context.document, ...others].some(({ name }) => name?.includes("ref+"));
  if (others.length === 0 || !hasSecretName) return;

  const reason = "is added as a new document, because documents can't be matched by a secret name";
  new MergePlace(context).warn(
    "merge_key_secret",
    added,
    reason,
    "To change an existing document, write its name as plain text.",
  );
}

function applyDeletion(documents: Map<string, ConfigDocument>, deletion: Deletion, context: MergeContext): void {
  const key = documentKey(context.document);
  const old = documents.get(key);
  if (old === undefined) reportMissing(deletion, context);
  else if (deletion.path.length === 0) documents.delete(key);
  else documents.set(key, { ...old, root: deleteAt(old.root, deletion, new MergePlace(context)) });
}

/**
 * Reports a deletion in a missing document: as a warning from Talos 1.14 on, and as an error before.
 *
 * Talos 1.14 skips the deletion. Older versions append an empty document, and the node can't boot.
 * See Talos v1.13.9 and v1.14.0-rc.1, pkg/machinery/config/configpatcher/strategic.go.
 */
function reportMissing(deletion: Deletion, context: MergeContext): void {
  const reason = `cannot be deleted: there is no document ${formatDocumentId(context.document)}`;
  const hint = "A patch can delete only what the base or an earlier patch sets.";
  if (!hasFeature(context.talosVersion, "patch-skips-missing-document"))
    throw patchError({ ...deletion, file: context.file }, reason, hint);
  new MergePlace(context).warn("patch_deletes_nothing", deletion, reason, hint);
}

/**
 * Refuses a patch that contains the same document twice, as Talos does up to 1.13. Pure deletions don't count.
 * See Talos v1.13.9, pkg/machinery/config/configloader/internal/decoder/decoder.go.
 */
function refuseRepeated(patch: StrategicPatch, talosVersion: string): void {
  if (hasFeature(talosVersion, "patch-repeats-documents")) return;

  const seen = new Set<string>();
  for (const document of patch.documents.filter(({ root }) => root !== undefined)) {
    const key = documentKey(document.id);
    if (seen.has(key)) {
      const reason = `it has two documents ${formatDocumentId(document.id)}`;
      throw patchError({ file: patch.file, origin: document.origin }, reason, "Merge the two documents.");
    }
    seen.add(key);
  }
}

/**
 * Drops what talosctl drops when it writes a patched config: empty lists and maps, and newlines before an inline
 * manifest. Up to Talos 1.13, a node without `machine.files` would reboot to apply `files: []`.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_runtime.go.
 */
function trimDocument(document: ConfigDocument): ConfigDocument {
  const field = findField(document.id.kind);
  return { ...document, root: mapChildren(document.root, (child, key) => trim(child, childField(field, key))) };
}

function trim(node: ConfigNode, field: Field | undefined): ConfigNode | undefined {
  if (node.kind !== "scalar") {
    // Go's `omitempty` drops an empty list or map. A struct has the field kind `object`, so it stays.
    const isOmitted = isEmpty(node) && node.kind === field?.kind && !field.kept && !field.pointer;
    if (isOmitted) return undefined;

    return mapChildren(node, (child, step) => {
      const trimmed = trim(child, childField(field, step));
      // A list keeps its empty items.
      return node.kind === "list" ? (trimmed ?? child) : trimmed;
    });
  }

  if (!field?.trimmed || typeof node.value !== "string") return node;
  const text = canonicalSpelling(node.text, field);
  return { ...node, value: text, text };
}
