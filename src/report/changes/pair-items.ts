/**
 * Decides which live item of a list is shown as an edit of which desired item.
 *
 * `compareTrees` pairs edited items by position, because searching the live list for a pull request's values would let
 * it guess secrets. If VLAN 20 is removed and VLAN 30 is edited, it therefore reports that VLAN 20 becomes VLAN 30.
 * A report only sees redacted values, so it can safely pair the items by name and content instead.
 */
import { hasRedaction } from "../../diff/redaction/placeholders.ts";
import { type ConfigNode, scalarsWithPaths } from "../../talos/tree/config-node.ts";
import { nameItem } from "./name-item.ts";

/** Maps the index of a desired item to the index of its live item. Both indexes ascend. */
export type ItemPairs = ReadonlyMap<number, number>;

/** Longer lists keep the pairs of the comparison, because every live item is scored against every desired item. */
const maxCandidates = 500 * 500;

/**
 * Pairs the items of two redacted lists. An item without a partner is removed or added.
 *
 * @param compared the pairs that `compareTrees` used, which are kept unless there are better ones
 */
export function pairItems(live: readonly ConfigNode[], desired: readonly ConfigNode[], compared: ItemPairs): ItemPairs {
  if (live.length * desired.length > maxCandidates) return compared;

  const [liveNames, desiredNames] = [uniqueNames(live), uniqueNames(desired)];
  const liveItems = describeItems(live, liveNames, new Set(desiredNames));
  const desiredItems = describeItems(desired, desiredNames, new Set(liveNames));
  const scores = desiredItems.map((item, index) =>
    liveItems.map((old, liveIndex) => scorePair(old, item, compared.get(index) === liveIndex)),
  );
  return choosePairs(scores);
}

interface Item {
  /** The item's name, if the other list has an item with this name too. */
  readonly keptName: string | undefined;
  /** Each line of each value, prefixed with its keys. */
  readonly lines: ReadonlySet<string>;
}

type Name = string | undefined;

function describeItems(items: readonly ConfigNode[], names: readonly Name[], otherNames: ReadonlySet<Name>) {
  return items.map(
    (item, index): Item => ({
      keptName: otherNames.has(names[index]) ? names[index] : undefined,
      lines: linesOf(item),
    }),
  );
}

/** Names each item. A name that is repeated, as for two routes to the same network, identifies neither item. */
function uniqueNames(items: readonly ConfigNode[]): readonly Name[] {
  const names = items.map(nameItem);
  const byName = Map.groupBy(names, (name) => name);
  return names.map((name) => (byName.get(name)?.length === 1 ? name : undefined));
}

function linesOf(item: ConfigNode): ReadonlySet<string> {
  const lines = scalarsWithPaths(item).flatMap(({ node, path }) => {
    const keys = path.filter((step) => typeof step === "string").join(".");
    return node.text.split("\n").map((line) => `${keys}: ${line}`);
  });
  return new Set(lines);
}

/** Each criterion outweighs the ones after it. If two items have swapped places, the smaller one is shown as moved. */
const weights = { lineOfSameItem: 1e7, similarity: 1e4, compared: 1 };

/** Scores how likely the desired item is an edit of the live item. Items with a score of 0 are never paired. */
function scorePair(live: Item, desired: Item, wasCompared: boolean): number {
  if (live.keptName !== desired.keptName) return 0;

  const [fewer, more] = live.lines.size < desired.lines.size ? [live, desired] : [desired, live];
  const common = [...fewer.lines].filter((line) => more.lines.has(line));
  // Two placeholders that look the same only stand for the same value if the comparison has checked that.
  if (!wasCompared && common.some(hasRedaction)) return 0;

  const similarity = (2 * common.length) / Math.max(1, live.lines.size + desired.lines.size);
  const isSameItem = live.keptName !== undefined || similarity === 1;
  return (
    (isSameItem ? common.length * weights.lineOfSameItem : 0) +
    Math.round(similarity * weights.similarity) +
    (wasCompared ? weights.compared : 0)
  );
}

/** Chooses the pairs with the highest total score that keep the order of both lists (a weighted LCS). */
function choosePairs(scores: readonly (readonly number[])[]): ItemPairs {
  // `totals[d][l]` is the best total for the desired items from `d` on, and the live items from `l` on.
  const totals = scores.map((row) => row.map(() => 0));
  const total = (desired: number, live: number) => totals[desired]?.[live] ?? 0;
  for (const [desired, row] of [...totals.entries()].reverse()) {
    for (const live of [...row.keys()].reverse()) {
      const ifPaired = (scores[desired]?.[live] ?? 0) + total(desired + 1, live + 1);
      row[live] = Math.max(ifPaired, total(desired + 1, live), total(desired, live + 1));
    }
  }

  const pairs = new Map<number, number>();
  for (let desired = 0, live = 0; total(desired, live) > 0;) {
    if (total(desired, live) === total(desired, live + 1)) live += 1;
    else if (total(desired, live) === total(desired + 1, live)) desired += 1;
    else pairs.set(desired++, live++);
  }
  return pairs;
}
