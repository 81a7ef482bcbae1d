import { isDeepStrictEqual } from "node:util";
import { diffArrays } from "diff";
import {
  type Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  parseDocument,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from "yaml";

/**
 * Edits YAML text to contain the wanted data, preserving comments and the formatting of unchanged lines.
 *
 * @param wanted plain data. To attach a comment to a value, pass a `Scalar`.
 * @returns undefined if aliases or merge keys prevent the edit
 */
export function editYaml(text: string, wanted: object): string | undefined {
  const document = parse(text);
  if (isSame(document.toJS(), wanted)) return text;

  // The library throws if an alias has lost its anchor.
  try {
    edit(document.contents, wanted, document);
    const edited = document.toString({ ...styleOf(text), lineWidth: 0, nullStr: "" });
    return [restoreSpacing(text, edited), edited].find((result) => hasData(result, wanted));
  } catch (error) {
    if (error instanceof Error && /alias/i.test(error.message)) return undefined;
    throw error;
  }
}

const parse = (text: string) => parseDocument(text, { merge: true });

/** Compares data deeply. The JSON round trip drops undefined values and unwraps each `Scalar`. */
const isSame = (data: unknown, wanted: unknown) => isDeepStrictEqual(data, JSON.parse(JSON.stringify(wanted)));

function hasData(text: string, wanted: object): boolean {
  const document = parse(text);
  return document.errors.length === 0 && isSame(document.toJS(), wanted);
}

/** Edits a YAML node in place if possible. Returns the node or its replacement. */
function edit(node: unknown, wanted: unknown, document: Document): unknown {
  if (!isNode(node)) return document.createNode(wanted, { aliasDuplicateObjects: false });
  if (isSame(node.toJS(document), wanted)) return node;

  if (isScalar(node) && typeof wanted === "string") return Object.assign(node, { value: wanted });
  if (isSeq(node) && Array.isArray(wanted)) return editList(node, wanted, document);
  if (isMap(node) && wanted?.constructor === Object) return editMap(node, wanted, document);
  return keepComments([node], document.createNode(wanted));
}

function editMap(map: YAMLMap, wanted: object, document: Document): YAMLMap {
  const values = new Map(Object.entries(wanted).filter(([, value]) => value !== undefined));
  const pairOf = (name: string) => map.items.find(({ key }) => String(key) === name);
  // Unlike `map.items`, the plain data includes the keys that are merged with `<<`.
  const current = map.toJS(document);

  for (const [name, value] of values) {
    const pair = pairOf(name);
    if (pair !== undefined) pair.value = edit(pair.value, value, document);
    else if (!isSame(current[name], value)) map.add(document.createPair(name, edit(undefined, value, document)));
  }

  const removed = Object.keys(current).flatMap((name) => (values.has(name) ? [] : (pairOf(name) ?? [])));
  map.items = map.items.filter((pair) => !removed.includes(pair));
  const removedNodes = removed.flatMap(({ key, value }) => [key, value]);
  return keepComments(removedNodes, map);
}

/** Edits a list. If the length is the same, as after a move, items are edited in place and keep their comments. */
function editList(list: YAMLSeq, wanted: readonly unknown[], document: Document): YAMLSeq {
  const { items } = list;
  const findEqual = (value: unknown) => items.find((item) => isNode(item) && isSame(item.toJS(document), value));
  const reused = items.length === wanted.length ? items : wanted.map(findEqual);

  list.items = wanted.map((value, index) => edit(reused[index], value, document));
  const removed = items.filter((item) => !reused.includes(item));
  return keepComments(removed, list);
}

/** Moves the comments of removed nodes to the top of `target`. */
function keepComments<Target extends Node>(removed: readonly unknown[], target: Target): Target {
  const comments = [target.commentBefore];
  for (const node of removed.filter(isNode)) {
    // The visitor must return nothing: `visit` treats a number as the index at which to continue.
    visit(node, { Node: (_, { commentBefore, comment }) => void comments.push(commentBefore, comment) });
  }
  return Object.assign(target, { commentBefore: comments.filter(Boolean).join("\n") });
}

function styleOf(text: string) {
  const firstIndent = /^ +(?=\w)/m.exec(text)?.[0];
  const hasDashAlignedWithKey = /^( *)\w+:\s*\n\1- /m.test(text);
  return { indent: firstIndent?.length ?? 2, indentSeq: !hasDashAlignedWithKey };
}

/** Restores the original lines that the YAML library only respaced, such as `[a]` written as `[ a ]`. */
function restoreSpacing(original: string, edited: string): string {
  const squeeze = (line: string) => line.replace(/(?<=\S) +/g, "");
  const comparator = (a: string, b: string) => squeeze(a) === squeeze(b);
  // `diffArrays` takes equal lines from its second argument, the original.
  const parts = diffArrays(edited.split(/\r?\n/), original.split(/\r?\n/), { comparator });
  return parts.flatMap(({ added, value }) => (added ? [] : value)).join(original.includes("\r\n") ? "\r\n" : "\n");
}
