/** Evaluates Jinja expressions. */

import { Arguments, type CallContext, undefinedHint } from "./arguments.ts";
import { type BuiltinKind, findBuiltin, globals } from "./builtins.ts";
import { comparisons } from "./compare.ts";
import type { Meter } from "./limits.ts";
import type { Call, Expression, SyntaxNode } from "./nodes.ts";
import { calculate, lookUpMember, negate, slice } from "./operators.ts";
import { TemplateError, unsupported } from "./template-error.ts";
import { isMap, isTrue, isUndefined, type List, Omitted, Opaque, requireNoSecret, type Value } from "./values.ts";

export interface Scope {
  readonly variables: Map<string, Value>;
  readonly parent?: Scope;
}

export interface Evaluation extends CallContext {
  readonly scope: Scope;
}

/** Computes the value of an expression. An error gets the position of the innermost expression. */
export function evaluate(expression: Expression, context: Evaluation): Value {
  try {
    context.meter.step();
    return evaluateNode(expression, context);
  } catch (error) {
    throw error instanceof TemplateError ? error.at(expression) : error;
  }
}

/** Evaluates an expression. In strict mode, an undefined result is an error. */
export function evaluateDefined(expression: Expression, context: Evaluation): Value {
  const value = evaluate(expression, context);
  if (context.strict && value === undefined) throw undefinedError(expression);
  return value;
}

/** Evaluates a condition to true or false. */
export function evaluateCondition(condition: Expression, context: Evaluation): boolean {
  return isTrue(evaluateDefined(condition, context));
}

/** Evaluates the arguments of a call, and passes them with `value` to the filter, test or function. */
export function callBuiltin(kind: BuiltinKind, call: Call, value: Value, context: Evaluation): Value {
  const builtin = findBuiltin(kind, call.name);
  const keywords = new Map([...call.keywords].map(([name, argument]) => [name, evaluate(argument, context)]));
  return new Arguments(context, evaluateAll(call.positional, context), keywords).passTo(builtin, value);
}

function evaluateNode(expression: Expression, context: Evaluation): Value {
  switch (expression.typename) {
    case "Literal":
      return expression.value;
    case "Name":
      return findVariable(expression.name, context.scope);
    case "List":
      return evaluateAll(expression.items, context);
    case "Map":
      return new Map(expression.entries.map(([key, item]) => [asKey(evaluate(key, context)), evaluate(item, context)]));
    case "Lookup":
      return evaluateLookup(expression, context);
    case "Slice":
      return slice(evaluateDefined(expression.target, context), evaluateAll(expression.bounds, context), context.meter);
    case "Function":
      return callFunction(expression.call, context);
    case "Filter":
      return callBuiltin("filter", expression.call, evaluate(expression.target, context), context);
    case "Test":
      return callBuiltin("test", expression.call, evaluate(expression.target, context), context);
    case "InlineIf": {
      const branch = evaluateCondition(expression.condition, context) ? expression.value : expression.otherwise;
      return branch === undefined ? new Omitted() : evaluate(branch, context);
    }
    case "Unary":
      if (expression.operator === "not") return !evaluateCondition(expression.target, context);
      return negate(evaluate(expression.target, context));
    case "Binary":
      return evaluateBinary(expression, context);
    case "Compare":
      return evaluateComparison(expression, context);
    default:
      return expression satisfies never;
  }
}

function evaluateAll(expressions: readonly Expression[], context: Evaluation): List {
  return expressions.map((expression) => evaluate(expression, context));
}

function findVariable(name: string, scope: Scope | undefined): Value {
  if (scope === undefined) return globals.get(name);
  return scope.variables.has(name) ? scope.variables.get(name) : findVariable(name, scope.parent);
}

function asKey(key: Value): Value {
  if (typeof key === "string" || typeof key === "bigint" || typeof key === "boolean") return key;
  throw unsupported("a map key that isn't a plain string, integer or boolean", "Convert the key with `~ ''`.");
}

function evaluateLookup({ target, key }: SyntaxNode<"Lookup">, context: Evaluation): Value {
  const container = evaluate(target, context);
  if (isUndefined(container)) throw undefinedError(target);
  return lookUpMember(container, evaluate(key, context), context.meter);
}

function callFunction(call: Call, context: Evaluation): Value {
  const callee = findVariable(call.name, context.scope);
  if (callee instanceof Opaque) return callBuiltin("function", { ...call, name: callee.name }, undefined, context);
  throw new TemplateError(`"${call.name}" isn't a function`);
}

