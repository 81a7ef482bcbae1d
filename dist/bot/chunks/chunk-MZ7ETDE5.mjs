import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __commonJS,
  __require
} from "./chunk-NTXQJOUO.mjs";

// required:node:util
var require_node_util = __commonJS({
  "required:node:util"(exports, module) {
    module.exports = __require("node:util");
  }
});

// required:node:path
var require_node_path = __commonJS({
  "required:node:path"(exports, module) {
    module.exports = __require("node:path");
  }
});

// required:node:fs/promises
var require_promises = __commonJS({
  "required:node:fs/promises"(exports, module) {
    module.exports = __require("node:fs/promises");
  }
});

// required:node:events
var require_node_events = __commonJS({
  "required:node:events"(exports, module) {
    module.exports = __require("node:events");
  }
});

// required:node:http
var require_node_http = __commonJS({
  "required:node:http"(exports, module) {
    module.exports = __require("node:http");
  }
});

// package.json
var package_default = {
  name: "talos-chatops",
  version: "0.1.0",
  description: "Operate Talos Linux clusters from pull requests: a GitHub Action, a ChatOps bot and a CLI",
  license: "MIT",
  repository: {
    type: "git",
    url: "git+https://github.com/OWNER/talos-chatops.git"
  },
  type: "module",
  engines: {
    node: "^20.19 || >=22.12"
  },
  files: [
    "dist/cli",
    "dist/bot",
    "examples/workflows"
  ],
  devDependencies: {
    "@actions/core": "3.0.1",
    "@actions/github": "9.1.1",
    "@biomejs/biome": "2.5.15",
    "@bufbuild/buf": "1.74.0",
    "@bufbuild/protobuf": "2.17.0",
    "@bufbuild/protoc-gen-es": "2.17.0",
    "@connectrpc/connect": "2.2.0",
    "@connectrpc/connect-node": "2.2.0",
    "@kubernetes/client-node": "2.0.1",
    "@marcbachmann/cel-js": "8.0.0",
    "@noble/ciphers": "2.4.0",
    "@noble/curves": "2.4.0",
    "@noble/hashes": "2.4.0",
    "@octokit/auth-app": "8.3.1",
    "@octokit/plugin-retry": "8.1.1",
    "@octokit/plugin-throttling": "11.0.5",
    "@octokit/rest": "22.0.1",
    "@octokit/webhooks-examples": "7.6.1",
    "@octokit/webhooks-methods": "6.0.0",
    "@octokit/webhooks-schemas": "7.6.1",
    "@talos-chatops/node": "file:scripts/node",
    "@types/node": "24.19.2",
    "@types/pngjs": "6.0.5",
    actionlint: "2.0.6",
    "age-encryption": "0.3.1",
    ajv: "8.20.0",
    "axe-core": "4.14.1",
    bottleneck: "2.19.5",
    commander: "15.1.0",
    "dependency-cruiser": "17.4.3",
    diff: "9.0.0",
    esbuild: "0.28.2",
    "fast-check": "4.10.2",
    gifenc: "1.0.3",
    "markdown-it": "15.0.3",
    "markdown-it-footnote": "4.0.0",
    "minijinja-js": "2.11.0",
    nock: "15.0.6",
    nunjucks: "3.2.4",
    "p-map": "7.1.1",
    parse5: "8.1.1",
    pino: "10.4.0",
    "playwright-core": "1.66.1",
    pngjs: "7.0.0",
    probot: "14.3.2",
    "prom-client": "15.1.3",
    s3mini: "1.0.2",
    "smol-toml": "1.9.1",
    "toad-cache": "3.7.4",
    typescript: "6.0.3",
    unbash: "6.0.6",
    vitest: "5.1.1",
    yaml: "2.9.1",
    zod: "4.6.7"
  },
  overrides: {
    "@octokit/openapi-types": "27.0.0",
    typescript: "$typescript"
  },
  scripts: {
    start: "node playground/start.ts",
    example: "node playground/plan-example.ts",
    playground: "node playground/stay.ts",
    bot: "node --max-semi-space-size=4 src/bot.ts",
    build: "node scripts/build.ts",
    test: "vitest run",
    fuzz: "node scripts/fuzz.ts",
    check: "npm run check:style && npm run check:words && npm run check:publisher && npm run check:types && npm run check:imports && npm run check:workflows && npm run check:proto && npm run check:dist",
    "check:style": "biome ci .",
    "check:words": "node scripts/check-words.ts",
    "check:publisher": "node scripts/publisher.ts",
    "check:types": "tsc -p . --incremental --tsBuildInfoFile .cache/tsc.tsbuildinfo",
    "check:imports": "depcruise src",
    "check:workflows": "node scripts/check-workflows.ts",
    "check:proto": "node scripts/check-proto.ts",
    "check:dist": "node scripts/check-dist.ts",
    format: "biome check --write .",
    "generate:publisher": "node scripts/publisher.ts --write",
    "generate:docs": "node scripts/generate-docs.ts",
    "generate:pictures": "TAKE_PICTURES=1 vitest run test/playground/demo/browser.test.ts -t keyboard",
    "generate:proto": "buf generate",
    bench: "node bench/run.ts",
    "count:files": "node scripts/count-files.ts"
  },
  bin: {
    "talos-chatops": "dist/cli/index.mjs",
    "talos-chatops-bot": "dist/bot/index.mjs"
  }
};

