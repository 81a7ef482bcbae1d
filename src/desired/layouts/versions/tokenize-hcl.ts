export interface HclToken {
  readonly kind: "string" | "open" | "close" | "assign" | "separator" | "other";
  /** The token's text. For a string, the quotes are removed. */
  readonly text: string;
  readonly line: number;
}

/** Matches the next token. The named group that matches gives the token's kind. */
const next =
  /(?<skipped>[ \t\r]+|(?:#|\/\/)[^\n]*|\/\*.*?(?:\*\/|$))|(?<open>[{[(])|(?<close>[}\])])|(?<separator>[\n,])|(?<assign>=(?![=>])|:)|<<-?(?<heredoc>[\w-]{1,256})\r?\n|[=!<>]=|[\w.-]+|./sy;
const kinds = ["open", "close", "assign", "separator"] as const;

/** Splits HCL into tokens, without its comments. A heredoc is one token. Text that isn't HCL gives no error. */
export function tokenizeHcl(text: string): readonly HclToken[] {
  const tokens: HclToken[] = [];
  let line = 1;
  for (let start = 0, end = 0; start < text.length; start = end) {
    next.lastIndex = start;
    const { 0: found = "", groups = {} } = next.exec(text) ?? {};
    end = start + found.length;

    if (found === '"') {
      end = endOfString(text, end);
      tokens.push({ kind: "string", text: text.slice(start + 1, end - 1), line });
    } else if (groups["skipped"] === undefined) {
      if (groups["heredoc"]) end = endOfHeredoc(text, end, groups["heredoc"]);
      tokens.push({ kind: kinds.find((kind) => groups[kind]) ?? "other", text: found, line });
    }
    line += text.slice(start, end).split("\n").length - 1;
  }
  return tokens;
}

/** Finds the position after a string's closing quote. An interpolation, `${…}`, can hold further strings. */
function endOfString(text: string, start: number): number {
  const open = ['"'];
  let position = start;
  while (open.length > 0 && position < text.length) {
    const character = text[position++];
    const pair = `${character}${text[position]}`;
    if (open.at(-1) === "{") {
      if (character === '"' || character === "{") open.push(character);
      if (character === "}") open.pop();
    } else if (character === '"') {
      open.pop();
    } else if (character === "\\" || pair === "$$" || pair === "%%") {
      position++;
    } else if (pair === "${" || pair === "%{") {
      open.push("{");
      position++;
    }
  }
  return position;
}

function endOfHeredoc(text: string, start: number, marker: string): number {
  const last = new RegExp(`^[ \\t]*${marker}\\r?$`, "gm");
  last.lastIndex = start;
  return last.test(text) ? last.lastIndex : text.length;
}
