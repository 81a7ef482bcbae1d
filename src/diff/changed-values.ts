/**
 * Remembers which values an operation replaces, so that a later plan can tell its revert from any other change.
 *
 * For example, an operation changes `maxPods` from 110 to 5, and fails. A plan that changes it from 5 to 110 is the
 * revert, on whichever nodes have 5. A plan that changes it from 5 to 200 isn't.
 */

import { type ConfigNode, type MapNode, revealTextAt } from "../talos/tree/config-node.ts";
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

/**
 * Adds the changes of an operation to those of a failed one.
 *
 * A value of the failed operation is one to go back to only if all changing nodes had it. Otherwise a revert would
 * spread that value.
 */
export function withChanges(failed: ChangedValues, changes: readonly ValueChange[]): ChangedValues {
  const forward = changes.filter((change) => change.from !== change.to && !isRevert(change, failed));
  const added = forward.flatMap(({ id, from, to }) => {
    const wouldSpread =
      hasFailedValue({ id, from }, failed) && forward.some((one) => one.id === id && one.from !== from);
    return [...(wouldSpread ? [] : [hashOf("old", id, from)]), hashOf("new", id, to)];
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

/** Describes an install of Talos: its version, and then its schematic. What the target doesn't name stays. */
export function talosChanges(running: System, target: System = {}): readonly [ValueChange, ValueChange] {
  const changeOf = (id: keyof System) => ({ id, from: running[id] ?? unset, to: target[id] ?? running[id] ?? unset });
  return [changeOf("version"), changeOf("schematicId")];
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
  const fields = configChanges(live, desired).map((field) => ({
    ...field,
    reverts: [field, ...asVersionChange(field)].some((change) => isRevert(change, failed)),
  }));
  const changes = fields.filter(({ from, to }) => from !== to);
  if (changes.every(({ reverts }) => reverts)) return desired;

  // A version has its own rounds, so any config may meet it.
  const staying = fields.filter(({ reverts, path }) => !reverts && path.at(-1) !== "image");
  if (staying.some((field) => hasFailedValue(field, failed))) return undefined;

  const byKey = ({ documents }: MachineConfig) => new Map(documents.map((one) => [resolvedKey(one), one]));
  const [before, after] = [byKey(live), byKey(desired)];
  const documents = [...new Map([...before, ...after])].flatMap(([key, document]) => {
    const own = changes.filter((change) => resolvedKey(change.document) === key);
    const root = takeReverts(before.get(key)?.root, after.get(key)?.root, own);
    return root?.kind === "map" ? { ...document, root } : [];
  });
  return { documents };
}

const componentImage = /^(.*\/kube(?:let|-[a-z-]+)):(v[\w.-]+)"$/;

/** Reads another tag of a component's image as a change of Kubernetes, because `upgrade-k8s` records only versions. */
function asVersionChange({ from, to }: ValueChange): readonly ValueChange[] {
  const [, repository, running] = componentImage.exec(from) ?? [];
  const [, nextRepository, target] = componentImage.exec(to) ?? [];
  return running && target && repository === nextRepository ? kubernetesChanges([running], target) : [];
}

type Subtree = ConfigNode | undefined;

/** @param changes those below this subtree, with their paths from there */
function takeReverts(
  live: Subtree,
  desired: Subtree,
  changes: readonly { readonly path: readonly string[]; readonly reverts: boolean }[],
): Subtree {
  if (!changes.some(({ reverts }) => reverts)) return live;
  if (changes.every(({ reverts }) => reverts)) return desired;

  const [before, after] = [entriesOf(live), entriesOf(desired)];
  const entries = [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const below = changes.flatMap(({ path: [first, ...path], reverts }) => (first === key ? { path, reverts } : []));
    const value = takeReverts(before.get(key), after.get(key), below);
    return value === undefined ? [] : [[key, value] as const];
  });
  return entries.length === 0 ? undefined : { kind: "map", entries: new Map(entries) };
}

const entriesOf = (node: Subtree): MapNode["entries"] => (node?.kind === "map" ? node.entries : new Map());
