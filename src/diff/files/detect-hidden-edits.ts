/**
 * Detects the edits that change a file's effect, but none of its fields.
 *
 * A line that moves across `{% endif %}` reaches other nodes, a JSON patch's operations are applied in order, and a
 * template engine also runs the statements in YAML comments. Comments are never shown, because they may hold secrets.
 */

import { diffArrays } from "diff";
import { type ConfigNode, childrenOf, withoutRepeatNumber } from "../../talos/tree/config-node.ts";
import { affectsOtherLines } from "./mask-template.ts";
import { isOperationKey, type WrittenFile } from "./read-talos-file.ts";

/** A template's line or a JSON patch's operation. */
interface Part {
  readonly text: string;
  /** It matters whether another part comes before or after this one. */
  readonly isBoundary: boolean;
}

/** Checks whether a file has an edit that matters, and that a comparison of its fields doesn't find. */
export function detectHiddenEdits(head: WrittenFile, base: WrittenFile): boolean {
  if (statementsInComments(head) !== statementsInComments(base)) return true;
  return [listLines, listOperations].some((listParts) => crossesBoundary(listParts(head), listParts(base)));
}

const yamlComment = /(^|\s)#.*/s;
/** Such as `{% set … %}` or `{{ end }}`, as opposed to an expression that only writes a value into the comment. */
const anyStatement = /\{%|#%|%\{|\{\{-?\s*(\$|(if|else|end|range|with)\b)/;

function statementsInComments({ template }: WrittenFile): string {
  if (template === undefined) return "";

  const { yaml, unmask } = template;
  const comments = yaml.split("\n").map((line) => unmask(yamlComment.exec(line)?.[0] ?? "").trim());
  return comments.filter((comment) => anyStatement.test(comment)).join("\n");
}

/** Limits the edits that `diffArrays` looks for, because it is quadratic in their number. */
export const maxEditLength = 2000;

/** Checks whether a part is removed on one side of a boundary and added on the other. Too many edits count as a move. */
function crossesBoundary(head: readonly Part[], base: readonly Part[]): boolean {
  if (![head, base].every((parts) => parts.some(({ isBoundary }) => isBoundary))) return false;

  const runs = diffArrays([...base], [...head], { comparator: (a, b) => a.text === b.text, maxEditLength });
  if (runs === undefined) return true;

  let section = 0;
  const edits = runs.flatMap(({ value, added, removed }) =>
    value.flatMap(({ text, isBoundary }) => {
      if (isBoundary) section += 1;
      return added || removed ? { text, added, section } : [];
    }),
  );
  return [...Map.groupBy(edits, ({ text }) => text).values()].some(
    (same) => new Set(same.map(({ added }) => added)).size > 1 && new Set(same.map((edit) => edit.section)).size > 1,
  );
}

/** Keeps a file with very long keys from using too much memory. */
const maxPathLength = 200;

/** All statements look the same, so that one that is both edited and moved is found too. */
const statement: Part = { text: "", isBoundary: true };

/**
 * Lists a template's statements, and the path of each other line. A path has no value, because a line can be edited
 * while it moves. Parents are found by indentation, so that this also works inside an inline patch.
 */
function listLines({ template }: WrittenFile): readonly Part[] {
  if (template === undefined) return [];

  const { yaml, statements, unmask } = template;
  const statementLines = new Set(statements.map(({ line }) => line));
  const parents: { readonly indent: number; readonly path: string }[] = [];

  return yaml.split("\n").flatMap((line, index) => {
    const boundaries = statementLines.has(index + 1) || affectsOtherLines(unmask(line)) ? [statement] : [];
    const key = unmask(keyOf(line));
    if (key === "") return boundaries;

    const indent = line.search(/\S/);
    parents.splice(parents.findLastIndex((parent) => parent.indent < indent) + 1);
    const parentPath = parents.at(-1)?.path ?? "";
    // An item's first key isn't the parent of its other keys.
    parents.push({ indent, path: `${parentPath}${key.startsWith("- ") ? "-" : key} `.slice(-maxPathLength) });
    return [{ text: parentPath + key, isBoundary: false }, ...boundaries];
  });
}

/** Removes a line's comment, quotes and value. The first line of a list item keeps its value, which names the item. */
function keyOf(line: string): string {
  const content = line.replace(yamlComment, "").replace(/["']/g, "").trim();
  return content.startsWith("- ") ? content : content.replace(/:(\s.*)?$/s, "");
}

/** Lists the operations of a file's JSON patches, without the numbers of repeated ones, which shift. */
function listOperations({ documents = [] }: WrittenFile): readonly Part[] {
  const keys = documents.flatMap(({ root }) => listKeys(root)).filter(isOperationKey);
  return keys.map((key) => ({ text: withoutRepeatNumber(key), isBoundary: true }));
}

function listKeys(node: ConfigNode): readonly string[] {
  return [...childrenOf(node)].flatMap(([key, child]) => [String(key), ...listKeys(child)]);
}
