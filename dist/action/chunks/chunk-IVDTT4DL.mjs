import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  notice,
  saveState,
  setOutput,
  summary
} from "./chunk-VJADHFKF.mjs";
import {
  formatRunNote,
  runNoteTitle
} from "./chunk-5CQYKC2S.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/action/job/outputs.ts
var internalError = "Internal error in talos-chatops. See the log of the run.";
function writeOutputs(outputs) {
  for (const [name, value] of Object.entries(outputs)) setOutput(name, value);
}
async function writeSummary(text) {
  if (text !== "" && process.env["GITHUB_STEP_SUMMARY"]) await summary.addRaw(text, true).write();
}
function expectRunNote(subject) {
  saveState("note", subject);
}
function writeRunNote(subject, outcome) {
  saveState("note", "");
  notice(formatRunNote({ version: 1, ...subject, ...outcome }), { title: runNoteTitle });
}
function outcomeOfError(error) {
  if (!(error instanceof UserError)) return { outcome: "failed", code: "bug" };
  const { code } = error;
  return { outcome: /(^|_)(failed|timeout|unreachable)$/.test(code) ? "failed" : "refused", code };
}
function cancelledOutcome(phase) {
  return { outcome: phase === "operate" ? "cancelled" : "failed", code: "cancelled" };
}

export {
  internalError,
  writeOutputs,
  writeSummary,
  expectRunNote,
  writeRunNote,
  outcomeOfError,
  cancelledOutcome
};
