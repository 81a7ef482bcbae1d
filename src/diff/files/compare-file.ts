/**
 * Compares the two revisions of one Talos file, without building any node's config.
 *
 * Unlike `compareConfigs`, it doesn't drop a value that equals Talos' default. For example, a new `wipe: false` in a
 * patch is a change, because it may override `wipe: true` in another file.
 */

import { posix } from "node:path";
import { diffArrays } from "diff";
import type { TalosFileKind } from "../../desired/config/talos-files.ts";
import { alignCiphertext } from "../../desired/sops/align-ciphertext.ts";
import { once } from "../../shared/memoize.ts";
import { type ConfigDocument, documentKey } from "../../talos/tree/machine-config.ts";
import { compareDocument, removedDocument } from "../compare-configs.ts";
import type { FileDiff } from "../file-diff.ts";
import type { DocumentDiff } from "../node-diff.ts";
import { noteVersionChange } from "../note-version-change.ts";
import { detectHiddenEdits, maxEditLength } from "./detect-hidden-edits.ts";
import { findNewFileErrors } from "./find-file-errors.ts";
import { differsOnlyInVersions, findVersionChanges, type VersionChange } from "./find-version-changes.ts";
import { noteGrants } from "./note-grants.ts";
import { readPlainFile, readTalosFile, type WrittenFile } from "./read-talos-file.ts";

export interface FileVersion {
  readonly path: string;
  readonly text: string;
  /** Undefined if only the other revision's text shows that it is a Talos file. */
  readonly kind: TalosFileKind | undefined;
}

/** Both revisions of a changed file. At least one of `head` and `base` is set. */
export interface FileChange {
  readonly head?: FileVersion;
  readonly base?: FileVersion;
  /** The program that has the file as an input, such as Terraform. */
  readonly program?: string;
}

const missingFile: WrittenFile = { documents: [], isEncrypted: false };
const unparsedFile: WrittenFile = { ...missingFile, documents: undefined };

/**
 * Compares a file field by field if it can, and otherwise by counting lines.
 *
 * If SOPS has encrypted the whole file again, every value looks changed. So the base first gets the head's ciphertexts
 * from `alignCiphertext`. A file that holds secrets gets no notes on versions or access, because those quote values.
 */
export async function compareFile(change: FileChange): Promise<FileDiff> {
  const { head, base, program } = change;
  const alignedText = head && base && alignCiphertext(head.path, base.text, head.text);
  const headFile = readWritten(head);
  const baseFile = readWritten(alignedText && base ? { ...base, text: alignedText } : base);
  const { documents, logic } = compareWritten(headFile, baseFile);
  const isEitherEncrypted = headFile.isEncrypted || baseFile.isEncrypted;
  const isSecret = holdsSecrets(head, headFile, isEitherEncrypted) || holdsSecrets(base, baseFile, isEitherEncrypted);
  const versions = isSecret ? [] : versionsOf(change);

  const isBump = versions.length > 0;
  const hasHiddenEdits = Boolean(head && base && documents) && detectHiddenEdits(headFile, baseFile);
  const isReencrypted = Boolean(alignedText);
  const content = describeContent(change, { documents, logic, headFile, hasHiddenEdits, isBump, isReencrypted });
  const errors = await findErrors(change, headFile);
  const notes = isSecret
    ? errors
    : [...noteGrants(headFile, baseFile), ...errors, ...versions.flatMap(noteVersionChange)];
  const kind = kindOf(change);
  return {
    path: head?.path ?? base?.path ?? "",
    kind,
    oldPath: kind === "renamed" ? base?.path : undefined,
    content,
    program,
    documents: content === "fields" ? (documents ?? []) : [],
    logic,
    hasHiddenEdits,
    lines: countLines(head?.text, base?.text),
    isSecret,
    notes: isPureRename(change) ? [] : notes,
  };
}

/** Checks whether only a file's path changes. A rename can make a file parsable, but adds nothing to report. */
export function isPureRename({ head, base }: FileChange): boolean {
  return head !== undefined && head.text === base?.text;
}

interface WrittenChanges {
  /** Undefined if a side can't be read field by field. */
  readonly documents?: readonly DocumentDiff[];
  /** The changes of a template's statements, such as `{% if … %}`. */
  readonly logic?: DocumentDiff;
}

function compareWritten(head: WrittenFile, base: WrittenFile): WrittenChanges {
  if (head.documents === undefined || base.documents === undefined) return {};

  const [logic] = compareDocuments(head.logic ? [head.logic] : [], base.logic ? [base.logic] : []);
  return { documents: compareDocuments(head.documents, base.documents), logic };
}

async function findErrors({ head, base }: FileChange, { template, isEncrypted }: WrittenFile) {
  const isPlainPatch = head !== undefined && (head.kind ?? base?.kind) === "config" && !template && !isEncrypted;
  return isPlainPatch ? findNewFileErrors(head.path, head.text, base?.text) : [];
}

/** Lists the versions of Talos and Kubernetes that change in a file. */
export function versionsOf({ head, base }: FileChange): readonly VersionChange[] {
  return head && base ? findVersionChanges(head.path, base.text, head.text) : [];
}

/** Caches the parsed files, because a file's diff and each kind of note need them. */
const writtenFiles = new WeakMap<FileVersion, WrittenFile>();

