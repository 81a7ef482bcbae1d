import type { NodeEntry } from "../desired/cluster/cluster.ts";
import { discoverNodes, fileNameOf, keepNewNodes } from "../desired/layouts/discover-nodes.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import { unconfiguredCode } from "../diff/note-absent.ts";
import { joinHint } from "../diff/offline/compare-revisions.ts";
import type { Note } from "../shared/errors.ts";
import type { PlanRequest } from "./plan-request.ts";

/**
 * Returns a note for each added node that has no diff in the plan.
 *
 * Such a node is either not reachable yet, or missing from the node list in the default branch's settings.
 */
export async function noteNewNodes(
  { cluster, files, beforePush, defaultBranch = beforePush, base = defaultBranch }: PlanRequest,
  diffs: readonly NodeDiff[],
  options: { readonly signal: AbortSignal },
): Promise<readonly Note[]> {
  if (base === undefined || cluster.detected) return [];

  const isListed = (node: NodeEntry) => cluster.nodes.some((listed) => fileNameOf(listed) === fileNameOf(node));
  const isUnreachable = ({ name }: NodeEntry) =>
    diffs.some((diff) => diff.kind === "unreachable" && diff.node.name === name);
  const { nodes } = cluster.findsNodes ? cluster : await discoverNodes(cluster.config, files, options);
  const withoutDiff = nodes.filter((node) => !isListed(node) || isUnreachable(node));
  const added = await keepNewNodes(withoutDiff, cluster.config, base, options);
  // A machine that has already booted has its own advice.
  const hasAdvice = ({ name }: NodeEntry) =>
    diffs.some(
      (diff) =>
        diff.kind === "unreachable" &&
        diff.node.name === name &&
        diff.notes.some(({ code }) => code === unconfiguredCode),
    );
  const hintFor = (node: NodeEntry) => (isListed(node) ? joinHint(node.name) : `${listHint} ${joinHint(node.name)}`);
  return added.map((node) => ({
    code: "node_added",
    severity: "info",
    message: `New node: ${node.name}`,
    hint: hasAdvice(node) ? undefined : hintFor(node),
  }));
}

const listHint = "Your settings list their nodes, so run `talos-chatops init` to add this one.";
