import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/own-comments.ts
function commentMarker(key, part) {
  return `${markerStart(key)}${part} -->`;
}
async function listOwnComments(github, { number, key }, options) {
  const { rest, repo, paginate } = await openApi(github, options);
  const identity = await readIdentity(github, options);
  const call = paginate(
    rest.issues.listComments,
    { ...repo, issue_number: number, per_page: 100 },
    ({ data }) => data.flatMap(({ id, body = "", html_url: url, updated_at: updatedAt, user }) => {
      const part = markedPart(body, key);
      return part !== void 0 && isAuthor(identity, user) ? [{ id, body, url, updatedAt, part }] : [];
    })
  );
  return (await awaitApi(call, "read the comments", "pull-requests: write")).toSorted((a, b) => a.id - b.id);
}
function markerStart(key) {
  return `<!-- talos-chatops ${encodeURIComponent(key)} `;
}
function markedPart(body, key) {
  const start = markerStart(key);
  if (!body.startsWith(start)) return void 0;
  const part = /^([1-9]\d{0,3}) -->/.exec(body.slice(start.length))?.[1];
  return part === void 0 ? void 0 : Number(part);
}
var actionsLogin = "github-actions[bot]";
var known = /* @__PURE__ */ new WeakMap();
function readIdentity(github, options) {
  const identity = known.get(github) ?? queryViewer(github, options);
  known.set(github, identity);
  return identity;
}
async function queryViewer(github, { signal }) {
  const { graphql } = await github.octokit();
  const call = graphql("{ viewer { login databaseId } }", { request: { ...signal && { signal }, retries: 1 } });
  return parseViewer(await call.catch(() => signal?.throwIfAborted())) ?? { login: actionsLogin };
}
function isAuthor(identity, author) {
  if (author === null) return false;
  return identity.id === author.id || identity.login === author.login;
}
function parseViewer(answer) {
  if (typeof answer !== "object" || answer === null || !("viewer" in answer)) return void 0;
  const { viewer } = answer;
  if (typeof viewer !== "object" || viewer === null || !("login" in viewer)) return void 0;
  if (typeof viewer.login !== "string") return void 0;
  const id = "databaseId" in viewer && typeof viewer.databaseId === "number" ? viewer.databaseId : void 0;
  return { login: viewer.login, ...id !== void 0 && { id } };
}

export {
  commentMarker,
  listOwnComments,
  readIdentity,
  isAuthor
};
