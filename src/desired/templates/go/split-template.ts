/** The tokenizer for Go templates. */
import { checkSize, GoTemplateError } from "./values.ts";

/** The current line, for errors. */
export interface Cursor {
  line: number;
}

/** A piece of text, or the tokens between `{{` and `}}`. */
export interface Part {
  readonly line: number;
  readonly content: string | string[];
}

/** The four whitespace characters of Go templates. `\s` would match too much. */
const space = String.raw`[ \t\r\n]`;

/** A dash trims the adjacent text only if a space separates it from the action: `{{- 1}}` trims, but `{{-1}}` is -1. */
const opening = String.raw`\{\{(?<trim>-${space})?`;
const closing = String.raw`\}\}`;
const trimmingClosing = `${space}-${closing}${space}*`;

const quotedString = String.raw`"(?:[^"\\\n]|\\.)*"`;
const rawString = "`[^`]*`";
const punctuation = ":=|[=|,(]";
/** A name, a number or a path. A closing parenthesis starts a path too, so `(.map).a` gives `(`, `.map` and `).a`. */
const word = String.raw`[-+$)\p{L}\w.][\p{L}\w.]*`;
/** Makes `.my-key` an error, as in Go. Otherwise it would be the two words `.my` and `-key`. */
const noAdjacentOperand = '(?![-+$"`])';
const token = `(?<token>${quotedString}|${rawString}|${punctuation}|${word}${noAdjacentOperand})`;
const comment = String.raw`/\*(?:(?!\*/).)*\*/`;

const textAndOpening = new RegExp(`(?<text>.*?)(?<opened>${opening}|$)`, "sy");
const commentAndClosing = new RegExp(`${comment}(?:${closing}|${trimmingClosing})`, "sy");
/** The trimming form comes first, because its dash is also a `word`. */
const tokenOrClosing = new RegExp(`${space}*?${trimmingClosing}|${space}*(?:${closing}|${token})`, "uy");
/** The lookbehind prevents quadratic search time in a long run of spaces. */
const trailingSpace = new RegExp(`(?<!${space})${space}+$`);

const maxTokensPerAction = 5000;

/** Matches a sticky pattern at the current position, and moves past the match. */
type Take = (pattern: RegExp) => RegExpExecArray | null;

/**
 * Splits a template into texts and actions, and drops its comments.
 *
 * For example, `a {{ .s | upper -}} b` gives `"a "`, `[".s", "|", "upper"]` and `"b"`.
 * It reads only as far as the parser has asked, so `cursor.line` is the line of the action that is being parsed.
 */
export function* splitTemplate(source: string, cursor: Cursor): Generator<Part, undefined> {
  let offset = 0;
  let line = 1;
  const take: Take = (pattern) => {
    pattern.lastIndex = offset;
    const match = pattern.exec(source);
    offset += match?.[0].length ?? 0;
    line += match?.[0].match(/\n/g)?.length ?? 0;
    return match;
  };

  while (offset < source.length) {
    const start = line;
    const { text = "", opened, trim } = take(textAndOpening)?.groups ?? {};
    yield { line: start, content: trim ? text.replace(trailingSpace, "") : text };

    cursor.line = line;
    if (!opened || take(commentAndClosing)) continue;
    yield { line: cursor.line, content: takeTokens(take) };
  }
}

/** Reads the rest of an action, including its `}}`. */
function takeTokens(take: Take): string[] {
  const tokens: string[] = [];
  for (let match = take(tokenOrClosing); match !== null; match = take(tokenOrClosing)) {
    const text = match.groups?.["token"];
    if (text === undefined) return tokens;
    tokens.push(text);
    checkSize(tokens.length, maxTokensPerAction);
  }

  const hint = 'Close it with }}. For a key with a dash, write index .Data "my-key".';
  throw new GoTemplateError("an action has an unexpected character or no end", hint);
}
