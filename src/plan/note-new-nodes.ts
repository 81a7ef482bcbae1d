import type { NodeEntry } from "../desired/cluster/cluster.ts";
import { discoverNodes } from "../desired/layouts/discover-nodes.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import { joinHint } from "../diff/offline/compare-revisions.ts";
import type { Note } from "../shared/errors.ts";
import type { PlanRequest } from "./plan-request.ts";

/**
 * Names the nodes that a change adds, and that the plan has no diff for.
 *
 * Either the machine doesn't answer yet, or the default branch's settings list their nodes, and lack this one.
 */
export async function noteNewNodes(
  { cluster, files, beforePush, defaultBranch = beforePush, base = defaultBranch }: PlanRequest,
  diffs: readonly NodeDiff[],
  options: { readonly signal: AbortSignal },
): Promise<readonly Note[]> {
  if (base === undefined || cluster.detected) return [];

  const isListed = (node: NodeEntry) => cluster.nodes.some((listed) => fileNameOf(listed) === fileNameOf(node));
  const isSilent = ({ name }: NodeEntry) =>
    diffs.some((diff) => diff.kind === "unreachable" && diff.node.name === name);
  const { nodes } = cluster.findsNodes ? cluster : await discoverNodes(cluster.config, files, options);
  const withoutDiff = nodes.filter((node) => !isListed(node) || isSilent(node));
  if (withoutDiff.length === 0) return [];

  // A base without nodes has its files in another place.
  const before = (await discoverNodes(cluster.config, base, options)).nodes.map(fileNameOf);
  const added = before.length === 0 ? [] : withoutDiff.filter((node) => !before.includes(fileNameOf(node)));
  return added.map((node) => ({
    code: "node_added",
    severity: "info",
    message: `New node: ${node.name}`,
    hint: isListed(node) ? joinHint(node.name) : `${listHint} ${joinHint(node.name)}`,
  }));
}

const listHint = "Your settings list their nodes, so run `talos-chatops init` to add this one.";

const fileNameOf = ({ name, fileName = name }: NodeEntry) => fileName;
