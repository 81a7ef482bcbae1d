import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  commentMarker,
  listOwnComments
} from "./chunk-PO7WIOW2.mjs";
import {
  awaitApi,
  ignoreStatus,
  mayHaveHappened,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/sticky-comment.ts
async function publishStickyComment(github, comment, options) {
  const bodies = comment.parts.map((text, index) => `${commentMarker(comment.key, index + 1)}
${text}`);
  const before = await listOwnComments(github, comment, options);
  const missing = bodies.filter((_, index) => !before.some(({ part }) => part === index + 1));
  for (const body of missing) await createOnce(github, comment, body, options);
  const now = missing.length === 0 ? before : await listOwnComments(github, comment, options);
  const kept = bodies.map((_, index) => now.find(({ part }) => part === index + 1));
  const surplus = now.filter((own) => !kept.includes(own));
  const stale = kept.flatMap((own, index) => {
    const body = bodies[index];
    return own && body !== void 0 && !sameText(own.body, body) ? [{ id: own.id, body }] : [];
  });
  for (const { id, body } of stale) {
    await awaitApi(update(github, id, body, options), "post the comment", "pull-requests: write");
  }
  for (const own of surplus) await remove(github, own, options);
  return { url: kept[0]?.url ?? "", created: missing.length, updated: stale.length, deleted: surplus.length };
}
async function removeStickyComment(github, target, options) {
  for (const own of await listOwnComments(github, target, options)) await remove(github, own, options);
}
async function createOnce(github, target, body, options) {
  const { rest, repo, request } = await openApi(github, options);
  const create = (retries) => rest.issues.createComment({ ...repo, issue_number: target.number, body, request: { ...request, retries } });
  const call = create(0).catch(async (error) => {
    if (!mayHaveHappened(error)) throw error;
    const current = await listOwnComments(github, target, options);
    if (!current.some((own) => sameText(own.body, body))) await create(2);
  });
  await awaitApi(call, "post the comment", "pull-requests: write");
}
async function update(github, id, body, options) {
  const { rest, repo } = await openApi(github, options);
  return rest.issues.updateComment({ ...repo, comment_id: id, body });
}
async function remove(github, { id }, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.issues.deleteComment({ ...repo, comment_id: id }).catch(ignoreStatus(404));
  await awaitApi(call, "remove a comment part", "pull-requests: write");
}
function sameText(one, other) {
  const plain = (text) => text.replaceAll("\r\n", "\n").trim();
  return plain(one) === plain(other);
}
function openLiveComment(github, target, formerKey) {
  let known;
  const find = async (key, options) => (await listOwnComments(github, { ...target, key }, options)).find(({ part }) => part === 1);
  return {
    get url() {
      return known?.url;
    },
    async write(edit, options) {
      if (formerKey !== void 0) known ??= await find(formerKey, options);
      known ??= await find(target.key, options);
      const body = `${commentMarker(target.key, 1)}
${edit(known?.body.replace(/^.*\r?\n/, "") ?? "")}`;
      const call = known && update(github, known.id, body, options).catch(ignoreStatus(404));
      if (call && await awaitApi(call, "update the comment", "pull-requests: write")) return;
      await createOnce(github, target, body, options);
      known = await find(target.key, options);
    }
  };
}

export {
  publishStickyComment,
  removeStickyComment,
  openLiveComment
};
