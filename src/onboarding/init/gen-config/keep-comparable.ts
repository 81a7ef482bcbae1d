/** A difference in what detection understands of two revisions must not look like a change to the nodes. */
import type { Cluster, NodeEntry } from "../../../cluster/cluster.ts";
import { layerPath, nodeSources } from "../../../cluster/discover-nodes.ts";

export interface Side {
  readonly cluster: Cluster;
  /** All files of the revision. */
  readonly paths: ReadonlySet<string>;
}

/** Leaves out the generated nodes of one side that the other side doesn't understand in the same way. */
export function keepComparable(own: Side, other: Side): Cluster {
  const { cluster } = own;
  if (cluster.config.generate === undefined) return cluster;

  // File names alone don't show that a whole cluster is new or gone.
  if (other.cluster.nodes.length === 0 && cluster.detected?.recipeFile === undefined) return { ...cluster, nodes: [] };

  // A field may have moved to a patch that can't be read. It would look removed.
  const [unread, otherUnread] = [own, other].map((side) => side.cluster.detected?.unreadPatches?.length);
  if (otherUnread !== undefined && other.cluster.nodes.length > 0 && unread !== otherUnread)
    return { ...cluster, nodes: [] };

  const isOnBothSides = ({ name }: NodeEntry) => other.cluster.nodes.some((node) => node.name === name);
  const nodes = cluster.nodes.filter((node) =>
    isOnBothSides(node) ? !isMisread(node, own, other) : isReallyAbsent(node, cluster, other),
  );
  return { ...cluster, nodes };
}

/** Gives a cluster the guessed form that fits both sides. If none does, the form really changes. */
export function withSharedForm(cluster: Cluster, other: Cluster): Cluster {
  const { generate } = cluster.config;
  const talosVersion = cluster.detected?.guessedForms?.find((form) => other.detected?.guessedForms?.includes(form));
  if (generate === undefined || talosVersion === undefined) return cluster;
  return { ...cluster, config: { ...cluster.config, generate: { ...generate, talosVersion } } };
}

/** A role is never added or removed, and neither is a node whose own patch is on both sides. */
function isReallyAbsent(node: NodeEntry, cluster: Cluster, other: Side): boolean {
  const standsForRole = node.address?.endsWith(".invalid");
  const own = patchesOf(node, cluster).filter(({ path }) => path.includes("{node}"));
  return !standsForRole && !own.some(({ file }) => other.paths.has(file));
}

/** Checks whether the sides' doubts differ, and only one places a patch: one that both have, or where only one guesses. */
function isMisread(node: NodeEntry, own: Side, other: Side): boolean {
  const hasSameDoubts = String(own.cluster.detected?.doubts) === String(other.cluster.detected?.doubts);
  if (hasSameDoubts || other.cluster.config.generate === undefined) return false;

  const [ours = [], theirs = []] = [own, other].map(({ cluster }) => patchesOf(node, cluster).map(({ file }) => file));
  const isPlacedOnce = (file: string) => ours.includes(file) !== theirs.includes(file);
  const isOnBothSides = (file: string) => own.paths.has(file) && other.paths.has(file);
  const isGuessedOnce = own.cluster.detected?.guessesPatches !== other.cluster.detected?.guessesPatches;
  return [...ours, ...theirs].some((file) => isPlacedOnce(file) && (isOnBothSides(file) || isGuessedOnce));
}

function patchesOf({ name, role = "controlplane" }: NodeEntry, cluster: Cluster) {
  const { patches, fileName, roleNames } = nodeSources(cluster, name);
  return patches.map(({ path }) => ({ path, file: layerPath(path, { name: fileName, role }, roleNames) }));
}
