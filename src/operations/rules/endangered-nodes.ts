/** Finds the nodes that would follow a node which a network change has taken offline. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { mayHaveRebooted } from "../state/node-attempt.ts";
import { isUndoing, isVerified, type NodeRecord, type OperationRecord } from "../state/operation-record.ts";

interface Situation {
  /** The nodes with an unconfirmed change, which is undone after any late failure. */
  readonly unconfirmed: readonly Node[];
  /** Checks whether a node's confirmed network change can be undone. */
  readonly canUndo: (name: string) => boolean;
  /** Checks whether the operation has stopped waiting for a node's reboot. A network change may only fail at a boot. */
  readonly isOverdue: (entry: NodeRecord) => boolean;
}

/**
 * Maps each node that shows whether a network change lasts to the *endangered* nodes. They have had the change for less
 * time, and couldn't be rolled back once they have dropped off too.
 *
 * Only the first node of each role counts. If an earlier one still works, the failure probably has another cause. But a
 * reboot can start a fault's delay over. So the first node that the current round hasn't rebooted counts too, and it
 * also endangers the earlier nodes that have rebooted.
 */
export function findEndangered(
  { networkChangedNodes = [], nodes: entries }: Pick<OperationRecord, "networkChangedNodes" | "nodes">,
  nodes: readonly Node[],
  { unconfirmed, canUndo, isOverdue }: Situation,
): ReadonlyMap<Node, readonly Node[]> {
  if (networkChangedNodes.length === 0) return new Map();

  const byName = new Map(nodes.map((node) => [node.name, node]));
  const records = new Map(entries.map((entry) => [entry.name, entry]));
  const changed = networkChangedNodes.flatMap((name) => {
    const [node, entry] = [byName.get(name), records.get(name)];
    return node && entry ? [{ node, entry }] : [];
  });

  const mustBeBack = (entry: NodeRecord) =>
    entry.phase.kind === "changing" && (entry.attempt?.step === "uncordon" || isOverdue(entry));
  const firstOfRoles = [...Map.groupBy(changed, ({ node }) => node.role).values()].flatMap((peers) => [
    ...peers.slice(0, 1).filter(({ entry }) => mustBeOnline(entry) || mustBeBack(entry)),
    ...peers.filter(({ entry }) => mustBeOnline(entry) && !mayHaveRebooted(entry)).slice(0, 1),
  ]);

  const pairs = firstOfRoles.map((first) => {
    const position = changed.indexOf(first);
    const followers = changed
      .filter(({ entry }, index) => (index > position || mayHaveRebooted(entry)) && !isBeingReverted(entry))
      .flatMap(({ node }) => (canUndo(node.name) ? node : []));
    return [first.node, [...new Set([...followers, ...unconfirmed])].filter((node) => node !== first.node)] as const;
  });
  return new Map(pairs.filter(([, endangered]) => endangered.length > 0));
}

/** Checks for a node that has failed by itself. Its revert may reboot it, and must not be interrupted. */
function isBeingReverted(entry: NodeRecord): boolean {
  return entry.phase.kind === "reverting" && !isUndoing(entry);
}

/** A node's work in a later round, such as an image pull or a drain, only takes it offline with its reboot. */
export function mustBeOnline(entry: NodeRecord): boolean {
  return isVerified(entry) || (entry.phase.kind === "changing" && !mayHaveRebooted(entry));
}
