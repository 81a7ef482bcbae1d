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
import { findGuessedEdits } from "./find-guessed-edits.ts";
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
  const { cluster, base, selectors } = request;
  // `request.files` can be a folder with uncommitted keys, which a file diff must never show.
  const head = request.committed ?? request.files;
  if (base === undefined || base === head || !selectsAll(cluster, selectors)) return { notes: [] };

  const { nodes, built, read, isPartial } = coverage;
  const changed = await readChangedFiles(request, { head, base }, coverage, signal);
  const builtCluster = { cluster, nodes: built, diffs: nodes, files: head, read, signal };
  const { diffs, encryptionNotes, lostSettingsNotes } = await diffFiles(changed, builtCluster);
  const files = [...diffs.map((diff) => withoutRepeatedNotes(diff, nodes)), ...changed.unreadable.map(unreadableFile)];

  const changesNoNode = !isPartial && nodes.every(({ kind }) => kind === "unchanged");
  const isUnchanged = changesNoNode && files.length === 0 && encryptionNotes.length === 0;
  const notes = isUnchanged ? changed.own.map((change) => noteSame(change, changed.covered)) : encryptionNotes;
  return { files, notes: [...lostSettingsNotes, ...notes, ...(await noteUpgrades(changed.own, builtCluster))] };
}

type ChangedFiles = Awaited<ReturnType<typeof readChangedFiles>>;

/** Reads the changed Talos files, and finds out which belong to this cluster and which the node diffs cover. */
async function readChangedFiles(
  request: PlanRequest,
  revisions: Readonly<Record<"head" | "base", PlanRequest["files"]>>,
  coverage: Coverage,
  signal: AbortSignal,
) {
  const { cluster, baseCluster = cluster } = request;
  const { nodes, read, placeholders = [], isPartial } = coverage;
  const isComplete = nodes.length > 0 && !isPartial && nodes.every(({ kind }) => kind !== "invalid");
  const unevaluated = await findUnevaluated(revisions, { clusters: [cluster], isComplete }, signal);
  const hasGuessedEdit = await findGuessedEdits(revisions, { clusters: [cluster, baseCluster], read, signal });

  const jobs = [...jobFilesOf(request), ...jobFilesOf({ cluster: baseCluster })];
  const inputs: OtherInputs = {
    ...unevaluated,
    // A file that is only included in an untaken branch was never read.
    isInput: (path) => unevaluated.isInput(path) || hasGuessedEdit(path, path),
    used: read,
    jobs,
    variables: [...placeholders, ...unevaluated.variables],
    mayMissScript: (...texts) => mayMissScript(texts, [cluster, baseCluster], coverage),
  };
  const includes = (path: string) => mayMatter(path, inputs);
  const paths = await findChangedFiles(revisions.base, revisions.head, { includes, signal });
  const { changes, unreadable } = await readFileChanges(paths, revisions, inputs, { signal });

  // If a node failed to build, reading a file doesn't prove that any diff covers it.
  const covered = isComplete ? read : tracedFiles(nodes);
  const isOwn = (path: string) => read.has(path) || jobs.includes(path) || !belongsToNeighbor(cluster, path);
  const isUncovered = (path: string) => isOwn(path) && !covered.has(path);
  return {
    /** Includes the files of other clusters. They are never shown, and only give context to the notes. */
    all: changes,
    own: changes.filter((change) => pathsOf(change).some(isOwn)),
    hasGuessedEdit,
    unreadable: unreadable.filter(isUncovered),
    covered,
    isUncovered,
  };
}

/** Diffs this cluster's files, and collects their notes. Only `diffIfNeeded` decides to leave a file out. */
async function diffFiles({ all, own, hasGuessedEdit, isUncovered }: ChangedFiles, built: BuiltCluster) {
  const diffs: FileDiff[] = [];
  const encryptionNotes: Note[] = [];
  const changesWithFieldNotes: FileChange[] = [];
  for (const change of own) {
    const notesOnEncryption = noteEncryption(change, all);
    encryptionNotes.push(...notesOnEncryption);
    const isCovered = !pathsOf(change).some(isUncovered);
    const isGuessed = hasGuessedEdit(change.head?.path, change.base?.path);
    const isFullyInNodeDiffs = isCovered && !isGuessed && !hasOtherVersion(change, built.nodes);
    const diff = await diffIfNeeded(change, built, { isFullyInNodeDiffs, isReencrypted: notesOnEncryption.length > 0 });
    if (diff === undefined) continue;

    // The node diffs already have the field notes for the files that they cover.
    const needsFieldNotes = !diff.isSecret && !isCovered;
    if (needsFieldNotes) changesWithFieldNotes.push(change);
    diffs.push(needsFieldNotes ? { ...diff, notes: [...diff.notes, ...noteFields(change, all)] } : diff);
  }
  return { diffs, encryptionNotes, lostSettingsNotes: noteLostSettings(changesWithFieldNotes) };
}

/**
 * Returns a file's diff, unless it would tell the reviewer nothing new.
 *
 * - A file with edits is shown if the node diffs may miss one of them.
 * - A file without edits is shown if it was re-encrypted, because no node diff shows that.
 */
async function diffIfNeeded(
  change: FileChange,
  built: BuiltCluster,
  { isFullyInNodeDiffs, isReencrypted }: { readonly isFullyInNodeDiffs: boolean; readonly isReencrypted: boolean },
): Promise<FileDiff | undefined> {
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

/** Checks whether an edit sets a version that no node's config shows. */
function hasOtherVersion(change: FileChange, built: readonly DesiredNode[]): boolean {
  // A recipe may read a version for `talosctl upgrade` from the file that has the templates' values.
  return versionsOf(change).some(({ product, to }) => !listVersions(product, built).includes(to));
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
