/** Executes the statements of a template and of the files that it includes. */

import { iterate } from "./arguments.ts";
import {
  callBuiltin,
  type Evaluation,
  evaluate,
  evaluateCondition,
  evaluateDefined,
  findTested,
  findUndefined,
} from "./evaluate.ts";
import { type Limits, Meter } from "./limits.ts";
import type { AssignmentTarget, Body, Expression, JinjaStatement, SyntaxNode } from "./nodes.ts";
import { CapturedOrigins, type RenderedText, TemplateOutput, type UndefinedUse } from "./output.ts";
import { parseTemplate } from "./parse-template.ts";
import { type AutoEscape, escapeValue } from "./print.ts";
import { limitExceeded, TemplateError } from "./template-error.ts";
import type { WhitespaceRules } from "./tokenizer.ts";
import {
  asList,
  asText,
  isList,
  isMap,
  itemsOf,
  type List,
  MarkupText,
  Namespace,
  Opaque,
  textOf,
  type Value,
  wrongType,
} from "./values.ts";

export interface Template {
  readonly path: string;
  readonly source: string;
  readonly autoescape: AutoEscape;
}

interface ExecuteOptions extends WhitespaceRules {
  readonly strict: boolean;
  readonly newline: boolean;
  readonly limits: Limits;
  /** Finds the file that the template at `from` includes. */
  load(name: string, from: string): Template | undefined;
}

interface Execution extends Template, ExecuteOptions, Evaluation {
  readonly output: TemplateOutput;
  readonly includeDepth: number;
  /** The uses of undefined variables, keyed by line and name so that a loop records each use only once. */
  readonly blanks: Map<string, UndefinedUse>;
}

type Jump = "break" | "continue" | undefined;

/** Parses and executes a template within the limits on steps and memory. The time limit is up to the caller. */
export function executeTemplate(
  template: Template,
  variables: Map<string, Value>,
  options: ExecuteOptions,
): RenderedText {
  const output = new TemplateOutput(options.limits.outputLength);
  const meter = new Meter(options.limits);
  const captured = new CapturedOrigins();
  const blanks = new Map<string, UndefinedUse>();

  executeFile({ ...options, ...template, output, meter, captured, blanks, scope: { variables }, includeDepth: 0 });
  return { ...output.finish(options.newline), blanks: [...blanks.values()] };
}

function executeFile(context: Execution): void {
  const { path, source, limits } = context;
  try {
    if (source.length > limits.sourceLength)
      throw limitExceeded(`the file is longer than ${limits.sourceLength} characters`);
    execute(parseTemplate(source, context), context);
  } catch (error) {
    // A RangeError is a stack overflow.
    const cause = error instanceof RangeError ? limitExceeded("values or expressions are nested too deeply") : error;
    throw cause instanceof TemplateError ? cause.leaveFile(path) : cause;
  }
}

function execute(body: Body, context: Execution): Jump {
  for (const statement of body) {
    try {
      context.meter.step();
      const jump = executeStatement(statement, context);
      if (jump !== undefined) return jump;
    } catch (error) {
      throw error instanceof TemplateError ? error.at(statement) : error;
    }
  }
  return undefined;
}

function executeStatement(statement: JinjaStatement, context: Execution): Jump {
  switch (statement.typename) {
    case "Output":
      return writeOutput(statement, context);
    case "If":
      noteTested(statement.condition, statement, context);
      return execute(evaluateCondition(statement.condition, context) ? statement.body : statement.otherwise, context);
    case "For":
      return executeFor(statement, context);
    case "Jump":
      return statement.to;
    case "Set":
      noteTested(statement.value, statement, context);
      return assign(statement.target, evaluate(statement.value, context), context);
    case "With":
      return execute(statement.body, withNewScope(context));
    case "Capture":
      return capture(statement, context);
    case "Include":
      return include(statement, context);
    default:
      return statement satisfies never;
  }
}

function writeOutput({ children: [child], lineno }: SyntaxNode<"Output">, context: Execution): undefined {
  if (child.typename !== "TemplateData") return writeExpression(child, lineno, context);
  context.meter.allocate(child.value.length);
  context.output.write(child.value, (line) => ({ file: context.path, line: lineno + line + 1 }));
}

function writeExpression(expression: Expression, lineno: number, context: Execution): undefined {
  writeValue(evaluateDefined(expression, context), lineno, context);
  for (const name of findUndefined(expression, context)) noteUndefined(name, "printed", lineno, context);
}

function noteUndefined(name: string, use: UndefinedUse["use"], lineno: number, { path, blanks }: Execution): void {
  blanks.set(`${path}:${lineno} ${name}`, { name, location: { file: path, line: lineno + 1 }, use });
}

