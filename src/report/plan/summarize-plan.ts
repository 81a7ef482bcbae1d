/** The counts and the headline of a plan, for all output formats. */

import type { SafeNodeDiff, SafeNote, SafePlan } from "../../diff/redaction/redacted.ts";
import { plural, shortList } from "../../shared/plain-text.ts";
import { collectNotes } from "./collect-notes.ts";
import {
  awaitsActivation,
  differs,
  isInvalid,
  listChangedFields,
  listRebooting,
  nameUpgrade,
  needsUpgrade,
  topicCodes,
} from "./plan-facts.ts";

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
  /** How many of those files the head commit makes invalid. */
  readonly invalidFiles: number;
  /** "Talos 1.13.8 → 1.13.9, 3 nodes reboot" */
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

/** Checks whether a plan fails the job or the CLI. Offline plans only report new errors, so their notes count. */
export function isBroken(plan: SafePlan): boolean {
  const { invalid, invalidFiles } = summarizePlan(plan);
  // A plan doesn't use a branch's invalid settings, so they only fail its check.
  const hasError = collectNotes(plan).some(({ note }) => note.severity === "error" && note.code !== "settings_changed");
  return invalid + invalidFiles > 0 || (plan.mode === "offline" && hasError);
}

/**
 * Checks whether an offline plan adds information to the Git diff. If not, the check run is enough without a comment.
 *
 * A file's diff only repeats the Git diff, unless the file has a note.
 */
export function saysMoreThanGit(plan: SafePlan): boolean {
  const { files = [], nodes } = plan;
  const deservesComment = ({ code, severity }: SafeNote) => severity === "error" || noteworthyCodes.includes(code);
  return (
    nodes.some((node) => node.kind !== "unchanged" || differs(node)) ||
    files.some(({ notes }) => notes.length > 0) ||
    collectNotes(plan).some(({ note }) => deservesComment(note))
  );
}

const noteworthyCodes = [
  ...topicCodes,
  "grants_access",
  "same_configs",
  "recipients_changed",
  "secrets_decrypted",
  "secrets_committed",
  "version_differs",
  "patches_moved",
  "node_added",
  "node_moved",
  "address_changed",
  "base_invalid",
  "settings_changed",
  "branch_outdated",
];

/** Lists what the headline names first: the new versions, and re-encrypted secrets. */
export function listTopics(plan: SafePlan): readonly string[] {
  const upgrades = plan.nodes.filter(needsUpgrade).map(({ image }) => nameUpgrade(image));
  const notes = collectNotes(plan).map(({ note }) => note);
  return [
    ...new Set([...upgrades, ...notes.filter(({ code }) => topicCodes.includes(code)).map(({ message }) => message)]),
  ].slice(0, 3);
}

type Counts = Omit<PlanSummary, "headline">;

function headline(plan: SafePlan, counts: Counts): string {
  const { nodes, unreachable, invalid, withheld } = counts;
  const count = (matches: (note: SafeNote) => boolean) => plan.nodes.filter(({ notes }) => notes.some(matches)).length;
  const unbootable = count(({ code, severity }) => code === "file_breaks_boot" && severity === "error");
  const notInEffect = count(({ code }) => code === "config_not_in_effect");
  const inactive = plan.nodes.filter(awaitsActivation).length;
  const isAdded = ({ code }: SafeNote) => code === "node_added";
  const added = count(isAdded) + plan.notes.filter(isAdded).length;

  const parts = [
    plan.notes.some(({ code }) => code === "branch_outdated") && "the branch is behind",
    subjectOf(plan),
    added > 0 && plural(added, "new node"),
    ...(plan.mode === "offline" ? offlineParts(plan, counts) : liveParts(plan, counts)),
    unbootable > 0 && `${unbootable} can't boot`,
    notInEffect > 0 && `not in effect on ${plural(notInEffect, "node")}`,
    inactive > 0 && `an earlier change isn't active on ${plural(inactive, "node")}`,
    invalid > 0 && `${invalid} invalid`,
    unreachable > 0 && `${unreachable} unreachable`,
    withheld > 0 && `${withheld} withheld`,
    ...describeFiles(plan, counts),
    describeSettings(plan),
  ].filter(Boolean);
  if (parts.length > 0) return parts.join(", ");

  if (plan.notes.some(({ code }) => code === "grants_access")) return "an encrypted value changes";
  if (nodes > 0) return plan.isVersionsOnly ? "no new version" : "no changes";
  if (plan.notes.some(({ code }) => code === "same_configs")) return "no value in a Talos file differs";
  return plan.files ? "no Talos file differs" : "no nodes selected";
}

