/** The syntax of https://pkg.go.dev/text/template, without `define`, `template` and `block`. */
import { checkSize, GoTemplateError, type GoValue, unsupportedGoFeature } from "./values.ts";

export type GoStatement = { readonly line: number } & (
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "action"; readonly pipeline: Pipeline }
  | { readonly kind: "break" | "continue" }
  | Block
);

export interface Block {
  readonly kind: "if" | "with" | "range";
  readonly pipeline: Pipeline;
  readonly body: readonly GoStatement[];
  readonly otherwise: readonly GoStatement[];
}

export interface Pipeline {
  readonly variables: readonly string[];
  /** `:=` instead of `=`. */
  readonly declares: boolean;
  readonly commands: readonly (readonly [Operand, ...Operand[]])[];
}

export type Operand =
  | { readonly kind: "literal"; readonly value: GoValue }
  | { readonly kind: "function"; readonly name: string }
  /** `from` is a variable, `.`, or a pipeline in parentheses. */
  | { readonly kind: "path"; readonly from: string | Pipeline; readonly fields: readonly string[] };

/** The current line, for errors. */
export interface Cursor {
  line: number;
}

/** A piece of text, or the tokens between `{{` and `}}`. */
interface Part {
  readonly line: number;
  readonly content: string | string[];
}

interface Parser {
  readonly parts: Iterator<Part, undefined>;
  readonly cursor: Cursor;
  readonly isFunction: (name: string) => boolean;
}

/** Parses a Go template. It updates `cursor.line`, so that the caller can locate a TemplateError. */
export function parseGoTemplate(
  source: string,
  cursor: Cursor,
  isFunction: Parser["isFunction"],
): readonly GoStatement[] {
  const { body, closing } = parseBody({ parts: split(source, cursor), cursor, isFunction });
  if (closing !== undefined) throw new GoTemplateError(`unexpected ${closing[0]}`);
  return body;
}

