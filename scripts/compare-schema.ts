/**
 * Lists the paths and enum values that Talos' `config.schema.json` has, and that `src/talos/fields/` lacks.
 * It exits with 1 if there are any, and with 2 if it can't read the schema.
 *
 * The schema can't replace our table, because it lacks the deprecated fields, the secrets and the merge rules.
 */
import { readFileSync } from "node:fs";
import type { Field } from "../src/talos/fields/field.ts";
import { childField, findField } from "../src/talos/fields/find-field.ts";

interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly oneOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly enum?: readonly unknown[];
}

/** The schema has these kinds under names that Talos itself doesn't accept. */
const registeredKinds = new Map([
  ["KubeSpanEndpoints", "KubeSpanEndpointsConfig"],
  ["UnattendedInstall", "UnattendedInstallConfig"],
]);

try {
  const missing = compareSchema(readSchema(process.argv[2]));
  for (const line of missing) console.log(line);
  process.exitCode = missing.length > 0 ? 1 : 0;
} catch (error) {
  console.error(`Cannot compare the schema: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 2;
}

function readSchema(file: string | undefined): Schema {
  if (file === undefined) throw new Error("give the path of Talos' config.schema.json");
  return JSON.parse(readFileSync(file, "utf8"));
}

function compareSchema(root: Schema): readonly string[] {
  if (!root.oneOf?.length) throw new Error("it has no documents under oneOf");

  return root.oneOf.flatMap((reference) => {
    const { apiVersion: _, kind, ...properties } = resolve(reference, root).properties ?? {};
    const name = String(kind?.enum?.[0] ?? "v1alpha1");
    return findMissing(name, findField(registeredKinds.get(name) ?? name), { properties }, root);
  });
}

/** Names a missing branch once, without the fields below it. */
function findMissing(path: string, field: Field | undefined, reference: Schema, root: Schema): readonly string[] {
  if (field === undefined) return [path];
  if (field.kind === "any") return [];

  const schema = resolve(reference, root);
  const item = "item" in field ? field.item : undefined;
  return [
    ...missingValues(field, schema).map((value) => `${path}: ${value}`),
    ...Object.entries(schema.properties ?? {}).flatMap(([key, child]) =>
      findMissing(`${path}.${key}`, childField(field, key), child, root),
    ),
    ...(item ? itemsOf(schema).flatMap((child) => findMissing(`${path}.*`, item, child, root)) : []),
  ];
}

/** Talos ignores the case of most enums. */
function missingValues(field: Field, schema: Schema): readonly string[] {
  if (field.kind !== "enum") return [];
  const known = new Set(["", ...field.values.map((value) => value.toLowerCase())]);
  return (schema.enum ?? []).map(String).filter((value) => !known.has(value.toLowerCase()));
}

/** Returns the schemas of a list's items, or of a map's values. */
function itemsOf({ items, additionalProperties, patternProperties = {} }: Schema): readonly Schema[] {
  return [items, additionalProperties, ...Object.values(patternProperties)].filter((item) => typeof item === "object");
}

function resolve(schema: Schema, root: Schema): Schema {
  if (schema.$ref === undefined) return schema;
  const definition = root.$defs?.[schema.$ref.replace("#/$defs/", "")];
  if (definition === undefined) throw new Error(`it doesn't define ${schema.$ref}`);
  return definition;
}