/** Names a change to the settings that is broken, or whose effect the plan can't show. */
function describeSettings({ notes }: SafePlan): string | undefined {
  const severity = notes.find(({ code }) => code === "settings_changed")?.severity;
  if (severity === "error") return "invalid settings";
  return severity === "warning" ? "settings not compared" : undefined;
}

/** Joins the topics for the start of the headline. Only product names keep their capital letter. */
function subjectOf(plan: SafePlan): string {
  const topics = listTopics(plan).map((topic) =>
    topic.replace(/^(?!Talos|Kubernetes)./, (first) => first.toLowerCase()),
  );
  return shortList(topics, 3);
}

function liveParts(plan: SafePlan, { nodes, unchanged }: Counts): readonly string[] {
  const differing = plan.nodes.filter(differs);
  if (plan.isVersionsOnly) return describeReboots(differing);
  if (differing.length > 0) return describeWork(differing, nodes);

  if (unchanged === 0) return [];
  if (unchanged < nodes) return [`no changes on ${unchanged} of ${plural(nodes, "node")}`];
  return subjectOf(plan) ? ["no changes to the config"] : [];
}

/** Returns the headline's node counts for an offline plan, which only has the pull request's own changes. */
function offlineParts(plan: SafePlan, { nodes }: Counts): readonly string[] {
  const { uncompared = 0 } = plan;
  const changed = plan.nodes.filter((node) => node.kind === "changed");
  const presences = (["removed", "renamed"] as const).flatMap((presence) => {
    const { length } = changed.filter((node) => node.presence === presence);
    return length === 0 ? [] : [`${plural(length, "node")} ${presence}`];
  });

  const kept = changed.filter(({ presence }) => presence !== "added" && presence !== "removed");
  const moved = plan.nodes.filter(({ notes }) => notes.some(({ code }) => code === "address_changed")).length;
  return [
    ...presences,
    ...(moved === 0 || kept.some(changesMoreThanVersion) ? [] : [`${plural(moved, "node")} with a new address`]),
    ...describeWork(kept, nodes + uncompared),
    ...(nodes > 0 && uncompared > 0 ? [`${plural(uncompared, "node")} not compared`] : []),
  ];
}

/** Counts the nodes that change and reboot. If only versions change, which the topics cover, counts only reboots. */
function describeWork(differing: readonly SafeNodeDiff[], total: number): readonly string[] {
  if (!differing.some(changesMoreThanVersion)) return describeReboots(differing);

  const changing = differing.filter((node) => hasChanges(node) || needsUpgrade(node)).length;
  const reboots = listRebooting(differing).length;
  const changes = `${changing} of ${plural(total, "node")} ${verb("change", changing)}`;
  if (reboots === changing) return [`${changes} and ${verb("reboot", reboots)}`];
  return reboots === 0 ? [changes] : [changes, `${reboots} ${verb("reboot", reboots)}`];
}

function describeReboots(nodes: readonly SafeNodeDiff[]): readonly string[] {
  const { length } = listRebooting(nodes);
  return length === 0 ? [] : [`${plural(length, "node")} ${verb("reboot", length)}`];
}

const verb = (word: string, subjects: number) => (subjects === 1 ? `${word}s` : word);

const hasChanges = (node: SafeNodeDiff) => node.kind === "changed" && node.documents.length > 0;

function changesMoreThanVersion(node: SafeNodeDiff): boolean {
  return listChangedFields(node).length > 0;
}

/** Counts changed files for the headline. Skips files with only a new version or ciphertext, which the topics cover. */
function describeFiles({ files = [] }: SafePlan, { invalidFiles, changed }: Counts): readonly string[] {
  const rest = files.filter(({ content }) => content !== "version" && content !== "encrypted");
  const { compared = [], unevaluated = [] } = Object.groupBy(rest, ({ content }) =>
    content === "unevaluated" ? "unevaluated" : "compared",
  );

  const [program, ...otherPrograms] = new Set(unevaluated.map((file) => file.program));
  const genericNoun = compared.length > 0 ? "other file" : "file";
  const unevaluatedNoun = program && otherPrograms.length === 0 ? `${program} file` : genericNoun;
  const comparedNoun = changed > 0 ? "more file" : "file";
  return [
    compared.length > 0 ? `${plural(compared.length, comparedNoun)} ${verb("change", compared.length)}` : [],
    invalidFiles > 0 ? `${invalidFiles} invalid` : [],
    unevaluated.length > 0 ? `${plural(unevaluated.length, unevaluatedNoun)} not evaluated` : [],
  ].flat();
}