const token =
  /[ \t\r\n]*?[ \t\r\n]-\}\}[ \t\r\n]*|[ \t\r\n]*(?:\}\}|("(?:[^"\\\n]|\\.)*"|`[^`]*`|:=|[=|,(]|(?:[-+$)\p{L}\w.][\p{L}\w.]*)(?![-+$"`])))/uy;
const comment = /\/\*(?:(?!\*\/).)*\*\/(?:\}\}|[ \t\r\n]-\}\}[ \t\r\n]*)/sy;

function* split(source: string, cursor: Cursor): Generator<Part, undefined> {
  let offset = 0;
  let line = 1;
  const take = (pattern: RegExp) => {
    pattern.lastIndex = offset;
    const match = pattern.exec(source);
    offset += match?.[0].length ?? 0;
    line += match?.[0].match(/\n/g)?.length ?? 0;
    return match;
  };

  while (offset < source.length) {
    const start = line;
    const [, text = "", opening, trim] = take(/(.*?)(\{\{(-[ \t\r\n])?|$)/sy) ?? [];
    yield { line: start, content: trim ? text.replace(/(?<![ \t\r\n])[ \t\r\n]+$/, "") : text };
    cursor.line = line;
    if (!opening || take(comment)) continue;

    const tokens: string[] = [];
    let match = take(token);
    while (match?.[1] !== undefined) {
      tokens.push(match[1]);
      checkSize(tokens.length, 5000);
      match = take(token);
    }
    if (match === null) {
      const hint = 'Close it with }}. For a key with a dash, write index .Data "my-key".';
      throw new GoTemplateError("an action has an unexpected character or no end", hint);
    }
    yield { line: cursor.line, content: tokens };
  }
}

/** Reads up to the next `else` or `end`, and returns its tokens too. */
function parseBody(parser: Parser): { body: readonly GoStatement[]; closing?: string[] } {
  const body: GoStatement[] = [];
  for (let part = parser.parts.next().value; part !== undefined; part = parser.parts.next().value) {
    const { line, content } = part;
    if (typeof content === "string") body.push({ kind: "text", text: content, line });
    else if (content[0] === "else" || content[0] === "end") return { body, closing: content };
    else body.push(parseAction(content, parser));
  }
  return { body };
}

function parseAction(tokens: string[], parser: Parser): GoStatement {
  const { line } = parser.cursor;
  const [kind, ...rest] = tokens;
  if (kind === "define" || kind === "template" || kind === "block") throw unsupportedGoFeature(`the action ${kind}`);
  if (kind === "break" || kind === "continue") return { kind, line };

  const isBlock = kind === "if" || kind === "with" || kind === "range";
  const operands = isBlock ? rest : tokens;
  const pipeline = parsePipeline(operands, parser);
  if (operands.length > 0) throw new GoTemplateError(`unexpected ${operands[0]}`);
  if (!isBlock) return { kind: "action", pipeline, line };

  const { body, closing = [] } = parseBody(parser);
  if (closing[0] === "else" && closing[1] === kind)
    return { kind, pipeline, body, otherwise: [parseAction(closing.slice(1), parser)], line };

  const last = closing.join() === "else" ? parseBody(parser) : { body: [], closing };
  if (last.closing?.join() === "end") return { kind, pipeline, body, otherwise: last.body, line };

  parser.cursor.line = line;
  throw new GoTemplateError(`this ${kind} has no matching end`);
}

/** Parses a pipeline with its variables, and removes the tokens that it reads. */
function parsePipeline(tokens: string[], parser: Parser): Pipeline {
  const head = /^\$\S* (, \$\S* )?:?=/.exec(tokens.slice(0, 4).join(" "))?.[0].split(" ") ?? [];
  tokens.splice(0, head.length);

  const commands: Pipeline["commands"][number][] = [];
  do {
    const command: [Operand, ...Operand[]] = [parseOperand(tokens, parser)];
    while (/^[^|)]/.test(tokens[0] ?? "")) command.push(parseOperand(tokens, parser));
    commands.push(command);
  } while (tokens[0] === "|" && tokens.shift());

  return { variables: head.filter((word) => word.startsWith("$")), declares: head.includes(":="), commands };
}

function parseOperand(tokens: string[], parser: Parser): Operand {
  const text = tokens.shift();
  if (text === undefined) throw new GoTemplateError("a value is missing");
  if (text === "(") {
    const from = parsePipeline(tokens, parser);
    const [closing, ...fields] = tokens.shift()?.split(".") ?? [];
    if (closing !== ")") throw new GoTemplateError("a parenthesis isn't closed");
    return { kind: "path", from, fields };
  }

  const value = parseLiteral(text);
  if (value !== undefined) return { kind: "literal", value };
  if (/^[$.]/.test(text)) {
    const [variable, ...fields] = text === "." ? [] : text.split(".");
    return { kind: "path", from: variable || ".", fields };
  }

  if (parser.isFunction(text)) return { kind: "function", name: text };
  throw /^\p{L}/u.test(text) ? unsupportedGoFeature(`the function ${text}`) : new GoTemplateError(`unexpected ${text}`);
}

function parseLiteral(text: string): GoValue | undefined {
  if (text === "nil") return null;
  if (text === "true" || text === "false") return text === "true";
  if (/^([-+]?[1-9]\d{0,17}|0[0-7]{0,20}|0x[\da-f]{1,15})$/i.test(text)) return BigInt(text.replace(/^0(?=\d)/, "0o"));
  if (/^[-+]?\d*\.\d+$/.test(text)) return Number(text);

  if (text.startsWith("`")) return text.slice(1, -1).replaceAll("\r", "");
  try {
    return text.startsWith('"') ? String(JSON.parse(text.replaceAll("\t", "\\t"))) : undefined;
  } catch {
    throw unsupportedGoFeature(`an escape in ${text}`);
  }
}
