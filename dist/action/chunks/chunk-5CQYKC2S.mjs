import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  _enum,
  _positive,
  _regex,
  int,
  literal,
  object,
  optional,
  string
} from "./chunk-KSJLQQ6B.mjs";

// src/chatops/run-note.ts
var schema = object({
  version: literal(1),
  /** Id of the request's check run. */
  request: int().check(_positive()),
  phase: _enum(["plan", "operate"]),
  /** The first three are for the plan phase, the last four for the operate phase. */
  outcome: _enum([
    "answered",
    "planned",
    "nothing-to-do",
    "refused",
    "failed",
    "succeeded",
    "cancelled",
    "paused",
    "handed-over"
  ]),
  /** The error code of a refusal or failure. */
  code: optional(string().check(_regex(/^[a-z][a-z0-9_-]{0,63}$/))),
  digest: optional(string().check(_regex(/^[0-9a-f]{64}$/))),
  /** How the plan has to be approved. */
  approval: optional(_enum(["environment", "comment", "none"])),
  /** The operation's id. */
  operation: optional(string().check(_regex(/^[0-9A-Za-z-]{1,64}$/)))
});
var runNoteTitle = "talos-chatops";
function formatRunNote(note) {
  return JSON.stringify(note);
}

export {
  runNoteTitle,
  formatRunNote
};
