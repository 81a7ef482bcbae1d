/**
 * Moves fields within a template's text, together with their comments, expressions and conditions.
 *
 * An unrendered template isn't valid YAML, so the structure is inferred from indentation. The result can be wrong, and
 * the caller must verify that it renders as expected.
 *
 *     machine:                          apiVersion: v1alpha1
 *       time:                     →     kind: TimeSyncConfig
 *         disabled: true # no NTP       enabled: false # no NTP
 */
import type { FieldMove } from "../../../talos/forms/form.ts";
import type { Move } from "./moves.ts";
import { type Block, findBlocks, type Line, readLines } from "./read-lines.ts";

const emptyIfBlock = /^ *\{% if [^%]*%\}\n *\{% endif %\}\n/gm;
const emptyDocument = /^---\n+(?=---\n)/gm;
const keyWithoutValue = /^ *\w+: *(#|$)/;

/** Moves the fields' lines into the template's document of that kind, or into a new one at the end. */
export function moveLines(source: string, move: Move): string {
  const lines = readLines(source.replace(/\r?\n$/, ""));
  const blocks = move.fields.flatMap((field) => findBlocks(lines, field.from).map((block) => ({ ...block, field })));
  const [first] = blocks;
  if (first === undefined) return source;

  const { rest, comments } = withoutEmptyParents(
    lines.filter((line) => !blocks.some((block) => block.lines.includes(line))),
    blocks,
  );

  const texts = rest.map(({ text }) => text);
  const kindLineIndex = texts.indexOf(`kind: ${move.kind}`);
  if (kindLineIndex >= 0) {
    texts.splice(kindLineIndex + 1, 0, ...comments, ...documentBody(blocks, []));
  } else {
    // Conditions that all blocks share enclose the whole new document, so that it isn't rendered without its fields.
    const isInAllBlocks = (condition: string) => blocks.every(({ head }) => head.conditions.includes(condition));
    const shared = first.head.conditions.filter(isInAllBlocks);
    const header = ["---", ...comments, "apiVersion: v1alpha1", `kind: ${move.kind}`];
    texts.push(...wrapInConditions([...header, ...documentBody(blocks, shared)], shared));
  }

  const text = `${texts.join("\n")}\n`.replace(emptyIfBlock, "").replace(emptyDocument, "");
  return source.includes("\r\n") ? text.replaceAll("\n", "\r\n") : text;
}

/** Writes the blocks under their new keys, each inside the conditions that aren't `shared` by the whole document. */
function documentBody(blocks: readonly (Block & { readonly field: FieldMove })[], shared: readonly string[]) {
  // The parent of `ntp.servers` is `ntp`, and that of a top-level key is "". Deeper paths aren't supported.
  const byParent = Map.groupBy(blocks, ({ field }) => ("to" in field ? field.to.replace(/\.?\w+$/, "") : ""));

  const body: string[] = [];
  for (const [parent, group] of byParent) {
    if (parent) body.push(`${parent}:`);
    const indent = parent ? 2 : 0;
    for (const block of group) {
      const conditions = block.head.conditions.filter((condition) => !shared.includes(condition));
      body.push(...wrapInConditions(rewriteBlock(block, block.field, indent), conditions));
    }
  }
  return body;
}

/** Removes the parent keys that moving `blocks` left empty. Returns the remaining lines and the removed comments. */
function withoutEmptyParents(lines: readonly Line[], blocks: readonly Block[]) {
  // `machine.time.disabled` has the parents `machine` and `machine.time`.
  const parents = blocks.flatMap(({ head }) =>
    [...head.path.matchAll(/\./g)].map(({ index }) => head.path.slice(0, index)),
  );

  let rest = lines;
  const comments: string[] = [];
  // Start with the deepest key, because removing it can leave its own parent empty.
  for (const path of new Set(parents.sort((a, b) => b.length - a.length))) {
    const isEmpty = ({ head, lines }: Block) =>
      keyWithoutValue.test(head.text) &&
      lines.every((line) => line === head || ["comment", "blank"].includes(line.kind));
    const empty = findBlocks(rest, path)
      .filter(isEmpty)
      .flatMap((block) => block.lines);
    comments.unshift(...commentsOf(empty));
    rest = rest.filter((line) => !empty.includes(line));
  }
  return { rest, comments };
}

const commentsOf = (lines: readonly Line[]) => lines.flatMap(({ text }) => /\{?#.*/.exec(text)?.[0] ?? []);

/**
 * Returns a block's lines with the key, indentation and value format of the new document. By `field.kind`:
 * - `same`: only the key is renamed
 * - `negated`: `disabled: true` becomes `enabled: false`
 * - `addresses`: `- 1.1.1.1` becomes `- address: 1.1.1.1`, and `[1.1.1.1]` becomes `[{ address: 1.1.1.1 }]`
 * - `implied`: the document has no such field, so only the comments remain
 */
function rewriteBlock({ head, lines }: Block, field: FieldMove, indent: number): readonly string[] {
  if (field.kind === "implied") return commentsOf(lines);

  return lines.map((line) => {
    const unindented = line.text.replace(new RegExp(`^ {0,${head.indent}}`), "");
    const text = line.text === "" ? "" : " ".repeat(indent) + unindented;
    if (line !== head) return field.kind === "addresses" ? text.replace(/^ *- /, "$&address: ") : text;

    const newKey = field.to.replace(/.*\./, "");
    const renamed = text.replace(/\w+/, newKey);
    if (field.kind === "negated") return renamed.replace(/(?<=: +)(true|false)\b/, (flag) => String(flag !== "true"));
    if (field.kind === "same") return renamed;

    const flowList = /\[.*?\]/;
    const listItem = /[^\s,[\]][^,\]]*/g;
    return renamed.replace(flowList, (list) => list.replace(listItem, "{ address: $& }"));
  });
}

function wrapInConditions(texts: readonly string[], conditions: readonly string[]): readonly string[] {
  return texts.length === 0 ? [] : [...conditions, ...texts, ...conditions.map(() => "{% endif %}")];
}
