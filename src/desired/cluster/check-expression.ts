/** Parses and evaluates the CEL expressions of `checks`: https://github.com/google/cel-spec */
import {
  type ASTNode,
  TypeError as CelTypeError,
  Environment,
  EvaluationError,
  ParseError,
} from "@marcbachmann/cel-js";

export type ParsedExpression =
  | { readonly kind: "expression"; evaluate(object: unknown): CheckEvaluation }
  /** `line` and `column` start at 1. */
  | { readonly kind: "invalid"; readonly reason: string; readonly column?: number; readonly line?: number };

export type CheckEvaluation =
  | { readonly kind: "true" }
  /** `values` are the fields that the expression read. They are untrusted. */
  | { readonly kind: "false"; readonly values: readonly FieldValue[] }
  | { readonly kind: "error"; readonly reason: string };

export interface FieldValue {
  /** The field's path, such as `status.ceph.health`. */
  readonly path: string;
  readonly value: string;
  /** The content as JSON, if `value` is only a count such as "a list of 3". Never display the content. */
  readonly content?: string;
}

const maxCharacters = 2_000;
const limits = { maxAstNodes: 500, maxDepth: 40, maxListElements: 100, maxMapEntries: 100 };
/** Each level of nesting multiplies the work. With three levels, one object could stall a run for minutes. */
const maxNestedMacros = 2;
const maxValues = 5;
const maxValueCharacters = 100;

/** The variables of an expression: the same as in tuppr, plus `self` from Kubernetes validation rules. */
const variables = ["object", "self", "status"] as const;

const environment = new Environment({ homogeneousAggregateLiterals: false, enableOptionalTypes: true, limits });
for (const name of variables) environment.registerVariable(name, "dyn");

/** Parses a CEL expression. Also checks its types, so that an unknown name fails before an operation starts. */
export function parseExpression(text: string): ParsedExpression {
  if (text.length > maxCharacters) return { kind: "invalid", reason: `is longer than ${maxCharacters} characters` };

  try {
    const expression = environment.parse(text);
    const { valid, type, error } = expression.check();
    if (!valid) return invalid(text, error);
    if (type !== "bool" && type !== "dyn") return { kind: "invalid", reason: `returns a ${type}, not true or false` };
    if (macroDepth(expression.ast) > maxNestedMacros) {
      return { kind: "invalid", reason: `has more than ${maxNestedMacros} nested macros` };
    }

    const reads = { paths: listReadPaths(expression.ast), words: new Set(text.match(/\w+/g)) };
    return { kind: "expression", evaluate: (object) => evaluate(expression, object, reads) };
  } catch (error) {
    return invalid(text, error);
  }
}

function invalid(text: string, error: unknown): ParsedExpression {
  if (!(error instanceof ParseError) && !(error instanceof CelTypeError) && !(error instanceof EvaluationError))
    throw error;

  const reason = lowerFirst(error.summary);
  if (error.range === undefined) return { kind: "invalid", reason };

  const before = text.slice(0, error.range.start).split("\n");
  return { kind: "invalid", reason, line: before.length, column: (before.at(-1) ?? "").length + 1 };
}

function lowerFirst(text: string): string {
  return text.slice(0, 1).toLowerCase() + text.slice(1);
}

type Expression = ReturnType<Environment["parse"]>;

/** What an expression reads. */
interface Reads {
  readonly paths: readonly (readonly string[])[];
  /** Every word in the expression. These include the fields that a macro reads, which `paths` lacks. */
  readonly words: ReadonlySet<string>;
}

function evaluate(expression: Expression, object: unknown, { paths, words }: Reads): CheckEvaluation {
  try {
    const data = toCel(object);
    const status = isRecord(data) && isRecord(data["status"]) ? data["status"] : {};
    const context = { object: data, self: data, status };

    const result: unknown = expression(context);
    if (result === true) return { kind: "true" };
    if (result === false)
      return { kind: "false", values: paths.slice(0, maxValues).map((path) => readField(context, path, words)) };
    return { kind: "error", reason: "it returns neither true nor false" };
  } catch (error) {
    return { kind: "error", reason: describeFailure(error) };
  }
}

/** The CEL error codes whose messages are safe to show. Other messages may quote values from the object. */
const safeErrorCodes = new Set([
  "index_out_of_bounds",
  "no_matching_overload",
  "no_such_key",
  "no_such_overload",
  "unknown_variable",
]);

function describeFailure(error: unknown): string {
  if (error instanceof RangeError) return "the object is nested too deeply";
  if (!(error instanceof EvaluationError) && !(error instanceof CelTypeError)) throw error;
  return safeErrorCodes.has(error.code) ? lowerFirst(error.summary) : error.code.replaceAll("_", " ");
}

