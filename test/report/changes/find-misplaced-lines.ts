/** Follows a hunk's breadcrumb and keys through the configs, as an approver does to find a changed line. */
import { stringify } from "yaml";
import type { Outcome } from "./random-edits.ts";
import type { ShownHunk } from "./read-diffs.ts";

/** Lists the changed lines that aren't where the hunk says they are. */
export function findMisplacedLines({ header, lines }: ShownHunk, { live, desired }: Outcome): readonly string[] {
  const breadcrumb = header.split(" ")[1]?.match(/\w+/g) ?? [];
  return lines.flatMap((line, index) => {
    if (line.startsWith(" ")) return [];

    const otherSign = line.startsWith("+") ? "-" : "+";
    const side = lines.slice(0, index + 1).flatMap((one) => (one.startsWith(otherSign) ? [] : one.slice(1)));
    const places = follow([otherSign === "-" ? desired : live], breadcrumb, { anyIndex: otherSign === "+" });
    const isFound = places.some((place) =>
      typeof place === "string" ? isInText(side, place) : isInTree(side, place, lines),
    );
    return isFound ? [] : `${header} ${line}`;
  });
}

/** @param anyIndex a breadcrumb has the desired indexes, so a live item may be at another one */
function follow(
  values: readonly unknown[],
  [key, ...rest]: readonly string[],
  { anyIndex = false },
): readonly unknown[] {
  if (key === undefined) return values;

  const children = values.flatMap((value) => (anyIndex && Array.isArray(value) ? value : [Object(value)[key]]));
  return follow(children, rest, { anyIndex });
}

/** Checks that the last of the shown lines is in the text, below the last `[section]` that is shown. */
function isInText(shown: readonly string[], text: string): boolean {
  const heading = shown.findLast((line) => line.startsWith("["));
  const section = text.split(/^(?=\[)/m).find((part) => part.startsWith(`${heading}\n`));
  // The name of a node's own section is omitted if the hunk is for several nodes.
  const hasOwnSection =
    shown.includes("…") && text.split(/^(?=\[)/m).some((part) => /^\[host.cp/.test(part) && has(part));
  return has(section ?? "") || hasOwnSection;

  function has(part: string): boolean {
    return part.split("\n").some((line) => line.trim() === shown.at(-1)?.trim());
  }
}

const columnOf = (line: string) => line.search(/[^ -]/);
const contentOf = (line: string) => line.slice(columnOf(line));

/** Lists the keys that enclose the last line, followed by the line itself. */
function chainOf(lines: readonly string[]): readonly string[] {
  const chain = lines.slice(-1);
  for (const line of lines.toReversed()) {
    if (/:( \|)?$/.test(line) && columnOf(line) < columnOf(chain[0] ?? "")) chain.unshift(line);
  }
  return chain.map(contentOf);
}

/** Checks that the last of the shown lines is in the value, below exactly the keys that are shown. */
function isInTree(shown: readonly string[], value: unknown, hunk: readonly string[]): boolean {
  const all = stringify(value ?? null, { aliasDuplicateObjects: false }).split("\n");
  const chain = chainOf(shown).join("\n");
  return all.some((_, index) => {
    const above = all.slice(0, index + 1);
    return (
      chainOf(above).join("\n") === chain && itemsOf(above).every((item) => hunk.some((line) => line.endsWith(item)))
    );
  });
}

/** Lists the first lines of the list items that enclose the last line. In these configs, they have the item's name. */
function itemsOf(lines: readonly string[]): readonly string[] {
  const items: string[] = [];
  let column = columnOf(lines.at(-1) ?? "");
  for (const line of lines.toReversed()) {
    const indentation = line.search(/\S/);
    if (indentation >= column) continue;

    if (line.trimStart().startsWith("- ")) items.push(line.trim());
    column = indentation;
  }
  return items;
}