function writeValue(value: Value, lineno: number, { autoescape, meter, captured, output, path }: Execution): undefined {
  const text = escapeValue(value, autoescape, meter);
  const origins = captured.get(text);
  const here = { file: path, line: lineno + 1 };
  meter.allocate(text.length);
  output.write(text, (line) => (origins ? origins[line] : here));
}

/** Records the undefined variables in an `if` or `set`. In a `set` they are optional, as the result may be unused. */
function noteTested(expression: Expression, { typename, lineno }: JinjaStatement, context: Execution): void {
  const tested = findTested(expression, context, typename === "Set");
  for (const { name } of tested) {
    const use = tested.some((other) => other.name === name && other.isOptional) ? "optional" : "tested";
    noteUndefined(name, use, lineno, context);
  }
}

function withNewScope(context: Execution): Execution {
  return { ...context, scope: { variables: new Map(), parent: context.scope } };
}

function executeFor({ target, items, condition, body, otherwise }: SyntaxNode<"For">, outer: Execution): Jump {
  const value = evaluateDefined(items, outer);
  const context = withNewScope(outer);
  const selected = iterate(value, context.meter).filter((item) => {
    if (condition === undefined) return true;
    assign(target, item, context);
    return evaluateCondition(condition, context);
  });

  // minijinja doesn't know the length of a loop over a string, unless the loop has an `if`.
  const isOverString = textOf(value) !== undefined;
  const hasLength = !isOverString || condition !== undefined;
  let index = 0;
  const loop = new Opaque("loop", (name) => loopAttribute(name, selected, index, hasLength));

  for (; index < selected.length; index++) {
    context.meter.step();
    context.scope.variables.clear();
    context.scope.variables.set("loop", loop);
    assign(target, selected[index], context);
    if (execute(body, context) === "break") break;
  }
  // As in minijinja, `else` also runs after a `break` in the first iteration.
  return index === 0 ? execute(otherwise, outer) : undefined;
}

function loopAttribute(name: Value, items: List, index: number, hasLength: boolean): Value {
  if (name === "index") return BigInt(index + 1);
  if (name === "index0") return BigInt(index);
  if (name === "first") return index === 0;
  if (name === "last") return hasLength && index === items.length - 1;
  if (name === "previtem") return items[index - 1];
  if (name === "nextitem") return items[index + 1];
  if (name === "depth") return 1n;
  if (name === "depth0") return 0n;

  if (!hasLength) return undefined;
  if (name === "revindex") return BigInt(items.length - index);
  if (name === "revindex0") return BigInt(Math.max(0, items.length - index - 1));
  return name === "length" ? BigInt(items.length) : undefined;
}

function assign(target: AssignmentTarget, value: Value, context: Execution): undefined {
  if (Array.isArray(target)) {
    const items = isMap(value) ? itemsOf(value) : asList(value);
    if (items.length !== target.length)
      throw new TemplateError(`expected ${target.length} values to unpack, got ${items.length}`);
    for (const [index, part] of target.entries()) assign(part, items[index], context);
  } else if (target.typename === "Name") {
    context.scope.variables.set(target.name, value);
  } else {
    const namespace = evaluate(target.target, context);
    if (!(namespace instanceof Namespace)) wrongType("a namespace", namespace);
    namespace.set(asText(evaluate(target.key, context)), value);
  }
}

function capture({ target, filters, body, lineno }: SyntaxNode<"Capture">, context: Execution): undefined {
  const output = new TemplateOutput(context.limits.outputLength);
  execute(body, { ...context, output });
  context.captured.remember(output.text, output.origins);

  let value: Value = context.autoescape === "none" ? output.text : new MarkupText(output.text);
  for (const filter of filters) value = callBuiltin("filter", filter, value, context);
  return target === undefined ? writeValue(value, lineno, context) : assign(target, value, context);
}

/**
 * Executes the first of the named files that exists.
 *
 * An included file shares the current scope, so the variables that it sets stay set.
 */
function include({ name, ignoreMissing }: SyntaxNode<"Include">, context: Execution): undefined {
  if (context.includeDepth >= context.limits.includeDepth) throw limitExceeded("includes are nested too deeply");

  const value = evaluate(name, context);
  const choices = (isList(value) ? value : [value]).map(asText);

  for (const choice of choices) {
    const template = context.load(choice, context.path);
    if (template === undefined) continue;
    executeFile({ ...context, ...template, includeDepth: context.includeDepth + 1 });
    return;
  }
  if (choices.length > 0 && !ignoreMissing) throw missingInclude(name);
}

/** Builds the error for a missing include. It quotes only literal names: a computed name could be a secret. */
function missingInclude(name: Expression): TemplateError {
  const choices = name.typename === "List" ? name.items : [name];
  const quoted = choices.flatMap((choice) => (choice.typename === "Literal" ? [JSON.stringify(choice.value)] : []));
  const hint = "Check the path. It is relative to the including file.";
  return new TemplateError(`cannot find ${quoted.join(" or ") || "the included file"}`, hint, "file_missing");
}
