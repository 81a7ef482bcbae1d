/**
 * Remembers which values an operation replaces, so that a later plan can tell its revert from any other change.
 *
 * For example, an operation changes `maxPods` from 110 to 5, and fails. A plan that changes it from 5 to 110 is the
 * revert, on whichever nodes have 5. A plan that changes it from 5 to 200 isn't.
 */

import { type ConfigNode, type MapNode, mapChildren, revealTextAt } from "../talos/tree/config-node.ts";
import { type MachineConfig, resolvedKey, rootDocument } from "../talos/tree/machine-config.ts";
import { type Leaf, leavesOf, unset } from "./compare-fields.ts";
import { canonicalText } from "./compare-trees.ts";
import { sha256 } from "./digest-plan.ts";

/** One field or version that gets another value. Its texts can be secret. */
export interface ValueChange {
  readonly id: string;
  readonly from: string;
  readonly to: string;
}

/** Hashes of the old and the new value of each change. */
export type ChangedValues = readonly string[];

/** Keeps the journal small. Nodes with the same change share their hashes. */
const maxHashes = 1000;

const hashOf = (side: "old" | "new", id: string, value: string) =>
  sha256(JSON.stringify([side, id, value])).slice(0, 12);

/** Adds the changes of an operation to those of a failed one. A value that has failed is never one to go back to. */
export function withChanges(failed: ChangedValues, changes: readonly ValueChange[]): ChangedValues {
  const added = changes
    .filter((change) => change.from !== change.to && !isRevert(change, failed))
    .flatMap(({ id, from, to }) => {
      const old = hasFailedValue({ id, from }, failed) ? [] : [hashOf("old", id, from)];
      return [...old, hashOf("new", id, to)];
    });
  return [...new Set([...failed, ...added])].slice(0, maxHashes);
}

/** Checks whether a change replaces a value of the failed operation with the one before it. */
export function isRevert(change: ValueChange, failed: ChangedValues): boolean {
  const { id, from, to } = change;
  return from !== to && hasFailedValue(change, failed) && failed.includes(hashOf("old", id, to));
}

/** Checks whether the current value is one that the failed operation has set. */
export function hasFailedValue({ id, from }: Omit<ValueChange, "to">, failed: ChangedValues): boolean {
  return failed.includes(hashOf("new", id, from));
}

interface System {
  readonly version?: string;
  readonly schematicId?: string;
}

/** Describes an install of Talos. What the target doesn't name stays. */
export function talosChange(running: System, target: System = {}): ValueChange {
  const { version = running.version, schematicId = running.schematicId } = target;
  return { id: "Talos", from: `${running.version} ${running.schematicId}`, to: `${version} ${schematicId}` };
}

/** Describes an upgrade of Kubernetes, once for each version that runs. */
export function kubernetesChanges(running: readonly string[], to: string): readonly ValueChange[] {
  return [...new Set(running)].filter((from) => from !== to).map((from) => ({ id: "Kubernetes", from, to }));
}

interface FieldChange extends ValueChange, Pick<Leaf, "document" | "path"> {}

/**
 * Compares each field that one of the configs has. It lists equal fields too.
 *
 * The ids include the node's own keys, so a stored hash doesn't help to guess a secret.
 */
export function configChanges(live: MachineConfig, desired: MachineConfig): readonly FieldChange[] {
  const keys = ["machine.ca.key", "machine.token"].map((path) => revealTextAt(rootDocument(live)?.root, path));
  const salt = sha256(keys.join());
  const [before, after] = [leavesOf(live.documents, resolvedKey), leavesOf(desired.documents, resolvedKey)];
  const textOf = (leaf: Leaf | undefined) => (leaf ? canonicalText(leaf.value) : unset);

  return [...new Map([...before, ...after])].map(([id, { document, path }]) => ({
    id: `${salt} ${id}`,
    from: textOf(before.get(id)),
    to: textOf(after.get(id)),
    document,
    path,
  }));
}

/**
 * Returns the config that takes a failed change off a node, and changes nothing else.
 *
 * That is `desired` itself if it only reverts. If it has other changes too, it is `live` with the previous values.
 * @returns undefined if that would be a mix that neither Git nor the node has ever had, because a failed value stays
 */
export function revertedConfig(
  live: MachineConfig,
  desired: MachineConfig,
  failed: ChangedValues,
): MachineConfig | undefined {
  const fields = configChanges(live, desired);
  const reverts = fields.filter((field) => isRevert(field, failed));
  const others = fields.filter((field) => !reverts.includes(field));
  if (others.every(({ from, to }) => from === to)) return desired;

  // A version has its own rounds, so any config may meet it.
  if (others.some((field) => field.path.at(-1) !== "image" && hasFailedValue(field, failed))) return undefined;

  // A removal may take an empty parent with it, which another field needs.
  const removalsFirst = reverts.toSorted((one, other) => Number(one.to !== unset) - Number(other.to !== unset));
  return removalsFirst.reduce(withField, live);
}

const emptyMap: MapNode = { kind: "map", entries: new Map() };

/** The fields that make a document, and so come and go with it. */
const headers = ["apiVersion", "kind", "name"];

function withField({ documents }: MachineConfig, { document, path, to }: FieldChange): MachineConfig {
  const own = documents.find((one) => resolvedKey(one) === resolvedKey(document));
  const removesDocument = to === unset && (own === undefined || headers.includes(path.join(".")));
  if (removesDocument) return { documents: documents.filter((one) => one !== own) };

  const before =
    own?.root ?? mapChildren(document.root, (value, key) => (headers.includes(`${key}`) ? value : undefined));
  const root = withValue(before, path, to === unset ? undefined : valueAt(document.root, path));
  const changed = { ...(own ?? document), root };
  return { documents: own ? documents.with(documents.indexOf(own), changed) : [...documents, changed] };
}

/** A key can have dots, as a sysctl has. So these two take a path as a list. */
function valueAt(node: ConfigNode | undefined, [key, ...rest]: readonly string[]): ConfigNode | undefined {
  if (key === undefined) return node;
  return node?.kind === "map" ? valueAt(node.entries.get(key), rest) : undefined;
}

function withValue(map: MapNode, [key = "", ...rest]: readonly string[], value: ConfigNode | undefined): MapNode {
  const child = map.entries.get(key);
  const parent = child?.kind === "map" ? child : emptyMap;
  const changed = rest.length === 0 ? value : withValue(parent, rest, value);

  const entries = new Map(map.entries);
  const isEmptied = value === undefined && changed?.kind === "map" && changed.entries.size === 0;
  if (changed === undefined || isEmptied) entries.delete(key);
  else entries.set(key, changed);
  return { ...map, entries };
}
