/**
 * Evaluates the expressions in a workflow with GitHub's own library.
 *
 * @see https://docs.github.com/actions/reference/workflows-and-actions/expressions
 */
import { data, Evaluator, Lexer, Parser } from "@actions/expressions";

export type Contexts = Readonly<Record<string, unknown>>;

/** A context that the caller leaves out is null. Any other name is an error. */
const contextNames = "env github inputs job jobs matrix needs runner secrets steps strategy vars".split(" ");

/** A cancelled run evaluates only the conditions with `always()`, so `cancelled()` is never true. */
const statusFunctions = Object.entries({ always: true, cancelled: false }).map(([name, value]) => {
  return { name, minArgs: 0, maxArgs: 0, call: () => new data.BooleanData(value) };
});

const pattern = /\$\{\{\s*([\s\S]*?)\s*\}\}/g;

/** Evaluates a workflow value. A string that is a single expression keeps the type of its result. */
export function evaluateText(text: string, contexts: Contexts): unknown {
  const [whole] = text.matchAll(pattern);
  if (whole?.[0] === text.trim()) return evaluateExpression(whole[1] ?? "", contexts);
  return text.replace(pattern, (_, expression: string) => toText(evaluateExpression(expression, contexts)));
}

function evaluateExpression(expression: string, contexts: Contexts): unknown {
  const { tokens } = new Lexer(expression).lex();
  const tree = new Parser(tokens, contextNames, statusFunctions).parse();

  const values = Object.fromEntries(contextNames.map((name) => [name, contexts[name] ?? null]));
  const dictionary = JSON.parse(JSON.stringify(values), data.reviver);
  const result = new Evaluator(tree, dictionary, new Map(statusFunctions.map((one) => [one.name, one]))).evaluate();

  return JSON.parse(JSON.stringify(result, data.replacer)) ?? undefined;
}

/** Converts a value like GitHub does. Null and undefined become an empty string. */
export function toText(value: unknown): string {
  if (value === undefined || value === null) return "";
  return typeof value === "object" ? "Object" : String(value);
}

/** False, 0, an empty string, null and undefined are falsy. */
export function isTrue(value: unknown): boolean {
  return value !== undefined && value !== null && value !== false && value !== 0 && value !== "";
}
