import type { SafeDocumentDiff, SafeNodeDiff, SafePlan } from "../../diff/redaction/redacted.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import { changesKubernetes, differs, isInvalid } from "./plan-facts.ts";

/**
 * Splits a pull request's plan into its `own` changes and the changes already `pending` on the default branch.
 *
 * Each change is in exactly one part, so together the parts show everything that is approved. Problems and notes stay
 * in `own`, which is never collapsed. Only the note about a pending Kubernetes version moves.
 */
export function splitPlan(plan: SafePlan): { readonly own: SafePlan; readonly pending?: SafePlan } {
  const compared = plan.nodes.filter((node) => "image" in node && !isInvalid(node));
  const pendingParts = compared.map((node) => ({ ...partOf(node, "pending"), notes: pendingNotes(node) }));
  if (!pendingParts.some(differs)) return { own: plan };

  const ownPart = (node: SafeNodeDiff) => {
    const moved = pendingNotes(node);
    return { ...partOf(node, "own"), notes: node.notes.filter((note) => !moved.includes(note)) };
  };
  return {
    own: { ...plan, nodes: plan.nodes.map((node) => (compared.includes(node) ? ownPart(node) : node)) },
    pending: { ...plan, nodes: pendingParts, notes: [] },
  };
}

function pendingNotes(node: SafeNodeDiff): SafeNodeDiff["notes"] {
  const isPending = changesKubernetes(partOf(node, "pending")) && !changesKubernetes(partOf(node, "own"));
  return isPending ? node.notes.filter(({ code }) => code === "kubernetes_change") : [];
}

/** Reduces a node's diff to either its pending changes or the pull request's own changes. */
function partOf(whole: SafeNodeDiff, part: "own" | "pending"): SafeNodeDiff {
  if (whole.kind !== "changed" && whole.kind !== "unchanged") return whole;

  const isInPart = (isPending = false) => (isPending ? "pending" : "own") === part;
  const { image, isUpgradePending } = whole;
  const isUpgradeElsewhere = !isInPart(isUpgradePending);
  const node = image && isUpgradeElsewhere ? { ...whole, image: { ...image, upgrade: "none" as const } } : whole;
  if (node.kind === "unchanged") return node;

  const documents = node.documents.flatMap((document) => {
    const { changes, elsewhere = [] } = Object.groupBy(document.changes, (change) =>
      isInPart(change.isPending) ? "changes" : "elsewhere",
    );
    return changes ? [{ ...document, changes, elsewhere }] : [];
  });
  if (documents.length === 0) return { ...node, kind: "unchanged" };

  const pathsInPart = new Set(documents.flatMap(pathsOf));
  const allPaths = new Set(node.documents.flatMap(pathsOf));
  // A redacted path may match no change. Both parts keep such a path, so that its reboot isn't hidden.
  const paths = node.reboot.paths.filter((path) => pathsInPart.has(path) || !allPaths.has(path));
  return { ...node, documents, reboot: { kind: paths.length === 0 ? "none" : node.reboot.kind, paths } };
}

/** Writes the paths of a document's changes in the format of `reboot.paths`. */
function pathsOf({ id, changes }: SafeDocumentDiff): readonly string[] {
  return changes.map(({ path }) => formatPath(id.kind === undefined ? path : [id.kind, ...path]));
}