function evaluateBinary({ operator, left, right }: SyntaxNode<"Binary">, context: Evaluation): Value {
  const first = evaluateDefined(left, context);
  if (operator === "or") return isTrue(first) ? first : evaluate(right, context);
  if (operator !== "and") return calculate(operator, first, evaluateDefined(right, context), context.meter);

  const result = isTrue(first) ? evaluate(right, context) : first;
  // minijinja folds constants while it compiles. That turns `1 and 0` into `False` instead of `0`.
  const isOtherFalsyValue = result !== false && !isTrue(result);
  if (isOtherFalsyValue && isConstant(right, context) && isConstant(left, context)) return false;
  return result;
}

function isConstant(expression: Expression, context: Evaluation): boolean {
  try {
    if (!isFoldable(expression, context.meter)) return false;
    evaluate(expression, context);
    return true;
  } catch (error) {
    if (error instanceof TemplateError && error.code === "template_invalid") return false;
    throw error;
  }
}

function isFoldable(expression: Expression, meter: Meter): boolean {
  meter.step();
  const isLiteral = ({ typename }: Expression) => typename === "Literal";
  const folds = (operand: Expression) => isFoldable(operand, meter);

  if (expression.typename === "List") return expression.items.every(isLiteral);
  if (expression.typename === "Map") return expression.entries.flat().every(isLiteral);
  if (expression.typename === "Unary") return folds(expression.target);
  if (expression.typename === "Binary") return folds(expression.left) && folds(expression.right);
  if (expression.typename !== "Compare") return isLiteral(expression);
  return folds(expression.first) && expression.rest.every(([, operand]) => folds(operand));
}

function evaluateComparison({ first, rest }: SyntaxNode<"Compare">, context: Evaluation): boolean {
  let left = evaluateDefined(first, context);
  for (const [operator, operand] of rest) {
    const right = evaluateDefined(operand, context);
    // Comparing with "" is allowed, because neither a secret nor its reference is ever empty.
    if (left !== "" && right !== "") [left, right].forEach(requireNoSecret);
    if (!comparisons[operator](left, right, context.meter)) return false;
    left = right;
  }
  return true;
}

/** Lists the undefined names that end up in an expression's value. Skips those only tested, or with a default. */
export function findUndefined(expression: Expression, context: Evaluation): readonly string[] {
  const within = (part: Expression | undefined) => (part === undefined ? [] : findUndefined(part, context));
  switch (expression.typename) {
    case "Name":
    case "Lookup": {
      const path = pathOf(expression);
      return path !== undefined && evaluate(expression, context) === undefined ? [path] : [];
    }
    case "Filter":
      return /^(d|default|bool|length|count)$/.test(expression.call.name) ? [] : within(expression.target);
    case "Binary":
      return /^(and|or)$/.test(expression.operator) ? [] : [expression.left, expression.right].flatMap(within);
    case "InlineIf":
      return within(evaluateCondition(expression.condition, context) ? expression.value : expression.otherwise);
    default:
      return [];
  }
}

interface TestedName {
  readonly name: string;
  /** The name has a default, or is used in a test such as `is defined`. */
  readonly isOptional: boolean;
}

/** Lists the undefined variables in a condition, such as `site` or `ENV.SITE`. Ignores missing keys of other maps. */
export function findTested(expression: Expression, context: Evaluation, isOptional = false): readonly TestedName[] {
  const within = (...parts: readonly Expression[]) => parts.flatMap((part) => findTested(part, context, isOptional));
  context.meter.step();
  switch (expression.typename) {
    case "Filter":
    case "Test":
      return findTested(
        expression.target,
        context,
        isOptional || /^(d|default|(un)?defined)$/.test(expression.call.name),
      );
    case "Unary":
      return within(expression.target);
    case "Binary":
      return within(expression.left, expression.right);
    case "Compare":
      return within(expression.first, ...expression.rest.map(([, operand]) => operand));
    default: {
      const name = pathOf(expression) ?? "";
      const isVariable =
        expression.typename === "Name" || (/^ENV\.\w+$/.test(name) && isMap(findVariable("ENV", context.scope)));
      return isVariable && evaluate(expression, context) === undefined ? [{ name, isOptional }] : [];
    }
  }
}

function undefinedError(expression: Expression): TemplateError {
  const path = pathOf(expression);
  return new TemplateError(`${path ? `"${path}"` : "the value"} is undefined`, undefinedHint).at(expression);
}

function pathOf(expression: Expression): string | undefined {
  if (expression.typename === "Name") return expression.name;
  if (expression.typename !== "Lookup" || expression.key.typename !== "Literal") return undefined;
  const [parent, key] = [pathOf(expression.target), String(expression.key.value)];
  return parent && (/^\w+$/.test(key) ? `${parent}.${key}` : `${parent}[${JSON.stringify(key)}]`);
}
