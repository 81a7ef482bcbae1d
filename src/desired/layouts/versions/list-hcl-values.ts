/** Reads the structure of a Terraform file, and none of its expressions: https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md */

import { isTooLong, type NamedValue } from "./named-value.ts";
import { type HclToken, tokenizeHcl } from "./tokenize-hcl.ts";

/** A pull request can nest brackets without end. What lies deeper has no name. */
const maxDepth = 32;

/**
 * Lists the attributes of a file, below the names of their blocks: `locals.talos_version`, `module.talos.version`.
 *
 * A variable's default has the variable's own name. So has the default of an `optional` attribute in its type.
 */
export function listHclValues(text: string): readonly NamedValue[] {
  const values = listBody(group(tokenizeHcl(text)), []);
  const { variables = [], others = [] } = Object.groupBy(values, ({ path }) =>
    path[0] === "variable" ? "variables" : "others",
  );

  const below = (attribute: string) =>
    variables.flatMap((value) => {
      const [, name = "", own, ...rest] = value.path;
      return own === attribute ? { ...value, path: [name, ...rest] } : [];
    });
  const defaults = below("default");
  const defaultKeys = new Set(defaults.map(({ path }) => path.join()));
  const optionals = below("type").filter(({ path, text }) => text !== undefined && !defaultKeys.has(path.join()));

  // A variable without a default has no value, and its name must not lead to another attribute.
  const unset = variables.filter(({ path }) => path.length === 2 && !defaultKeys.has(path[1] ?? ""));
  return [...defaults, ...optionals, ...unset.map((value) => ({ ...value, path: value.path.slice(1) })), ...others];
}

/** A token. An opening bracket has all that comes before its closing one. */
interface Term extends HclToken {
  readonly inner?: readonly Term[];
}

function group(tokens: readonly HclToken[]): readonly Term[] {
  const root: Term[] = [];
  const open = [root];
  for (const token of tokens) {
    if (token.kind === "close") {
      if (open.length > 1) open.pop();
      continue;
    }

    const inner = token.kind === "open" ? [] : undefined;
    if (open.length <= maxDepth) open.at(-1)?.push({ ...token, inner });
    if (inner) open.push(inner);
  }
  return root;
}

function listBody(terms: readonly Term[], parent: readonly string[]): readonly NamedValue[] {
  if (isTooLong(parent)) return [];
  return splitItems(terms).flatMap((item) => {
    const [name, operator, ...expression] = item;
    if (name !== undefined && operator?.kind === "assign") {
      const path = [...parent, name.text];
      return [{ path, text: literalOf(expression), line: name.line }, ...listNested(expression, path)];
    }

    const labels = item.slice(0, -1).map(({ text }) => text);
    const path = [...parent, ...labels.slice(0, 3)];
    const declared = path[0] === "variable" ? [{ path, text: undefined, line: name?.line ?? 1 }] : [];
    return [...declared, ...listNested(item.slice(-1), path)];
  });
}

/** Lists the attributes of an object, a list or a type. Inside any other expression, they may not be in effect. */
function listNested([first, second, ...rest]: readonly Term[], path: readonly string[]): readonly NamedValue[] {
  if (first === undefined || rest.length > 0) return [];
  if (second !== undefined) {
    const isType = /^(object|optional)$/.test(first.text);
    return isType ? listNested(splitItems(second.inner ?? [])[0] ?? [], path) : [];
  }

  const { text, inner = [] } = first;
  if (text === "{") return listBody(inner, path);
  return text === "[" ? splitItems(inner).flatMap((item, index) => listNested(item, [...path, String(index)])) : [];
}

/** Reads `"v1.13.9"` and `optional(string, "v1.13.9")`. */
function literalOf([first, second, ...rest]: readonly Term[]): string | undefined {
  if (first?.kind === "string" && second === undefined) return first.text;
  if (first?.text !== "optional" || rest.length > 0) return undefined;

  const [, fallback] = splitItems(second?.inner ?? []);
  return fallback && literalOf(fallback);
}

function splitItems(terms: readonly Term[]): readonly (readonly Term[])[] {
  const items: Term[][] = [[]];
  for (const term of terms) {
    if (term.kind === "separator") items.push([]);
    else items.at(-1)?.push(term);
  }
  return items.filter((item) => item.length > 0);
}
