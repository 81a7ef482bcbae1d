import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/chatops/refusals.ts
var retryHint = "Post the command again in a new comment.";
var accessHint = "Ask a repository admin. Access is set under `permissions` in the settings.";
function notAllowed(command, cluster, reason) {
  return new UserError(`You may not run ${command} on ${cluster}. ${reason}`, {
    code: "permission_denied",
    hint: accessHint
  });
}
function notAllowedAnything() {
  return new UserError("You may not run any command here", { code: "permission_denied", hint: accessHint });
}
function onlyInTerminal(command) {
  return new UserError("Command not run: credentials are never handed out on GitHub", {
    code: "operation_unsupported",
    hint: `Run \`talos-chatops ${command}\` in a terminal.`
  });
}
function fromFork(number) {
  return new UserError(`Cannot change a cluster from #${number ?? ""}: it comes from a fork`, {
    code: "fork_refused",
    hint: "Push the change to a branch of this repository. `/talos diff` compares it without touching a node."
  });
}
function headMoved(number) {
  const what = number === void 0 ? "the branch has a newer commit" : `#${number} has a newer commit`;
  return new UserError(`Command not run: ${what}`, {
    code: "head_moved",
    hint: "Review the new commit, then repeat the command."
  });
}
function commitDiffers(number, headSha) {
  const head = number === void 0 ? "the newest commit" : `the head of #${number}`;
  return new UserError(`Command not run: ${head} is a different commit`, {
    code: "head_moved",
    hint: `Review ${headSha.slice(0, 12)}, then repeat the command.`
  });
}
function commentDeleted() {
  return new UserError("Command not run: its comment was deleted", { code: "comment_changed" });
}

export {
  retryHint,
  notAllowed,
  notAllowedAnything,
  onlyInTerminal,
  fromFork,
  headMoved,
  commitDiffers,
  commentDeleted
};
