/** A config as Talos writes it: no comments, fields in Go's order, zero values added or dropped by the field table. */
import { isMap, isScalar, isSeq, parse, stringify, YAMLMap, YAMLSeq } from "yaml";
import { canonicalSpelling, zeroSpelling } from "../../../src/talos/fields/canonical-spelling.ts";
import type { Field } from "../../../src/talos/fields/field.ts";
import { childField } from "../../../src/talos/fields/find-field.ts";
import { parseNumber } from "../../../src/talos/fields/parse-scalar.ts";
import { fieldsOf, type ParsedConfig } from "./parse-config.ts";

export function encodeConfig({ documents }: Pick<ParsedConfig, "documents">): string {
  return documents.map((document) => writeMap(document, fieldsOf(document), 0)).join("---\n");
}

function writeMap(map: YAMLMap, field: Field | undefined, indent: number): string {
  return entriesOf(map, field)
    .map(
      ([key, value]) =>
        `${" ".repeat(indent)}${writeText(key, 0)}:${writeValue(value, childField(field, key), indent)}`,
    )
    .join("");
}

type Entry = readonly [key: string, value: unknown];

function entriesOf(map: YAMLMap, field: Field | undefined): readonly Entry[] {
  const given = map.items.map(({ key, value }): Entry => [sourceOf(key), value]).sort(([a], [b]) => (a < b ? -1 : 1));
  if (field?.kind !== "object") return given;
  const written = [...field.fields].filter(([key, child]) => child.kept || !isZero(map.get(key, true), child));
  return [
    ...given.filter(([key]) => !field.fields.has(key)),
    ...written.map(([key, child]): Entry => [key, isNull(map.get(key)) ? emptyValue(child) : map.get(key, true)]),
  ];
}

function isZero(value: unknown, field: Field): boolean {
  if (isNull(value)) return true;
  if (isSeq(value)) return value.items.length === 0;
  if (field.pointer) return false;
  if (!isMap(value)) return canonicalSpelling(sourceOf(value), field) === zeroSpelling(field);
  if (field.kind !== "object") return value.items.length === 0;
  return [...field.fields].every(([key, child]) => isZero(value.get(key, true), child));
}

function emptyValue({ kind, pointer }: Field): unknown {
  if (kind === "list") return new YAMLSeq();
  return kind === "map" || (kind === "object" && !pointer) ? new YAMLMap() : null;
}

const isNull = (value: unknown): boolean => ((isScalar(value) ? value.value : value) ?? null) === null;

/** What follows a key's colon. Children start at the next multiple of four. */
function writeValue(value: unknown, field: Field | undefined, indent: number): string {
  const deeper = Math.floor(indent / 4) * 4 + 4;
  if (isMap(value)) {
    const text = writeMap(value, field, deeper);
    return text === "" ? " {}\n" : `\n${text}`;
  }
  if (isSeq(value)) return value.items.length === 0 ? " []\n" : `\n${writeList(value, field, deeper)}`;
  return ` ${writeScalar(value, field, deeper)}\n`;
}

function writeList(list: YAMLSeq, field: Field | undefined, indent: number): string {
  return list.items.map((item) => `${" ".repeat(indent)}- ${writeItem(item, childField(field, 0), indent)}`).join("");
}

function writeItem(item: unknown, field: Field | undefined, indent: number): string {
  // An item's other keys line up with its first one, two columns right of the dash.
  if (isMap(item)) return writeMap(item, field, indent + 2).trimStart() || "{}\n";
  if (isSeq(item)) return item.items.length === 0 ? "[]\n" : writeList(item, field, indent + 2).trimStart();
  return `${writeScalar(item, field, indent + 2)}\n`;
}

function writeScalar(value: unknown, field: Field | undefined, indent: number): string {
  if (field === undefined || field.kind === "any") return writeFreeScalar(value, indent);
  if (isNull(value) && (field.pointer || field.kind === "object")) return "null";
  const source = isNull(value) ? zeroSpelling(field) : sourceOf(value);
  const text = field.kind.startsWith("byte-size") ? source : canonicalSpelling(source, field);
  return ["bool", "int", "file-mode", "port-range"].includes(field.kind) ? text : writeText(text, indent);
}

function writeFreeScalar(value: unknown, indent: number): string {
  if (!isScalar(value)) return "null";
  const read = (value.type === "PLAIN" ? parseNumber(sourceOf(value)) : undefined) ?? value.value;
  return typeof read === "string" ? writeText(read, indent) : String(read);
}

/** A scalar as it was written, without quotes. */
function sourceOf(value: unknown): string {
  return isScalar(value) ? (value.source ?? String(value.value)) : String(value);
}

/** Quotes like Go's encoder, and only if the plain form would parse differently. */
function writeText(text: string, indent: number): string {
  if (/\n/.test(text)) return writeBlock(text, indent);
  if (isMistakable(text)) return JSON.stringify(text);
  if (stringify(text, { lineWidth: 0, logLevel: "silent" }).trimEnd() === text) return text;
  return /[^\x20-\x7e\u00a0-\ufffd]/.test(text) ? JSON.stringify(text) : `'${text.replaceAll("'", "''")}'`;
}

function isMistakable(text: string): boolean {
  if (text === "" || parseNumber(text) !== undefined) return true;
  if (/^(y|n|yes|no|on|off)$/i.test(text) || /^[-+]?[0-9][0-9_]*(:[0-5]?[0-9])+$/.test(text)) return true;
  try {
    return typeof parse(text, { version: "1.1", logLevel: "silent" }) !== "string" && /^[-+.\w:]+$/.test(text);
  } catch {
    return false;
  }
}

function writeBlock(text: string, indent: number): string {
  if (!/^[^\s]/.test(text) || /[^\n\t\x20-\x7e\u00a0-\ufffd]|[ \t](\n|$)/.test(text)) return JSON.stringify(text);
  const keep = text.endsWith("\n\n") ? "+" : "";
  const chomp = text.endsWith("\n") ? keep : "-";
  const lines = text.replace(/\n$/, "").split("\n");
  return `|${chomp}\n${lines.map((line) => (line === "" ? "" : `${" ".repeat(indent)}${line}`)).join("\n")}`;
}
