import { parseEnv } from "node:util";
import { parse as parseToml, TomlError } from "smol-toml";
import { UserError } from "../../shared/errors.ts";
import type { ConfigNode } from "../../talos/tree/config-node.ts";
import { findInvisibleInEnv } from "../../talos/tree/find-invisible.ts";
import { parseYaml } from "../../talos/tree/parse-yaml.ts";
import { Float, type InlineNames, type InlineValue } from "../templates/jinja/index.ts";

/**
 * Parses a YAML, JSON, TOML or dotenv file. Several YAML documents give a list.
 * With `asText`, YAML scalars stay as written, so that version `1.30` keeps its zero.
 */
export function parseDataFile(text: string, file: string, { asText = false } = {}): InlineValue {
  if (text.includes("ENC[AES256_GCM,")) {
    throw invalid(
      file,
      "it is encrypted with SOPS",
      "Use secret references for its values. See docs/guides/secrets.md.",
    );
  }

  const isDotenv = /\.env(\.\w+)?$/.test(file) && !/\.(ya?ml|json|toml)$/.test(file);
  if (isDotenv) return readDotenv(text, file);
  if (file.endsWith(".toml")) return readToml(text, file);
  const documents = parseYaml(text, { file, isSource: true }).map((document) => toData(document, asText));
  return documents.length > 1 ? documents : (documents[0] ?? null);
}

/** Parses a file whose top-level keys become names in templates. */
export function parseDefinitions(text: string, file: string): InlineNames {
  const data = parseDataFile(text, file);
  if (isInlineMap(data)) return data;
  throw invalid(file, "it isn't a single map", "Write one `name: value` for each name.");
}

/** Checks whether a template value is a map. */
export function isInlineMap(value: InlineValue): value is InlineNames {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Float);
}

function toData(node: ConfigNode, asText: boolean): InlineValue {
  if (node.kind === "list") return node.items.map((item) => toData(item, asText));
  if (node.kind === "map")
    return Object.fromEntries([...node.entries].map(([key, item]) => [key, toData(item, asText)]));
  // The only object that a freshly parsed scalar can hold is null.
  if (typeof node.value === "object") return asText ? undefined : null;

  // minijinja-cli reads digits with a leading zero as text
  if (asText || /^[-+]?0\d+$/.test(node.text)) return node.text;
  // `Float` keeps `1.0` and `1e3` from being printed as integers.
  if (typeof node.value === "number" && /^[-+]?\d*[.eE]/.test(node.text)) return new Float(node.value);
  return node.value;
}

function readDotenv(text: string, file: string): InlineValue {
  const invisible = findInvisibleInEnv(text);
  if (invisible === undefined) return parseEnv(text);

  const line = text.slice(0, invisible.offset).split("\n").length;
  throw invalid(file, `${invisible.reason} on line ${line}`, invisible.hint);
}

function readToml(text: string, file: string): InlineValue {
  try {
    // The round trip turns TOML dates into strings.
    return JSON.parse(JSON.stringify(parseToml(text)));
  } catch (error) {
    throw error instanceof TomlError ? invalid(file, `line ${error.line} isn't valid TOML`, "Fix the line.") : error;
  }
}

function invalid(file: string, reason: string, hint: string): UserError {
  return new UserError(`Cannot read values from ${file}: ${reason}`, {
    code: "input_invalid",
    hint,
    location: { file },
  });
}
