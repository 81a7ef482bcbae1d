import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  parseCommand
} from "./chunk-22753Q46.mjs";
import {
  formatCommand
} from "./chunk-46ODJMBA.mjs";
import {
  readComment
} from "./chunk-5OHMMLHD.mjs";
import {
  commentDeleted,
  commitDiffers,
  fromFork,
  headMoved,
  retryHint
} from "./chunk-NA3SRWOT.mjs";
import {
  readLastPush
} from "./chunk-2N5CZWJR.mjs";
import {
  selectNodes
} from "./chunk-RLKUKFCG.mjs";
import {
  findCommandLines
} from "./chunk-RIJXBM2P.mjs";
import {
  selectorsOf
} from "./chunk-YAPXMYYT.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/action/command/verify-command.ts
function verifyRun({ attempt, ref }, defaultBranch) {
  if (attempt !== "1") {
    throw new UserError("Command not run: workflow re-runs aren't allowed", { code: "rerun_refused", hint: retryHint });
  }
  if (ref !== `refs/heads/${defaultBranch.name}`) {
    throw new UserError("Command not run: the workflow isn't running on the default branch", {
      code: "ref_refused",
      hint: "Start it on the default branch."
    });
  }
}
function refuseFork({ trusted, pullRequest }) {
  if (!trusted) throw fromFork(pullRequest);
}
function requireNamedCommit({ commit }, { sha, pullRequest }) {
  if (commit !== void 0 && !sha.startsWith(commit)) throw commitDiffers(pullRequest, sha);
}
async function refuseLaterPush({ event, repository, target }) {
  const { headRef, sha } = await target();
  if (event.comment === void 0 || headRef === void 0) return;
  const { github, signal } = repository;
  const [comment, push] = await Promise.all([
    readComment(github, event.comment.id, { signal }),
    readLastPush(github, headRef, { signal })
  ]);
  if (comment === void 0) throw commentDeleted();
  if (push === void 0 || push.sha === sha && Date.parse(push.at) < Date.parse(comment.createdAt)) return;
  throw headMoved(event.pullRequest);
}
async function verifyCommand(event, expected, repository) {
  const lines = event.comment ? await readCommentLines(event.comment, event, repository) : event.lines;
  const command = commandIn(lines[expected.number - 1]);
  if (command !== void 0 && formatCommand(command) === expected.command) return command;
  throw commentChanged("it differs from the requested command");
}
async function readCommentLines({ id, position, since }, { author, pullRequest }, { github, signal }) {
  const comment = await readComment(github, id, { signal });
  const refuse = (problem) => commentChanged(`${author.login}'s comment ${problem}`);
  if (comment === void 0) throw refuse("was deleted");
  if (comment.edited) throw refuse("was edited");
  if (comment.author.id !== author.id) throw commentChanged(`${author.login} didn't write the comment`);
  if (comment.number !== pullRequest) throw refuse("is on another pull request");
  if (since && Date.parse(comment.createdAt) < Date.parse(since)) throw refuse("is older than the request");
  const lines = findCommandLines(comment.body).map(({ text }) => text);
  return lines.slice(position - 1);
}
function commandIn(line) {
  const parsed = line === void 0 ? void 0 : parseCommand(line);
  return parsed?.kind === "command" ? parsed.command : void 0;
}
function commentChanged(reason) {
  return new UserError(`Command not run: ${reason}`, { code: "comment_changed", hint: retryHint });
}
function planChanged(reason) {
  return new UserError(`Command not run: ${reason}`, { code: "plan_changed", hint: retryHint });
}
function refuseUnencryptedSnapshot(command, cluster, branch) {
  if (!branch.isPublic || cluster.snapshots.recipients.length > 0 || !takesSnapshot(command, cluster)) return;
  const alternative = command.name === "etcd snapshot" ? "" : " Or turn off `snapshots.beforeControlPlanes`.";
  throw new UserError(`Cannot take an unencrypted snapshot of ${cluster.name}: the repository is public`, {
    code: "snapshot_refused",
    hint: `Add age recipients to \`snapshots.recipients\` in the settings.${alternative}`
  });
}
function takesSnapshot(command, cluster) {
  if (command.name === "etcd snapshot") return true;
  if (command.dryRun || command.name === "bootstrap" || command.name === "join" || !cluster.snapshots.beforeControlPlanes)
    return false;
  const selectors = selectorsOf(command);
  const nodes = selectors.length === 0 ? cluster.nodes : selectNodes(cluster.name, cluster.nodes, selectors);
  return nodes.some(({ role }) => role !== "worker");
}

export {
  verifyRun,
  refuseFork,
  requireNamedCommit,
  refuseLaterPush,
  verifyCommand,
  readCommentLines,
  commandIn,
  commentChanged,
  planChanged,
  refuseUnencryptedSnapshot
};