// src/app-needs.ts
var permissionNeeds = [
  { name: "actions", access: "write", why: "starts the workflow and reads its runs, jobs and environments" },
  { name: "checks", access: "write", why: "stores requests and approvals as check runs" },
  {
    name: "contents",
    access: "read",
    why: "reads the settings and each branch's push history"
  },
  { name: "deployments", access: "read", why: "receives the reviews of an environment" },
  {
    name: "issues",
    access: "write",
    why: "receives comments, adds reactions, and reads who added a label"
  },
  { name: "members", access: "read", why: "checks team membership for permission rules" },
  { name: "metadata", access: "read", why: "reads a person's repository role; every App needs it" },
  {
    name: "pull_requests",
    access: "write",
    why: "posts replies and removes command labels"
  }
];
var eventNeeds = [
  { name: "check_run", why: "a re-run was requested; the bot refuses it" },
  { name: "deployment_review", why: "a reviewer has approved or rejected a run" },
  { name: "issue_comment", why: "commands" },
  { name: "pull_request", why: "labels that are commands" },
  { name: "workflow_job", why: "a job was queued, needs a review, or ended" },
  { name: "workflow_run", why: "a run started or ended" }
];
var webhookPath = "/api/github/webhooks";
var defaultAppName = "talos-chatops";

// src/adapters/github/connect-github.ts
function connectGitHub(connection) {
  const [owner = "", repo = ""] = connection.repository.split("/");
  let client;
  const load = async () => (await import("./create-client-HAJJHNXQ.mjs")).createClient(connection);
  return { octokit: () => client ??= load(), at: { owner, repo } };
}
async function openApi(github, { signal }) {
  const { rest, paginate } = await github.octokit();
  const request = signal ? { signal } : {};
  const repo = { ...github.at, request };
  return { rest, paginate, request, repo, repoWithoutRetry: { ...repo, request: { ...request, retries: 0 } } };
}

// src/adapters/github/github-error.ts
async function awaitApi(call, what, needs = "metadata: read") {
  try {
    return await call;
  } catch (cause) {
    if (isAbort(cause) || cause instanceof UserError) throw cause;
    const [reason, hint] = explain(answerOf(cause), needs);
    throw new UserError(`Cannot ${what}: ${reason}`, { code: "github_failed", hint, cause });
  }
}
function ignoreStatus(...statuses) {
  return (error) => {
    if (!statuses.includes(failureStatus(error) ?? 0)) throw error;
  };
}
function failureStatus(error) {
  return answerOf(error)?.status;
}
function mayHaveHappened(error) {
  const status = failureStatus(error);
  return !isAbort(error) && (status === void 0 || status >= 500);
}
function isRefused(error) {
  const answer = error instanceof UserError ? answerOf(error.cause) : void 0;
  if (answer === void 0 || answer.status >= 500) return false;
  return answer.status !== 408 && answer.status !== 429 && !(answer.status === 403 && isRateLimit(answer));
}
function isLost(error) {
  if (!(error instanceof UserError) || isRefused(error)) return false;
  return mayHaveHappened(error.cause);
}
function explain(answer, needs) {
  if (answer === void 0) return ["GitHub could not be reached", "Check the network and GitHub's status page."];
  const { status } = answer;
  const fact = `GitHub answered ${status}`;
  if (status === 401) return [`${fact}, the token is invalid`, "Check the input github-token."];
  if (status === 429 || status === 403 && isRateLimit(answer)) {
    return [`${fact}, the rate limit is exceeded`, "Try again later, or use a token with its own limit."];
  }
  if (status === 403) {
    const hint = needs === "members: read" ? teamHint : `Add \`${needs}\` to the job's \`permissions:\`.`;
    return [`${fact}, the token lacks "${lacking(answer) ?? needs}"`, hint];
  }
  if (status === 404) return [`${fact}, not found`, `Check that the job's \`permissions:\` include \`${needs}\`.`];
  if (status >= 500) return [fact, "Check GitHub's status page, then try again."];
  return [`${fact}, the request was refused`, "Check the run's log. If it happens again, report a bug."];
}
var teamHint = "Set the input team-token to a token that can read the organization's members.";
function lacking(answer) {
  const accepted = answer?.headers["x-accepted-github-permissions"];
  if (typeof accepted !== "string" || !/^[a-z_=;, ]{1,200}$/.test(accepted)) return void 0;
  return accepted.replaceAll("=", ": ").replaceAll("_", "-").replaceAll("; ", " or ");
}
function isRateLimit(answer) {
  return answer?.headers["x-ratelimit-remaining"] === "0" || answer?.headers["retry-after"] !== void 0;
}
function answerOf(error) {
  if (!(error instanceof Error) || !("response" in error) || !("status" in error)) return void 0;
  const { response, status } = error;
  if (typeof status !== "number" || typeof response !== "object" || response === null) return void 0;
  const headers = "headers" in response && typeof response.headers === "object" ? response.headers : {};
  return { status, headers: { ...headers } };
}
function isAbort(error) {
  return error instanceof Error && error.name === "AbortError";
}

export {
  package_default,
  require_promises,
  permissionNeeds,
  eventNeeds,
  webhookPath,
  defaultAppName,
  require_node_events,
  connectGitHub,
  openApi,
  awaitApi,
  ignoreStatus,
  failureStatus,
  mayHaveHappened,
  isRefused,
  isLost,
  require_node_util,
  require_node_path,
  require_node_http
};
