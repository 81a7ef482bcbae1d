/**
 * Prevents a pull request from using diffs to guess secrets.
 *
 * Any value that a pull request adds (a *proposal*) may be a guess at a secret, and a match with a live value would
 * confirm the guess. A proposal is therefore only compared with a value that it replaces, and never searched for.
 */
import { type ConfigNode, mapScalars, type ScalarNode, scalarsOf } from "../talos/tree/config-node.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";

/** Returns a function that sets `isProposed` on values that no trusted config has. All configs must be unresolved. */
export function createProposalMarker(trusted: readonly MachineConfig[]): (config: MachineConfig) => MachineConfig {
  const scalars = trusted.flatMap(({ documents }) => documents.flatMap(({ root }) => scalarsOf(root)));
  const trustedTexts = new Set(scalars.map(withoutFilter));
  const mark = (node: ScalarNode) => (trustedTexts.has(withoutFilter(node)) ? node : { ...node, isProposed: true });

  return ({ documents }) => ({
    documents: documents.map((document) => ({ ...document, root: mapScalars(document.root, mark) })),
  });
}

/** Drops the filter `b64dec`. A key that moves out of the root document keeps its reference, but gets this filter. */
function withoutFilter({ text }: ScalarNode): string {
  return text.replace(/\|b64dec$/, "");
}

/** Checks whether a pull request wrote a value in this tree. */
export function hasProposal(node: ConfigNode | undefined): boolean {
  return node !== undefined && scalarsOf(node).some(({ isProposed }) => isProposed);
}

interface Matching<Item> {
  /** Items match only within their group. */
  groupOf(item: Item): string | undefined;
  keyOf(item: Item): string;
  isProposed(item: Item): boolean;
  /**
   * Lets each live item match only one desired item. Set this if the caller also compares the matched items' values, or
   * many items with the same key could each test a guess. By default, they all match the last live item with that key.
   */
  readonly isExclusive?: true;
}

/**
 * Maps desired items to the live items with the same key, but lets a pull request test only one guess for each.
 *
 * For example, a node has one document with a secret name, and a pull request adds 1,000 documents with guessed names.
 * If all were compared, the one that the diff doesn't show as new would give the name away. So the items from the
 * default branch are matched first. For each live item that is left, one of the pull request's items is compared, in
 * their order. The others count as new, even if they are right.
 */
export function matchItems<Item>(
  desired: readonly Item[],
  live: readonly Item[],
  { groupOf, keyOf, isProposed, isExclusive }: Matching<Item>,
): ReadonlyMap<Item, Item> {
  const liveGroups = Map.groupBy(live, groupOf);
  const matches = new Map<Item, Item>();
  const match = (items: readonly Item[], candidates: readonly Item[]) => {
    const byKey = Map.groupBy(candidates, keyOf);
    for (const item of items) {
      const alike = byKey.get(keyOf(item)) ?? [];
      const found = isExclusive ? alike.shift() : alike.at(-1);
      if (found !== undefined) matches.set(item, found);
    }
  };

  for (const [group, items] of Map.groupBy(desired, groupOf)) {
    const candidates = liveGroups.get(group) ?? [];
    const trusted = items.filter((item) => !isProposed(item));
    match(trusted, candidates);

    const trustedKeys = new Set(trusted.map(keyOf));
    const unmatched = candidates.filter((item) => !trustedKeys.has(keyOf(item)));
    const allowedGuesses = items.filter(isProposed).slice(0, unmatched.length);
    match(allowedGuesses, unmatched);
  }
  return matches;
}
