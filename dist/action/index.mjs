import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_fs
} from "./chunks/chunk-A7HESRIH.mjs";
import {
  __toESM
} from "./chunks/chunk-NTXQJOUO.mjs";

// src/action/choose-task.ts
var import_node_fs = __toESM(require_node_fs(), 1);
async function chooseTask(event) {
  const { name, payload, sha } = event;
  switch (name) {
    case "push":
      return choosePush(event);
    case "schedule":
      return { kind: "commit", trigger: name, sha, onDefaultBranch: true };
    case "workflow_dispatch":
      return chooseDispatch(payload) ?? { kind: "commit", trigger: name, sha, onDefaultBranch: isDefaultBranch(event) };
    case "pull_request":
      return choosePullRequest(payload);
    case "issue_comment":
      return chooseComment(payload);
    default:
      return ignored(`this action doesn't handle ${/^\w{1,40}$/.test(name) ? name : "these"} events`);
  }
}
function choosePush(event) {
  const { after, before, deleted } = event.payload;
  if (deleted === true) return ignored("the branch was deleted");
  if (!event.ref.startsWith("refs/heads/")) return ignored("no branch was pushed");
  return {
    kind: "commit",
    trigger: "push",
    sha: isSha(after) ? after : event.sha,
    ...isSha(before) && !/^0+$/.test(before) && { before },
    onDefaultBranch: isDefaultBranch(event)
  };
}
var contentActions = /* @__PURE__ */ new Set(["opened", "synchronize", "reopened", "ready_for_review"]);
async function choosePullRequest(payload) {
  const hasNewBase = payload["action"] === "edited" && fieldsOf(payload["changes"])["base"] !== void 0;
  if (!hasNewBase && !contentActions.has(payload["action"])) return ignored("the pull request's content is unchanged");
  const pull = fieldsOf(payload["pull_request"]);
  const head = fieldsOf(pull["head"]);
  const base = fieldsOf(pull["base"]);
  const number = pull["number"];
  if (typeof number !== "number" || !isSha(head["sha"]) || !isSha(base["sha"])) {
    return ignored("the event has no pull request");
  }
  const { isFork } = await import("./chunks/pull-request-UOWLI3KL.mjs");
  const fork = isFork(fieldsOf(head["repo"])["id"], fieldsOf(base["repo"])["id"]);
  return { kind: "pull-request", number, headSha: head["sha"], baseSha: base["sha"], fork };
}
async function chooseComment(payload) {
  const { number: pullRequest, state, pull_request } = fieldsOf(payload["issue"]);
  const { id, body, user, performed_via_github_app: app } = fieldsOf(payload["comment"]);
  if (typeof body !== "string" || !body.includes("/talos")) return ignored("the comment has no command");
  if (payload["action"] !== "created") return ignored("only new comments are read");
  if (pull_request === void 0) return ignored("the comment is not on a pull request");
  if (state !== "open" && !fieldsOf(pull_request)["merged_at"]) return ignored("the pull request is closed");
  if (app || isBot(user) || isBot(payload["sender"])) return ignored("a bot or an app wrote the comment");
  const { findCommandLines } = await import("./chunks/find-command-lines-IGWAUEOG.mjs");
  const lines = findCommandLines(body).map(({ text }) => text);
  if (lines.length === 0) return ignored("the comment has no command");
  const author = readAuthor(user);
  if (!author || typeof pullRequest !== "number" || typeof id !== "number") return ignored("the event is incomplete");
  const event = { id: String(id), author, lines, pullRequest, comment: { id, position: 1 }, reactTo: id };
  return { kind: "command", event };
}
function chooseDispatch({ inputs: given, sender }) {
  const trim = (value) => typeof value === "string" && value.trim() || void 0;
  const inputs = Object.fromEntries(Object.entries(fieldsOf(given)).map(([name, value]) => [name, trim(value)]));
  const requestId = inputs["request-id"];
  if (requestId === void 0) return chooseCommand(inputs, sender);
  if (!/^[1-9]\d{0,14}$/.test(requestId)) return ignored("the input request-id isn't a number");
  const request = { kind: "request", requestId: Number(requestId), startedByBot: isBot(sender) };
  if (inputs["operation"] === void 0) return request;
  if (inputs["command"] !== "continue") return ignored("the input operation needs the command continue");
  const task2 = chooseCommand(inputs, sender);
  return task2?.kind === "command" ? { ...request, handedOver: task2.event } : task2;
}
function chooseCommand(inputs, sender) {
  const { command, sha, cluster, operation, "pull-request": pull } = inputs;
  if (command === void 0) return void 0;
  const author = readAuthor(sender);
  if (!author) return ignored("the event has no sender");
  if (sha !== void 0 && !isSha(sha)) return ignored("the input sha isn't a full commit SHA");
  if (pull !== void 0 && !/^[1-9]\d{0,8}$/.test(pull)) return ignored("the input pull-request isn't a number");
  const commit = { sha, ...pull !== void 0 && { pullRequest: Number(pull) } };
  const handOver = isBot(sender) && { handOver: { operation }, admitted: true };
  return { kind: "command", event: { author, lines: [command], cluster, ...commit, ...handOver } };
}
function readAuthor(user) {
  const { login, id } = fieldsOf(user);
  return typeof login === "string" && typeof id === "number" ? { login, id } : void 0;
}
function isBot(user) {
  return fieldsOf(user)["type"] === "Bot";
}
function isDefaultBranch({ ref, payload }) {
  const name = fieldsOf(payload["repository"])["default_branch"];
  return typeof name === "string" && ref === `refs/heads/${name}`;
}
function isSha(value) {
  return typeof value === "string" && /^[0-9a-f]{40,64}$/.test(value);
}
function ignored(reason) {
  return { kind: "ignored", reason };
}
function readEvent(environment) {
  return {
    name: environment["GITHUB_EVENT_NAME"] ?? "",
    payload: readPayload(environment["GITHUB_EVENT_PATH"]),
    sha: environment["GITHUB_SHA"] ?? "",
    ref: environment["GITHUB_REF"] ?? ""
  };
}
function fieldsOf(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? { ...value } : {};
}
function readPayload(path = "") {
  try {
    return fieldsOf(JSON.parse((0, import_node_fs.readFileSync)(path, "utf8")));
  } catch {
    return {};
  }
}

// src/action.ts
var task = await chooseTask(readEvent(process.env));
if (task.kind === "ignored") {
  process.stdout.write(`Nothing to do: ${task.reason}
`);
} else {
  const { runTask } = await import("./chunks/run-task-RGV6PH75.mjs");
  await runTask(task, process.env);
}
