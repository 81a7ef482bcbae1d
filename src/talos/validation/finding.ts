import type { Note } from "../../shared/errors.ts";
import type { Origin } from "../tree/config-node.ts";

const refusalCodes = [
  "document_duplicate",
  "document_kind_unknown",
  "expression_invalid",
  "key_invalid",
  "key_unknown",
  "talos_too_old",
  "type_wrong",
  "value_conflict",
  "value_duplicate",
  "value_forbidden",
  "value_invalid",
  "value_missing",
] as const;

/** A reason why `talosctl validate` refuses a config. */
export type RefusalCode = (typeof refusalCodes)[number];

/** The code for a value that passes `talosctl validate`, and that one of Talos' controllers refuses afterwards. */
export const controllerCode = "controller_refuses";

/** Checks whether a note is an error that `talosctl validate` would report too. */
export function isRefusedByTalos(note: Pick<Note, "code" | "severity">): boolean {
  return note.severity === "error" && refusalCodes.some((code) => code === note.code);
}

/** Builds a validation note, located at the source line of the value `at.written`. */
export function finding(
  severity: "error" | "warning",
  code: string,
  message: string,
  at: { readonly written?: { readonly origin?: Origin } | undefined; readonly hint?: string },
): Note {
  const location = at.written?.origin;
  return { code, severity, message, hint: at.hint, location };
}