/** Converts whole numbers to bigint, recursively. CEL has a separate integer type, and JSON doesn't. */
function toCel(value: unknown): unknown {
  if (typeof value === "number") return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (Array.isArray(value)) return value.map(toCel);
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, toCel(item)]));
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function readField(
  context: Readonly<Record<string, unknown>>,
  path: readonly string[],
  words: ReadonlySet<string>,
): FieldValue {
  let value: unknown = context;
  for (const step of path) value = isRecord(value) && Object.hasOwn(value, step) ? value[step] : undefined;
  const described = describeValue(value);
  // This pattern must match the wording of `describeValue` and `describeList`.
  const isOnlyCount = typeof value === "object" && /^a (list|map) of /.test(described);
  return { path: path.join("."), value: described, content: isOnlyCount ? describeContent(value, words) : undefined };
}

/** Serializes a value as JSON. List items keep only the fields in `words`, which drops noise such as probe times. */
function describeContent(value: unknown, words: ReadonlySet<string>): string {
  const keepNamed = (item: unknown) =>
    isRecord(item) ? Object.fromEntries(Object.entries(item).filter(([key]) => words.has(key))) : item;
  return JSON.stringify(value, (_, part) => {
    if (Array.isArray(part)) return part.map(keepNamed);
    return typeof part === "bigint" ? String(part) : part;
  });
}

function describeValue(value: unknown): string {
  if (value === undefined) return "missing";
  if (Array.isArray(value)) return describeList(value);
  if (isRecord(value)) return `a map of ${Object.keys(value).length}`;
  const text = String(value);
  return text.length > maxValueCharacters ? `${text.slice(0, maxValueCharacters)}…` : text;
}

/** Describes a list of conditions as `Ready=False, Progressing=True`, and any other list by its length. */
function describeList(list: readonly unknown[]): string {
  const conditions = list.flatMap((item) => {
    if (!isRecord(item) || typeof item["type"] !== "string" || typeof item["status"] !== "string") return [];
    return [`${item["type"]}=${item["status"]}`];
  });

  if (conditions.length === 0 || conditions.length < list.length) return `a list of ${list.length}`;
  return describeValue(conditions.join(", "));
}

/**
 * Lists the fields that the expression reads, except for parents that it only guards with `has()`.
 *
 * For example, `has(status.ceph) && status.ceph.health == "HEALTH_OK"` doesn't read all of `status.ceph`. That map has a
 * timestamp, so an old warning would look like a new failure every minute.
 */
function listReadPaths(ast: ASTNode): readonly (readonly string[])[] {
  const paths = listFieldPaths(ast);
  const outsideHas = listFieldPaths(ast, (node) => node.op === "call" && node.args[0] === "has");
  const isOnlyGuard = (text: string) =>
    paths.some((path) => path.join(".").startsWith(`${text}.`)) && !outsideHas.some((path) => path.join(".") === text);
  return paths.filter((path) => !isOnlyGuard(path.join(".")));
}

/** Lists the field paths in an expression, each once. */
function listFieldPaths(node: ASTNode, skips?: (node: ASTNode) => boolean): readonly (readonly string[])[] {
  if (skips?.(node)) return [];

  const path = asFieldPath(node);
  // A variable alone, such as `status`, isn't a field.
  if (path !== undefined) return path.length > 1 ? [path] : [];

  const paths = childNodes(node.args).flatMap((child) => listFieldPaths(child, skips));
  const byText = new Map(paths.map((steps) => [steps.join("."), steps]));
  return [...byText.values()];
}

function asFieldPath(node: ASTNode): readonly string[] | undefined {
  if (node.op === "id") return variables.some((name) => name === node.args) ? [node.args] : undefined;
  if (node.op !== "." && node.op !== ".?") return undefined;

  const [parent, field] = node.args;
  const path = asFieldPath(parent);
  return path && [...path, field];
}

const macros = new Set(["all", "exists", "exists_one", "filter", "map"]);

function macroDepth(node: ASTNode): number {
  const inner = Math.max(0, ...childNodes(node.args).map(macroDepth));
  // "rcall" is a call with a receiver, such as `items.all(…)`. Its first argument is the method's name.
  return node.op === "rcall" && macros.has(node.args[0]) ? inner + 1 : inner;
}

function childNodes(value: unknown): readonly ASTNode[] {
  if (Array.isArray(value)) return value.flatMap(childNodes);
  return isNode(value) ? [value] : [];
}

function isNode(value: unknown): value is ASTNode {
  return isRecord(value) && "op" in value && "args" in value;
}
