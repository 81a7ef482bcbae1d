import type { ConfigPath } from "../../talos/tree/config-node.ts";

/** A YAML line and the path of its value. */
export interface OutlineLine {
  readonly text: string;
  readonly path: ConfigPath;
}

/** Splits YAML into lines, each with its path. Only supports the output of `encodeYaml`: block style, no folding. */
export function outlineYaml(text: string): readonly OutlineLine[] {
  const outline = new Outline();
  return text
    .replace(/\n$/, "")
    .split("\n")
    .map((line) => ({ text: line, path: outline.follow(line) }));
}

interface Step {
  readonly indent: number;
  readonly step: string | number;
}

/** Matches the header of a block scalar, such as `|` or `>-`. */
const blockStart = /(^|\s)[|>][-+0-9]*$/;

/**
 * Tracks the current path as a stack of keys and list indexes, each with its column. A line first pops the steps at or
 * beyond its own column. For example, `files:` and then `  - path: /etc/a` give `["files", 0, "path"]`.
 */
class Outline {
  private steps: Step[] = [];
  /** Set inside a block scalar, which includes all lines indented deeper than its key. */
  private blockIndent: number | undefined;
  private inQuotes = false;

  follow(line: string): ConfigPath {
    const indent = /^ */.exec(line)?.[0].length ?? 0;
    if (this.isInsideValue(line, indent)) return this.path();
    this.blockIndent = undefined;
    let rest = line.slice(indent);
    let column = indent;
    while (rest === "-" || rest.startsWith("- ")) {
      this.enterItem(column);
      column += 2;
      rest = rest.slice(2);
    }
    const key = readKey(rest);
    if (key !== undefined) {
      this.leave(column);
      this.steps.push({ indent: column, step: key.name });
    }
    const value = key === undefined ? rest : key.rest;
    // Without a key, the block scalar belongs to the list dash, which is two columns to the left.
    if (blockStart.test(value)) this.blockIndent = key === undefined ? column - 2 : column;
    this.inQuotes = value.startsWith('"') && !endsWithClosingQuote(value.slice(1));
    return this.path();
  }

  private isInsideValue(line: string, indent: number): boolean {
    if (this.inQuotes) {
      this.inQuotes = !endsWithClosingQuote(line);
      return true;
    }
    return this.blockIndent !== undefined && (line.trim() === "" || indent > this.blockIndent);
  }

  private enterItem(column: number): void {
    const previousSibling = this.steps.find((step) => step.indent === column);
    this.leave(column);
    this.steps.push({ indent: column, step: typeof previousSibling?.step === "number" ? previousSibling.step + 1 : 0 });
  }

  private leave(column: number): void {
    this.steps = this.steps.filter((step) => step.indent < column);
  }

  private path(): ConfigPath {
    return this.steps.map((step) => step.step);
  }
}

/** Captures the key and the value of `"a: b": 1` or `'it''s': 1`. */
const quotedKey = /^("(?:[^"\\]|\\.)*"|'(?:[^']|'')*'):(?:[ \t]+(.*))?$/s;
/**
 * Captures the key and the value of `host:5000: 1`. A key may contain `:` unless white space follows, and `#` unless
 * white space precedes. Only spaces and tabs are white space to YAML, so a no-break space belongs to its key.
 */
const plainKey = /^((?:[^: \t"'#]|:(?=[^ \t])|[ \t"'](?=.)|(?<=[^ \t])#)+):(?:[ \t]+(.*))?$/s;

function readKey(text: string): { name: string; rest: string } | undefined {
  // A key longer than 1,024 characters. Its value is on the next line.
  if (text.startsWith("? ")) return { name: unquote(text.slice(2)), rest: "" };

  const quoted = quotedKey.exec(text);
  if (quoted !== null) return { name: unquote(quoted[1] ?? ""), rest: quoted[2] ?? "" };
  if (text.startsWith('"') || text.startsWith("'")) return undefined;

  const plain = plainKey.exec(text);
  return plain === null ? undefined : { name: plain[1] ?? "", rest: plain[2] ?? "" };
}

function unquote(key: string): string {
  if (key.startsWith("'")) return key.slice(1, -1).replaceAll("''", "'");
  if (!key.startsWith('"')) return key;
  try {
    return String(JSON.parse(key));
  } catch {
    return key.slice(1, -1);
  }
}

function endsWithClosingQuote(text: string): boolean {
  return /^(?:[^"\\]|\\.|\\$)*"\s*$/s.test(text);
}
