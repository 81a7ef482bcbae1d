/** Adds and removes items in a JSON or JSON5 text. The rest of the text stays as it is, with its comments. */
import { type ArrayNode, type ObjectNode, parse, tokenize } from "@humanwhocodes/momoa";

type Container = ArrayNode | ObjectNode;

const mode = "json5";

/** Parses a text into nodes that know their positions. Throws an error with `line` for invalid syntax. */
export function parseJson(text: string) {
  return parse(text, { mode }).body;
}

/** Inserts an element, or a member such as `"key": []`, on lines of its own. */
export function insertItem(text: string, container: Container, index: number, item: string): string {
  const items = itemsOf(container);
  const indent = /^[ \t]*/.exec(text.split("\n")[container.loc.start.line - 1] ?? "")?.[0];
  const newLine = `${text.includes("\r\n") ? "\r\n" : "\n"}${indent}`;
  const lines = `\n${item}`.replaceAll("\n", `${newLine}  `);

  const previous = items[index - 1];
  const afterOpeningBracket = container.loc.start.offset + 1;
  const offset = previous?.loc.end.offset ?? afterOpeningBracket;
  const firstItemSuffix = items.length > 0 ? "," : newLine;
  const added = previous ? `,${lines}` : `${lines}${firstItemSuffix}`;
  // Drop the line break that an emptied list still has before its closing bracket.
  const rest = items.length > 0 ? text.slice(offset) : text.slice(offset).replace(/^\s+(?=[\]}])/, "");
  return text.slice(0, offset) + added + rest;
}

/** Removes an element or a member, with one of the commas beside it. */
export function removeItem(text: string, container: Container, index: number): string {
  const item = itemsOf(container)[index];
  if (item === undefined) return text;

  const { start, end } = item.loc;
  const tokens = tokenize(text, { mode }).filter(({ type }) => !type.endsWith("Comment"));
  const before = tokens.findLast(({ loc }) => loc.end.offset <= start.offset);
  const after = tokens.find(({ loc }) => loc.start.offset >= end.offset);
  const commaOffset = [before, after].find((token) => token?.type === "Comma")?.loc.start.offset;

  // Remove the whitespace before the item, unless there is a comment, which needs its line break.
  const gap = text.slice(before?.loc.end.offset, start.offset);
  const from = gap.trim() === "" ? start.offset - gap.length : start.offset;
  const isKept = (_: string, offset: number) => offset !== commaOffset && (offset < from || offset >= end.offset);
  return text.split("").filter(isKept).join("");
}

function itemsOf(container: Container) {
  return container.type === "Array" ? container.elements : container.members;
}
