import type { FileProblem, NoteSubject } from "../../shared/errors.ts";
import { type Note, type SourceLocation, UserError } from "../../shared/errors.ts";
import { withoutQuotedQueries } from "../../shared/without-url-queries.ts";
import { scalarAt } from "../../talos/tree/config-node.ts";
import type { DocumentId } from "../../talos/tree/machine-config.ts";
import { formatChangePath } from "../compare-configs.ts";
import type { FileDiff } from "../file-diff.ts";
import type { Change, DocumentDiff, NodeDiff } from "../node-diff.ts";
import type { Plan } from "../plan.ts";
import { documentPlace, placeBelow } from "./classify-path.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { showUnknown } from "./placeholders.ts";
import type { Safe } from "./redact-data.ts";
import { redactData } from "./redact-data.ts";
import { redactFileDocuments } from "./redact-file.ts";
import { redactKey, redactLiveKey, redactLiveTree, redactTree } from "./redact-tree.ts";
import type {
  SafeDocumentDiff,
  SafeError,
  SafeFileDiff,
  SafeLocation,
  SafeMessage,
  SafeNodeDiff,
  SafeNote,
  SafePlan,
  SafeText,
} from "./redacted.ts";

type RedactText = KnownSecrets["text"];

/** Redacts a plan. If redacting a node fails, only that node's diff is withheld. */
export function redactPlan(plan: Plan, secrets: KnownSecrets): SafePlan {
  const { text } = secrets;
  const redact = (node: NodeDiff) => {
    try {
      return redactNode(node, secrets);
    } catch {
      // Discard the error, which may quote a secret.
      return withholdNode(node, text);
    }
  };

  // This must come first, or the commit SHA and the schematic ids would be hidden as random-looking tokens.
  allowDigests(plan, secrets);
  return {
    cluster: text(plan.cluster),
    revision: text(plan.revision),
    command: text(plan.command),
    mode: plan.mode,
    detected: plan.detected,
    isVersionsOnly: plan.isVersionsOnly,
    uncompared: plan.uncompared,
    nodes: plan.nodes.map(redact),
    files: plan.files?.map((file) => redactFile(file, secrets)),
    digest: plan.digest.value,
    notes: plan.notes.map((note) => redactNote(note, secrets)),
  };
}

function redactFile(file: FileDiff, secrets: KnownSecrets): SafeFileDiff {
  const { text } = secrets;
  const { kind, content, program, hasHiddenEdits, lines } = file;
  const notes = file.notes.map((note) => redactNote(note, secrets));
  const facts = { path: text(file.path), oldPath: redactData(file.oldPath, text), kind, program, lines, notes };
  try {
    return { ...facts, content, hasHiddenEdits, documents: redactFileDocuments(file, secrets) };
  } catch {
    // Discard the error, which may quote a secret.
    return { ...facts, content: "lines", documents: [] };
  }
}

const documentsOf = (node: NodeDiff) => (node.kind === "changed" ? node.documents : []);

function withholdNode(node: NodeDiff, text: RedactText): SafeNodeDiff {
  const changes = documentsOf(node).flatMap((document) => document.changes).length;
  return { kind: "withheld", name: text(node.node.name), changes, notes: [] };
}

function allowDigests(plan: Plan, secrets: KnownSecrets): void {
  const images = plan.nodes.map((node) => ("image" in node ? node.image : undefined));
  const schematics = images.flatMap((image) => [image?.liveSchematic, image?.desiredSchematic]);
  const digests = [plan.revision, plan.digest.value, ...Object.values(plan.digest.parts), ...schematics];
  for (const digest of digests) if (digest !== undefined && /^[0-9a-f]{40,64}$/.test(digest)) secrets.addPublic(digest);
}

function redactNode(node: NodeDiff, secrets: KnownSecrets): SafeNodeDiff {
  const { text } = secrets;
  const name = text(node.node.name);
  if (node.kind === "invalid") {
    return { kind: "invalid", name, code: node.error.code, ...redactMessage(node.error, text), notes: [] };
  }

  const base = {
    name,
    role: node.node.role,
    address: text(node.node.address),
    notes: node.notes.map((note) => redactNote(note, secrets)),
  };
  if (node.kind === "unreachable") {
    return { kind: "unreachable", ...base, reason: node.problem.kind, ...redactMessage(node.problem, text) };
  }

  const image = {
    image: redactData(node.image, text),
    isUpgradePending: node.isUpgradePending || undefined,
  };
  if (node.kind === "unchanged") return { kind: "unchanged", ...base, ...image };

  const paths = node.reboot.kind === "none" ? [] : redactRebootPaths(node.reboot.paths, node.documents, secrets);
  return {
    kind: "changed",
    ...base,
    ...image,
    documents: node.documents.map((document) => redactDocument(document, secrets)),
    presence: node.presence,
    reboot: { kind: node.reboot.kind, paths },
  };
}

