/** Wording is tested in fast tests and goldens, so that rewording a sentence never fails a slow test. */

import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import ts from "@typescript/typescript6";
import { expect, it } from "vitest";
import { findSampledFiles, journeyFiles } from "../support/journey-files.ts";
import { textsIn } from "../support/source-texts.ts";

/** Fewer words in a row are often a name, or the same by chance. */
const wordsInQuote = 4;

/** Lists each row of `wordsInQuote` plain words. Commands in backticks, flags, paths and numbers end a row. */
function phrasesIn(text: string): readonly string[] {
  const words = text.replace(/`[^`]*`/g, "`").split(/[.,:;]?\s+|[.,:;]$/);
  return words
    .map((_, start) => words.slice(start, start + wordsInQuote))
    .filter((row) => row.length === wordsInQuote && row.every((word) => /^[A-Za-z][A-Za-z']*$/.test(word)))
    .map((row) => row.join(" "));
}

function phrasesOf(pattern: string): readonly string[] {
  return globSync(pattern, { exclude: ["**/proto/**"] })
    .flatMap(textsIn)
    .flatMap(phrasesIn);
}

/** Adds the files in test/ that these import, directly or not. */
function withImports(files: readonly string[]): ReadonlySet<string> {
  const found = new Set(files);
  for (const file of found) {
    const imports = readFileSync(file, "utf8").matchAll(/^(?:import|export|\}).* from "(\.[^"]+\.ts)";$/gm);
    const paths = [...imports].map(([, path = ""]) => join(dirname(file), path));
    for (const path of paths) if (path.startsWith("test/")) found.add(path);
  }
  return found;
}

/** Lists the slow test files, and the files that only they use. */
function findSlowFiles(): readonly string[] {
  const slow = [...globSync([...journeyFiles, "test/real/**/*.test.ts"]), ...findSampledFiles()];
  const fast = withImports(globSync("test/**/*.test.ts").filter((file) => !slow.includes(file)));
  const onlySlow = [...withImports(slow)].filter((file) => !fast.has(file));

  // These tests run on the simulator, and again on a real control plane.
  const inBoth = globSync("test/adapters/kubernetes/contract/*.ts");
  return [...new Set([...onlySlow, ...inBoth])].sort();
}

/** A title, or the message of a test's own error, is compared with nothing. */
function isOwnText({ parent, pos }: ts.Node): boolean {
  if (ts.isPropertyAssignment(parent)) return /^(name|title)$/.test(parent.name.getText());
  if (ts.isNewExpression(parent)) return parent.expression.getText() === "Error";
  const isFirstArgument = ts.isCallExpression(parent) && parent.arguments.pos === pos;
  return isFirstArgument && /^(it|test|describe)\b/.test(parent.expression.getText());
}

function textOf(node: ts.Node): string {
  if (ts.isRegularExpressionLiteral(node)) return node.text.replace(/\\[a-z]|[\\/^$()|*+?[\]]/g, " ~ ");
  return ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node) ? node.text : "";
}

function findQuotes(file: string, phrases: ReadonlySet<string>): readonly string[] {
  const source = ts.createSourceFile(file, readFileSync(file, "utf8"), ts.ScriptTarget.Latest, true);
  const quotes: string[] = [];
  const visit = (node: ts.Node) => {
    if (node !== source && isOwnText(node)) return;
    const quote = phrasesIn(textOf(node)).find((phrase) => phrases.has(phrase));
    if (quote) quotes.push(`${file}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}: ${quote}`);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return quotes;
}

it("no slow test quotes a sentence of src/", () => {
  // What a simulator says too is another program's message.
  const foreign = new Set(phrasesOf("simulators/**/*.ts"));
  const ours = new Set(phrasesOf("src/**/*.ts").filter((phrase) => !foreign.has(phrase)));
  const quotes = findSlowFiles().flatMap((file) => findQuotes(file, ours));

  expect(quotes.join("\n"), "Assert a code, the JSON or an effect instead, and test the words in a fast test").toBe("");
});
