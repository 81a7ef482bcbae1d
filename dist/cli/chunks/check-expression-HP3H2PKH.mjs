import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  Environment,
  EvaluationError,
  ParseError,
  TypeError
} from "./chunk-OHXPG3OW.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/cluster/check-expression.ts
var maxCharacters = 2e3;
var limits = { maxAstNodes: 500, maxDepth: 40, maxListElements: 100, maxMapEntries: 100 };
var maxNestedMacros = 2;
var maxValues = 5;
var maxValueCharacters = 100;
var variables = ["object", "self", "status"];
var environment = new Environment({ homogeneousAggregateLiterals: false, enableOptionalTypes: true, limits });
for (const name of variables) environment.registerVariable(name, "dyn");
function parseExpression(text) {
  if (text.length > maxCharacters) return { kind: "invalid", reason: `is longer than ${maxCharacters} characters` };
  try {
    const expression = environment.parse(text);
    const { valid, type, error } = expression.check();
    if (!valid) return invalid(text, error);
    if (type !== "bool" && type !== "dyn") return { kind: "invalid", reason: `returns a ${type}, not true or false` };
    if (nestedMacros(expression.ast) > maxNestedMacros) {
      return { kind: "invalid", reason: `has more than ${maxNestedMacros} nested macros` };
    }
    const paths = pathsOf(expression.ast);
    return { kind: "expression", evaluate: (object) => evaluate(expression, object, paths) };
  } catch (error) {
    return invalid(text, error);
  }
}
function invalid(text, error) {
  if (!(error instanceof ParseError) && !(error instanceof TypeError) && !(error instanceof EvaluationError))
    throw error;
  const reason = lowerFirst(error.summary);
  if (error.range === void 0) return { kind: "invalid", reason };
  const before = text.slice(0, error.range.start).split("\n");
  return { kind: "invalid", reason, line: before.length, column: (before.at(-1) ?? "").length + 1 };
}
function lowerFirst(text) {
  return text.slice(0, 1).toLowerCase() + text.slice(1);
}
function evaluate(expression, object, paths) {
  try {
    const data = toCel(object);
    const status = isRecord(data) && isRecord(data["status"]) ? data["status"] : {};
    const context = { object: data, self: data, status };
    const result = expression(context);
    if (result === true) return { kind: "true" };
    if (result === false)
      return { kind: "false", values: paths.slice(0, maxValues).map((path) => readField(context, path)) };
    return { kind: "error", reason: "it returns neither true nor false" };
  } catch (error) {
    return { kind: "error", reason: describeFailure(error) };
  }
}
var quotesNoValue = /* @__PURE__ */ new Set([
  "index_out_of_bounds",
  "no_matching_overload",
  "no_such_key",
  "no_such_overload",
  "unknown_variable"
]);
function describeFailure(error) {
  if (error instanceof RangeError) return "the object is nested too deep";
  if (!(error instanceof EvaluationError) && !(error instanceof TypeError)) throw error;
  return quotesNoValue.has(error.code) ? lowerFirst(error.summary) : error.code.replaceAll("_", " ");
}
function toCel(value) {
  if (typeof value === "number") return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (Array.isArray(value)) return value.map(toCel);
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, toCel(item)]));
}
function isRecord(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
function readField(context, path) {
  let value = context;
  for (const step of path) value = isRecord(value) && Object.hasOwn(value, step) ? value[step] : void 0;
  return { path: path.join("."), value: describeValue(value) };
}
function describeValue(value) {
  if (value === void 0) return "missing";
  if (Array.isArray(value)) return describeList(value);
  if (isRecord(value)) return `a map of ${Object.keys(value).length}`;
  const text = String(value);
  return text.length > maxValueCharacters ? `${text.slice(0, maxValueCharacters)}\u2026` : text;
}
function describeList(list) {
  const conditions = list.flatMap((item) => {
    if (!isRecord(item) || typeof item["type"] !== "string" || typeof item["status"] !== "string") return [];
    return [`${item["type"]}=${item["status"]}`];
  });
  if (conditions.length === 0 || conditions.length < list.length) return `a list of ${list.length}`;
  return describeValue(conditions.join(", "));
}
function pathsOf(node) {
  const path = pathOf(node);
  const paths = path === void 0 ? childNodes(node.args).flatMap(pathsOf) : path.length > 1 ? [path] : [];
  const known = /* @__PURE__ */ new Set();
  return paths.filter((one) => !known.has(one.join(".")) && known.add(one.join(".")));
}
function pathOf(node) {
  if (node.op === "id") return variables.some((name) => name === node.args) ? [node.args] : void 0;
  if (node.op !== "." && node.op !== ".?") return void 0;
  const [of, field] = node.args;
  const path = pathOf(of);
  return path && [...path, field];
}
var macros = /* @__PURE__ */ new Set(["all", "exists", "exists_one", "filter", "map"]);
function nestedMacros(node) {
  const inner = Math.max(0, ...childNodes(node.args).map(nestedMacros));
  return node.op === "rcall" && macros.has(node.args[0]) ? inner + 1 : inner;
}
function childNodes(value) {
  if (Array.isArray(value)) return value.flatMap(childNodes);
  return isNode(value) ? [value] : [];
}
function isNode(value) {
  return isRecord(value) && "op" in value && "args" in value;
}
export {
  parseExpression
};
