/**
 * Finds the moves in a file that change its effect, but none of its fields.
 *
 * A line that moves across `{% endif %}` reaches other nodes, and a JSON patch's operations are applied in order.
 */

import { diffArrays } from "diff";
import type { ConfigNode } from "../../talos/tree/config-node.ts";
import { maskTemplate } from "./mask-template.ts";
import { isOperationKey, type WrittenFile } from "./read-talos-file.ts";

/** A template's line or a JSON patch's operation. */
interface Part {
  readonly text: string;
  /** It matters whether another part comes before or after this one. */
  readonly isBoundary: boolean;
}

/** Checks whether a line has moved across a template statement, or a JSON patch's operation across another one. */
export function hasMoves(head: WrittenFile, base: WrittenFile): boolean {
  const hasStatements = head.logic !== undefined && base.logic !== undefined;
  if (hasStatements && crossesBoundary(listLines(head), listLines(base))) return true;
  return crossesBoundary(listOperations(head), listOperations(base));
}

/** Limits the edits that `diffArrays` looks for, because it is quadratic in their number. */
export const maxEditLength = 2000;

/** Checks whether a part is removed on one side of a boundary and added on the other. Too many edits count as a move. */
function crossesBoundary(head: readonly Part[], base: readonly Part[]): boolean {
  if (head.length === 0 || base.length === 0) return false;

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

/**
 * Lists a template's lines, without comments. Each has its parents in front of it, which tells `enabled: true` of two
 * features apart. Parents are found by indentation, so that this also works inside an inline patch.
 */
function listLines({ text: template }: WrittenFile): readonly Part[] {
  const { yaml, statements, unmask } = maskTemplate(template);
  const statementLines = new Set(statements.map(({ line }) => line));
  const parents: { readonly indent: number; readonly path: string }[] = [];

  return yaml.split("\n").flatMap((line, index) => {
    // All statements look the same, so that one that is both edited and moved is found too.
    if (statementLines.has(index + 1)) return { text: "", isBoundary: true };
    if (/^\s*(#|$)/.test(line)) return [];

    const indent = line.search(/\S/);
    parents.splice(parents.findLastIndex((parent) => parent.indent < indent) + 1);
    const [path = "", text] = [parents.at(-1)?.path, unmask(line).trim()];
    // An item's first line is just one of its fields, and may be edited while another one moves.
    parents.push({ indent, path: `${path}${text.startsWith("- ") ? "-" : text} `.slice(-maxPathLength) });
    return { text: path + text, isBoundary: false };
  });
}

/** Lists the operations of a file's JSON patches, without the numbers of repeated ones, which shift. */
function listOperations({ documents = [] }: WrittenFile): readonly Part[] {
  const keys = documents.flatMap(({ root }) => listKeys(root)).filter(isOperationKey);
  return keys.map((key) => ({ text: key.replace(/ \(\d+\)$/, ""), isBoundary: true }));
}

function listKeys(node: ConfigNode): readonly string[] {
  if (node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap(listKeys);
  return [...node.entries].flatMap(([key, value]) => [key, ...listKeys(value)]);
}
