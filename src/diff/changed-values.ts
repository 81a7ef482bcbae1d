/**
 * Remembers which values an operation replaces, so that a later plan can tell its revert from any other change.
 *
 * For example, an operation changes `maxPods` from 110 to 5, and fails. A plan that changes it from 5 to 110 is the
 * revert, on whichever nodes have 5. A plan that changes it from 5 to 200 isn't.
 */

import { type ConfigNode, type MapNode, revealTextAt } from "../talos/tree/config-node.ts";
import { type MachineConfig, resolvedKey, rootDocument } from "../talos/tree/machine-config.ts";
import { leafText, unset } from "./compare-fields.ts";
import { sha256 } from "./digest-plan.ts";
import { type Leaf, leavesOf } from "./leaves-of.ts";

/** A change of one field or version. The texts can contain secrets. */
export interface ValueChange {
  readonly id: string;
  readonly from: string;
  readonly to: string;
}

/** Hashes of the old and the new value of each change. */
export type ChangedValues = readonly string[];

/** Keeps the journal small. The revert of a change whose hashes don't fit counts as an ordinary change. */
const maxHashes = 1000;

const hashOf = (side: "old" | "new", id: string, value: string) =>
  sha256(JSON.stringify([side, id, value])).slice(0, 12);

/**
 * Adds the hashes of an operation's changes to the hashes of an earlier, failed operation. Reverts are skipped.
 *
 * A value set by the failed operation only becomes a valid revert target if all changing nodes had that value.
 * Otherwise a revert would spread the value to more nodes. For example, the failed operation left one node at 5 and
 * another at 110, and the next operation sets both to 200. Going from 200 to 110 is then a revert, but to 5 isn't.
 */
export function withChanges(failed: ChangedValues, changes: readonly ValueChange[]): ChangedValues {
  const nonReverts = changes.filter((change) => change.from !== change.to && !isRevert(change, failed));
  const added = nonReverts.flatMap(({ id, from, to }) => {
    const differsBetweenNodes = () => nonReverts.some((other) => other.id === id && other.from !== from);
    const wouldSpread = hasFailedValue({ id, from }, failed) && differsBetweenNodes();
    return wouldSpread ? [hashOf("new", id, to)] : [hashOf("old", id, from), hashOf("new", id, to)];
  });
  return [...new Set([...failed, ...added])].slice(0, maxHashes);
}

/** Checks whether a change restores a value that the failed operation replaced. */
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

/** Returns the version and schematic changes of a Talos install. A value missing from `target` is unchanged. */
export function talosChanges(running: System, target: System = {}): readonly [ValueChange, ValueChange] {
  const changeOf = (id: keyof System) => ({ id, from: running[id] ?? unset, to: target[id] ?? running[id] ?? unset });
  return [changeOf("version"), changeOf("schematicId")];
}

/** Returns the changes of a Kubernetes upgrade: one for each running version other than `to`. */
export function kubernetesChanges(running: readonly string[], to: string): readonly ValueChange[] {
  return [...new Set(running)].filter((from) => from !== to).map((from) => ({ id: "Kubernetes", from, to }));
}

interface FieldChange extends ValueChange, Pick<Leaf, "document" | "path"> {}

/**
 * Returns the live and desired value of every field in either config, including unchanged fields.
 *
 * The ids are salted with the node's own keys, so a stored hash can't be used to guess a secret.
 */
export function configChanges(live: MachineConfig, desired: MachineConfig): readonly FieldChange[] {
  const keys = ["machine.ca.key", "machine.token"].map((path) => revealTextAt(rootDocument(live)?.root, path));
  const salt = sha256(keys.join());
  const [before, after] = [leavesOf(live.documents, resolvedKey), leavesOf(desired.documents, resolvedKey)];

  return [...new Map([...before, ...after])].map(([id, { document, path }]) => ({
    id: `${salt} ${id}`,
    from: leafText(before.get(id)),
    to: leafText(after.get(id)),
    document,
    path,
  }));
}

/**
 * Returns a config that reverts a failed change on a node, and changes nothing else.
 *
 * If `desired` contains only reverts, it is returned as is. Otherwise the result is `live` with the reverts applied.
 * @returns undefined if the result would be such a mix and still have a failed value. Neither Git nor the node has ever
 * had that config.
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

  // Check unchanged fields too, because Git may still have a failed value.
  // Ignore images: versions change in separate rounds, so any config may be combined with either version.
  const unrevertedFields = fields.filter(({ reverts, path }) => !reverts && path.at(-1) !== "image");
  if (unrevertedFields.some((field) => hasFailedValue(field, failed))) return undefined;

  const byKey = ({ documents }: MachineConfig) => new Map(documents.map((one) => [resolvedKey(one), one]));
  const [before, after] = [byKey(live), byKey(desired)];
  const documents = [...new Map([...before, ...after])].flatMap(([key, document]) => {
    const documentChanges = changes.filter((change) => resolvedKey(change.document) === key);
    const root = takeReverts(before.get(key)?.root, after.get(key)?.root, documentChanges);
    return root?.kind === "map" ? { ...document, root } : [];
  });
  return { documents };
}

/** Captures the repository and tag of `"registry.k8s.io/kube-proxy:v1.34.3"`. The quotes come from `canonicalText`. */
const componentImage = /^(.*\/kube(?:let|-[a-z-]+)):(v[\w.-]+)"$/;

/** Converts a new tag of a component's image to a Kubernetes version change, as `upgrade-k8s` records it. */
function asVersionChange({ from, to }: ValueChange): readonly ValueChange[] {
  const [, repository, running] = componentImage.exec(from) ?? [];
  const [, nextRepository, target] = componentImage.exec(to) ?? [];
  return running && target && repository === nextRepository ? kubernetesChanges([running], target) : [];
}

type Subtree = ConfigNode | undefined;

/**
 * Merges two subtrees, taking reverted fields from `desired` and everything else from `live`.
 * @param changes the changes inside this subtree, with relative paths
 */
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
