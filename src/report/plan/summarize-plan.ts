/** The facts about a plan that all output formats share. */

import { parseTalosVersion } from "../../config/images/talos-version.ts";
import { controllerCode, isRefusedByTalos } from "../../config/validation/finding.ts";
import type { SafeImage, SafeLocation, SafeNodeDiff, SafeNote, SafePlan, SafeText } from "../../redaction/redacted.ts";
import { formatLocation } from "../../shared/errors.ts";
import { isLarge, listNames } from "../text/node-tables.ts";
import { plural, shortList } from "../text/plain-text.ts";

export interface PlanSummary {
  readonly nodes: number;
  readonly changed: number;
  readonly unchanged: number;
  readonly unreachable: number;
  readonly invalid: number;
  readonly withheld: number;
  /** Nodes whose image differs from the desired one. */
  readonly upgrades: number;
  /** Changed Talos files that the nodes' diffs don't cover. */
  readonly files: number;
  /** Those of them that the head breaks. */
  readonly invalidFiles: number;
  /** "2 of 3 nodes change, 1 needs an upgrade" */
  readonly headline: string;
}

/** Counts the nodes by their result, and writes the headline. */
export function summarizePlan(plan: SafePlan): PlanSummary {
  const { files = [] } = plan;
  const count = (matches: (node: SafeNodeDiff) => boolean) => plan.nodes.filter(matches).length;
  const counts = {
    nodes: plan.nodes.length,
    changed: count((node) => node.kind === "changed"),
    unchanged: count((node) => node.kind === "unchanged"),
    unreachable: count((node) => node.kind === "unreachable"),
    invalid: count(isInvalid),
    withheld: count((node) => node.kind === "withheld"),
    upgrades: count(needsUpgrade),
    files: files.length,
    invalidFiles: files.filter(({ notes }) => notes.some(({ severity }) => severity === "error")).length,
  };
  return { ...counts, headline: headline(plan, counts) };
}

/** Checks whether the node's config can't be built, or Talos or one of its controllers would refuse it. */
export function isInvalid(node: SafeNodeDiff): boolean {
  return node.kind === "invalid" || (node.kind === "changed" && node.notes.some(isRefused));
}

const isRefused = (note: SafeNote) =>
  isRefusedByTalos(note) || (note.code === controllerCode && note.severity === "error");

/** Checks whether a plan fails the job and the CLI. Offline, only what the change breaks is an error, so each one counts. */
export function isBroken(plan: SafePlan): boolean {
  const { invalid, invalidFiles } = summarizePlan(plan);
  const hasError = collectNotes(plan).some(({ note }) => note.severity === "error");
  return invalid + invalidFiles > 0 || (plan.mode === "offline" && hasError);
}

/** Checks whether the node's Talos has to be upgraded, or a staged upgrade discarded. */
export function needsUpgrade(node: SafeNodeDiff): node is SafeNodeDiff & { readonly image: SafeImage } {
  return "image" in node && node.image !== undefined && node.image.upgrade !== "none";
}

/** Checks whether the node's config or image differs from the repository. */
export function differs(node: SafeNodeDiff): boolean {
  return node.kind === "changed" || needsUpgrade(node);
}

type Counts = Omit<PlanSummary, "headline">;

function headline(plan: SafePlan, counts: Counts): string {
  const { nodes, unreachable, invalid, withheld, files } = counts;
  if (nodes + files === 0) return plan.files ? "no Talos file differs" : "no nodes selected";

  const parts = plan.mode === "offline" ? offlineParts(plan, counts) : liveParts(counts);
  const unbootable = plan.nodes.filter(({ notes }) => notes.some(breaksBoot)).length;
  if (unbootable > 0) parts.push(`${unbootable} can't boot`);
  const notInEffect = plan.nodes.filter(({ notes }) =>
    notes.some(({ code }) => code === "config_not_in_effect"),
  ).length;
  if (notInEffect > 0) parts.push(`not in effect on ${plural(notInEffect, "node")}`);
  if (invalid > 0) parts.push(`${invalid} invalid`);
  if (unreachable > 0) parts.push(`${unreachable} unreachable`);
  if (withheld > 0) parts.push(`${withheld} withheld`);
  if (files > 0) parts.push(describeFiles(counts));
  return parts.join(", ");
}

function describeFiles({ files, invalidFiles, changed }: Counts): string {
  const count = `${plural(files, changed > 0 ? "more file" : "file")} ${files === 1 ? "changes" : "change"}`;
  return invalidFiles === 0 ? count : `${count}, ${invalidFiles} invalid`;
}

const breaksBoot = ({ code, severity }: SafeNote) => code === "file_breaks_boot" && severity === "error";

function liveParts(counts: Counts): string[] {
  const { upgrades } = counts;
  const needs = upgrades === 0 ? [] : [`${upgrades} ${upgrades === 1 ? "needs" : "need"} an upgrade`];
  return [...changesText(counts), ...needs];
}

