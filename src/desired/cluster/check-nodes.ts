import type { CommandProblem, ParsedCommand, PlacedSelector } from "../../chatops/parsed-command.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import { shortList } from "../../shared/plain-text.ts";
import { hasNodes, type KnownCluster } from "./choose-cluster.ts";

/** Reports the first selector with an unknown cluster or node, and suggests the nearest name. */
export function checkNodes(
  { command, selectors }: Exclude<ParsedCommand, { kind: "problem" }>,
  clusters: readonly KnownCluster[],
): CommandProblem | undefined {
  for (const placed of selectors) {
    const problem = checkSelector(placed, command, clusters);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function checkSelector(
  placed: PlacedSelector,
  command: { readonly name: string; readonly cluster?: string },
  clusters: readonly KnownCluster[],
): CommandProblem | undefined {
  const { selector, offset, length } = placed;
  const slash = selector.indexOf("/");
  const clusterName = slash === -1 ? command.cluster : selector.slice(0, slash);
  const candidates = clusterName === undefined ? clusters : clusters.filter(({ name }) => name === clusterName);

  if (candidates.length === 0) {
    const at = slash === -1 ? { offset, length } : { offset, length: slash };
    return {
      code: "node_unknown",
      message: "There is no such cluster",
      ...at,
      ...suggest(clusterName ?? "", clusters),
    };
  }
  if (candidates.some((cluster) => hasNodes(cluster, [selector]))) return undefined;

  const names = candidates.flatMap(({ nodes }) => nodes);
  const start = slash + 1;
  // The most similar name belongs to a node that is already running, so `join` must not suggest it.
  const suggestion =
    command.name === "join"
      ? { hint: newNodeHint }
      : suggest(selector.slice(start), names, ["all", "controlplane", "workers"]);
  const at = { offset: offset + start, length: length - start };
  return { code: "node_unknown", message: "Unknown node", ...at, ...suggestion };
}

const newNodeHint =
  "Commit the node's file first. If your settings list their nodes, also run `talos-chatops init` to add this one.";

function suggest(text: string, known: readonly { readonly name: string }[], groups: readonly string[] = []) {
  const nearest = nearestName(text, [...known.map(({ name }) => name), ...groups]);
  if (nearest !== undefined) return { nearest };

  const names = known.map(({ name }) => name);
  return { hint: `There are ${shortList(names, 10)}.` };
}
