/** Descriptions of a file's diff, for both Markdown and the terminal. */
import type { SafeFileDiff } from "../../diff/redaction/redacted.ts";
import { plural } from "../../shared/plain-text.ts";

export const perFileNotice = "A file diff doesn't show which nodes are affected, or whether they reboot.";

/**
 * Says what happens to a file: "renamed from a.yaml, 2 changes".
 *
 * @param write escapes a path for the output format
 */
export function describeFile(file: SafeFileDiff, write: (path: string) => string): string {
  const action = file.oldPath === undefined ? file.kind : `renamed from ${write(file.oldPath)}`;
  return [file.kind === "changed" ? "" : action, describeContent(file)].filter((part) => part !== "").join(", ");
}

function describeContent({ kind, content, program, documents, hasHiddenEdits, lines }: SafeFileDiff): string {
  const isWhole = kind === "added" || kind === "removed";
  switch (content) {
    case "fields": {
      const hidden = hasHiddenEdits ? ", plus changes in order or logic (see the Git diff)" : "";
      return isWhole ? "" : plural(documents.flatMap(({ changes }) => changes).length, "change") + hidden;
    }
    case "version":
      return "only the version changes";
    case "unevaluated":
      return `${program ? `an input of ${program}` : "may affect the nodes"}, not evaluated`;
    case "same":
      return isWhole || lines.added + lines.removed === 0 ? "" : "only comments, formatting or metadata differ";
    case "encrypted":
      return "re-encrypted";
    case "lines":
      return `+${lines.added} −${lines.removed} lines, which can't be shown field by field`;
    case "unreadable":
      return "can't be read, because it is a link, too large or not text";
    default:
      return content satisfies never;
  }
}
