import { UserError } from "../shared/errors.ts";
import { nearestName } from "../shared/nearest-name.ts";
import { shortList } from "../shared/plain-text.ts";
import type { Role } from "../talos/role.ts";

export interface Selectable {
  readonly name: string;
  readonly role?: Role;
}

const groups = ["all", "controlplane", "workers"] as const;

/**
 * Returns the selected nodes in the settings' order. A selector is a name, a glob or a group, with an optional
 * `<cluster>/` prefix. A node with an unknown role is in both groups, so that its error is reported.
 */
export function selectNodes<T extends Selectable>(
  clusterName: string,
  nodes: readonly T[],
  selectors: readonly string[],
): readonly T[] {
  const words = selectors.flatMap((selector) => selector.split(",")).filter((word) => word !== "");
  if (words.length === 0) {
    throw new UserError("Cannot select nodes: no node was specified", {
      code: "input_invalid",
      hint: "Use node names, all, controlplane or workers.",
    });
  }

  const chosen = new Set(words.flatMap((word) => select(clusterName, nodes, word)));
  return nodes.filter((node) => chosen.has(node));
}

function select<T extends Selectable>(clusterName: string, nodes: readonly T[], word: string): readonly T[] {
  const slash = word.indexOf("/");
  if (slash !== -1 && word.slice(0, slash) !== clusterName) throw unknownNodeError(clusterName, nodes, word);

  const selector = word.slice(slash + 1);
  const found = nodes.filter(matcher(selector));
  if (found.length > 0) return found;

  if (isGroup(selector)) throw emptyGroupError(clusterName, nodes, selector);
  throw unknownNodeError(clusterName, nodes, selector);
}

function matcher(selector: string): (node: Selectable) => boolean {
  if (selector === "all") return () => true;
  if (selector === "controlplane") return (node) => node.role !== "worker";
  if (selector === "workers") return (node) => node.role !== "controlplane";
  return (node) => matchGlob(selector, node.name);
}

function isGroup(selector: string): selector is (typeof groups)[number] {
  return groups.some((group) => group === selector);
}

function emptyGroupError(clusterName: string, nodes: readonly Selectable[], group: (typeof groups)[number]): UserError {
  const what = { all: "any node", controlplane: "control plane nodes", workers: "workers" }[group];
  return new UserError(`Cannot find ${what} in cluster ${clusterName}`, {
    code: "node_unknown",
    hint: nodes.length === 0 ? undefined : `The cluster has ${listSome(nodes.map(({ name }) => name))}.`,
  });
}

function unknownNodeError(clusterName: string, nodes: readonly Selectable[], selector: string): UserError {
  const names = nodes.map((node) => node.name);
  const present = groups.filter((group) => nodes.some(matcher(group)));
  const nearest = nearestName(selector, [...names, ...present]);

  return new UserError(`Cannot find a node ${JSON.stringify(selector)} in cluster ${clusterName}`, {
    code: "node_unknown",
    hint: nearest === undefined ? `The cluster has ${listSome(names)}.` : `Did you mean ${nearest}?`,
  });
}

function listSome(names: readonly string[]): string {
  return shortList(names, 10);
}

/**
 * Checks whether a glob with `*` and `?` matches the whole name.
 *
 * This avoids regular expressions, which could take exponential time on a glob from an untrusted comment.
 */
export function matchGlob(glob: string, name: string): boolean {
  let globIndex = 0;
  let nameIndex = 0;
  // The latest `*`, and where its match ends in the name.
  let starIndex = -1;
  let starMatchEnd = 0;

  while (nameIndex < name.length) {
    if (glob[globIndex] === "*") {
      starIndex = globIndex;
      starMatchEnd = nameIndex;
      globIndex++;
    } else if (glob[globIndex] === "?" || glob[globIndex] === name[nameIndex]) {
      globIndex++;
      nameIndex++;
    } else if (starIndex !== -1) {
      // Let the `*` match one more character, and try again from there.
      starMatchEnd++;
      globIndex = starIndex + 1;
      nameIndex = starMatchEnd;
    } else {
      return false;
    }
  }

  while (glob[globIndex] === "*") globIndex++;
  return globIndex === glob.length;
}
