/** Lists the named values in a file as they are written, without evaluating any expression. */

import { parse as parseToml, TomlError } from "smol-toml";
import { type Document, isAlias, isMap, isNode, isScalar, isSeq, type LineCounter, visit } from "yaml";
import { UserError } from "../../../shared/errors.ts";
import { parseDocuments } from "../../../talos/tree/parse-documents.ts";
import { listHclValues } from "./list-hcl-values.ts";
import { isTooLong, type NamedValue } from "./named-value.ts";

/**
 * Lists the values of a YAML, JSON, TOML or HCL file. In any other file, it lists the lines that assign a variable.
 *
 * @throws UserError `version_invalid` if the file's syntax is wrong. It never quotes the file.
 */
export function listValues(file: string, text: string): readonly NamedValue[] {
  if (/\.(ya?ml|json)$|(^|\/)(group|host)_vars\/[^.]*$/.test(file)) return listYamlValues(file, text);
  if (/\.(tf|tofu|tfvars|hcl)$/.test(file)) return listHclValues(text);
  if (file.endsWith(".toml")) return listTomlValues(file, text);
  return listAssignments(text);
}

/** Lists the values in a YAML or JSON file. Unlike `parseYaml`, accepts any tag, such as Ansible's `!vault`. */
function listYamlValues(file: string, text: string): readonly NamedValue[] {
  const { documents, lineCounter } = parseDocuments(text);
  return documents.flatMap((document) => {
    const [error] = document.errors;
    if (error !== undefined) throw unreadable(file, "YAML", lineCounter.linePos(error.pos[0]).line);
    return listBelow(document.contents, [], { targets: resolveAliases(document), lineCounter });
  });
}

/** Maps each alias to its target in one pass. The YAML library would search the whole document for every alias. */
function resolveAliases(document: Document): ReadonlyMap<unknown, unknown> {
  const anchors = new Map<string, unknown>();
  const targets = new Map<unknown, unknown>();
  visit(document, {
    Node: (_key, node) => {
      if (isAlias(node)) targets.set(node, anchors.get(node.source));
      else if (node.anchor) anchors.set(node.anchor, node);
    },
  });
  return targets;
}

interface YamlSource {
  readonly targets: ReadonlyMap<unknown, unknown>;
  readonly lineCounter: LineCounter;
}

function listBelow(parent: unknown, path: readonly string[], source: YamlSource): readonly NamedValue[] {
  if (isTooLong(path)) return [];
  return childrenOf(parent).flatMap(([name, child]) => {
    const line = source.lineCounter.linePos((isNode(child) && child.range?.[0]) || 0).line;
    const target = source.targets.get(child) ?? child;
    const value = { path: [...path, name], line, text: isScalar(target) ? String(target.value) : undefined };
    return [value, ...listBelow(child, value.path, source)];
  });
}

function childrenOf(node: unknown): readonly (readonly [name: string, child: unknown])[] {
  if (isSeq(node)) return node.items.map((item, index) => [String(index), item]);
  if (!isMap(node)) return [];
  return node.items.flatMap(({ key, value }) => (isScalar(key) ? [[String(key.value), value] as const] : []));
}

/** Lists the values in a TOML file. The parser gives no positions, so lines are searched for by name and value. */
function listTomlValues(file: string, text: string): readonly NamedValue[] {
  const lines = text.split("\n");
  const list = (data: unknown, parent: readonly string[]): readonly NamedValue[] => {
    if (typeof data !== "object" || data === null || isTooLong(parent)) return [];
    return Object.entries(data).flatMap(([name, child]) => {
      const written = typeof child === "string" ? child : undefined;
      const value = {
        path: [...parent, name],
        text: written,
        get line() {
          const index = lines.findIndex(
            (line) => !/^\s*#/.test(line) && line.includes(name) && line.includes(written ?? ""),
          );
          return index === -1 ? 1 : index + 1;
        },
      };
      return [value, ...list(child, value.path)];
    });
  };

  try {
    return list(parseToml(text), []);
  } catch (error) {
    throw error instanceof TomlError ? unreadable(file, "TOML", error.line) : error;
  }
}

/** Matches an assignment in dotenv, shell, just, Make or an Ansible inventory, or a constant in source code. */
const assignment = /^[ \t]*(?:(?:export|readonly|const|let|var) +){0,2}([A-Za-z_][\w.-]*)[ \t]*[:?]?=[ \t]*(.*)$/s;
/** Matches one word, with optional quotes, terminator and comment: `"v1.13.9"; // pinned`. Group 2 is the word. */
const literal = /^(["']?)([\w.+-]+)\1[,;]?(?:\s+(?:#|\/\/).*)?$/;

function listAssignments(text: string): readonly NamedValue[] {
  return text.split("\n").flatMap((line, index) => {
    const [, name, value = ""] = assignment.exec(line.trimEnd()) ?? [];
    return name === undefined ? [] : { path: [name], text: literal.exec(value)?.[2], line: index + 1 };
  });
}

function unreadable(file: string, language: string, line: number): UserError {
  return new UserError(`Cannot read the versions: ${file} isn't valid ${language}`, {
    code: "version_invalid",
    hint: "Fix the file's syntax.",
    location: { file, line },
  });
}
