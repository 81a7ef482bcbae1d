import { groupOf } from "../../desired/cluster/node-group.ts";
import type { DesiredNode } from "../../desired/config/desired-node.ts";
import type { Desired } from "../../desired/layouts/desire-nodes.ts";
import { compareConfigs } from "../../diff/compare-configs.ts";
import { scalarAt } from "../../talos/tree/config-node.ts";

/** A node in the head and base revisions. At least one side is set. */
export interface NodeSides {
  /** The name in the head, or in the base if the node is removed. */
  readonly name: string;
  readonly head?: Desired;
  readonly base?: Desired;
}

/** The maximum number of added or removed nodes for rename detection, which takes quadratic time. */
const maxCandidates = 25;

/** Pairs the nodes of two revisions by name, and then pairs the remaining nodes that look like the same machine. */
export function pairNodes(heads: readonly Desired[], bases: readonly Desired[]): readonly NodeSides[] {
  const baseByName = new Map(bases.map((base) => [base.name, base]));
  const headNames = new Set(heads.map(({ name }) => name));
  const added = heads.filter(({ name }) => !baseByName.has(name));
  const removed = bases.filter(({ name }) => !headNames.has(name));

  const hasTooManyCandidates = Math.max(added.length, removed.length) > maxCandidates;
  const sameMachines = hasTooManyCandidates ? [] : [...findRenames(added, removed)];
  const paired = new Set(sameMachines.flat());
  const renumbered = findRenumbered(heads, bases).filter(([head, base]) => !paired.has(head) && !paired.has(base));
  const renamed = new Map([...sameMachines, ...renumbered]);
  const renamedBases = new Set(renamed.values());
  return [
    ...heads.map((head) => ({ name: head.name, head, base: baseByName.get(head.name) ?? renamed.get(head) })),
    ...removed.filter((base) => !renamedBases.has(base)).map((base) => ({ name: base.name, base })),
  ];
}

/** Maps each added node to the removed node that is the same machine. Ambiguous matches are skipped. */
function findRenames(added: readonly Desired[], removed: readonly Desired[]): ReadonlyMap<Desired, Desired> {
  const matches = added.flatMap((head) =>
    removed
      .filter((base) => head.kind === "built" && base.kind === "built" && isSameMachine(head.desired, base.desired))
      .map((base) => [head, base] as const),
  );
  const countOf = (node: Desired) => matches.filter((match) => match.includes(node)).length;
  return new Map(matches.filter((match) => match.every((node) => countOf(node) === 1)));
}

/**
 * Pairs the members of a node group by position, if the group keeps its size but all its addresses change.
 *
 * A member is named after its group and address, such as `worker-192.0.2.21`, so a new address means a new name.
 */
function findRenumbered(heads: readonly Desired[], bases: readonly Desired[]) {
  const byGroup = (nodes: readonly Desired[]) =>
    Map.groupBy(nodes, (one) => (one.kind === "built" ? groupOf(one.desired.node) : undefined));
  const oldGroups = byGroup(bases);
  const oldNames = new Set(bases.map(({ name }) => name));

  return [...byGroup(heads)].flatMap(([group, members]) => {
    const old = oldGroups.get(group) ?? [];
    const keepsAddress = members.some(({ name }) => oldNames.has(name));
    if (group === undefined || old.length !== members.length || keepsAddress) return [];

    return members.map((head, index) => [head, old[index] ?? head] as const);
  });
}

const ipAddress = /^[\d.]+$|^[\da-f]*:[\da-f:]+$/i;

/** Compares the addresses. Unless both are IPs, also accepts the same hostname, or configs that differ only in it. */
function isSameMachine(head: DesiredNode, base: DesiredNode): boolean {
  if (head.node.address === base.node.address) return true;

  const hasDifferentIps = [head, base].every(({ node }) => ipAddress.test(node.address));
  if (hasDifferentIps) return false;
  if (hostnameOf(head) !== undefined && hostnameOf(head) === hostnameOf(base)) return true;

  const changes = compareConfigs(head.config, base.config).flatMap((document) => document.changes);
  return changes.every(({ path }) => path.at(-1) === "hostname");
}

function hostnameOf({ config }: DesiredNode): string | undefined {
  const names = config.documents.map(({ id, root }) =>
    scalarAt(root, id.kind === "HostnameConfig" ? "hostname" : "machine.network.hostname"),
  );
  return names.find((name) => name?.text)?.text;
}
