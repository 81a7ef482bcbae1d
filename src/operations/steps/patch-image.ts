/** Changes one image in a machine config, and keeps every other byte. */

import { type Document, isMap, isScalar, type LineCounter, type Scalar, type YAMLMap } from "yaml";
import { valuesAt } from "../../diff/dangers/watched-value.ts";
import { UserError } from "../../shared/errors.ts";
import { type ImageField, type ImagePlace, imagePlace } from "../../talos/images/kubernetes-images.ts";
import { type ConfigNode, equalNodes, type MapNode } from "../../talos/tree/config-node.ts";
import { type MachineConfig, parseMachineConfig } from "../../talos/tree/machine-config.ts";
import { parseDocuments } from "../../talos/tree/parse-documents.ts";

/**
 * Sets an image in the text of a config, and verifies that no other value has changed.
 * @throws UserError `config_invalid` if the YAML has an unsupported shape, or anchors would spread the change
 */
export function patchImage(text: string, field: ImageField, image: string, node: string): string {
  const file = `the config of ${node}`;
  const before = parseMachineConfig(text, { file });
  const place = placeOf(before, field);
  const patched = place.node?.text === image ? text : writeImage(text, place, image);

  if (patched !== undefined) {
    const actual = parseMachineConfig(patched, { file }).documents;
    const expected = withImage(before, field, image).documents;
    const matches = actual.every(({ root }, index) => equalNodes(root, expected[index]?.root));
    if (matches && actual.length === before.documents.length) return patched;
  }

  throw new UserError(`Cannot set ${place.title} in the config of ${node} without changing other values`, {
    code: "config_invalid",
    hint: `Run \`apply ${node}\` first. That rewrites the node's config, in which a YAML anchor may share this value with other fields.`,
  });
}

/** Sets an image in a parsed config. */
export function withImage(config: MachineConfig, field: ImageField, image: string): MachineConfig {
  const { kind, path } = placeOf(config, field);
  const documents = config.documents.map((document) =>
    document.id.kind === kind ? { ...document, root: withValue(document.root, path, image) } : document,
  );
  return { documents };
}

function placeOf(config: MachineConfig, field: ImageField): ImagePlace {
  if (field !== "installer") return imagePlace(config, field);

  const title = "machine.install.image";
  const [found] = valuesAt(config, title);
  return { kind: found?.at?.id.kind, path: found?.at?.path.map(String) ?? title.split("."), title };
}

function withValue(root: MapNode, [key = "", ...rest]: readonly string[], value: string): MapNode {
  const inner = root.entries.get(key);
  const map: MapNode = inner?.kind === "map" ? inner : { kind: "map", entries: new Map() };
  const node: ConfigNode =
    rest.length === 0 ? { kind: "scalar", value, text: value, quoted: false } : withValue(map, rest, value);
  return { ...root, entries: new Map([...root.entries, [key, node]]) };
}

interface Source {
  readonly text: string;
  readonly lines: LineCounter;
}

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

function writeImage(text: string, { kind, path }: ImagePlace, image: string): string | undefined {
  const { documents, lineCounter: lines } = parseDocuments(text);
  const root = documents.find((document) => kindOf(document) === kind && isMap(document.contents))?.contents;
  const edit = isMap(root) ? editOf(root as YAMLMap.Parsed, path, image, { text, lines }) : undefined;
  return edit && text.slice(0, edit.start) + edit.text + text.slice(edit.end);
}

/** Returns a document's kind, or undefined for the main v1alpha1 document, which has none. */
function kindOf({ contents }: Document.Parsed): string | undefined {
  if (!isMap(contents)) return undefined;
  const kind = contents.get("kind");
  return typeof kind === "string" && kind !== "" ? kind : undefined;
}

/** Returns the text edit that sets `path` to `image`, or undefined if the YAML has an unsupported shape. */
function editOf(map: YAMLMap.Parsed, path: readonly string[], image: string, source: Source): Edit | undefined {
  const [key = "", ...rest] = path;
  const { text } = source;
  const pair = map.items.find((item) => isScalar(item.key) && item.key.value === key);
  if (pair === undefined) return insertInto(map, path, image, source);

  const { value } = pair;
  if (rest.length === 0) return isScalar(value) ? replaceScalar(value as Scalar.Parsed, image, text) : undefined;
  if (isMap(value)) return editOf(value as YAMLMap.Parsed, rest, image, source);
  const isNull = isScalar(value) && value.value === null;
  if (isNull) return replaceScalar(value as Scalar.Parsed, flowMap(rest, image), text);
  return undefined;
}

function replaceScalar({ range: [start, end] }: Scalar.Parsed, value: string, text: string): Edit {
  if (start !== end) return { start, end, text: value };

  // An empty value sits between the colon and whatever follows.
  const before = text[start - 1] === ":" ? " " : "";
  return { start, end, text: `${before}${value}${text[start] === "#" ? " " : ""}` };
}

/** Inserts before the first key, because comments after the last key can belong to the next map. */
function insertInto(map: YAMLMap.Parsed, path: readonly string[], image: string, { lines }: Source): Edit | undefined {
  const first = map.items[0]?.key;
  if (map.flow === true) return insertIntoFlow(map, path, image);
  if (!first?.range) return undefined;

  const [start] = first.range;
  const column = lines.linePos(start).col - 1;
  const written = path.map((key, depth) => `${" ".repeat(column + depth * indentWidth)}${key}:`).join("\n");
  return { start, end: start, text: `${written.trimStart()} ${image}\n${" ".repeat(column)}` };
}

/** Inserts after the opening brace. */
function insertIntoFlow({ range: [start], items }: YAMLMap.Parsed, path: readonly string[], image: string): Edit {
  const written = flowMap(path, image).slice(1, -1);
  return { start: start + 1, end: start + 1, text: items.length === 0 ? written : `${written.trimEnd()},` };
}

/** Writes the path as nested flow maps: `{ apiServer: { image: … } }`. */
function flowMap([key = "", ...rest]: readonly string[], image: string): string {
  return `{ ${key}: ${rest.length === 0 ? image : flowMap(rest, image)} }`;
}

/** The indentation of inserted keys, which matches the configs that Talos generates. */
const indentWidth = 4;
