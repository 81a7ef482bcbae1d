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
 * Edits a YAML text so that it has the wanted data. Comments stay, and so does the spelling of unchanged lines.
 *
 * @param wanted plain data. A value may be a `Scalar`, to give it a comment.
 * @returns undefined if aliases or merge keys don't allow the edit
 */
export function editYaml(text: string, wanted: object): string | undefined {
  const document = parse(text);
  if (isSame(document.toJS(), wanted)) return text;

  // The library throws if an alias has lost its anchor.
  try {
    edit(document.contents, wanted, document);
    const edited = document.toString({ ...styleOf(text), lineWidth: 0, nullStr: "" });
    return [keepSpelling(text, edited), edited].find((result) => hasData(result, wanted));
  } catch (error) {
    if (error instanceof Error && /alias/i.test(error.message)) return undefined;
    throw error;
  }
}

const parse = (text: string) => parseDocument(text, { merge: true });

/** JSON drops undefined values, and unwraps a `Scalar`. */
const isSame = (data: unknown, wanted: unknown) => isDeepStrictEqual(data, JSON.parse(JSON.stringify(wanted)));

function hasData(text: string, wanted: object): boolean {
  const document = parse(text);
  return document.errors.length === 0 && isSame(document.toJS(), wanted);
}

/** Returns the edited node, or its replacement. */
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
  // Unlike `items`, this has the keys that `<<` brings.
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

/** If a list keeps its length, as after a move of files, each comment stays with its item. */
function editList(list: YAMLSeq, wanted: readonly unknown[], document: Document): YAMLSeq {
  const { items } = list;
  const findEqual = (value: unknown) => items.find((item) => isNode(item) && isSame(item.toJS(document), value));
  const reused = items.length === wanted.length ? items : wanted.map(findEqual);

  list.items = wanted.map((value, index) => edit(reused[index], value, document));
  const removed = items.filter((item) => !reused.includes(item));
  return keepComments(removed, list);
}

/** Moves the comments of removed nodes to the top of `heir`. */
function keepComments<Heir extends Node>(removed: readonly unknown[], heir: Heir): Heir {
  const comments = [heir.commentBefore];
  for (const node of removed.filter(isNode)) {
    visit(node, { Node: (_, { commentBefore, comment }) => void comments.push(commentBefore, comment) });
  }
  return Object.assign(heir, { commentBefore: comments.filter(Boolean).join("\n") });
}

function styleOf(text: string) {
  return { indent: /^ +(?=\w)/m.exec(text)?.[0].length ?? 2, indentSeq: !/^( *)\w+:\s*\n\1- /m.test(text) };
}

/** The library writes its own spaces, such as `[ a ]` for `[a]`. A line that differs only in those stays as it was. */
function keepSpelling(original: string, edited: string): string {
  const squeeze = (line: string) => line.replace(/(?<=\S) +/g, "");
  const comparator = (a: string, b: string) => squeeze(a) === squeeze(b);
  // Equal lines are taken from the second list.
  const parts = diffArrays(edited.split(/\r?\n/), original.split(/\r?\n/), { comparator });
  return parts.flatMap(({ added, value }) => (added ? [] : value)).join(original.includes("\r\n") ? "\r\n" : "\n");
}
