/**
 * Shows the changed Talos files that the node diffs don't cover, so that no edit is reported as "no changes".
 *
 * For example, a pull request edits a patch and a script. The patch was rendered into the nodes' configs, so their
 * diffs *cover* it. The script is never run, so it gets a file diff.
 */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { findChangedFiles } from "../../desired/cluster/find-changed-files.ts";
import { belongsToNeighbor } from "../../desired/cluster/neighbors.ts";
import { editsCommands } from "../../desired/config/build-scripts.ts";
import type { DesiredNode } from "../../desired/config/desired-node.ts";
import type { FileDiff } from "../../diff/file-diff.ts";
import { compareFile, type FileChange, versionsOf } from "../../diff/files/compare-file.ts";
import { noteEncryption } from "../../diff/files/note-encryption.ts";
import { noteFields } from "../../diff/files/note-fields.ts";
import { noteLostSettings } from "../../diff/files/note-lost-settings.ts";
import { mayMatter, type OtherInputs, readFileChanges } from "../../diff/files/read-file-changes.ts";
import type { NodeDiff } from "../../diff/node-diff.ts";
import type { Note } from "../../shared/errors.ts";
import { type BuiltCluster, findStrayVersions, listVersions } from "../followed-versions.ts";
import { noteUpgrades } from "../note-upgrades.ts";
import { selectsAll } from "../open-revision.ts";
import type { PlanRequest } from "../plan-request.ts";
import { editsGuessedBranch } from "./edits-guessed-branch.ts";
import { findUnevaluated } from "./find-unevaluated.ts";
import { listUnknownNames } from "./note-gaps.ts";

