/**
 * Reads the structure of a Terraform file, and none of its expressions.
 * See https://github.com/hashicorp/hcl/blob/main/hclsyntax/spec.md
 */

import { isTooLong, type NamedValue } from "./named-value.ts";
import { type HclToken, tokenizeHcl } from "./tokenize-hcl.ts";

/** Values that are nested deeper than this are ignored, because a pull request can nest brackets without limit. */
const maxDepth = 32;

/**
 * Lists a file's attributes, prefixed with their block names: `locals.talos_version`, `module.talos.version`.
 *
 * A variable's default is listed under the variable's name, as are the defaults of `optional` attributes in its type.
 */
export function listHclValues(text: string): readonly NamedValue[] {
  const values = listBody(nestBrackets(tokenizeHcl(text)), []);
  const { variables = [], others = [] } = Object.groupBy(values, ({ path }) =>
    path[0] === "variable" ? "variables" : "others",
  );

  // For the attribute `default`, `variable.cluster.default.talos` becomes `cluster.talos`.
  const valuesUnder = (attribute: string) =>
    variables.flatMap((value) => {
      const [, name = "", ownAttribute, ...rest] = value.path;
      return ownAttribute === attribute ? { ...value, path: [name, ...rest] } : [];
    });
  const defaults = valuesUnder("default");
  const defaultKeys = new Set(defaults.map(({ path }) => path.join()));
  const optionals = valuesUnder("type").filter(({ path, text }) => text !== undefined && !defaultKeys.has(path.join()));

  // List a variable without a default too, so that its name doesn't match an unrelated attribute instead.
  const declared = variables.map((value) => ({ ...value, path: value.path.slice(1) }));
  const withoutDefault = declared.filter(({ path }) => path.length === 1 && !defaultKeys.has(path.join()));
  return [...defaults, ...optionals, ...withoutDefault, ...others];
}

/** A token. For an opening bracket, `inner` holds the terms up to the matching closing bracket. */
interface Term extends HclToken {
  readonly inner?: readonly Term[];
}

function nestBrackets(tokens: readonly HclToken[]): readonly Term[] {
  const root: Term[] = [];
  const stack = [root];
  for (const token of tokens) {
    if (token.kind === "close") {
      if (stack.length > 1) stack.pop();
      continue;
    }

    const inner = token.kind === "open" ? [] : undefined;
    if (stack.length <= maxDepth) stack.at(-1)?.push({ ...token, inner });
    if (inner) stack.push(inner);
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

    // Anything else is a block: its type, up to two labels, and its body, as in `resource "a" "b" { … }`.
    const labels = item.slice(0, -1).map(({ text }) => text);
    const path = [...parent, ...labels.slice(0, 3)];
    const variableItself = path[0] === "variable" ? [{ path, text: undefined, line: name?.line ?? 1 }] : [];
    return [...variableItself, ...listNested(item.slice(-1), path)];
  });
}

/** Lists the attributes in an object, list or type. Skips other expressions, whose attributes may not take effect. */
function listNested([first, second, ...rest]: readonly Term[], path: readonly string[]): readonly NamedValue[] {
  if (first === undefined || rest.length > 0) return [];
  if (second !== undefined) {
    // In `object({ … })` and `optional(object({ … }), …)`, the attributes are in the first argument.
    const [firstArgument = []] = splitItems(second.inner ?? []);
    return first.text === "object" || first.text === "optional" ? listNested(firstArgument, path) : [];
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
