import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  ignoreStatus,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/comments.ts
async function readComment(github, id, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.issues.getComment({ ...repo, comment_id: id }).catch(ignoreStatus(404));
  const response = await awaitApi(call, "read the comment", "pull-requests: read");
  if (response === void 0) return void 0;
  const { body = "", user, created_at: createdAt, updated_at, issue_url } = response.data;
  const author = { login: user?.login ?? "ghost", id: user?.id ?? 0 };
  return { id, body, author, createdAt, edited: updated_at !== createdAt, number: Number(issue_url.split("/").at(-1)) };
}
async function reactToComment(github, { commentId, content }, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.reactions.createForIssueComment({ ...repo, comment_id: commentId, content });
  await awaitApi(call, "react to the comment", "pull-requests: write");
}

export {
  readComment,
  reactToComment
};
