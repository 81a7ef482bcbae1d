/**
 * Applies the rules for complete configs to the changed fields of a single file.
 *
 * A file is only a part of a config, so missing fields are treated as unknown. So are values that a template fills in.
 */

import type { Note } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import { newestTalos } from "../../talos/releases.ts";
import {
  type ConfigNode,
  type ConfigPath,
  comparisonKey,
  type MapNode,
  mapChildren,
  mapScalars,
  type ScalarNode,
  scalarsOf,
  scalarsWithPaths,
} from "../../talos/tree/config-node.ts";
import { type ConfigDocument, documentKey } from "../../talos/tree/machine-config.ts";
import { withoutPureMoves } from "../compare-forms.ts";
import { type Danger, explainDangers } from "../dangers/danger.ts";
import { findConfigDangers } from "../dangers/find-dangers.ts";
import { valuesAt } from "../dangers/watched-value.ts";
import { findDelays } from "../delayed-changes.ts";
import { describeInactive } from "../describe-inactive.ts";
import { explainReboot } from "../forecast-reboot.ts";
import type { DocumentDiff } from "../node-diff.ts";
import { compareDocuments, type FileChange, readWritten } from "./compare-file.ts";
import { encrypted, listPatches } from "./list-patches.ts";

type Patches = readonly ConfigDocument[];

/** The patches of a file that differ between its revisions. */
interface Edit {
  /** The patches that only the head has. */
  readonly now: Patches;
  /** The patches that only the base has. */
  readonly old: Patches;
}

/**
 * Returns notes about a file's dangerous changes, and about changes that don't take effect immediately.
 *
 * @param all all changes of the pull request, to ignore values that only move between files
 */
export function noteFields(change: FileChange, all: readonly FileChange[]): readonly Note[] {
  const edit = readEdit(change);
  if (edit === undefined || addsOrRemovesNode(change, edit)) return [];

  const others = all.flatMap((other) => (other === change ? [] : (readEdit(other) ?? [])));
  const partners = others.filter((other) => takesValue(other, edit) || takesValue(edit, other));
  const dangers = listDangers(edit, partners);
  const documents = compareWithoutMoves(edit, partners);

  // These dangers mention their delay already, so it gets no second note.
  const explainedDelays = dangers.flatMap(({ rule }) => rule.waitsFor ?? []);
  const inactive = describeInactive(documents, {
    role: "controlplane",
    version: newestTalos,
    planned: explainedDelays,
    isOffline: true,
  });
  const file = (change.head ?? change.base)?.path ?? "";
  const notes: readonly Note[] = [
    ...explainDangers(dangers),
    ...noteReboot(documents),
    ...explainReboot(documents, newestTalos),
    ...inactive,
  ];
  return notes.map((note) => ({ ...note, location: note.location ?? { file } }));
}

const edits = new WeakMap<FileChange, Edit | undefined>();

/** Returns the file's changed patches, or undefined if either revision can't be read field by field. */
function readEdit(change: FileChange): Edit | undefined {
  if (edits.has(change)) return edits.get(change);

  const [head, base] = [readWritten(change.head), readWritten(change.base)];
  const [now, old] = [listPatches(head).documents, listPatches(base).documents];
  const edit = head.documents && base.documents && { now: onlyIn(now, old), old: onlyIn(old, now) };
  edits.set(change, edit);
  return edit;
}

function onlyIn(documents: Patches, others: Patches): Patches {
  const otherKeys = new Set(others.map(({ root }) => comparisonKey(root)));
  return documents.filter(({ root }) => !otherKeys.has(comparisonKey(root)));
}

/** Checks whether the change adds or removes the file of a whole node, which doesn't affect any running node. */
function addsOrRemovesNode({ head, base }: FileChange, { now, old }: Edit): boolean {
  const isAddedOrRemoved = head === undefined || base === undefined;
  const nodePlaces = ["machine.ca", "machine.type", "machine.network.hostname"];
  return isAddedOrRemoved && valuesAt({ documents: [...now, ...old] }, ...nodePlaces).length > 0;
}

/** Checks whether `taker` gains a value that `giver` loses, in any field. */
function takesValue(taker: Edit, giver: Edit): boolean {
  const isLostByGiver = (text: string) => textsOf(giver.old).has(text) && !textsOf(giver.now).has(text);
  return [...textsOf(taker.now)].some((text) => !textsOf(taker.old).has(text) && isLostByGiver(text));
}

const texts = new WeakMap<Patches, ReadonlySet<string>>();

function textsOf(documents: Patches): ReadonlySet<string> {
  const list = () => documents.flatMap(({ root }) => scalarsOf(root)).map(({ text }) => text);
  return once(texts, documents, () => new Set(list()));
}

/**
 * Lists the dangers that one file shows for certain.
 * @param partners the files that exchange values with this one. A volume that only moves to such a file is no danger.
 */
function listDangers(edit: Edit, partners: readonly Edit[]): readonly Danger[] {
  const all = [edit, ...partners];
  const acrossFiles = findEditDangers({ now: all.flatMap((one) => one.now), old: all.flatMap((one) => one.old) });

  const known = { now: withKnownValues(edit.now), old: withKnownValues(edit.old) };
  const replaced = findReplacementDangers(known, listRemovedDocuments(edit));
  const added = findAdditionDangers(known).filter((danger) => !hasRuleOf(danger, replaced));
  return [...replaced, ...added].filter((danger) => hasRuleOf(danger, acrossFiles));
}

