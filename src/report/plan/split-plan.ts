/** Divides a pull request's plan in two. Each change is in exactly one part, so together they show what is approved. */

import type { SafeDocumentDiff, SafeNodeDiff, SafePlan } from "../../diff/redaction/redacted.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import { differs, isInvalid } from "./plan-facts.ts";

/** Problems and notes stay in `own`, which is never collapsed. */
export function splitPlan(plan: SafePlan): { readonly own: SafePlan; readonly pending?: SafePlan } {
  const compared = plan.nodes.filter((node) => "image" in node && !isInvalid(node));
  const nodes = compared.map((node) => ({ ...partOf(node, true), notes: [] }));
  if (!nodes.some(differs)) return { own: plan };
  return {
    own: { ...plan, nodes: plan.nodes.map((node) => (compared.includes(node) ? partOf(node, false) : node)) },
    pending: { ...plan, nodes, notes: [] },
  };
}

function partOf(whole: SafeNodeDiff, isPending: boolean): SafeNodeDiff {
  if (whole.kind !== "changed" && whole.kind !== "unchanged") return whole;

  const { image, isUpgradePending = false } = whole;
  const node =
    image && isUpgradePending !== isPending ? { ...whole, image: { ...image, upgrade: "none" as const } } : whole;
  if (node.kind === "unchanged") return node;

  const documents = node.documents.flatMap((document) => {
    const { changes, elsewhere = [] } = Object.groupBy(document.changes, (change) =>
      (change.isPending ?? false) === isPending ? "changes" : "elsewhere",
    );
    return changes ? [{ ...document, changes, elsewhere }] : [];
  });
  if (documents.length === 0) return { ...node, kind: "unchanged" };

  const changed = new Set(documents.flatMap(pathsOf));
  const all = new Set(node.documents.flatMap(pathsOf));
  // A redacted path may match no change.
  const paths = node.reboot.paths.filter((path) => changed.has(path) || !all.has(path));
  return { ...node, documents, reboot: { kind: paths.length === 0 ? "none" : node.reboot.kind, paths } };
}

function pathsOf({ id, changes }: SafeDocumentDiff): readonly string[] {
  return changes.map(({ path }) => formatPath(id.kind === undefined ? path : [id.kind, ...path]));
}
