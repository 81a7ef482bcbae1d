import { diffArrays } from "diff";
import { parseNumber } from "../talos/fields/parse-scalar.ts";
import type { ConfigNode, ConfigPath, ListNode, MapNode, ScalarNode } from "../talos/tree/config-node.ts";
import { Secret } from "../talos/tree/secret.ts";
import { SubtreeCache } from "../talos/tree/subtree-cache.ts";
import { hasProposal } from "./limit-guesses.ts";
import type { Change } from "./node-diff.ts";

/** Compares two normalized trees. An added or removed subtree is a single change. */
export function compareTrees(desired: ConfigNode, live: ConfigNode, path: ConfigPath = []): readonly Change[] {
  const changes = comparisons.get(desired, live, () => findChanges(desired, live, path));
  // Changes contain their path, so only an empty result can be reused for the same subtree elsewhere.
  if (changes.length > 0) comparisons.forget(desired);
  return changes;
}

const comparisons = new SubtreeCache<readonly Change[]>();

function findChanges(desired: ConfigNode, live: ConfigNode, path: ConfigPath): readonly Change[] {
  if (desired.kind === "map" && live.kind === "map") return compareMaps(desired, live, path);
  if (desired.kind === "list" && live.kind === "list") return compareLists(desired, live, path);
  return canonicalText(desired) === canonicalText(live) ? [] : [{ ...addition(desired, path), kind: "changed", live }];
}

/**
 * Writes a tree as text that is equal only for trees with the same meaning.
 * @param secrets with `values`, the text contains the secrets. With `names`, their references replace them.
 */
export function canonicalText(node: ConfigNode, secrets: "values" | "names" = "values"): string {
  return secrets === "names"
    ? textsWithReferences.get(node, secrets, () => writeText(node, secrets))
    : writeText(node, secrets);
}

const textsWithReferences = new SubtreeCache<string>();

function writeText(node: ConfigNode, secrets: "values" | "names"): string {
  if (node.kind === "scalar") return JSON.stringify(secrets === "names" ? withoutSecret(node) : plainValue(node));
  if (node.kind === "list") return `[${node.items.map((item) => canonicalText(item, secrets))}]`;
  const entries = [...node.entries].sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${entries.map(([key, value]) => `${JSON.stringify(key)}:${canonicalText(value, secrets)}`)}}`;
}

/**
 * Returns the value to compare a scalar by, with any secret revealed.
 *
 * Values are compared as text, so that a secret can equal a number or a boolean. After normalization, quotes remain
 * only in free-form YAML, where `"1"` and `1` differ.
 */
function plainValue({ value, text: written, quoted }: ScalarNode): unknown {
  if (value === null) return null;

  let text: string;
  if (value instanceof Secret) text = value.reveal();
  else if (typeof value === "number") text = written;
  else text = String(value);
  return quoted && needsQuotes(text) ? { quoted: text } : text;
}

/** Checks whether the text would be a boolean or a number without quotes. */
export function needsQuotes(text: string): boolean {
  return text === "true" || text === "false" || parseNumber(text) !== undefined;
}

function withoutSecret(node: ScalarNode): unknown {
  return node.value instanceof Secret ? [node.value.references] : plainValue(node);
}

function compareMaps(desired: MapNode, live: MapNode, path: ConfigPath): readonly Change[] {
  const changes: Change[] = [];
  for (const [key, value] of desired.entries) {
    const other = live.entries.get(key);
    const below = [...path, key];
    if (other === undefined) changes.push(addition(value, below));
    else for (const change of compareTrees(value, other, below)) changes.push(change);
  }

  for (const [key, value] of live.entries) {
    if (!desired.entries.has(key)) changes.push({ kind: "removed", path: [...path, key], live: value });
  }
  return changes;
}

/** Compares two lists. Equal items are aligned first, so an insertion doesn't make all later items look changed. */
function compareLists(desired: ListNode, live: ListNode, path: ConfigPath): readonly Change[] {
  if (canonicalText(desired) === canonicalText(live)) return [];

  return pairRanges(desired, live).flatMap(({ desiredStart, liveStart, desiredItems, liveItems }) => [
    ...desiredItems.flatMap((item, offset) => {
      const old = liveItems[offset];
      const below = [...path, desiredStart + offset];
      return old === undefined ? [addition(item, below)] : compareTrees(item, old, below);
    }),
    ...liveItems
      .map((item, offset): Change => ({ kind: "removed", path: [...path, liveStart + offset], live: item }))
      .slice(desiredItems.length),
  ]);
}

/** Lists with more edits are paired entirely by position, because `diffArrays` is quadratic in the edits. */
const maxEditLength = 1000;

/**
 * Splits both lists into pairs of ranges: the runs of equal items, and what lies between them.
 *
 * Desired `a x c` and live `a b b c` give `a` with `a`, `x` with `b b`, and `c` with `c`, plus some empty pairs.
 */
function pairRanges(desired: ListNode, live: ListNode) {
  // Items from a pull request get a key that no live item has, and so are paired only by position. Otherwise one list
  // could test many guesses at a secret.
  const desiredKeys = desired.items.map((item) => (hasProposal(item) ? "proposed" : canonicalText(item)));
  const liveKeys = live.items.map((item) => canonicalText(item));
  const runs = diffArrays(desiredKeys, liveKeys, { maxEditLength }) ?? [];

  // Cut both lists at the start and at the end of each equal run.
  let position = { desired: 0, live: 0 };
  const cuts = [position];
  for (const { added: isOnlyLive, removed: isOnlyDesired, count } of runs) {
    const start = position;
    position = { desired: start.desired + (isOnlyLive ? 0 : count), live: start.live + (isOnlyDesired ? 0 : count) };
    if (!isOnlyLive && !isOnlyDesired) cuts.push(start, position);
  }

  return cuts.map((cut, index) => ({
    desiredStart: cut.desired,
    liveStart: cut.live,
    desiredItems: desired.items.slice(cut.desired, cuts[index + 1]?.desired),
    liveItems: live.items.slice(cut.live, cuts[index + 1]?.live),
  }));
}

function addition(desired: ConfigNode, path: ConfigPath): Change {
  return { kind: "added", path, desired, origin: desired.origin };
}
