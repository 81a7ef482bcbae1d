/** Parses a file into its documents as written, without rendering, merging or decrypting anything. */

import { templateEnding } from "../../desired/config/talos-files.ts";
import { parseSopsFile } from "../../desired/sops/sops-file.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import {
  type ConfigNode,
  type ListNode,
  type MapNode,
  nodeAt,
  type ScalarNode,
  scalarAt,
  withText,
} from "../../talos/tree/config-node.ts";
import { type ConfigDocument, toDocument } from "../../talos/tree/machine-config.ts";
import { parseYaml } from "../../talos/tree/parse-yaml.ts";
import { needsQuotes } from "../compare-trees.ts";
import { type MaskedTemplate, maskTemplate } from "./mask-template.ts";

export interface WrittenFile {
  /** Undefined if the file isn't made of maps and JSON patches. */
  readonly documents: readonly ConfigDocument[] | undefined;
  /** The template's statements, as one document. */
  readonly logic?: ConfigDocument;
  /** Set if some program rewrites the text before it is read as YAML. */
  readonly template?: MaskedTemplate;
  readonly isEncrypted: boolean;
}

/** Reads a Talos file, or a template of one. A JSON patch becomes a map with keys like `add /machine/type`. */
export function readTalosFile(file: string, text: string): WrittenFile {
  const masked = maskTemplate(text);
  const isTemplate = templateEnding.test(file) || masked.yaml !== text;
  // Without a template's file extension, valid YAML may only look like a template, as with `{{ … }}` in a manifest.
  const mayBePlain = isTemplate && !templateEnding.test(file) && isYaml(file, text);
  const template = mayBePlain ? maskTemplate(text, { mayBePlain }) : masked;
  const isEncrypted = /ENC\[AES256_GCM,/.test(text);

  const parsed = template.hasMacros ? undefined : tryParse(() => parseMasked(template.yaml, file, isEncrypted));
  const roots = parsed?.map((root) => unmaskTree(root, template));
  const documents = roots?.every((root) => root.kind === "map") ? roots.map(toDocument) : undefined;
  return { documents, logic: logicOf(template, file), template: isTemplate ? masked : undefined, isEncrypted };
}

/** Parses a file as plain YAML, without special handling of templates, patches or ciphertext. */
export function readPlainFile(file: string, text: string): WrittenFile {
  const roots = tryParse(() => parseYaml(text, { file }));
  const documents = roots?.every((root) => root.kind === "map") ? roots.map(toDocument) : undefined;
  return { documents, isEncrypted: false };
}

function isYaml(file: string, text: string): boolean {
  return tryParse(() => parseYaml(text, { file, numbersDuplicates: true })) !== undefined;
}

function tryParse<Result>(parse: () => Result): Result | undefined {
  try {
    return parse();
  } catch (error) {
    return ignoreUserError(error);
  }
}

function parseMasked(yaml: string, file: string, isEncrypted: boolean): readonly ConfigNode[] {
  // Allow duplicate keys, because the branches of a template's condition often set the same key.
  return isEncrypted ? parseSopsFile(yaml, file).documents : parseYaml(yaml, { file, numbersDuplicates: true });
}

/** Unmasks the template expressions in a tree, and parses patches that are embedded as text, as in talconfig.yaml. */
function unmaskTree(node: ConfigNode, template: MaskedTemplate, key = ""): ConfigNode {
  if (node.kind === "map") {
    const entries = [...node.entries].map(
      ([name, value]) => [template.unmask(name), unmaskTree(value, template, name)] as const,
    );
    return { ...node, entries: numberKeys(entries) };
  }
  if (node.kind === "list") {
    const list = { ...node, items: node.items.map((item) => unmaskTree(item, template, key)) };
    return isJsonPatch(list) ? byOperation(list) : list;
  }

  const patch = /patch(es)?$/i.test(key) ? parseInlinePatch(node) : undefined;
  if (patch !== undefined) return unmaskTree(patch, template);

  const plain = { ...node, quoted: node.quoted && needsQuotes(node.text) };
  return typeof node.value === "string" ? withText(plain, template.unmask(node.text)) : plain;
}

/** Builds a map's entries, renaming duplicate keys to `key (2)`, `key (3)` and so on. */
function numberKeys(entries: readonly (readonly [string, ConfigNode])[]): MapNode["entries"] {
  const numbered = new Map<string, ConfigNode>();
  const counts = new Map<string, number>();
  for (const [key, value] of entries) {
    let name = key;
    while (numbered.has(name)) {
      counts.set(key, (counts.get(key) ?? 1) + 1);
      name = `${key} (${counts.get(key)})`;
    }
    numbered.set(name, value);
  }
  return numbered;
}

function parseInlinePatch({ text, origin }: ScalarNode): ConfigNode | undefined {
  const origins = text.split("\n").map(() => origin);
  const documents = tryParse(() => parseYaml(text, { file: origin?.file ?? "", origins, numbersDuplicates: true }));

  const [first, second] = documents ?? [];
  if (documents === undefined || first?.kind === "scalar") return undefined;
  return second === undefined ? first : { kind: "list", items: documents, origin };
}

const operations = ["add", "remove", "replace", "move", "copy", "test"];

/** Checks whether a key stands for an operation of a JSON patch, as `add /machine/type` does. */
export function isOperationKey(key: string): boolean {
  return operations.some((operation) => key.startsWith(`${operation} `));
}

function isJsonPatch({ items }: ListNode): boolean {
  const isOperation = (item: ConfigNode) =>
    item.kind === "map" &&
    [...item.entries.keys()].every((key) => ["op", "path", "value", "from"].includes(key)) &&
    operations.includes(scalarAt(item, "op")?.text ?? "") &&
    scalarAt(item, "path") !== undefined;
  return items.length > 0 && items.every(isOperation);
}

function byOperation({ items, origin }: ListNode): MapNode {
  const entries = items.map((item) => {
    const nullValue: ScalarNode = { kind: "scalar", value: null, text: "", quoted: false, origin: item.origin };
    const key = `${scalarAt(item, "op")?.text} ${scalarAt(item, "path")?.text}`;
    return [key, nodeAt(item, "value") ?? nodeAt(item, "from") ?? nullValue] as const;
  });
  return { kind: "map", entries: numberKeys(entries), origin };
}

function logicOf({ statements }: MaskedTemplate, file: string): ConfigDocument | undefined {
  if (statements.length === 0) return undefined;

  const items = statements.map(
    ({ text, line }): ScalarNode => ({ kind: "scalar", value: text, text, quoted: false, origin: { file, line } }),
  );
  const entries = new Map<string, ConfigNode>([["statements", { kind: "list", items }]]);
  return { id: { kind: "Template" }, root: { kind: "map", entries } };
}