function changesText({ nodes, changed, unchanged, upgrades, files }: Counts): string[] {
  if (changed > 0) return [`${changed} of ${plural(nodes, "node")} ${changed === 1 ? "changes" : "change"}`];
  if (files > 0) return [];
  if (unchanged === nodes) return [upgrades > 0 ? "no changes to the config" : "no changes"];
  return unchanged > 0 ? [`no changes on ${unchanged} of ${plural(nodes, "node")}`] : [];
}

/** An offline plan has only the pull request's changes, so its headline can name them. */
function offlineParts(plan: SafePlan, counts: Counts): string[] {
  const topics = listTopics(plan);
  const subject = topics.length === 0 ? [] : [shortList(topics, 3)];
  if (counts.changed === 0) return counts.files > 0 ? subject : changesText(counts);

  const changed = plan.nodes.filter((node) => node.kind === "changed");
  const isWhole = ({ presence }: (typeof changed)[number]) => presence === "added" || presence === "removed";
  const edited = changed.filter((node) => !isWhole(node) && countChanges(node) > 0);
  const rebooting = changed.filter(rebootCause);
  // An upgrade accounts for one change, that of the install image.
  const saysAll = edited.every((node) => needsUpgrade(node) && countChanges(node) === 1);

  const presences = (["added", "removed", "renamed"] as const).flatMap((presence) => {
    const { length } = changed.filter((node) => node.presence === presence);
    return length === 0 ? [] : [`${plural(length, "node")} ${presence}`];
  });
  return [
    ...subject,
    ...presences,
    ...(saysAll || edited.length === 0 ? [] : changesText({ ...counts, changed: edited.length })),
    ...(rebooting.length === 0 ? [] : [rebootsText(rebooting.length)]),
  ];
}

function listTopics(plan: SafePlan): readonly string[] {
  const upgrades = plan.nodes.filter(needsUpgrade).map(({ image }) => nameUpgrade(image));
  const notes = collectNotes(plan).filter(({ note }) => topicCodes.includes(note.code));
  const topics: readonly string[] = [...upgrades, ...notes.map(({ note }) => note.message)];
  return [...new Set(topics)].map((topic) => topic.replace(/^(?!Talos|Kubernetes)./, (first) => first.toLowerCase()));
}

/** Writes `1 node reboots` or `3 nodes reboot`. */
export function rebootsText(count: number): string {
  return `${plural(count, "node")} ${count === 1 ? "reboots" : "reboot"}`;
}

/** Names an upgrade in a few words. A headline isn't escaped, so it has no tag that isn't a version. */
export function nameUpgrade({ upgrade, liveVersion, desiredVersion }: SafeImage): string {
  if (upgrade === "discard") return "A staged upgrade is discarded";
  if (upgrade === "schematic") return "New Talos image";
  return `Talos ${versionText(liveVersion)} → ${versionText(desiredVersion)}`;
}

function versionText(tag = ""): string {
  return parseTalosVersion(tag) === undefined ? "unknown" : tag.replace(/^v/, "");
}

const topicCodes = ["talos_change", "kubernetes_change", "secrets_reencrypted", "secrets_bundle_moved"];

/** Checks whether a note says what the change is. A diff shows such notes first. */
export function isHighlight({ code }: SafeNote): boolean {
  return [...topicCodes, "node_added", "node_removed", "node_renamed"].includes(code);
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
  /** Each node can have the cause in a file of its own. */
  readonly locations: readonly SafeLocation[];
}

const severities = ["error", "warning", "info"] as const;

/** Collects all notes, most severe first. A note that several nodes share appears once. */
export function collectNotes(plan: SafePlan): readonly SharedNote[] {
  const all = [
    ...[...plan.notes, ...(plan.files ?? []).flatMap(({ notes }) => notes)].map((note) => ({ note, nodes: [] })),
    ...plan.nodes.flatMap(({ name, notes }) => notes.map((note) => ({ note, nodes: [name] }))),
  ];
  const alike = Map.groupBy(all, ({ note }) => JSON.stringify([note.code, note.severity, note.message, note.hint]));

  const shared = [...alike.values()].flatMap((entries) => {
    const nodes = [...new Set(entries.flatMap((entry) => entry.nodes))];
    const places = entries.flatMap(({ note }) => note.location ?? []);
    const locations = [...new Map(places.map((place) => [formatLocation(place), place])).values()];
    return entries.slice(0, 1).map(({ note }) => ({ note: withNodeNames(note, nodes), nodes, locations }));
  });
  return shared.sort((a, b) => severities.indexOf(a.note.severity) - severities.indexOf(b.note.severity));
}

/** Nodes share a note only if it names none of them, so its hint gets their names after the grouping. */
function withNodeNames(note: SafeNote, nodes: readonly SafeText[]): SafeNote {
  if (note.hint === undefined || nodes.length === 0 || isLarge(nodes)) return note;
  return { ...note, hint: note.hint.replace("<nodes>", nodes.join(" ")) as SafeText }; // all parts are redacted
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
  const named = new Set(nodes);
  const others = plan.nodes.filter((node) => !named.has(node.name)).map((node) => node.name);
  if (others.length === 0 && nodes.length > 1) return { short: `all ${nodes.length} nodes` };

  const names = listNames(nodes, write);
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
