/** Reads the texts that a source file can print. */

import { readFileSync } from "node:fs";
import ts from "typescript";

/** Stands for a value that the code inserts. */
const hole = "<value>";

/** Lists the string and template literals of a TypeScript file, with `<value>` for each inserted value. */
export function textsIn(file: string): readonly string[] {
  const texts: string[] = [];
  const visit = (node: ts.Node) => {
    if (ts.isStringLiteralLike(node)) texts.push(node.text);
    if (ts.isTemplateExpression(node))
      texts.push([node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join(hole));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, readFileSync(file, "utf8"), ts.ScriptTarget.Latest));
  return texts;
}
