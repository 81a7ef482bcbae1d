/** Lines up the entries of two maps, or the items of two lists, in the order in which a diff shows them. */
import { hasRedaction } from "../../diff/redaction/placeholders.ts";
import type { SafeChange } from "../../diff/redaction/redacted.ts";
import type { ConfigNode, ListNode, MapNode } from "../../talos/tree/config-node.ts";
import { nameItem } from "./name-item.ts";
import { type ItemPairs, pairItems } from "./pair-items.ts";

/** One step of a path. */
export interface Step {
  /** A map key or a list index. A removed item has its live index, and any other item its desired index. */
  readonly key: string | number;
  /** The name of a list item, if it is the same on both sides. */
  readonly name?: string;
}

/** A value on both sides of a diff. An added value has no `live` side, and a removed value has no `desired` side. */
export interface ValuePair {
  readonly path: readonly Step[];
  readonly live?: ConfigNode;
  readonly desired?: ConfigNode;
  /** The changes at or below `path`. */
  readonly changes: readonly SafeChange[];
}

/** Lines up the children of two maps or two lists. Returns undefined for any other pair of values. */
export function alignChildren(parent: ValuePair): readonly ValuePair[] | undefined {
  const { live, desired } = parent;
  if (live?.kind === "map" && desired?.kind === "map") return alignEntries(live, desired, parent);
  if (live?.kind === "list" && desired?.kind === "list") return alignItems(live, desired, parent);
  return undefined;
}

/** Keeps the desired order, and puts the removed entries after the last entry that stays. */
function alignEntries(live: MapNode, desired: MapNode, { path, changes }: ValuePair): readonly ValuePair[] {
  const liveKeys = pairKeys(live, desired);
  const keptKeys = new Set(liveKeys.values());
  const entries = [...desired.entries.keys()].map((key) => ({ key, liveKey: liveKeys.get(key), isRemoved: false }));
  const removed = [...live.entries.keys()].flatMap((key) =>
    keptKeys.has(key) ? [] : { key, liveKey: key, isRemoved: true },
  );

  // A list item's new first key usually replaces the old one, as `deviceSelector` replaces `interface`.
  const hasNewFirstKey = typeof path.at(-1)?.key === "number" && entries[0]?.liveKey === undefined;
  const removedAt = hasNewFirstKey ? 0 : entries.findLastIndex(({ liveKey }) => liveKey !== undefined) + 1;
  const all = [...entries.slice(0, removedAt), ...removed, ...entries.slice(removedAt)];

  // A change's path doesn't tell secret keys apart, or the entries that were paired with another key.
  const hasSecretKeys = all.filter(({ key }) => hasRedaction(key)).length > 1;
  const changesByKey = Map.groupBy(changes, (change): string | number | undefined => change.path[path.length]);
  return all.map(({ key, liveKey, isRemoved }) => {
    const pair = { live: entryOf(live, liveKey), desired: isRemoved ? undefined : entryOf(desired, key) };
    const wasCompared = pair.live === live.entries.get(key) && pair.desired === desired.entries.get(key);
    const hasOwnChanges = wasCompared && !(hasSecretKeys && hasRedaction(key));
    return { ...pair, path: [...path, { key }], changes: hasOwnChanges ? (changesByKey.get(key) ?? []) : [] };
  });
}

const entryOf = (map: MapNode, key: string | undefined) => (key === undefined ? undefined : map.entries.get(key));

/** Captures the operation in the numbered keys of a JSON patch's appends, such as `add /machine/files/- (2)`. */
const append = /^(add \/.*\/-)(?: \(\d+\))?$/;

/**
 * Maps each desired key to the live key that it is compared with, which is the same key except for appends.
 * Their numbers shift when one of them is inserted or removed, so they are paired like the items of a list.
 */