/** What a comparison of nodes has covered. */
export interface Coverage {
  readonly nodes: readonly NodeDiff[];
  /** The nodes that were built from the head. */
  readonly built: readonly DesiredNode[];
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
 * Compares the changed Talos files one by one, omitting files whose full effect is shown in the node diffs.
 *
 * Returns no files if only some nodes are selected.
 */
export async function compareByFile(
  request: PlanRequest,
  coverage: Coverage,
  { signal }: { readonly signal: AbortSignal },
): Promise<FileComparison> {
  const { cluster, baseCluster = cluster, base, selectors } = request;
  // `request.files` can be a folder with uncommitted keys, which a file diff must never show.
  const head = request.committed ?? request.files;
  if (base === undefined || base === head || !selectsAll(cluster, selectors)) return { notes: [] };

  const { nodes, built, read, placeholders = [], isPartial } = coverage;
  const isComplete = nodes.length > 0 && !isPartial && nodes.every(({ kind }) => kind !== "invalid");
  const unevaluated = await findUnevaluated({ head, base }, { clusters: [cluster], isComplete }, signal);

  const jobs = [...jobFilesOf(request), ...jobFilesOf({ cluster: baseCluster })];
  const inputs: OtherInputs = {
    ...unevaluated,
    used: read,
    jobs,
    variables: [...placeholders, ...unevaluated.variables],
    mayMissScript: (...texts) => mayMissScript(texts, [cluster, baseCluster], coverage),
  };
  const paths = await findChangedFiles(base, head, { includes: (path) => mayMatter(path, inputs), signal });
  const { changes, unreadable } = await readFileChanges(paths, { head, base }, inputs, { signal });

  // If a node failed to build, reading a file doesn't prove that any diff covers it.
  const covered = isComplete ? read : tracedFiles(nodes);
  const isOwn = (path: string) => read.has(path) || jobs.includes(path) || !belongsToNeighbor(cluster, path);
  const ownChanges = changes.filter((change) => pathsOf(change).some(isOwn));

  const builtCluster = { cluster, nodes: built, diffs: nodes, files: head, read, signal };
  const encryptionNotesByChange = new Map(ownChanges.map((change) => [change, noteEncryption(change, changes)]));
  const diffs: FileDiff[] = [];
  const changesWithFieldNotes: FileChange[] = [];
  for (const [change, notesOnEncryption] of encryptionNotesByChange) {
    const isCovered = pathsOf(change).every((path) => covered.has(path) || !isOwn(path));
    const diff = await diffIfNeeded(change, builtCluster, { isCovered, isReencrypted: notesOnEncryption.length > 0 });
    if (diff === undefined) continue;

    // The node diffs already have the field notes for the files that they cover.
    const needsFieldNotes = !diff.isSecret && !isCovered;
    if (needsFieldNotes) changesWithFieldNotes.push(change);
    const onFields = needsFieldNotes ? noteFields(change, changes) : [];
    diffs.push(withoutRepeatedNotes({ ...diff, notes: [...diff.notes, ...onFields] }, nodes));
  }

  const fileDiffs = [...diffs, ...unreadable.filter((path) => isOwn(path) && !covered.has(path)).map(unreadableFile)];
  const encryptionNotes = [...encryptionNotesByChange.values()].flat();
  const isUnchanged =
    fileDiffs.length + encryptionNotes.length === 0 && !isPartial && nodes.every(({ kind }) => kind === "unchanged");
  const notes = isUnchanged ? ownChanges.map((change) => noteSame(change, covered)) : encryptionNotes;
  const upgrades = await noteUpgrades(ownChanges, builtCluster);
  return { files: fileDiffs, notes: [...noteLostSettings(changesWithFieldNotes), ...notes, ...upgrades] };
}

/** Returns a file's diff if the node diffs may miss its edits, or if only its encryption has changed. */
async function diffIfNeeded(
  change: FileChange,
  built: BuiltCluster,
  { isCovered, isReencrypted }: { readonly isCovered: boolean; readonly isReencrypted: boolean },
): Promise<FileDiff | undefined> {
  const isFullyInNodeDiffs = isCovered && !mayBeHidden(change, built.cluster, built.nodes);
  if (isFullyInNodeDiffs && !isReencrypted) return undefined;

  const diff = await withoutStrayUpgrades(await compareFile(change), change, built);
  if (hasEdits(diff)) return isFullyInNodeDiffs ? undefined : diff;
  return isReencrypted ? diff : undefined;
}

/** Compares the Job files that a pull request changes. These are the only file diffs in a live plan. */
export async function compareJobs(
  { cluster, files: head, defaultBranch: base, changedPaths = [], proposedJobs }: PlanRequest,
  abortable: { readonly signal: AbortSignal },
): Promise<FileComparison["files"]> {
  const named = jobFilesOf({ cluster, proposedJobs });
  const jobs = [...new Set(changedPaths)].filter((path) => named.includes(path));
  if (base === undefined || jobs.length === 0) return undefined;

  const { changes, unreadable } = await readFileChanges(jobs, { head, base }, { used: new Set(), jobs }, abortable);
  return [...(await Promise.all(changes.map(compareFile))), ...unreadable.map(unreadableFile)];
}

/**
 * Removes the notes about versions that won't be applied, which keeps them out of the headline.
 *
 * The notes stay for tuppr's files and for detected clusters, where the version may still reach the nodes.
 */
async function withoutStrayUpgrades(diff: FileDiff, change: FileChange, built: BuiltCluster): Promise<FileDiff> {
  const isForTuppr = change.head?.kind === "tuppr" || change.program === "tuppr";
  if (built.cluster.detected || isForTuppr) return diff;

  const strays = await findStrayVersions(change, built);
  if (strays.length === 0) return diff;

  const isStray = ({ subject }: Note) => subject?.kind === "version" && strays.some(({ to }) => to === subject.to);
  const content = diff.content === "version" ? "unevaluated" : diff.content;
  return { ...diff, content, notes: diff.notes.filter((note) => !isStray(note)) };
}

/** Checks for more than a new encryption, comments or formatting. Adding, removing or renaming a file is an edit. */
function hasEdits({ content, kind }: FileDiff): boolean {
  const isOnlyReformatted = content === "same" && kind === "changed";
  return content !== "encrypted" && !isOnlyReformatted;
}

function jobFilesOf({ cluster: { jobs = [] }, proposedJobs = [] }: Pick<PlanRequest, "cluster" | "proposedJobs">) {
  return [...jobs.map(({ file }) => file), ...proposedJobs];
}

const pathsOf = ({ head, base }: FileChange) => [head, base].flatMap((version) => version?.path ?? []);

/** Checks whether the edit of a file that was rendered can matter although no node's config shows it. */
function mayBeHidden(change: FileChange, cluster: Cluster, built: readonly DesiredNode[]): boolean {
  // A recipe may read a version for `talosctl upgrade` from the file that has the templates' values.
  const hasOtherVersion = versionsOf(change).some(({ product, to }) => !listVersions(product, built).includes(to));
  return hasOtherVersion || editsGuessedBranch(change, cluster);
}

/** Creates the note that an edit has no effect, which a Git diff can't show. */
function noteSame(change: FileChange, covered: ReadonlySet<string | undefined>): Note {
  const [file = ""] = pathsOf(change);
  const message = covered.has(file)
    ? "The rendered config is unchanged for every node"
    : "Only comments or formatting differ";
  return { code: "same_configs", severity: "info", message, location: { file } };
}

/**
 * Checks whether the node diffs may be missing the effect of an edited script. This is the case if:
 * - there are no nodes, or some weren't compared,
 * - no node changes, and the script mentions an unknown variable,
 * - layout detection has different doubts about the two revisions, or
 * - a command that builds configs was edited, and either no node changes or detection has doubts.
 */
function mayMissScript(
  [text, textInOtherRevision]: readonly [string, string],
  [cluster, baseCluster]: readonly [Cluster, Cluster],
  { nodes, isPartial = false }: Coverage,
): boolean {
  if (nodes.length === 0 || isPartial) return true;

  const changesNoNode = nodes.every(({ kind }) => kind === "unchanged");
  if (changesNoNode && listUnknownNames(cluster).some((name) => text.includes(name))) return true;

  const [doubts = [], oldDoubts = []] = [cluster, baseCluster].map(({ detected }) => detected?.doubts);
  if (String(doubts) !== String(oldDoubts)) return true;
  return (changesNoNode || doubts.length > 0) && editsCommands(text, textInOtherRevision);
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

/** Drops a file's notes if a node already reports on the file, because the node has more context. */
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
