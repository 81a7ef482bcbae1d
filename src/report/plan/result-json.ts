import type {
  SafeDocumentDiff,
  SafeFileDiff,
  SafeImage,
  SafeLocation,
  SafeMessage,
  SafeNodeDiff,
  SafeNote,
  SafePlan,
} from "../../diff/redaction/redacted.ts";
import type { Note } from "../../shared/errors.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import { formatDocumentId } from "../../talos/tree/machine-config.ts";
import { differs, rebootCause } from "./plan-facts.ts";
import { summarizePlan } from "./summarize-plan.ts";

/** The plan as JSON. Renaming a field or a code requires a new `version`. */
export interface PlanJson {
  readonly version: 1;
  readonly kind: "plan";
  readonly cluster: string;
  readonly revision: string;
  readonly command: string;
  readonly mode: "live" | "offline";
  /** The title of the check run. Its wording can change. */
  readonly headline: string;
  /** Whether any node's config or image differs from the desired one, or `files` has an entry. */
  readonly changed: boolean;
  /** Whether Talos reboots a node when the plan is applied. Offline, any reboot that the change needs counts. */
  readonly reboot: boolean;
  readonly nodes: readonly NodeResult[];
  /** Changed Talos files that `nodes` doesn't cover. Absent if there are none. */
  readonly files?: readonly FileResult[];
  readonly digest: string;
  readonly notes: readonly Note[];
}

export interface NodeResult {
  readonly name: string;
  readonly state: SafeNodeDiff["kind"];
  /** Set if only one revision of an offline diff has the node. */
  readonly presence?: "added" | "removed" | "renamed";
  readonly role?: string;
  readonly address?: string;
  /** Why the node is unreachable or invalid. */
  readonly reasonCode?: string;
  readonly message?: string;
  readonly hint?: string;
  readonly location?: SafeLocation;
  readonly changes: readonly ChangeResult[];
  /** Includes changes that couldn't be redacted. */
  readonly changeCount: number;
  readonly reboot?: { readonly kind: string; readonly paths: readonly string[] } | undefined;
  readonly image?: SafeImage;
  readonly notes: readonly Note[];
}

export interface FileResult extends Pick<SafeFileDiff, "kind" | "content" | "program" | "lines"> {
  readonly path: string;
  readonly oldPath?: string;
  readonly changes: readonly ChangeResult[];
  readonly notes: readonly Note[];
}

export interface ChangeResult {
  readonly kind: "added" | "removed" | "changed";
  readonly document: string;
  readonly path: string;
  readonly location?: SafeLocation;
}

/** Builds the JSON of a plan. It has the paths of the changes, but not their values. */
export function resultJson(plan: SafePlan): PlanJson {
  const { cluster, revision, command, mode, digest } = plan;
  const nodes = plan.nodes.map(nodeResult);
  const files = plan.files?.length ? plan.files.map(fileResult) : undefined;
  return {
    version: 1,
    kind: "plan",
    cluster,
    revision,
    command,
    mode,
    headline: summarizePlan(plan).headline,
    changed: files !== undefined || plan.nodes.some((node) => differs(node) || node.kind === "withheld"),
    reboot: listRebootingOnApply(plan).length > 0,
    nodes,
    files,
    digest,
    notes: plan.notes.map(noteResult),
  };
}

/** Lists the nodes that reboot on `apply`. An offline plan has no command, so every cause of a reboot counts. */
export function listRebootingOnApply({ mode, nodes }: SafePlan): readonly string[] {
  const rebootsOnApply = (node: SafeNodeDiff) => node.kind === "changed" && node.reboot.kind === "automatic";
  return nodes.filter(mode === "offline" ? rebootCause : rebootsOnApply).map(({ name }) => name);
}

function nodeResult(node: SafeNodeDiff): NodeResult {
  const identified = "role" in node ? node : undefined;
  const changes = node.kind === "changed" ? changeResults(node.documents) : [];
  return {
    name: node.name,
    state: node.kind,
    presence: node.kind === "changed" ? node.presence : undefined,
    notes: node.notes.map(noteResult),
    role: identified?.role,
    address: identified?.address,
    changes,
    changeCount: node.kind === "withheld" ? node.changes : changes.length,
    reboot: node.kind === "changed" ? node.reboot : undefined,
    image: "image" in node ? node.image : undefined,
    ...failureOf(node),
  };
}

function failureOf(node: SafeNodeDiff) {
  if (node.kind === "unreachable") return { reasonCode: node.reason, ...problemOf(node) };
  if (node.kind === "invalid") return { reasonCode: node.code, ...problemOf(node) };
  return {};
}

function fileResult({ path, oldPath, kind, content, program, lines, documents, notes }: SafeFileDiff): FileResult {
  return {
    path,
    oldPath,
    kind,
    content,
    program,
    lines,
    changes: changeResults(documents),
    notes: notes.map(noteResult),
  };
}

function changeResults(documents: readonly SafeDocumentDiff[]): readonly ChangeResult[] {
  return documents.flatMap((document) =>
    document.changes.map(({ kind, path, origin }) => ({
      kind,
      document: formatDocumentId(document.id),
      path: formatPath(path),
      location: origin,
    })),
  );
}

function noteResult(note: SafeNote): Note {
  return { code: note.code, severity: note.severity, ...problemOf(note) };
}

function problemOf({ message, hint, location }: SafeMessage) {
  return { message, hint, location };
}
