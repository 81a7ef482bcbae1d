import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  createConnector
} from "./chunk-UT2Q2BFY.mjs";
import {
  renderErrorText
} from "./chunk-CBV4JZS7.mjs";
import {
  createPublisher
} from "./chunk-JNLGE3O2.mjs";
import {
  setSecret,
  warning
} from "./chunk-VJADHFKF.mjs";
import {
  openRepository
} from "./chunk-3O5LBUEL.mjs";
import {
  visibleText
} from "./chunk-PHGQARF4.mjs";
import {
  createRedactor
} from "./chunk-4AGOQGVK.mjs";
import {
  connectGitHub
} from "./chunk-BB7ZNWSR.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/action/job/listen-for-cancel.ts
var signals = ["SIGINT", "SIGTERM"];
var graceMs = 6500;
function listenForCancel(log) {
  const stop = new AbortController();
  const abort = new AbortController();
  let isGraceful = false;
  let timer;
  const cancel = () => {
    if (stop.signal.aborted || !isGraceful) abort.abort();
    if (stop.signal.aborted) return;
    log.info(
      isGraceful ? "Cancelled: stopping after the current node" : "Cancelled: nothing on the cluster was changed"
    );
    stop.abort();
    if (isGraceful) timer = setTimeout(() => abort.abort(), graceMs).unref();
  };
  for (const signal of signals) process.on(signal, cancel);
  return {
    stop: stop.signal,
    signal: abort.signal,
    enableGracePeriod() {
      isGraceful = true;
    },
    end() {
      clearTimeout(timer);
      for (const signal of signals) process.off(signal, cancel);
    }
  };
}

// src/action/job/inputs.ts
var inputDefaults = {
  "github-token": "",
  "team-token": "",
  mode: "auto",
  phase: "plan",
  operation: "",
  "plan-digest": "",
  cluster: "",
  nodes: "all",
  "config-path": ".github/talos-chatops.yaml",
  talosconfig: "",
  root: "",
  comment: "true",
  check: "true",
  "fail-on-changes": "false",
  "fail-on-unreachable": "false"
};
function readInputs(environment) {
  const text = (name) => environment[`INPUT_${name.toUpperCase()}`]?.trim() || inputDefaults[name];
  const choice = (name, values) => values.find((value) => value === text(name)) ?? refuse(name, `must be one of ${values.join(", ")}`);
  const flag = (name) => choice(name, ["true", "false"]) === "true";
  return {
    token: text("github-token") || refuse("github-token", "must not be empty"),
    teamToken: text("team-token") || void 0,
    mode: choice("mode", ["auto", "plan", "drift", "snapshot", "sync"]),
    phase: choice("phase", ["plan", "operate", "watch"]),
    operation: text("operation"),
    planDigest: text("plan-digest"),
    cluster: text("cluster") || void 0,
    selectors: text("nodes").match(/[^\s,]+/g) ?? [],
    settingsPath: text("config-path"),
    talosconfig: text("talosconfig") || void 0,
    root: text("root") || void 0,
    comment: flag("comment"),
    check: flag("check"),
    failOnChanges: flag("fail-on-changes"),
    failOnUnreachable: flag("fail-on-unreachable")
  };
}
function refuse(name, rule) {
  throw new UserError(`The input ${name} ${rule}`, {
    code: "input_invalid",
    hint: "Fix it under `with:` in the workflow."
  });
}

// src/action/job/open-job.ts
function openJob(environment, options) {
  const { log, signal } = options;
  const inputs = readInputs(environment);
  redactCredentials(inputs, log);
  const { GITHUB_API_URL: apiUrl = "https://api.github.com", GITHUB_REPOSITORY: name = "" } = environment;
  const connect = (token) => connectGitHub({ token, apiUrl, repository: name, log });
  const github = connect(inputs.token);
  const teams = inputs.teamToken === void 0 ? void 0 : connect(inputs.teamToken);
  const run = readCurrentRun(environment);
  const repositoryUrl = `${environment["GITHUB_SERVER_URL"] ?? "https://github.com"}/${name}`;
  const links = { repositoryUrl, runUrl: `${repositoryUrl}/actions/runs/${run.id}` };
  const openArtifacts = async () => (await import("./artifacts-EMQZDJQY.mjs")).openArtifacts(github, { ...links, environment });
  return {
    inputs,
    repository: openRepository({ github, teams, run, signal }, inputs),
    publisher: createPublisher(github, links, options),
    connector: createConnector(inputs.talosconfig, environment, { ...options, openArtifacts })
  };
}
function redactCredentials({ token, teamToken, talosconfig = "" }, log) {
  log.redactor.learnValue(token);
  if (teamToken !== void 0) log.addSecret(teamToken);
  const keys = talosconfig.matchAll(/\b(?:ca|crt|key)["']?:\s*["']?([A-Za-z0-9+/=]{20,})/g);
  for (const [, key = ""] of keys) log.addSecret(key);
}
function readCurrentRun(environment) {
  const { GITHUB_RUN_ID: id = "", GITHUB_RUN_ATTEMPT: attempt = "", GITHUB_REF: ref = "" } = environment;
  const workflow = /\/\.github\/workflows\/([^/@]+)@/.exec(environment["GITHUB_WORKFLOW_REF"] ?? "")?.[1];
  return { id, attempt, ref, workflow };
}

// src/action/job/run-log.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var minSecretLength = 6;
function createRunLog(write) {
  const redactionKey = (0, import_node_crypto.randomBytes)(32);
  const redactor = createRedactor({ key: redactionKey });
  const registered = /* @__PURE__ */ new Set();
  const info = (message) => write(disableCommands(visibleText(redactor.text(message))));
  return {
    redactor,
    redactionKey,
    info,
    // The toolkit escapes the message.
    warn: (message) => warning(visibleText(redactor.text(message))),
    failure(error) {
      const safe = redactor.error(error);
      info(safe.kind === "user" ? renderErrorText(safe, { color: false }) : describeBug(error));
    },
    addSecret(value) {
      redactor.learnValue(value);
      for (const part of [value, ...value.split(/\r?\n/)].map((line) => line.trim())) {
        if (part.length < minSecretLength || registered.has(part)) continue;
        registered.add(part);
        setSecret(part);
      }
    }
  };
}
function disableCommands(message) {
  if (!/^\s*::|##\[/m.test(message)) return `${message}
`;
  const resume = (0, import_node_crypto.randomUUID)();
  return `::stop-commands::${resume}
${message}
::${resume}::
`;
}
function describeBug(error) {
  const { name, stack = "" } = error instanceof Error ? error : { name: typeof error };
  const frames = stack.split("\n").filter((line) => /^\s+at /.test(line));
  return `${name} in 
${frames.slice(0, 12).join("\n")}`;
}

export {
  listenForCancel,
  openJob,
  createRunLog
};
