import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
var __create = Object.create;
var __defProp = Object.defineProperty;
var __getOwnPropDesc = Object.getOwnPropertyDescriptor;
var __getOwnPropNames = Object.getOwnPropertyNames;
var __getProtoOf = Object.getPrototypeOf;
var __hasOwnProp = Object.prototype.hasOwnProperty;
var __require = /* @__PURE__ */ ((x) => typeof require !== "undefined" ? require : typeof Proxy !== "undefined" ? new Proxy(x, {
  get: (a, b) => (typeof require !== "undefined" ? require : a)[b]
}) : x)(function(x) {
  if (typeof require !== "undefined") return require.apply(this, arguments);
  throw Error('Dynamic require of "' + x + '" is not supported');
});
var __commonJS = (cb, mod) => function __require2() {
  try {
    return mod || (0, cb[__getOwnPropNames(cb)[0]])((mod = { exports: {} }).exports, mod), mod.exports;
  } catch (e) {
    throw mod = 0, e;
  }
};
var __copyProps = (to, from, except, desc) => {
  if (from && typeof from === "object" || typeof from === "function") {
    for (let key of __getOwnPropNames(from))
      if (!__hasOwnProp.call(to, key) && key !== except)
        __defProp(to, key, { get: () => from[key], enumerable: !(desc = __getOwnPropDesc(from, key)) || desc.enumerable });
  }
  return to;
};
var __toESM = (mod, isNodeMode, target) => (target = mod != null ? __create(__getProtoOf(mod)) : {}, __copyProps(
  // If the importer is in node compatibility mode or this is not an ESM
  // file that has been converted to a CommonJS file using a Babel-
  // compatible transform (i.e. "__esModule" has not been set), then set
  // "default" to the CommonJS "module.exports" for node compatibility.
  isNodeMode || !mod || !mod.__esModule ? __defProp(target, "default", { value: mod, enumerable: true }) : target,
  mod
));

// required:node:fs
var require_node_fs = __commonJS({
  "required:node:fs"(exports, module) {
    module.exports = __require("node:fs");
  }
});

// src/action/screen-comment.ts
var import_node_fs = __toESM(require_node_fs(), 1);

// src/shared/own-issue.ts
var markerStart = "<!-- talos-chatops issue ";
function isAssociated(association) {
  return association === "OWNER" || association === "MEMBER" || association === "COLLABORATOR";
}
function takesCommands({ body, user, author_association }) {
  const hasMarker = typeof body === "string" && body.startsWith(markerStart);
  return hasMarker && (Object(user).type === "Bot" || isAssociated(author_association));
}

// src/shared/untrusted-json.ts
function fieldsOf(value) {
  return typeof value === "object" && !Array.isArray(value) ? Object(value) : {};
}

// src/action/payload.ts
function isBot(user) {
  return fieldsOf(user)["type"] === "Bot";
}

// src/action/screen-comment.ts
function screenRun(environment) {
  if (environment["GITHUB_EVENT_NAME"] !== "issue_comment") return void 0;
  return screenComment(readPayload(environment["GITHUB_EVENT_PATH"]));
}
function screenComment(payload) {
  const issue = fieldsOf(payload["issue"]);
  const { body, user, performed_via_github_app: app } = fieldsOf(payload["comment"]);
  if (typeof body !== "string" || !body.toLowerCase().includes("/talos")) return "the comment has no command";
  if (payload["action"] !== "created") return "only new comments are read";
  if (!issue["pull_request"] && !takesCommands(issue))
    return "the comment is not on a pull request or a talos-chatops issue";
  if (app || isBot(user) || isBot(payload["sender"])) return "a bot or an app wrote the comment";
  return void 0;
}
function readPayload(path = "") {
  try {
    return fieldsOf(JSON.parse((0, import_node_fs.readFileSync)(path, "utf8")));
  } catch {
    return {};
  }
}

// src/action.ts
var reason = screenRun(process.env);
if (reason === void 0) {
  const { runMainStep } = await import("./main.mjs");
  await runMainStep();
} else {
  process.stdout.write(`Nothing to do: ${reason}
`);
}
