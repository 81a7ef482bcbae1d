/** The syntax of https://pkg.go.dev/text/template, without `define`, `template` and `block`. */
import { type Cursor, type Part, splitTemplate } from "./split-template.ts";
import { GoTemplateError, type GoValue, unsupportedGoFeature } from "./values.ts";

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
  /** True if the variables are declared with `:=` rather than assigned with `=`. */
  readonly declares: boolean;
  readonly commands: readonly (readonly [Operand, ...Operand[]])[];
}

export type Operand =
  | { readonly kind: "literal"; readonly value: GoValue }
  | { readonly kind: "function"; readonly name: string }
  /** `from` is a variable, `.`, or a pipeline in parentheses. */
  | { readonly kind: "path"; readonly from: string | Pipeline; readonly fields: readonly string[] };

interface Parser {
  readonly parts: Iterator<Part, undefined>;
  readonly cursor: Cursor;
  readonly isFunction: (name: string) => boolean;
}

/** Parses a Go template. Updates `cursor.line`, so that the caller can locate a `GoTemplateError`. */
export function parseGoTemplate(
  source: string,
  cursor: Cursor,
  isFunction: Parser["isFunction"],
): readonly GoStatement[] {
  const { body, closing } = parseBody({ parts: splitTemplate(source, cursor), cursor, isFunction });
  if (closing !== undefined) throw new GoTemplateError(`unexpected ${closing[0]}`);
  return body;
}

/** Parses statements up to the next `else` or `end`, and returns that action's tokens in `closing`. */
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
  return { kind, pipeline, ...parseBranches(kind, parser), line };
}

/**
 * Reads the rest of a block, including its `end`.
 *
 * In `{{ if 0 }}a{{ else if 1 }}b{{ end }}`, the second `if` is the `otherwise` of the first, and reads the only `end`.
 */
function parseBranches(kind: Block["kind"], parser: Parser): Pick<Block, "body" | "otherwise"> {
  const { line } = parser.cursor;
  const { body, closing = [] } = parseBody(parser);
  const isChained = closing[0] === "else" && closing[1] === kind;
  if (isChained) return { body, otherwise: [parseAction(closing.slice(1), parser)] };

  const last = closing.join() === "else" ? parseBody(parser) : { body: [], closing };
  if (last.closing?.join() === "end") return { body, otherwise: last.body };

  parser.cursor.line = line;
  throw new GoTemplateError(`this ${kind} has no matching end`);
}

/**
 * Parses a pipeline with its variables, and removes the tokens that it reads.
 *
 * For example, `$a := .s | trunc 2` declares `$a`, and has the commands `.s` and `trunc 2`.
 */
function parsePipeline(tokens: string[], parser: Parser): Pipeline {
  const assignment = takeAssignment(tokens);

  const commands = [parseCommand(tokens, parser)];
  while (tokens[0] === "|") {
    tokens.shift();
    commands.push(parseCommand(tokens, parser));
  }

  const variables = assignment.filter((token) => token.startsWith("$"));
  return { variables, declares: assignment.includes(":="), commands };
}

/** Removes and returns the tokens of a leading `$a :=`, `$a =` or `$k, $v :=`. */
function takeAssignment(tokens: string[]): readonly string[] {
  const isVariable = (index: number) => tokens[index]?.startsWith("$");
  const isOperator = (index: number) => tokens[index] === ":=" || tokens[index] === "=";

  if (isVariable(0) && isOperator(1)) return tokens.splice(0, 2);
  if (isVariable(0) && tokens[1] === "," && isVariable(2) && isOperator(3)) return tokens.splice(0, 4);
  return [];
}

function parseCommand(tokens: string[], parser: Parser): readonly [Operand, ...Operand[]] {
  const endsCommand = (token: string | undefined) => token === undefined || token === "|" || token.startsWith(")");
  const command: [Operand, ...Operand[]] = [parseOperand(tokens, parser)];
  while (!endsCommand(tokens[0])) command.push(parseOperand(tokens, parser));
  return command;
}

/** Parses one operand, and removes its tokens. Literals come before paths, because `.5` is a number. */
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

// The limits on the digits keep an integer within Go's int64.
const decimal = /^[-+]?[1-9]\d{0,17}$/;
const octal = /^0[0-7]{0,20}$/;
const hexadecimal = /^0x[\da-f]{1,15}$/i;
const float = /^[-+]?\d*\.\d+$/;

/** Parses a literal, or returns undefined for any other token. As in Go, `010` is 8 and `0x1f` is 31. */
function parseLiteral(text: string): GoValue | undefined {
  if (text === "nil") return null;
  if (text === "true" || text === "false") return text === "true";
  if (decimal.test(text) || hexadecimal.test(text)) return BigInt(text);
  if (octal.test(text)) return BigInt(`0o${text}`);
  if (float.test(text)) return Number(text);

  if (text.startsWith("`")) return text.slice(1, -1).replaceAll("\r", "");
  try {
    // Only JSON's escapes are supported. Unlike JSON, Go allows a plain tab in a string.
    return text.startsWith('"') ? String(JSON.parse(text.replaceAll("\t", "\\t"))) : undefined;
  } catch {
    throw unsupportedGoFeature(`an escape in ${text}`);
  }
}
