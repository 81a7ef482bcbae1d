/**
 * Redacts the diff of a file, in which `live` is the base revision and `desired` is the head.
 * Both come from Git, so only place and shape decide which values are shown.
 */
import { type ConfigNode, type MapNode, type ScalarNode, scalarAt, scalarsOf } from "../../talos/tree/config-node.ts";
import type { FileDiff } from "../file-diff.ts";
import type { DocumentDiff } from "../node-diff.ts";
import { isForSecrets, isInProgram, type Place } from "./classify-path.ts";
import { placeInFile, placeOfMap, secretPlace, unknownPlace } from "./classify-written.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { asOld, placeholder, scalarText } from "./placeholders.ts";
import { redactKey, toMap, toScalar } from "./redact-tree.ts";
import { redactWritten } from "./redact-written.ts";
import type { SafeDocumentDiff, SafeTree } from "./redacted.ts";

const ciphertext = /^ENC\[AES256_GCM,[\w+/=:,]*\]$/;

/** Redacts the documents of a file, and then its template's statements. */
export function redactFileDocuments(file: FileDiff, secrets: KnownSecrets): readonly SafeDocumentDiff[] {
  const root = file.isSecret ? secretPlace : unknownPlace;
  return [...file.documents, ...(file.logic ? [file.logic] : [])].map((one) => redactDocument(one, root, secrets));
}

function redactDocument(document: DocumentDiff, root: Place, secrets: KnownSecrets) {
  const redactScalar = (node: ScalarNode, place: Place) =>
    ciphertext.test(node.text) ? placeholder() : redactWritten(node, place, secrets);

  // Without a label, two different secrets would look the same.
  const replaced = new Set(document.changes.flatMap(({ live }) => (live ? scalarsOf(live) : [])));
  const labelIfOld = (node: ScalarNode, redacted: string) => {
    if (!replaced.has(node) || redacted === scalarText(node)) return redacted;
    const labelled = asOld(redacted);
    const hasPlaceholderToLabel = labelled !== redacted;
    return hasPlaceholderToLabel ? labelled : `<old> ${redacted}`;
  };

  const showKey = createKeyRedactor(document, root, secrets);

  const redact = (node: ConfigNode, place: Place): ConfigNode => {
    if (node.kind === "scalar") return toScalar(node, labelIfOld(node, redactScalar(node, place)));
    if (node.kind === "list")
      return { kind: "list", items: node.items.map((item) => redact(item, placeInFile(place, 0))) };
    const mapPlace = placeOfMap(node, place);
    return toMap(node, (key, value) => [showKey(key), redact(value, placeInFile(mapPlace, key))]);
  };
  const redactRoot = (tree: MapNode | undefined) => tree && (redact(tree, root) as SafeTree);

  const [desired, live] = [redactRoot(document.desired), redactRoot(document.live)];
  const idPart = (key: "kind" | "name") => {
    const written = document.id[key];
    return written === undefined ? undefined : secrets.text(scalarAt(desired ?? live, key)?.text ?? written);
  };
  const changes = document.changes.map(({ kind, path, origin }) => ({
    kind,
    path: path.map((step) => (typeof step === "number" ? step : showKey(step))),
    origin: origin && { file: secrets.text(origin.file), line: origin.line },
  }));
  return { id: { kind: idPart("kind"), name: idPart("name") }, kind: document.kind, desired, live, changes };
}

/**
 * Returns a function that redacts a key by its text alone, so it looks the same in both trees and in the paths.
 * A key that is stray text, or part of a program, anywhere in the document is treated that way everywhere.
 */
function createKeyRedactor(document: DocumentDiff, root: Place, secrets: KnownSecrets) {
  const entries = [document.desired, document.live].flatMap((tree) => (tree ? listEntries(tree, root) : []));
  const strayKeys = new Set(entries.filter(isStrayText).map(({ key }) => key));
  const places = entries.map(({ key, parent }) => [key, placeInFile(parent, key)] as const);
  const programPlaces = new Map(places.filter(([, place]) => isInProgram(place)));

  return (key: string) =>
    redactKey(strayKeys.has(key) ? "(key without a value)" : key, programPlaces.get(key) ?? unknownPlace, secrets);
}

interface Entry {
  readonly key: string;
  readonly value: ConfigNode;
  readonly parent: Place;
}

function listEntries(node: ConfigNode, place: Place): readonly Entry[] {
  if (node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap((item) => listEntries(item, placeInFile(place, 0)));

  const parent = placeOfMap(node, place);
  return [...node.entries].flatMap(([key, value]) => [
    { key, value, parent },
    ...listEntries(value, placeInFile(parent, key)),
  ]);
}

/** Checks whether a key may be a piece of a secret, which YAML reads as a null entry in `{token: a,b}` or `{token:a}`. */
function isStrayText({ key, value, parent }: Entry): boolean {
  const isJsonPatchRemoval = key.startsWith("remove /");
  if (value.kind !== "scalar" || value.value !== null || isJsonPatchRemoval) return false;

  const isInKnownPlace = parent.field !== undefined || isForSecrets(parent);
  return isInKnownPlace && placeInFile(parent, key).field === undefined;
}
