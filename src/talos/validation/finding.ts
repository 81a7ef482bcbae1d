import type { Note } from "../../shared/errors.ts";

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
