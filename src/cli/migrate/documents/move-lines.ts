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

interface Line {
  readonly text: string;
  readonly kind: "content" | "comment" | "statement" | "blank";
  readonly indent: number;
  /** The dotted path of the line's key, such as `machine.time`. Non-content lines repeat the previous path. */
  readonly path: string;
  readonly hasKey: boolean;
  /** One entry for each enclosing `if`: the `if`, `elif` and `else` statements up to this line's branch. */
  readonly conditions: readonly string[];
}

/** One field. `head` is the line with the key, and `lines` also includes the value and the comments. */
interface Block {
  readonly head: Line;
  readonly lines: readonly Line[];
}

/** Matches a line with only a Jinja statement, and captures its keyword: `if` in `{%- if nvidia %}`. */
const jinjaStatement = /^\{%[-+]? *(\w+)[^%]*%\}$/;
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

function readLines(source: string): readonly Line[] {
  let parents: readonly { readonly indent: number; readonly key: string }[] = [];
  let conditions: readonly string[] = [];
  return source.split(/\r?\n/).map((text) => {
    const indent = text.search(/\S/);
    const trimmed = text.trim();
    const keyword = jinjaStatement.exec(trimmed)?.[1];
    const kind = lineKind(trimmed, keyword);
    conditions = conditionsAfter(conditions, keyword, trimmed);

    const key = /^(\w+):( |$)/.exec(trimmed)?.[1];
    // A list can have the same indentation as its key.
    const depth = indent + (trimmed.startsWith("- ") ? 1 : 0);
    if (kind === "content")
      parents = [...parents.filter((parent) => parent.indent < depth), { indent: depth, key: key ?? "-" }];
    return {
      text,
      kind,
      indent,
      path: parents.map((parent) => parent.key).join("."),
      hasKey: key !== undefined,
      conditions,
    };
  });
}

function lineKind(text: string, keyword: string | undefined): Line["kind"] {
  if (keyword) return "statement";
  if (text === "") return "blank";
  return /^\{?#/.test(text) ? "comment" : "content";
}

function conditionsAfter(
  enclosing: readonly string[],
  keyword: string | undefined,
  statement: string,
): readonly string[] {
  if (keyword === "if") return [...enclosing, statement];
  if (keyword === "elif" || keyword === "else") return [...enclosing.slice(0, -1), `${enclosing.at(-1)}\n${statement}`];
  return keyword === "endif" ? enclosing.slice(0, -1) : enclosing;
}

/** Finds each occurrence of a key, with its value and the comments above it. */
function findBlocks(lines: readonly Line[], path: string): readonly Block[] {
  return lines.flatMap((head, index) => {
    if (!head.hasKey || head.path !== path) return [];

    const describesKey = ({ kind, indent, text }: Line) =>
      kind === "comment" && indent === head.indent && !text.includes("yaml-language-server");
    const start = lines.slice(0, index).findLastIndex((line) => !describesKey(line)) + 1;
    return { head, lines: [...lines.slice(start, index), head, ...valueLines(head, lines.slice(index + 1))] };
  });
}

/** Returns the lines below a key that belong to its value. */
function valueLines(head: Line, below: readonly Line[]): readonly Line[] {
  const nextField = below.findIndex(({ kind, path }) => kind === "content" && !path.startsWith(`${head.path}.`));
  const beforeNextField = nextField < 0 ? below : below.slice(0, nextField);
  const isPartOfValue = ({ kind, indent }: Line) => kind === "content" || (kind === "comment" && indent > head.indent);

  let count = beforeNextField.findLastIndex(isPartOfValue) + 1;
  // Include the `endif` or `endfor` of each statement that starts inside the value.
  while (count < below.length && hasOpenStatement([head, ...below.slice(0, count)])) count += 1;
  return below.slice(0, count);
}

function hasOpenStatement(lines: readonly Line[]): boolean {
  const count = (pattern: RegExp) => lines.flatMap(({ text }) => text.match(pattern) ?? []).length;
  return count(/\{%[-+]? *(if|for)\b/g) > count(/\{%[-+]? *end(if|for)\b/g);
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
    return renamed.replace(/\[.*?\]/, (list) => list.replace(/[^\s,[\]][^,\]]*/g, "{ address: $& }"));
  });
}

function wrapInConditions(texts: readonly string[], conditions: readonly string[]): readonly string[] {
  return texts.length === 0 ? [] : [...conditions, ...texts, ...conditions.map(() => "{% endif %}")];
}
