import type { Note } from "../shared/errors.ts";
import type { DocumentDiff } from "./node-diff.ts";

/** The diff of one Talos file as written in Git, regardless of which nodes use the file. */
export interface FileDiff {
  /** The path in the head, or in the base if the file is removed. */
  readonly path: string;
  readonly kind: "added" | "removed" | "changed" | "renamed";
  /** The path in the base, if the file is renamed. */
  readonly oldPath?: string;
  /**
   * - `fields`: see `documents`
   * - `version`: only a version of Talos or Kubernetes differs. `notes` names it.
   * - `unevaluated`: a program or a script reads the file, and isn't run
   * - `same`: at most comments, formatting or SOPS' metadata differ
   * - `encrypted`: each encrypted value has a new ciphertext, and nothing else differs
   * - `lines`: the change can't be told field by field, so only `lines` describes it
   * - `unreadable`: a link, or a file that is too large or not text
   */
  readonly content: "fields" | "version" | "unevaluated" | "same" | "encrypted" | "lines" | "unreadable";
  /** The program that has the file as an input, such as Terraform. */
  readonly program?: string;
  /** The changed documents. Their `live` side is the base revision. */
  readonly documents: readonly DocumentDiff[];
  /** The changes of a template's statements, such as `{% if … %}`. */
  readonly logic?: DocumentDiff;
  /** The file also has edits that change no field, such as a line that has moved across `{% endif %}`. */
  readonly hasHiddenEdits?: boolean;
  readonly lines: { readonly added: number; readonly removed: number };
  /** No value of the file may be shown, whatever its field. */
  readonly isSecret: boolean;
  /** The errors, dangers, grants and version changes that the head introduces in this file. */
  readonly notes: readonly Note[];
}
