export interface Line {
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
export interface Block {
  readonly head: Line;
  readonly lines: readonly Line[];
}

/** Matches a line with only a Jinja statement, and captures its keyword: `if` in `{%- if nvidia %}`. */
const jinjaStatement = /^\{%[-+]? *(\w+)[^%]*%\}$/;

/** Splits a template into lines, each with the path of its key and its enclosing conditions. */
export function readLines(source: string): readonly Line[] {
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
    const path = parents.map((parent) => parent.key).join(".");
    return { text, kind, indent, path, hasKey: key !== undefined, conditions };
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
export function findBlocks(lines: readonly Line[], path: string): readonly Block[] {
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
