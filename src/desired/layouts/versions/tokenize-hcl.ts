export interface HclToken {
  readonly kind: "string" | "open" | "close" | "assign" | "separator" | "other";
  /** The token's text. For a string, the quotes are removed. */
  readonly text: string;
  readonly line: number;
}

/** The forms of a token. The first match wins, and its named group gives the token's kind. */
const tokenForms = [
  /(?<skipped>[ \t\r]+|(?:#|\/\/)[^\n]*|\/\*.*?(?:\*\/|$))/, // spaces and comments
  /(?<open>[{[(])/,
  /(?<close>[}\])])/,
  /(?<separator>[\n,])/,
  /(?<assign>=(?![=>])|:)/, // but not `==` or `=>`
  /<<-?(?<heredoc>[\w-]{1,256})\r?\n/, // `<<EOF`
  /[=!<>]=|[\w.-]+|./, // a comparison, a word, or any other character
];
const tokenPattern = new RegExp(tokenForms.map(({ source }) => source).join("|"), "sy");
const kinds = ["open", "close", "assign", "separator"] as const;

/** Splits HCL into tokens, without its comments. A heredoc is one token. Text that isn't HCL gives no error. */
export function tokenizeHcl(text: string): readonly HclToken[] {
  const tokens: HclToken[] = [];
  let line = 1;
  for (let start = 0, end = 0; start < text.length; start = end) {
    tokenPattern.lastIndex = start;
    const { 0: found = "", groups = {} } = tokenPattern.exec(text) ?? {};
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
  const openDelimiters = ['"'];
  let position = start;
  while (openDelimiters.length > 0 && position < text.length) {
    const character = text[position++];
    const pair = `${character}${text[position]}`;
    if (openDelimiters.at(-1) === "{") {
      if (character === '"' || character === "{") openDelimiters.push(character);
      if (character === "}") openDelimiters.pop();
    } else if (character === '"') {
      openDelimiters.pop();
    } else if (character === "\\" || pair === "$$" || pair === "%%") {
      position++;
    } else if (pair === "${" || pair === "%{") {
      openDelimiters.push("{");
      position++;
    }
  }
  return position;
}

function endOfHeredoc(text: string, start: number, marker: string): number {
  const closingLine = new RegExp(`^[ \\t]*${marker}\\r?$`, "gm");
  closingLine.lastIndex = start;
  return closingLine.test(text) ? closingLine.lastIndex : text.length;
}
