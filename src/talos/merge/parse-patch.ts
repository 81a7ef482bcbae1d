import type { ConfigNode, MapNode } from "../tree/config-node.ts";
import { type ParseOptions, parseYaml } from "../tree/parse-yaml.ts";
import type { ConfigPatch, JsonOperation } from "./config-patch.ts";
import { patchError } from "./patch-error.ts";
import { readPatchDocument } from "./read-patch-document.ts";

/**
 * Parses the text of a patch file.
 *
 * Maps are a strategic merge patch. A single list is an RFC 6902 patch. Empty text changes nothing.
 */
export function parsePatch(text: string, options: ParseOptions): ConfigPatch {
  return readPatchDocuments(parseYaml(text, options), options.file);
}

/** Reads parsed YAML documents as one patch, like `parsePatch`. Throws `patch_failed` if they aren't one. */
export function readPatchDocuments(documents: readonly ConfigNode[], file: string): ConfigPatch {
  const [first] = documents;
  if (first?.kind === "list" && documents.length === 1)
    return { kind: "json6902", file, operations: first.items.map((item) => readOperation(item, file)) };

  return {
    kind: "strategic",
    file,
    documents: documents.flatMap((node) => {
      if (node.kind === "map") return readPatchDocument(node, file);
      const found = node.kind === "list" ? "a list among other documents" : "a plain value";
      throw patchError(
        { file, origin: node.origin },
        `found ${found}`,
        "A patch is a map, or one list of JSON patch operations.",
      );
    }),
  };
}

function readOperation(node: ConfigNode, file: string): JsonOperation {
  const place = { file, origin: node.origin };
  if (node.kind !== "map") throw patchError(place, "a JSON patch operation must be a map with op and path");

  const { origin } = node;
  const op = readText(node, "op", file);
  const path = readPointer(node, "path", file);
  switch (op) {
    case "remove":
      return { op, path, origin };
    case "copy":
    case "move":
      return { op, path, from: readPointer(node, "from", file), origin };
    case "add":
    case "replace":
    case "test": {
      const value = node.entries.get("value");
      if (value === undefined) throw patchError(place, `the JSON patch operation ${op} has no value`);
      return { op, path, value, origin };
    }
    default: {
      const hint = "The operations are add, copy, move, remove, replace and test.";
      throw patchError(place, "a JSON patch operation is unknown", hint);
    }
  }
}

/** Reads a JSON pointer: https://www.rfc-editor.org/rfc/rfc6901 */
function readPointer(node: MapNode, key: string, file: string): string {
  const value = readText(node, key, file);
  if (value === "" || (value.startsWith("/") && !/~(?![01])/.test(value))) return value;
  const hint = "A JSON pointer starts with /; inside a key, / is written ~1 and ~ is written ~0.";
  throw patchError(
    { file, origin: node.entries.get(key)?.origin },
    `the ${key} of an operation isn't a JSON pointer`,
    hint,
  );
}

function readText(node: MapNode, key: string, file: string): string {
  const value = node.entries.get(key);
  if (value?.kind === "scalar" && typeof value.value === "string") return value.value;
  throw patchError({ file, origin: value?.origin ?? node.origin }, `a JSON patch operation has no ${key}`);
}
