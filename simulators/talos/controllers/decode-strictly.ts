/** Decodes settings as Kubernetes' converter does, which refuses unknown keys and wrong types. */
import { isList, isObject, type Json } from "../../kubernetes/objects/json.ts";

/** A Go type. A list with one shape is a slice, and an object is a struct. Nothing inside `any` is checked. */
export type Shape = "any" | "bool" | "int32" | "map" | "string" | readonly [Shape] | { readonly [key: string]: Shape };

/** Returns the converter's error, if any. */
export function decodeStrictly(value: Json | undefined, shape: Shape): string | undefined {
  const problems = findProblems(value ?? null, shape, "");
  const wrongType = problems.find((problem) => !problem.startsWith("unknown field"));
  if (wrongType !== undefined || problems.length === 0) return wrongType;
  return `strict decoding error: ${problems.join(", ")}`;
}

/** Gives the same shape to each of the keys, which are separated by white space. */
export const fields = (shape: Shape, keys: string): Readonly<Record<string, Shape>> =>
  Object.fromEntries(keys.split(/\s+/).map((key) => [key, shape]));

const scalars = { bool: "boolean", int32: "number", string: "string" } as const;

function findProblems(value: Json, shape: Shape, path: string): readonly string[] {
  if (value === null || shape === "any") return [];
  if (shape === "map") return isObject(value) ? [] : [cannotRestore("map", value)];
  if (typeof shape === "string") return typeof value === scalars[shape] ? [] : [`unrecognized type: ${shape}`];
  if (isSlice(shape)) {
    if (!isList(value)) return [cannotRestore("slice", value)];
    return value.flatMap((item, index) => findProblems(item, shape[0], `${path}[${index}]`));
  }

  if (!isObject(value)) return [cannotRestore("struct", value)];
  return Object.entries(value).flatMap(([key, item]) => {
    const place = path === "" ? key : `${path}.${key}`;
    return shape[key] === undefined ? [`unknown field "${place}"`] : findProblems(item, shape[key], place);
  });
}

const isSlice = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);

function cannotRestore(wanted: string, value: Json): string {
  const goKinds: Readonly<Record<string, string>> = { boolean: "bool", number: "int", object: "map" };
  return `cannot restore ${wanted} from ${isList(value) ? "slice" : (goKinds[typeof value] ?? "string")}`;
}
