/** Redacts the diff of a file. Both revisions come from Git, so only place and shape decide what is shown. */
import { type ConfigNode, type MapNode, type ScalarNode, scalarAt, scalarsOf } from "../config/tree/config-node.ts";
import type { FileDiff } from "../diff/file-diff.ts";
import type { DocumentDiff } from "../diff/node-diff.ts";
import type { Place } from "./classify-path.ts";
import { isUnknown, placeInFile, placeOfMap, secretPlace, unknownPlace } from "./classify-written.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { isOrdinaryPart, namesSecret } from "./looks-secret.ts";
import { asOld, placeholder, scalarText } from "./placeholders.ts";
import { redactWritten } from "./redact-scalar.ts";
import { redactKey, toMap, toScalar } from "./redact-tree.ts";
import type { SafeDocumentDiff, SafeTree } from "./redacted.ts";

type ShowScalar = (node: ScalarNode, place: Place) => string;

/** Redacts the documents of a file, and then its template's statements. */
export function redactFileDocuments(file: FileDiff, secrets: KnownSecrets): readonly SafeDocumentDiff[] {
  const root = file.isSecret ? secretPlace : unknownPlace;
  const showValue: ShowScalar = (node, place) => redactValue(node, place, secrets);
  const showStatement: ShowScalar = ({ text }) => redactStatement(text, file.isSecret, secrets);
  return [
    ...file.documents.map((document) => redactDocument(document, root, showValue, secrets)),
    ...(file.logic ? [redactDocument(file.logic, root, showStatement, secrets)] : []),
  ];
}

function redactDocument(document: DocumentDiff, root: Place, show: ShowScalar, secrets: KnownSecrets) {
  // Without a label, two different secrets would look the same.
  const replaced = new Set(document.changes.flatMap(({ live }) => (live ? scalarsOf(live) : [])));
  const label = (node: ScalarNode, shown: string) => {
    if (!replaced.has(node) || shown === scalarText(node)) return shown;
    return asOld(shown) === shown ? `<old> ${shown}` : asOld(shown);
  };

  const strayKeys = new Set<string>();
  const showKey = (key: string) => redactKey(strayKeys.has(key) ? "(key without a value)" : key, secrets);

  const redact = (node: ConfigNode, place: Place): ConfigNode => {
    if (node.kind === "scalar") return toScalar(node, label(node, show(node, place)));
    if (node.kind === "list")
      return { kind: "list", items: node.items.map((item) => redact(item, placeInFile(place, 0))) };
    const own = placeOfMap(node, place);
    for (const [key, value] of node.entries) if (isStrayText(key, value, own)) strayKeys.add(key);
    return toMap(node, (key, value) => [showKey(key), redact(value, placeInFile(own, key))]);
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

/** In `{password: a,b}` or `{password:a}`, YAML reads a part of the password as a key without a value. */
function isStrayText(key: string, value: ConfigNode, parent: Place): boolean {
  const isOperation = /^remove \//.test(key);
  if (value.kind !== "scalar" || value.value !== null || isOperation) return false;

  const isInKnownPlace = parent.field !== undefined || !isUnknown(parent);
  return /[:=]/.test(key) || (isInKnownPlace && placeInFile(parent, key).field === undefined);
}

function redactValue(node: ScalarNode, place: Place, secrets: KnownSecrets): string {
  if (node.text.includes("ENC[")) return placeholder();
  if (!isUnknown(place)) return redactWritten(node, computesWithSecret(node.text) ? secretPlace : place, secrets);

  const isShown = namingKey.test(place.key) ? /^[^\s@=]{1,100}$/.test(node.text) : isPlain(node.text);
  if (isShown || isVariable(node.text)) return secrets.byShape.replace(node.text, "setting");
  return redactWritten(node, secretPlace, secrets);
}

/** Recognises an expression that has a literal next to the name of a secret, such as `${PASSWORD:-a}`. */
function computesWithSecret(text: string): boolean {
  const expressions = text.match(/(\{\{|[$#]\{)[^{}]*/g) ?? [];
  return expressions.some((found) => /["'`]|\w:?[-=]/.test(found) && (found.match(/\w+/g) ?? []).some(namesSecret));
}

const namingKey =
  /^(apiVersion|kind|name|namespace|type|host(name)?|role|clusterName|interface|driver|mode|arch|platform|\$patch)$/;

const plainValues = [
  /^v\d+\.\d+(\.\d+)?(-(alpha|beta|rc)\.\d+)?$/,
  // extensions and images
  /^(siderolabs|[a-z\d-]+(\.[a-z\d-]+)+)\/[a-z\d./_-]+(:v?\d[\w.-]*)?$/,
  /^@?[\w./-]+\.(ya?ml|json)(\.\w+)?$/,
];

/** Recognises what an unknown field may show: switches, numbers, versions, addresses, paths and images. */
function isPlain(text: string): boolean {
  return text.length <= 200 && (isOrdinaryPart(text) || plainValues.some((pattern) => pattern.test(text)));
}

function isVariable(text: string): boolean {
  return /^(\{\{-? *[.$]?[A-Za-z_][\w.]* *-?\}\}|\$\{[A-Za-z_][\w.]*\}|#\{ *[A-Za-z_][\w.]* *\}#)$/.test(text);
}

const condition = /^(\{\{|\{%|#%|%\{)[-+~]? *(if|elif|else|include|template)\b[^{]*$/;
const literal = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`|["'`].*|(?<=\$\{\w+:?[-=+?])[^}]+|\b\d{4,}\b/g;

/** Hides the literals of a statement, except in a condition: an assignment may hold a secret. */
function redactStatement(text: string, isSecret: boolean, { byShape }: KnownSecrets): string {
  const mayHoldSecret = isSecret || (text.match(/\w+/g) ?? []).some(namesSecret);
  const isShown = (found: string) =>
    !mayHoldSecret && (condition.test(text) || isPlain(found.replace(/^["'`]|["'`]$/g, "")));
  return byShape.replace(
    text.replace(literal, (found) => (isShown(found) ? found : placeholder())),
    "setting",
  );
}