function pairKeys(live: MapNode, desired: MapNode): ReadonlyMap<string, string> {
  const keptKeys = [...desired.entries.keys()].filter((key) => live.entries.has(key) && !append.test(key));
  const liveAppends = groupAppends(live);
  const appends = [...groupAppends(desired)].flatMap(([name, entries]) =>
    pairAppends(liveAppends.get(name) ?? [], entries),
  );
  return new Map([...keptKeys.map((key) => [key, key] as const), ...appends]);
}

type Entries = readonly (readonly [key: string, value: ConfigNode])[];

function groupAppends({ entries }: MapNode): ReadonlyMap<string, Entries> {
  const appends = [...entries].filter(([key]) => append.test(key));
  return Map.groupBy(appends, ([key]) => key.replace(append, "$1"));
}

/** Pairs the appends to one list, and returns each desired key with its live key. */
function pairAppends(live: Entries, desired: Entries) {
  const valuesOf = (entries: Entries) => entries.map(([, value]) => value);
  const indexes = pairItems(valuesOf(live), valuesOf(desired), pairInOrder([...desired.keys()], [...live.keys()]));
  return [...indexes].map(([index, liveIndex]) => [desired[index]?.[0] ?? "", live[liveIndex]?.[0] ?? ""] as const);
}

/** Pairs the items. An item only gets its changes if the comparison has paired it in the same way. */
function alignItems(live: ListNode, desired: ListNode, { path, changes }: ValuePair): readonly ValuePair[] {
  const isAbout = (kind: SafeChange["kind"]) => (change: SafeChange) =>
    change.kind === kind && change.path.length === path.length + 1;
  const byIndex = (some: readonly SafeChange[]) => Map.groupBy(some, (change) => Number(change.path[path.length]));
  const removals = byIndex(changes.filter(isAbout("removed")));
  const additions = byIndex(changes.filter(isAbout("added")));
  const edits = byIndex(changes.filter((change) => !isAbout("removed")(change) && !isAbout("added")(change)));

  const compared = pairInOrder(
    [...desired.items.keys()].filter((index) => !additions.has(index)),
    [...live.items.keys()].filter((index) => !removals.has(index)),
  );
  const changesOf = ({ key, liveIndex, index }: Slot) => {
    if (index === undefined) return removals.get(key);
    if (liveIndex === undefined) return additions.get(key);
    return compared.get(index) === liveIndex ? edits.get(key) : undefined;
  };

  return listSlots(pairItems(live.items, desired.items, compared), live, desired).map((slot) => {
    const [old, item] = [live.items[slot.liveIndex ?? -1], desired.items[slot.index ?? -1]];
    const [oldName, newName] = [old && nameItem(old), item && nameItem(item)];
    const name = oldName === newName ? newName : undefined;
    return { path: [...path, { key: slot.key, name }], live: old, desired: item, changes: changesOf(slot) ?? [] };
  });
}

function pairInOrder(desired: readonly number[], live: readonly number[]): ItemPairs {
  return new Map(desired.slice(0, live.length).map((index, position) => [index, live[position] ?? 0]));
}

/** An item's indexes in the live and the desired list. */
interface Slot {
  readonly key: number;
  readonly liveIndex?: number;
  readonly index?: number;
}

/** Lists the items of both lists in order. Between two pairs, the removed items come before the added ones. */
function listSlots(pairs: ItemPairs, live: ListNode, desired: ListNode): readonly Slot[] {
  const slots: Slot[] = [];
  let [liveIndex, index] = [0, 0];
  const addUnpaired = (desiredEnd: number, liveEnd: number) => {
    for (; liveIndex < liveEnd; liveIndex += 1) slots.push({ key: liveIndex, liveIndex });
    for (; index < desiredEnd; index += 1) slots.push({ key: index, index });
  };

  for (const [nextIndex, nextLiveIndex] of pairs) {
    addUnpaired(nextIndex, nextLiveIndex);
    slots.push({ key: index, liveIndex, index });
    [liveIndex, index] = [liveIndex + 1, index + 1];
  }
  addUnpaired(desired.items.length, live.items.length);
  return slots;
}
