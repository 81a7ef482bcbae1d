/** The facts about a plan that all output formats share. */
import { isRefusedByTalos } from "../../config/validation/finding.ts";
import type { SafeImage, SafeNodeDiff, SafeNote, SafePlan, SafeText } from "../../redaction/redacted.ts";
import { plural } from "../text/plain-text.ts";

export interface PlanSummary {
  readonly nodes: number;
  readonly changed: number;
  readonly unchanged: number;
  readonly unreachable: number;
  readonly invalid: number;
  readonly withheld: number;
  /** Nodes whose image differs from the desired one. */
  readonly upgrades: number;
  /** "2 of 3 nodes change, 1 needs an upgrade" */
  readonly headline: string;
}

/** Counts the nodes by their result, and writes the headline. */
export function summarizePlan(plan: SafePlan): PlanSummary {
  const count = (matches: (node: SafeNodeDiff) => boolean) => plan.nodes.filter(matches).length;
  const counts = {
    nodes: plan.nodes.length,
    changed: count((node) => node.kind === "changed"),
    unchanged: count((node) => node.kind === "unchanged"),
    unreachable: count((node) => node.kind === "unreachable"),
    invalid: count(isInvalid),
    withheld: count((node) => node.kind === "withheld"),
    upgrades: count(needsUpgrade),
  };
  return { ...counts, headline: headline(counts) };
}

/** Checks whether the node's config can't be built, or Talos would refuse it. */
export function isInvalid(node: SafeNodeDiff): boolean {
  return node.kind === "invalid" || (node.kind === "changed" && node.notes.some(isRefusedByTalos));
}

/** Checks whether the node's Talos has to be upgraded, or a staged upgrade discarded. */
export function needsUpgrade(node: SafeNodeDiff): node is SafeNodeDiff & { readonly image: SafeImage } {
  return "image" in node && node.image !== undefined && node.image.upgrade !== "none";
}

/** Checks whether the node's config or image differs from the repository. */
export function differs(node: SafeNodeDiff): boolean {
  return node.kind === "changed" || needsUpgrade(node);
}

function headline(counts: Omit<PlanSummary, "headline">): string {
  const { nodes, changed, unchanged, upgrades, unreachable, invalid, withheld } = counts;
  if (nodes === 0) return "no nodes selected";

  const parts: string[] = [];
  if (changed > 0) parts.push(`${changed} of ${plural(nodes, "node")} ${changed === 1 ? "changes" : "change"}`);
  else if (unchanged === nodes) parts.push(upgrades > 0 ? "no changes to the config" : "no changes");
  else if (unchanged > 0) parts.push(`no changes on ${unchanged} of ${plural(nodes, "node")}`);

  if (upgrades > 0) parts.push(`${upgrades} ${upgrades === 1 ? "needs" : "need"} an upgrade`);
  if (invalid > 0) parts.push(`${invalid} invalid`);
  if (unreachable > 0) parts.push(`${unreachable} unreachable`);
  if (withheld > 0) parts.push(`${withheld} withheld`);
  return parts.join(", ");
}

/** Counts the changes in all documents of a node. */
export function countChanges(node: Extract<SafeNodeDiff, { kind: "changed" }>): number {
  return node.documents.reduce((sum, document) => sum + document.changes.length, 0);
}

/** Checks whether the node's config changes need a reboot. An upgrade doesn't count. */
export function needsReboot(node: SafeNodeDiff): node is Extract<SafeNodeDiff, { kind: "changed" }> {
  return node.kind === "changed" && node.reboot.kind !== "none";
}

export interface SharedNote {
  readonly note: SafeNote;
  /** Empty for a note on the whole plan. */
  readonly nodes: readonly SafeText[];
}

const severities = ["error", "warning", "info"] as const;

/** Collects all notes, most severe first. A note that several nodes share appears once. */
export function collectNotes(plan: SafePlan): readonly SharedNote[] {
  const shared = new Map<string, { note: SafeNote; nodes: SafeText[] }>();
  const add = (note: SafeNote, node?: SafeText) => {
    const key = JSON.stringify([note.code, note.severity, note.message, note.hint, note.location]);
    const entry = shared.get(key) ?? { note, nodes: [] };
    if (node !== undefined) entry.nodes.push(node);
    shared.set(key, entry);
  };
  for (const note of plan.notes) add(note);
  for (const node of plan.nodes) for (const note of node.notes) add(note, node.name);
  return [...shared.values()].sort((a, b) => severities.indexOf(a.note.severity) - severities.indexOf(b.note.severity));
}

/** Groups the nodes that `describe` gives the same text. Drops those with an empty text. */
export function groupNodes<Diff extends SafeNodeDiff>(nodes: readonly Diff[], describe: (node: Diff) => string) {
  return [...Map.groupBy(nodes, describe)]
    .filter(([text]) => text !== "")
    .map(([text, members]) => ({ text, kind: members[0]?.kind, names: members.map((node) => node.name) }));
}

export interface NodeNames {
  /** For a title: the names, "all 12 nodes", "11 nodes, all but k8s-5" or a count. */
  readonly short: string;
  /** All names, if `short` is only a count. */
  readonly list?: string;
}

const maxNames = 6;
const maxExceptions = 3;

/**
 * Names some of the plan's nodes as briefly as possible.
 *
 * @param write escapes a name for the output format
 */
export function nameNodes(
  nodes: readonly SafeText[],
  plan: SafePlan,
  write: (name: SafeText) => string = (name) => name,
): NodeNames {
  const others = plan.nodes.filter((node) => !nodes.includes(node.name)).map((node) => node.name);
  if (others.length === 0 && nodes.length > 1) return { short: `all ${nodes.length} nodes` };

  const names = nodes.map(write).join(", ");
  if (nodes.length <= maxNames) return { short: names };
  if (others.length <= maxExceptions) {
    return { short: `${nodes.length} nodes, all but ${others.map(write).join(", ")}` };
  }
  return { short: `${nodes.length} nodes`, list: names };
}

/** Says why a sync would reboot the node, if it would. */
export function rebootCause(node: SafeNodeDiff): "upgrade" | "config" | undefined {
  if (needsUpgrade(node)) return "upgrade";
  return needsReboot(node) ? "config" : undefined;
}
