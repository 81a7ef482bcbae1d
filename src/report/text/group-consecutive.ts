/** Splits a list into runs. An item joins the current run if it `continues` the item before it. */
export function groupConsecutive<Item>(items: readonly Item[], continues: (previous: Item, next: Item) => boolean) {
  const runs: [Item, ...Item[]][] = [];
  for (const item of items) {
    const previous = runs.at(-1)?.at(-1);
    if (previous !== undefined && continues(previous, item)) runs.at(-1)?.push(item);
    else runs.push([item]);
  }
  return runs;
}
