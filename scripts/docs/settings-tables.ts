import { splitDefault, type Tables } from "./fill-tables.ts";
import { settingsJsonSchema } from "./settings-json-schema.ts";

interface Schema {
  readonly description?: string;
  readonly enum?: readonly string[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | false;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
}

const header = ["Setting", "Meaning", "Default"];

/** One table for each top-level key, and for each group of a cluster's settings. */
export function settingsTables(): Tables {
  const { clusters = {}, ...others } = fieldsOf(JSON.parse(settingsJsonSchema()));
  const fields = Object.entries(fieldsOf(clusters));
  const groups = Object.fromEntries(fields.filter(([, field]) => objectOf(field) !== undefined));
  const label = (key: string) => (key in groups ? `[\`${key}\`](#${key.toLowerCase()})` : `\`${key}\``);
  const sections = Object.entries({ ...groups, ...others }).map(([key, group]) => [key, [header, ...rowsOf(group)]]);
  return {
    clusters: [header, ...fields.map(([key]) => [label(key), ...describeField(clusters, key)])],
    ...Object.fromEntries(sections),
  };
}

function rowsOf(parent: Schema, prefix = ""): readonly string[][] {
  return Object.entries(fieldsOf(parent)).flatMap(([key, field]) => [
    [`\`${prefix}${key}\``, ...describeField(parent, key)],
    ...rowsOf(field, `${prefix}${key}${field.items ? "[]" : ""}.`),
  ]);
}

function describeField(parent: Schema, key: string): readonly string[] {
  const { description, enum: choices } = fieldsOf(parent)[key] ?? {};
  if (description === undefined) throw new Error(`Describe ${key} in src/desired/cluster/settings-schema.ts`);
  const isRequired = objectOf(parent)?.required?.includes(key);
  const { meaning, fallback = isRequired ? "**required**" : "none" } = splitDefault(description.replaceAll("*", "\\*"));
  return [choices ? `${meaning} One of \`${choices.join("`, `")}\`.` : meaning, fallback];
}

const fieldsOf = (schema: Schema) => objectOf(schema)?.properties ?? {};

/** Looks through lists, maps and nullable values. */
function objectOf(schema: Schema): Schema | undefined {
  const inner = schema.items || schema.additionalProperties || schema.anyOf?.[0];
  return schema.properties ? schema : inner && objectOf(inner);
}
