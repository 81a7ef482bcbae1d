/** The redacted counterparts of the plan types. Only redaction/ creates them, and reports accept no others. */

import type { ErrorCode, NoteSubject, SourceLocation } from "../../shared/errors.ts";
import type { MapNode, Origin } from "../../talos/tree/config-node.ts";
import type { DocumentId } from "../../talos/tree/machine-config.ts";
import type { FileDiff } from "../file-diff.ts";
import type { ImageComparison, RebootForecast } from "../node-diff.ts";
import type { Plan } from "../plan.ts";
import type { Safe, SafeText } from "./redact-data.ts";

export type { SafeText };

declare const safe: unique symbol;

export type SafeLocation = Safe<SourceLocation>;

export interface SafeMessage {
  readonly message: SafeText;
  readonly hint?: SafeText;
  readonly location?: SafeLocation;
}

export interface SafeNote extends SafeMessage {
  readonly code: string;
  readonly severity: "info" | "warning" | "error";
  readonly subject?: Safe<NoteSubject>;
}

/** A config tree in which secrets are replaced with strings like `<secret ak://talos/TOKEN>`. */
export type SafeTree = MapNode & { readonly [safe]: true };

export type SafePath = readonly (SafeText | number)[];

export type SafeDocumentId = Safe<DocumentId>;

export interface SafeChange {
  readonly kind: "added" | "removed" | "changed";
  readonly path: SafePath;
  readonly origin?: SafeLocation;
  /** Where the new value comes from, if it isn't written in a file. */
  readonly basis?: Origin["basis"];
  readonly isPending?: boolean;
}

export interface SafeDocumentDiff {
  readonly id: SafeDocumentId;
  readonly kind: "added" | "removed" | "changed";
  readonly desired?: SafeTree;
  readonly live?: SafeTree;
  readonly changes: readonly SafeChange[];
  /** Further changes between the two trees, which another part of the report shows. */
  readonly elsewhere?: readonly SafeChange[];
}

export type SafeImage = Safe<ImageComparison>;

export interface SafeReboot {
  readonly kind: RebootForecast["kind"];
  readonly paths: readonly SafeText[];
}

interface SafeNodeBase {
  readonly name: SafeText;
  readonly notes: readonly SafeNote[];
}

interface SafeNode extends SafeNodeBase {
  readonly role: string;
  readonly address: SafeText;
  readonly isUpgradePending?: boolean;
}

export type SafeNodeDiff =
  | (SafeNode & { readonly kind: "unchanged"; readonly image?: SafeImage })
  | (SafeNode & {
      readonly kind: "changed";
      readonly documents: readonly SafeDocumentDiff[];
      readonly presence?: "added" | "removed" | "renamed";
      readonly reboot: SafeReboot;
      readonly image?: SafeImage;
    })
  | (SafeNode & SafeMessage & { readonly kind: "unreachable"; readonly reason: string })
  | (SafeNodeBase & SafeMessage & { readonly kind: "invalid"; readonly code: string })
  /** Redaction failed, so only the number of changes is shown. */
  | (SafeNodeBase & { readonly kind: "withheld"; readonly changes: number });

export interface SafeFileDiff extends Pick<FileDiff, "kind" | "content" | "program" | "hasHiddenEdits" | "lines"> {
  readonly path: SafeText;
  readonly oldPath?: SafeText;
  readonly documents: readonly SafeDocumentDiff[];
  readonly notes: readonly SafeNote[];
}

export interface SafePlan extends Pick<Plan, "detected" | "isVersionsOnly" | "uncompared"> {
  readonly cluster: SafeText;
  readonly revision: SafeText;
  readonly command: SafeText;
  readonly mode: "live" | "offline";
  readonly nodes: readonly SafeNodeDiff[];
  readonly files?: readonly SafeFileDiff[];
  readonly digest: string;
  readonly notes: readonly SafeNote[];
}

/** A redacted error. A `bug` has no message, because the text of an unexpected error may contain a secret. */
export type SafeError = (SafeMessage & { readonly kind: "user"; readonly code: ErrorCode }) | { readonly kind: "bug" };