function redactDocument(document: DocumentDiff, secrets: KnownSecrets): SafeDocumentDiff {
  const { kind, changes } = document;
  const desired = document.desired && redactTree(document.desired, document.id, secrets);
  const live = document.live && redactLiveTree(document.live, document, secrets);

  // A document that only the node has may have a resolved secret as its name, so take the name from the redacted tree.
  const liveName = desired ? undefined : scalarAt(live, "name")?.text;
  const id = { ...document.id, name: liveName ?? document.id.name };
  const redact = (value: string | undefined) => redactData(value, secrets.text);
  return {
    id: { apiVersion: redact(id.apiVersion), kind: redact(id.kind), name: redact(id.name && showUnknown(id.name)) },
    kind,
    desired,
    live,
    changes: changes.map(({ kind, path, origin, isPending }) => ({
      kind,
      isPending: isPending || undefined,
      path: redactPath({ kind, path }, document.id, secrets),
      origin: origin && redactLocation(origin, secrets.text),
      basis: origin?.basis,
    })),
  };
}

/** Redacts the keys in a change's path. The last key of a removal counts as live text, because only the node has it. */
function redactPath({ kind, path }: Pick<Change, "kind" | "path">, id: DocumentId, secrets: KnownSecrets) {
  return path.map((step, index) => {
    if (typeof step === "number") return step;
    const isLive = kind === "removed" && index === path.length - 1;
    const place = path.slice(0, index).reduce(placeBelow, documentPlace(id));
    return isLive ? redactLiveKey(step, place, secrets) : redactKey(step, place, secrets);
  });
}

/**
 * Redacts the paths of a reboot forecast in the same way as the matching changes.
 * A path without a match is only redacted as a message.
 */
function redactRebootPaths(paths: readonly string[], documents: readonly DocumentDiff[], secrets: KnownSecrets) {
  const byPath = new Map<string, string>();
  for (const { id, changes } of documents) {
    for (const change of changes) {
      byPath.set(formatChangePath(id, change.path), formatChangePath(id, redactPath(change, id, secrets)));
    }
  }
  return paths.map((path) => secrets.text(byPath.get(path) ?? path));
}

function redactNote(note: Note, secrets: KnownSecrets): SafeNote {
  const { text } = secrets;
  const { code, severity, subject } = note;
  if (subject?.kind === "live-setting") return { code, severity, message: redactLiveSetting(note, subject, secrets) };
  return { code, severity, subject: subject && redactSubject(subject, text), ...redactMessage(note, text) };
}

/** Redacts a note about a live setting. As in the diff, a name is only published if a trusted revision contains it. */
function redactLiveSetting({ message }: Note, { name = "" }: { name?: string }, secrets: KnownSecrets): SafeText {
  const isHidden = name !== "" && secrets.hidesUnknown && !secrets.sources.occursInTrustedText(name);
  // In "Lost: `RegistryAuthConfig example.net username`", this matches `example.net username`.
  const nameAndField = /(?<=`\S+ ).*(?=`)/s;
  const publicMessage = isHidden ? message.replace(nameAndField, "<hidden live value>") : message;
  return showUnknown(secrets.forLive.replace(publicMessage, "text")) as SafeText;
}

/** Redacts a subject's version. `kind` and `product` are constants, and must survive a secret with the same text. */
function redactSubject(subject: NoteSubject, text: RedactText): Safe<NoteSubject> {
  return subject.kind === "version" ? { ...subject, to: redactData(subject.to, text) } : { kind: subject.kind };
}

/** Redacts a `UserError`. Any other error loses its text, which may hold a secret. */
export function redactError(error: unknown, text: RedactText): SafeError {
  if (!(error instanceof UserError)) return { kind: "bug" };

  const safe = redactMessage(error, text);
  return { kind: "user", code: error.code, ...safe, message: withoutQuotedQueries(safe.message, error) as SafeText };
}

function redactMessage({ message, hint, location }: FileProblem, text: RedactText): SafeMessage {
  return {
    message: showUnknown(text(message)) as SafeText,
    hint: redactData(hint, text),
    location: location && redactLocation(location, text),
  };
}

function redactLocation({ file, line, column }: SourceLocation, text: RedactText): SafeLocation {
  return { file: text(file), line, column };
}