/** Parses one revision of a file. A missing file has no documents. */
export function readWritten(version: FileVersion | undefined): WrittenFile {
  return version === undefined ? missingFile : once(writtenFiles, version, () => parseVersion(version));
}

function parseVersion({ path, text, kind }: FileVersion): WrittenFile {
  if (kind === "job") return readPlainFile(path, text);

  const variables = path.endsWith(".env") ? variablesAsYaml(text) : undefined;
  if (variables !== undefined) return readTalosFile(path, variables);
  return kind === "program" ? unparsedFile : readTalosFile(path, text);
}

/** Converts `NAME=value` lines to YAML. Returns undefined if any other line isn't blank or a comment. */
function variablesAsYaml(text: string): string | undefined {
  const lines = text.split("\n").map((line) => {
    const [, name, , value] = /^(?:export )?(\w+)=(["']?)([^"']*)\2$/.exec(line) ?? [];
    if (name !== undefined) return `${name}: '${value}'`;
    return /^(#|$)/.test(line) ? "" : undefined;
  });
  return lines.includes(undefined) ? undefined : lines.join("\n");
}

function kindOf({ head, base }: FileChange): FileDiff["kind"] {
  if (base === undefined) return "added";
  if (head === undefined) return "removed";
  return head.path === base.path ? "changed" : "renamed";
}

/**
 * Checks whether no value of this revision may be shown: it is a secrets bundle, or should be encrypted but isn't.
 *
 * For example, someone commits `talenv.sops.yaml` after decrypting it. Its name shows the mistake, and so does the
 * other revision, which is encrypted.
 */
function holdsSecrets(version: FileVersion | undefined, file: WrittenFile, isEitherEncrypted: boolean): boolean {
  if (version === undefined || version.kind === "job") return false;
  if (version.kind === "secrets") return true;
  if (file.isEncrypted) return false;
  return isEitherEncrypted || /secret|\bsops\b|\benc\b/i.test(posix.basename(version.path));
}

/** Compares documents by kind and name. Duplicates, which a patch can have, are paired in order. */
export function compareDocuments(
  head: readonly ConfigDocument[],
  base: readonly ConfigDocument[],
): readonly DocumentDiff[] {
  const unpaired = Map.groupBy(base, ({ id }) => documentKey(id));
  const kept = head.flatMap(({ id, root }) => compareDocument(id, root, unpaired.get(documentKey(id))?.shift()?.root));
  const removed = [...unpaired.values()].flat().map(({ id, root }) => removedDocument(id, root));
  return [...kept, ...removed];
}

interface ContentFacts extends WrittenChanges {
  readonly headFile: WrittenFile;
  readonly hasHiddenEdits: boolean;
  /** A version of Talos or Kubernetes changes. */
  readonly isBump: boolean;
  readonly isReencrypted: boolean;
}

/**
 * Chooses how the report shows a file's change. `FileDiff.content` explains the results, and the first match wins.
 *
 * `same` tells a reviewer that there is nothing to read, so equal fields aren't always enough. For example, a line that
 * moves across `{% endif %}` changes no field, but now reaches other nodes. The order of a JSON patch's operations
 * matters too. Such a file gets `lines`, unless only comments and whitespace differ.
 */
function describeContent({ head, base, program }: FileChange, facts: ContentFacts): FileDiff["content"] {
  const { documents, logic, headFile, hasHiddenEdits, isBump, isReencrypted } = facts;
  const isUnparsed = documents === undefined;
  const isProgramInput = program !== undefined;
  const isProgramSource = (head ?? base)?.kind === "program";
  if (isUnparsed && isProgramInput) return "unevaluated";

  const isOnlyBump = isBump && head?.path === base?.path && differsOnlyInVersions(base?.text ?? "", head?.text ?? "");
  if (isOnlyBump) return "version";
  if (isUnparsed) return isProgramSource ? "unevaluated" : "lines";
  if (documents.length > 0 || logic) return "fields";
  if (hasHiddenEdits) return "lines";
  if (isReencrypted) return "encrypted";

  const mayBeJsonPatch = /\bop["']?:/.test(head?.text ?? "");
  const dependsOnOrder = headFile.logic !== undefined || mayBeJsonPatch;
  return dependsOnOrder && withoutComments(head) !== withoutComments(base) ? "lines" : "same";
}

/** `{# … #}` */
const jinjaComment = /\{#(?:(?!\{#).)*?#\}/gs;
/** A line that starts with `#`, except for makejinja's `#% … %#` and `#{ … }#`. */
const yamlComment = /^#(?![%{])/;

function withoutComments(version: FileVersion | undefined): string {
  const lines = (version?.text ?? "")
    .replace(jinjaComment, "")
    .split("\n")
    .map((line) => line.trim());
  return lines.filter((line) => line !== "" && !yamlComment.test(line)).join("\n");
}

/** With too many edits, all lines count as changed. */
function countLines(head = "", base = ""): FileDiff["lines"] {
  const [headLines, baseLines] = [head.match(/.*\n|.+/g) ?? [], base.match(/.*\n|.+/g) ?? []];
  const parts = diffArrays([...baseLines], [...headLines], { maxEditLength }) ?? [];
  const equal = parts.reduce((sum, part) => (part.added || part.removed ? sum : sum + part.count), 0);
  return { added: headLines.length - equal, removed: baseLines.length - equal };
}
