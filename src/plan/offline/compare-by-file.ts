/** Shows the changed Talos files that the nodes' diffs don't account for, so that no edit passes for "no changes". */

import type { Cluster } from "../../cluster/cluster.ts";
import { belongsToNeighbor } from "../../cluster/neighbors.ts";
import { mayBuildConfigs, templateEnding } from "../../config/talos-files.ts";
import type { FileDiff } from "../../diff/file-diff.ts";
import { compareFile, type FileChange } from "../../diff/files/compare-file.ts";
import { noteRecipients } from "../../diff/files/note-recipients.ts";
import { readFileChanges } from "../../diff/files/read-file-changes.ts";
import type { NodeDiff } from "../../diff/node-diff.ts";
import type { Note } from "../../shared/errors.ts";
import { selectsAll } from "../open-revision.ts";
import type { PlanRequest } from "../plan-request.ts";
import { editsGuessedBranch } from "./edits-guessed-branch.ts";
import { listUnknownNames } from "./note-gaps.ts";

/** What a comparison of nodes has covered. */
export interface Coverage {
  readonly nodes: readonly NodeDiff[];
  /** The files that were read to build the nodes, in either revision. */
  readonly read: ReadonlySet<string>;
  /** A node is missing from `nodes`, because it can't be built. */
  readonly isPartial?: boolean;
  /** The names of the placeholders in the head's configs. */
  readonly placeholders?: readonly string[];
}

export interface FileComparison {
  readonly files?: readonly FileDiff[];
  readonly notes: readonly Note[];
}

/**
 * Compares each changed Talos file that no node has read, or whose edit the nodes' diffs would hide.
 *
 * Returns undefined if only some nodes are selected.
 */
export async function compareByFile(
  { cluster, baseCluster = cluster, files, committed: head = files, base, selectors }: PlanRequest,
  coverage: Coverage,
  { signal }: { readonly signal: AbortSignal },
): Promise<FileComparison> {
  if (base === undefined || base === head || !selectsAll(cluster, selectors)) return { notes: [] };

  const inputs = {
    used: coverage.read,
    placeholders: coverage.placeholders,
    mayMissScript: (text: string, other: string) => mayMissScript([text, other], [cluster, baseCluster], coverage),
  };
  const { changes, unreadable } = await readFileChanges({ head, base }, inputs, { signal });

  // What a failed node has read is in no diff.
  const traced = tracedFiles(coverage.nodes);
  const hasFailed = coverage.isPartial || coverage.nodes.some(({ kind }) => kind === "invalid");
  const read = hasFailed ? traced : coverage.read;
  const isUnread = (path: string) => !read.has(path) && (coverage.read.has(path) || !belongsToNeighbor(cluster, path));

  const diffs: FileDiff[] = [];
  const notes: Note[] = [];
  for (const change of changes) {
    const paths = [change.head, change.base].flatMap((version) => version?.path ?? []);
    const isUntraced = paths.some((path) => read.has(path) && !traced.has(path));
    const mayBeLost =
      (isUntraced && mayChangeNoNode(change, coverage.nodes, cluster)) ||
      (paths.some((path) => read.has(path)) && editsGuessedBranch(change, cluster));
    const isOwn = paths.some((path) => read.has(path) || isUnread(path));
    const recipients = isOwn ? noteRecipients(change) : undefined;
    if (recipients) notes.push(recipients);
    if (!paths.some(isUnread) && !mayBeLost && !recipients) continue;

    const diff = await compareFile(change);
    const isMissing = diff.content === "same" ? recipients !== undefined : mayBeLost;
    if (paths.some(isUnread) || isMissing) diffs.push(withoutRepeatedNotes(diff, coverage.nodes));
  }
  return { files: [...diffs, ...unreadable.filter(isUnread).map(unreadableFile)], notes };
}

/**
 * Checks whether the nodes' diffs may lack the effect of a script's edit.
 *
 * They do if detection failed, or lacks a value that the script names. They may if a command that builds configs
 * is edited, and no node changes or a step couldn't be followed.
 */
function mayMissScript(
  [text, other]: readonly [string, string],
  [cluster, baseCluster]: readonly [Cluster, Cluster],
  { nodes, isPartial = false }: Coverage,
): boolean {
  if (cluster.detected === undefined) return false;
  if (nodes.length === 0 || isPartial) return true;

  const changesNoNode = nodes.every(({ kind }) => kind === "unchanged");
  if (changesNoNode && listUnknownNames(cluster).some((name) => text.includes(name))) return true;

  const [doubts = [], oldDoubts = []] = [cluster, baseCluster].map(({ detected }) => detected?.doubts);
  if (String(doubts) !== String(oldDoubts)) return true;
  return (changesNoNode || doubts.length > 0) && buildCommands(text) !== buildCommands(other);
}

/** Returns the pipelines of a script that build or apply configs, without their spacing. */
function buildCommands(script: string): string {
  const lines = script.replace(/\\\n|(?<=\|)\n/g, " ").split("\n");
  const commands = lines.map((line) => line.replace(/\s+/g, " ").trim());
  return commands.filter((command) => !command.startsWith("#") && mayBuildConfigs("", command)).join("\n");
}

/** Lists the files that a node's change or a note on its secrets points to. */
function tracedFiles(nodes: readonly NodeDiff[]): ReadonlySet<string | undefined> {
  const changes = nodes.flatMap((node) => (node.kind === "changed" ? node.documents : [])).flatMap((d) => d.changes);
  const notes = nodes.flatMap((node) => ("notes" in node ? node.notes : []));
  return new Set([
    ...changes.flatMap(({ origin, live }) => [origin?.file, live?.origin?.file]),
    ...notes.filter(({ code }) => code.startsWith("secret")).map(({ location }) => location?.file),
  ]);
}

/**
 * Checks whether an edit of a file that was read can matter although no node's config shows it.
 *
 * A schematic or an address needn't be in the config. Without settings, values are guesses, so a template may have
 * taken another branch than it really does. With settings, a config's edit that changes no node is a refactoring.
 */
function mayChangeNoNode({ head, base }: FileChange, nodes: readonly NodeDiff[], { detected }: Cluster): boolean {
  const { path = "", text = "", kind = base?.kind } = head ?? base ?? {};
  const hasBranches = templateEnding.test(path) && /\b(if|for|range|with) /.test(text);
  const changesNoNode = nodes.every((node) => node.kind === "unchanged");

  if (kind !== "config") return changesNoNode;
  return detected !== undefined && (changesNoNode || hasBranches);
}

/** A node that has read the file reports its mistakes, and knows more than the file alone tells. */
function withoutRepeatedNotes(diff: FileDiff, nodes: readonly NodeDiff[]): FileDiff {
  const reports = nodes.flatMap((node) =>
    node.kind === "invalid" ? [node.error.location] : node.notes.map((note) => note.location),
  );
  return reports.some((location) => location?.file === diff.path) ? { ...diff, notes: [] } : diff;
}

function unreadableFile(path: string): FileDiff {
  const lines = { added: 0, removed: 0 };
  return { path, kind: "changed", content: "unreadable", documents: [], lines, isSecret: false, notes: [] };
}