/**
 * Finds the dangers in the fields that both revisions have, and in removed documents. A `clusterName` that goes from
 * `a` to `b` is a danger. One that only leaves the file isn't, because another file may set it.
 */
function findReplacementDangers({ now, old }: Edit, removedDocuments: Patches): readonly Danger[] {
  return findEditDangers({
    now: withSharedFields(now, old),
    old: [...withSharedFields(old, now), ...removedDocuments],
  });
}

/**
 * Finds the new values that are dangerous whatever was there before, such as `wipe: true`. A new `podSubnets` isn't
 * among them, because the nodes may have that value already.
 */
function findAdditionDangers({ now, old }: Edit): readonly Danger[] {
  // A rule that also matches the reverse change depends on both values, but the file contains only one of them.
  const reverseDangers = findEditDangers({ now: old, old: now });
  // A danger without an origin points to no line of the head, so it isn't about a new value.
  return findEditDangers({ now, old }).filter((danger) => danger.origin && !hasRuleOf(danger, reverseDangers));
}

/** Finds the dangers of an edit. The file could be for any node, so assume the role that all rules apply to. */
function findEditDangers({ now, old }: Edit): readonly Danger[] {
  return findConfigDangers("controlplane", { desired: { documents: now }, live: { documents: old }, hostname: "" });
}

function hasRuleOf({ rule }: Danger, dangers: readonly Danger[]): boolean {
  return dangers.some((other) => other.rule === rule);
}

/** The start of `${name}`, `$name`, `{{ … }}`, `{% … %}` or `#{ … }#`. */
const templateSyntax = /\$[{\w]|\{[{%]|#\{/;
const isUnknown = (text: string) => text === encrypted || templateSyntax.test(text);

/** Leaves out the fields with an unknown value, and those that a patch deletes. A list is one value. */
function withKnownValues(documents: Patches): Patches {
  const keep = (node: ConfigNode): ConfigNode | undefined => {
    if (node.kind === "map") return node.entries.has("$patch") ? undefined : mapChildren(node, keep);
    return scalarsOf(node).some(({ text }) => isUnknown(text)) ? undefined : node;
  };
  return documents.flatMap(({ id, root }) => (keep(root) ? { id, root: mapChildren(root, keep) } : []));
}

/** Keeps the documents and fields that the other revision has too. */
function withSharedFields(documents: Patches, others: Patches): Patches {
  const intersect = (map: MapNode, peers: readonly ConfigNode[]): MapNode =>
    mapChildren(map, (child, key) => {
      const found = peers.flatMap((peer) => (peer.kind === "map" ? (peer.entries.get(String(key)) ?? []) : []));
      if (found.length === 0) return undefined;
      return child.kind === "map" ? intersect(child, found) : child;
    });

  const byKey = Map.groupBy(others, ({ id }) => documentKey(id));
  return documents.flatMap(({ id, root }) => {
    const peers = byKey.get(documentKey(id))?.map((other) => other.root);
    return peers ? { id, root: intersect(root, peers) } : [];
  });
}

/** Lists the named documents, such as volumes, that the file loses. Unlike a lost field, they count as removed. */
function listRemovedDocuments({ now, old }: Edit): Patches {
  const mayBeKept = ({ id }: ConfigDocument) =>
    now.some(({ id: { kind, name = "" } }) => kind === id.kind && (name === id.name || isUnknown(name)));
  const named = withKnownValues(old).filter(({ id: { name } }) => name !== undefined && !isUnknown(name));
  return named.filter((document) => !mayBeKept(document));
}

/** Compares the patches without the values that come from another file, or go to one. */
function compareWithoutMoves(edit: Edit, partners: readonly Edit[]): readonly DocumentDiff[] {
  const movedIn = new Set(partners.flatMap(({ old }) => listFields(old)));
  const movedOut = new Set(partners.flatMap(({ now }) => listFields(now)));
  // A value that this file has in both revisions hasn't moved.
  for (const field of listFields(edit.old)) movedIn.delete(field);
  for (const field of listFields(edit.now)) movedOut.delete(field);
  return compareDocuments(withoutFields(edit.now, movedIn), withoutFields(edit.old, movedOut));
}

function withoutFields(documents: Patches, fields: ReadonlySet<string>): Patches {
  return documents.map((document) => ({
    ...document,
    root: mapScalars(document.root, (node, path) => (fields.has(fieldOf(document, node, path)) ? undefined : node)),
  }));
}

function listFields(documents: Patches): readonly string[] {
  return documents.flatMap((document) =>
    scalarsWithPaths(document.root).map(({ node, path }) => fieldOf(document, node, path)),
  );
}

/** Identifies a value together with its field, at any position of a list. */
function fieldOf({ id }: ConfigDocument, { text }: ScalarNode, path: ConfigPath): string {
  return JSON.stringify([documentKey(id), path.filter((step) => typeof step === "string"), text]);
}

function noteReboot(documents: readonly DocumentDiff[]): readonly Note[] {
  // `explainReboot` reports the delays that have a `reason`.
  // A change that needs a reboot in the newest Talos needs one in older versions too.
  const delays = findDelays(withoutPureMoves(documents), newestTalos);
  const unexplained = delays.filter(({ waitsFor, reason }) => waitsFor === "reboot" && reason === undefined);
  const fields = new Set(unexplained.map(({ field }) => field));
  if (fields.size === 0) return [];

  const message = `Takes effect only after a reboot: ${[...fields].join(", ")}`;
  return [{ code: "reboot_needed", severity: "info", message }];
}
