/** Reads the texts that a source file can print. */

import { readFileSync } from "node:fs";
import ts from "@typescript/typescript6";
import { once } from "../../src/shared/memoize.ts";

/** Stands for a value that the code inserts. */
const hole = "<value>";

/** Several tests read all of src/, which takes seconds to parse. */
const parsed = new Map<string, readonly string[]>();

/** Lists the string and template literals of a TypeScript file, with `<value>` for each inserted value. */
export function textsIn(file: string): readonly string[] {
  return once(parsed, file, () => parseTexts(file));
}

function parseTexts(file: string): readonly string[] {
  const texts: string[] = [];
  const visit = (node: ts.Node) => {
    if (isReferenceEntry(node, file)) return;
    if (ts.isStringLiteralLike(node)) texts.push(node.text);
    if (ts.isTemplateExpression(node))
      texts.push([node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join(hole));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, readFileSync(file, "utf8"), ts.ScriptTarget.Latest));
  return texts;
}

/** These parts of a gate code's row are never printed. They go into the reference, and are tested with that page. */
function isReferenceEntry(node: ts.Node, file: string): boolean {
  if (!file.includes("gate-codes") || !ts.isPropertyAssignment(node)) return false;
  return ts.isIdentifier(node.name) && ["severity", "when", "fix"].includes(node.name.text);
}
