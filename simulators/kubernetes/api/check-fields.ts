/** Compares an object with the schema of its kind. The official client's models are generated from that schema. */
import * as models from "@kubernetes/client-node/dist/gen/models/all.js";
import { asObject, isList, isObject, type Json, type JsonObject } from "../objects/json.ts";
import type { ResourceKind } from "../objects/resource-kind.ts";
import { itemKey } from "../patch/field-set.ts";
import { applyRule } from "../patch/list-rules.ts";

interface Model {
  readonly attributeTypeMap: readonly { readonly baseName: string; readonly type: string }[];
}

interface Position {
  readonly fields: readonly string[];
  /** As the server prints it: `.spec.containers[name="web"].env`. */
  readonly path: string;
  readonly problems: string[];
}

/** Server-side apply fails on `problems`. The other verbs store `known`, which has no unknown fields. */
export function checkFields(kind: ResourceKind, object: JsonObject) {
  const problems: string[] = [];
  const known = kind.custom ? object : checkObject(object, `V1${kind.kind}`, { fields: [], path: "", problems });
  return { known, problems };
}

export function hasInvalidBase64({ kind, custom }: ResourceKind, { data }: JsonObject): boolean {
  const isBase64 = (text: Json) => /^[A-Za-z0-9+/\n]*={0,2}\n?$/.test(String(text));
  return kind === "Secret" && !custom && !Object.values(asObject(data)).every(isBase64);
}

function checkObject(object: JsonObject, type: string, { fields, path, problems }: Position): JsonObject {
  const model: Model | undefined = Reflect.get(models, type);
  if (model === undefined) return object;
  const known: Record<string, Json> = {};
  for (const [name, value] of Object.entries(object)) {
    const field = model.attributeTypeMap.find(({ baseName }) => baseName === name);
    if (field === undefined) problems.push(`${path}.${name}: field not declared in schema`);
    else known[name] = checkValue(value, field.type, { fields: [...fields, name], path: `${path}.${name}`, problems });
  }
  return known;
}

function checkValue(value: Json, type: string, at: Position): Json {
  const expected = expectedShape(type);
  const actual = isList(value) ? "list" : isObject(value) ? "map" : "string";
  if (value !== null && expected !== undefined && expected !== actual) {
    at.problems.push(`${at.path}: expected ${expected}, got &{${JSON.stringify(value)}}`);
  }
  if (isList(value)) return checkList(value, type.slice("Array<".length, -1), at);
  if (isObject(value) && isTextMap(at)) return checkTexts(value, at);
  return isObject(value) ? checkObject(value, type, at) : value;
}

const isTextMap = ({ path }: Position): boolean => path === ".data" || path === ".stringData";

function checkTexts(texts: JsonObject, { path, problems }: Position): JsonObject {
  const wrong = Object.entries(texts).filter(([, text]) => text !== null && typeof text !== "string");
  for (const [key, text] of wrong) problems.push(`${path}.${key}: expected string, got &{${JSON.stringify(text)}}`);
  return texts;
}

/** Any scalar passes as a string: the models don't tell strings from quantities, which may be numbers. */
function expectedShape(type: string): string | undefined {
  if (type.startsWith("Array<")) return "list";
  if (type.startsWith("{") || type in models) return "map";
  return type === "string" ? type : undefined;
}

function checkList(items: readonly Json[], type: string, at: Position): Json {
  const rule = applyRule(at.fields, false);
  const seen = new Set<string>();
  return items.map((item, index) => {
    const key = rule.kind === "map" ? printKey(itemKey(item, rule)) : String(index);
    if (seen.has(key)) at.problems.push(`${at.path}: duplicate entries for key [${key}]`);
    seen.add(key);
    return checkValue(item, type, { ...at, path: `${at.path}[${key}]` });
  });
}

function printKey(key: string): string {
  const fields = Object.entries(asObject(JSON.parse(key.slice("k:".length))));
  return fields.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(",");
}
