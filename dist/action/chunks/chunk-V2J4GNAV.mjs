import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  ignoreStatus,
  openApi
} from "./chunk-BB7ZNWSR.mjs";
import {
  $ZodISODate,
  $ZodISODateTime,
  $ZodISODuration,
  $ZodISOTime,
  $constructor,
  ZodMiniStringFormat,
  _enum,
  _isoDate,
  _isoDateTime,
  _isoDuration,
  _isoTime,
  _minLength,
  _positive,
  _regex,
  discriminatedUnion,
  int,
  literal,
  optional,
  safeParse,
  strictObject,
  string
} from "./chunk-KSJLQQ6B.mjs";
import {
  __export
} from "./chunk-NTXQJOUO.mjs";

// node_modules/zod/v4/mini/iso.js
var iso_exports = {};
__export(iso_exports, {
  ZodMiniISODate: () => ZodMiniISODate,
  ZodMiniISODateTime: () => ZodMiniISODateTime,
  ZodMiniISODuration: () => ZodMiniISODuration,
  ZodMiniISOTime: () => ZodMiniISOTime,
  date: () => date,
  datetime: () => datetime,
  duration: () => duration,
  time: () => time
});
var ZodMiniISODateTime = /* @__PURE__ */ $constructor("ZodMiniISODateTime", (inst, def) => {
  $ZodISODateTime.init(inst, def);
  ZodMiniStringFormat.init(inst, def);
});
// @__NO_SIDE_EFFECTS__
function datetime(params) {
  return _isoDateTime(ZodMiniISODateTime, params);
}
var ZodMiniISODate = /* @__PURE__ */ $constructor("ZodMiniISODate", (inst, def) => {
  $ZodISODate.init(inst, def);
  ZodMiniStringFormat.init(inst, def);
});
// @__NO_SIDE_EFFECTS__
function date(params) {
  return _isoDate(ZodMiniISODate, params);
}
var ZodMiniISOTime = /* @__PURE__ */ $constructor("ZodMiniISOTime", (inst, def) => {
  $ZodISOTime.init(inst, def);
  ZodMiniStringFormat.init(inst, def);
});
// @__NO_SIDE_EFFECTS__
function time(params) {
  return _isoTime(ZodMiniISOTime, params);
}
var ZodMiniISODuration = /* @__PURE__ */ $constructor("ZodMiniISODuration", (inst, def) => {
  $ZodISODuration.init(inst, def);
  ZodMiniStringFormat.init(inst, def);
});
// @__NO_SIDE_EFFECTS__
function duration(params) {
  return _isoDuration(ZodMiniISODuration, params);
}

// src/chatops/request-record.ts
var sha = string().check(_regex(/^[0-9a-f]{40,64}$/));
var id = int().check(_positive());
var time2 = iso_exports.datetime();
var origin = discriminatedUnion("kind", [
  strictObject({
    kind: literal("comment"),
    commentId: id,
    /** Position of the command in the comment, from 1. */
    number: id
  }),
  strictObject({
    kind: literal("label"),
    label: string().check(_minLength(1)),
    /** GitHub creates a new event each time the label is added. */
    eventId: id
  })
]);
var schema = strictObject({
  version: literal(1),
  /** In its canonical form, without `/talos`. */
  command: string().check(_minLength(1)),
  risk: _enum(["read", "change", "destroy"]),
  /** Missing if the command reads several clusters. */
  cluster: optional(string().check(_minLength(1))),
  pullRequest: id,
  /** The commit that was the pull request's head when the request arrived. */
  headSha: sha,
  requester: strictObject({ id, login: string().check(_minLength(1)) }),
  origin,
  /** When GitHub received the comment or label. */
  requestedAt: time2,
  /** No operation may start after this time. */
  expiresAt: time2
});
function requestKey(origin2) {
  return origin2.kind === "comment" ? `comment-${origin2.commentId}-${origin2.number}` : `label-${origin2.eventId}`;
}
function parseRecord(text) {
  const result = safeParse(schema, readJsonBlock(text));
  return result.success ? result.data : void 0;
}
function readJsonBlock(text) {
  const block = /```json\n(.*)\n```/.exec(text ?? "")?.[1];
  try {
    return block === void 0 ? void 0 : JSON.parse(block);
  } catch {
    return void 0;
  }
}

// src/chatops/approval-record.ts
var id2 = int().check(_positive());
var schema2 = strictObject({
  version: literal(1),
  decision: _enum(["approved", "rejected"]),
  /** Id of the request's check run. */
  request: id2,
  /** The plan that the approver saw. */
  digest: string().check(_regex(/^[0-9a-f]{64}$/)),
  person: strictObject({ id: id2, login: string().check(_minLength(1)) }),
  commentId: id2,
  /** Position of the command in the comment, from 1. */
  number: id2,
  at: iso_exports.datetime()
});
function approvalKey({ request, commentId, number }) {
  return `approval-${request}-${commentId}-${number}`;
}
function parseApproval(text) {
  const result = safeParse(schema2, readJsonBlock(text));
  return result.success ? result.data : void 0;
}

// src/adapters/github/request-store.ts
async function readRequest(github, id3, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.checks.get({ ...repo, check_run_id: id3 }).catch(ignoreStatus(404));
  const response = await awaitApi(call, "read the request", "checks: read");
  return response && toRequest(response.data);
}
async function listRequests(github, commit, options) {
  return (await listChecks(github, commit, options)).flatMap((check) => toRequest(check) ?? []);
}
async function listApprovals(github, query, options) {
  return (await listChecks(github, query, options)).flatMap((check) => toApproval(check) ?? []).filter(({ record }) => query.request === void 0 || record.request === query.request);
}
async function listChecks(github, { sha: sha2, appId }, options) {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.checks.listForRef, { ...repo, ref: sha2, app_id: appId, filter: "all", per_page: 100 });
  const checks = await awaitApi(call, "read the requests and approvals", "checks: read");
  return checks.filter(({ app }) => app?.id === appId).toSorted((a, b) => a.id - b.id);
}
function toRequest(check) {
  const record = parseRecord(check.output.text);
  if (record === void 0 || check.app === null) return void 0;
  const key = requestKey(record.origin);
  if (check.external_id !== key || check.head_sha !== record.headSha) return void 0;
  return {
    id: check.id,
    url: check.html_url ?? "",
    appId: check.app.id,
    ...check.app.slug !== void 0 && { appLogin: `${check.app.slug}[bot]` },
    sha: check.head_sha,
    key,
    record,
    runId: runIdOf(check.details_url),
    status: statusOf(check.status),
    conclusion: check.conclusion ?? void 0,
    shown: { title: check.output.title ?? "", summary: check.output.summary ?? "" }
  };
}
function runIdOf(url) {
  const id3 = /\/actions\/runs\/([1-9]\d{0,15})$/.exec(url ?? "")?.[1];
  return id3 === void 0 ? void 0 : Number(id3);
}
function statusOf(status) {
  return status === "completed" || status === "in_progress" ? status : "queued";
}
function toApproval(check) {
  const record = parseApproval(check.output.text);
  if (record === void 0 || check.app === null) return void 0;
  const key = approvalKey(record);
  if (check.external_id !== key) return void 0;
  return { id: check.id, appId: check.app.id, sha: check.head_sha, key, record };
}

export {
  readRequest,
  listRequests,
  listApprovals
};
