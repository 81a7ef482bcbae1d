import { readFileSync } from "node:fs";
import ts from "@typescript/typescript6";

/** Lists the conditions in a file that lead to a new error, as Stryker's ranges: `file:line:column-line:column`. */
export function findGuards(file: string): string[] {
  const source = ts.createSourceFile(file, readFileSync(file, "utf8"), ts.ScriptTarget.Latest, true);
  const place = (offset: number) => {
    const { line, character } = source.getLineAndCharacterOfPosition(offset);
    return `${line + 1}:${character}`;
  };

  const ranges: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isIfStatement(node) && endsWithNewError(node.thenStatement)) {
      ranges.push(`${file}:${place(node.expression.getStart())}-${place(node.expression.getEnd())}`);
    }
    node.forEachChild(visit);
  };
  visit(source);
  return ranges;
}

function endsWithNewError(branch: ts.Statement): boolean {
  const last = ts.isBlock(branch) ? branch.statements.at(-1) : branch;
  return last !== undefined && ts.isThrowStatement(last) && !ts.isIdentifier(last.expression);
}
