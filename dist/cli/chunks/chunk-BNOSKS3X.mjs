import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  ignoreStatus,
  lookUp,
  openApi,
  openGitHub,
  openRepositoryFiles,
  readDefaultBranch
} from "./chunk-AUZPLWA2.mjs";
import {
  joinSections,
  logLine,
  paint,
  severityColors,
  wrapText
} from "./chunk-RMW5XAXI.mjs";
import {
  chooseCluster,
  clusterOptions,
  openContext,
  openRepository,
  openTalos,
  settingsPath
} from "./chunk-HI4CP3AN.mjs";
import {
  logText,
  plural
} from "./chunk-QCRQHSPC.mjs";
import {
  identifyNodes
} from "./chunk-NX4RGMCM.mjs";
import {
  readSettings
} from "./chunk-DIRM6V4L.mjs";
import {
  parseDocument
} from "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/cli/doctor/finding.ts
var areas = ["settings", "workflow", "environment", "runners", "app", "talosconfig"];
function findingsOf(area) {
  const create = (severity) => (code, message, hint) => ({
    area,
    severity,
    code,
    message,
    ...hint && { hint }
  });
  return { ok: create("ok"), unknown: create("unknown"), warning: create("warning"), error: create("error") };
}
async function tryCheck(area, work) {
  try {
    return [...await work()];
  } catch (error7) {
    if (!(error7 instanceof UserError)) throw error7;
    const hint = error7.code === "github_failed" ? "Check that the token is valid and can read this repository." : error7.hint;
    const place = error7.location?.line === void 0 ? "" : ` (line ${error7.location.line})`;
    return [findingsOf(area).error(error7.code, `${error7.message}${place}`, hint)];
  }
}
function renderFindings(title, findings, options) {
  const sections = [...Map.groupBy(findings, ({ area }) => area)].map(
    ([area, group]) => [area, ...group.map((finding) => findingText(finding, options))].join("\n")
  );
  return joinSections([paint(`${logText(title)}: ${headline(findings)}`, "bold", options), ...sections]);
}
function headline(findings) {
  const { error: error7, warning: warning7, unknown: unknown6 } = Object.groupBy(findings, ({ severity }) => severity);
  const others = [warning7 && plural(warning7.length, "warning"), unknown6 && `${unknown6.length} unknown`];
  return [error7 ? plural(error7.length, "error") : "no errors", ...others.filter(Boolean)].join(", ");
}
var colors = { ...severityColors, ok: "green", unknown: "dim" };
var markWidth = "warning".length;
var indent = " ".repeat(markWidth + 4);
function findingText({ severity, code, message, hint }, options) {
  const mark = paint(severity.padEnd(markWidth), colors[severity], options);
  const suffix = severity === "ok" ? "" : ` ${paint(`(${code})`, "dim", options)}`;
  const fix = hint === void 0 ? "" : `
${indent}${paint("fix:", "cyan", options)} ${logLine(hint)}`;
  return wrapText(`  ${mark}  ${logLine(message)}${suffix}${fix}`, options.width, indent);
}

// src/cli/doctor/check-settings.ts
var { ok, unknown, warning, error } = findingsOf("settings");
function* checkSettings({ path, clusters, bot }) {
  const nodes = clusters.flatMap((cluster) => cluster.nodes);
  const facts = [plural(clusters.length, "cluster"), plural(nodes.length, "node"), bot ? `App ${bot.appId}` : "no bot"];
  yield ok("settings_valid", `${path} is valid: ${facts.join(", ")}`);
  for (const cluster of clusters) yield* checkApprovals(cluster, bot !== void 0);
  for (const [environment, group] of Map.groupBy(clusters, (cluster) => cluster.environment)) {
    if (environment === void 0 || group.length === 1) continue;
    const message = `${group.map(({ name }) => name).join(" and ")} share the secrets and reviewers of the environment ${environment}`;
    yield warning("environment_shared", message, "Give each cluster its own environment.");
  }
}
function isSolo({ approvals }) {
  return approvals.change === "none" && approvals.destroy === "cli";
}
function* checkApprovals({ name, approvals, environment }, hasBot) {
  const modes = Object.values(approvals);
  if (modes.includes("environment") && environment === void 0) {
    const fix = `Add \`environment: talos-${name}\` to the cluster, or set its \`approvals\` to \`comment\`.`;
    yield error("environment_unnamed", `${name} needs approval by environment reviewers, but has no environment`, fix);
  }
  if (modes.includes("comment") && !hasBot) {
    const fix = "Add `bot: { appId: <App ID> }`, or set `approvals` to `environment`.";
    yield error("comment_without_bot", `${name} needs approval by comment, but the settings have no bot`, fix);
  }
  if (isSolo({ approvals })) {
    yield ok("approval_solo", `Changes to ${name} need no second person. Destructive commands run only from the CLI`);
  } else if (approvals.change === "none") {
    const fix = "Set `approvals.change` to `environment` or `comment`.";
    yield warning("approval_none", `Changes to ${name} need no approval`, fix);
  }
}
function* checkPeople(named) {
  for (const { kind, login } of named.filter(({ found }) => found === false)) {
    yield error(`${kind}_missing`, `Unknown ${kind} ${login} in \`permissions\``, "Correct the name or remove it.");
  }
  for (const { kind, login } of named.filter(({ found }) => found === "unknown")) {
    const fix = "Use a token that can read the organization's members (`read:org`, or Members: read).";
    yield unknown(`${kind}_unknown`, `Cannot tell whether the ${kind} ${login} in \`permissions\` exists`, fix);
  }
  if (named.length > 0 && named.every(({ found }) => found === true)) {
    yield ok("people_found", `All users and teams in \`permissions\` exist (${named.length})`);
  }
}
function* checkBranchSettings(local, remote, branch) {
  if (local === void 0 || local === remote) return;
  const message = `Your local settings differ from those on ${branch}. GitHub and these checks use ${branch}`;
  yield warning("settings_differ", message, `Merge your changes into ${branch}.`);
}

// src/cli/doctor/read-workflow.ts
async function readWorkflows(files, { signal }) {
  const paths = (await files.list(".github/workflows", { signal })).filter((path) => /\.ya?ml$/.test(path));
  const texts = await Promise.all(paths.map(async (path) => ({ path, text: await files.read(path, { signal }) })));
  return texts.flatMap(({ path, text }) => readWorkflow(path, text ?? "") ?? []);
}
function readWorkflow(path, text) {
  const document = parseDocument(text, { prettyErrors: false, logLevel: "silent" });
  if (document.errors.length > 0) return void 0;
  const root = toMap(safely(() => document.toJS({ maxAliasCount: 50 })));
  const jobs = Object.values(toMap(root["jobs"])).map(toMap);
  if (jobs.length === 0) return void 0;
  const on = root["on"];
  return {
    path,
    text,
    isOffline: jobs.every(isOffline),
    triggers: typeof on === "string" ? [on] : Array.isArray(on) ? on.map(String) : Object.keys(toMap(on)),
    dispatchInputs: Object.keys(toMap(toMap(toMap(on)["workflow_dispatch"])["inputs"])),
    runName: textOf(root["run-name"]),
    uses: jobs.flatMap(usesOf),
    labels: jobs.flatMap(labelsOf),
    setsPermissions: "permissions" in root,
    missingPermissions: jobs.filter(({ uses }) => isOurs(textOf(uses))).flatMap((job) => findMissingPermissions(job["permissions"] ?? root["permissions"]))
  };
}
function isOurs(uses) {
  return /(^|\/)talos-chatops(\/|@)/.test(uses);
}
function usesOf(job) {
  const steps = Array.isArray(job["steps"]) ? job["steps"].map(toMap) : [];
  return [job, ...steps].map(({ uses }) => textOf(uses)).filter((uses) => uses !== "");
}
var neededPermissions = {
  contents: "read",
  "pull-requests": "write",
  checks: "write",
  deployments: "write",
  actions: "write",
  "id-token": "write"
};
function findMissingPermissions(granted) {
  if (granted === "write-all") return [];
  return Object.entries(neededPermissions).filter(([name, access]) => ![access, "write"].includes(textOf(toMap(granted)[name]))).map(([name, access]) => `${name}: ${access}`);
}
var defaultRunner = "talos";
function labelsOf(job) {
  if (!usesOf(job).some(isOurs)) return [];
  if (!isOurs(textOf(job["uses"]))) return [labelList(job["runs-on"])].filter(({ length }) => length > 0);
  const inputs = toMap(job["with"]);
  return [inputs["runner"] ?? defaultRunner, inputs["operate-runner"] || []].map(labelList).filter(({ length }) => length > 0);
}
function isSelfHosted(labels) {
  return !labels.some((label) => /^(ubuntu|windows|macos)-/.test(label));
}
function isOffline(job) {
  const isAlone = Array.isArray(job["steps"]) && job["steps"].length === 1;
  return isAlone && !isSelfHosted(labelsOf(job).flat()) && !/secrets\.|talosconfig/i.test(JSON.stringify(job));
}
function labelList(value) {
  const labels = toMap(value)["labels"] ?? value;
  const list = (Array.isArray(labels) ? labels : [labels]).filter((label) => typeof label === "string");
  return list.some((label) => label.includes("${{")) ? [] : list;
}
function toMap(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? { ...value } : {};
}
function textOf(value) {
  return typeof value === "string" ? value : "";
}
function safely(read) {
  try {
    return read();
  } catch {
    return void 0;
  }
}

// src/cli/doctor/check-workflows.ts
var { ok: ok2, unknown: unknown2, warning: warning2, error: error2 } = findingsOf("workflow");
var botExample = "examples/workflows/bot.yaml";
function checkWorkflows(workflows, bot, branch) {
  const ours = workflows.filter(({ uses }) => uses.some(isOurs));
  const started = bot && workflows.find(({ path }) => path === workflowPath(bot));
  const problems = [
    ...(bot ? started : ours[0]) ? [] : [missingWorkflow(bot, branch)],
    ...started ? checkBotWorkflow(started) : [],
    ...ours.flatMap((workflow) => [...checkWorkflow(workflow, bot !== void 0), ...checkPermissions(workflow)])
  ];
  const paths = (started ? [started] : ours).map(({ path }) => path);
  if (paths.length === 0 || problems.some(({ severity }) => severity === "error")) return problems;
  return [ok2("workflow_ok", `Set up correctly on ${branch}: ${paths.join(", ")}`), ...problems];
}
var diffsOnly = ok2(
  "diffs_only",
  "The workflows show only diffs. They need no environment, runner or talosconfig"
);
function showsOnlyDiffs(workflows) {
  const ours = workflows.filter(({ uses }) => uses.some(isOurs));
  return ours.length > 0 && ours.every(({ isOffline: isOffline2 }) => isOffline2);
}
function workflowPath({ workflow }) {
  return `.github/workflows/${workflow}`;
}
function missingWorkflow(bot, branch) {
  if (bot === void 0) {
    const fix2 = "Run talos-chatops setup.";
    return warning2("workflow_missing", `No workflow on ${branch} uses talos-chatops`, fix2);
  }
  const fix = `Copy ${botExample} there, or set \`bot.workflow\` to another file.`;
  return error2("workflow_missing", `The bot's workflow ${workflowPath(bot)} is missing or invalid on ${branch}`, fix);
}
var requestInput = /\binputs(\.request-id\b|\[["']request-id["']\])/g;
function* checkBotWorkflow({ path, triggers, dispatchInputs, runName, uses }) {
  const copy = (key) => `Copy \`${key}\` from ${botExample}.`;
  if (triggers.includes("workflow_dispatch")) {
    for (const input of ["request-id", "command"].filter((name) => !dispatchInputs.includes(name))) {
      const message = `The bot can't start ${path}: it has no input ${input}`;
      yield error2("input_missing", message, copy("on.workflow_dispatch.inputs"));
    }
  } else {
    yield error2("dispatch_missing", `The bot can't start ${path}: it has no workflow_dispatch trigger`, copy("on"));
  }
  const title = runName.replaceAll(requestInput, "");
  if (title === runName || !/\brequest\b/.test(title)) {
    const message = `The bot can't find the runs of ${path}: their titles don't name the request`;
    yield error2("run_name_missing", message, copy("run-name"));
  }
  if (!uses.some(isOurs)) yield error2("action_missing", `${path} doesn't use talos-chatops`, copy("jobs"));
}
var pinned = /^\.\/|@(?!0{40})[0-9a-f]{40}$|@sha256:[0-9a-f]{64}$/;
function* checkWorkflow({ path, uses, triggers }, hasBot) {
  for (const name of uses.filter((name2) => !pinned.test(name2))) {
    const fix = "Put the full commit SHA after the @, and the version in a comment.";
    yield error2("uses_unpinned", `${path} uses ${name}, which is not pinned to a commit`, fix);
  }
  if (triggers.includes("pull_request_target")) {
    const message = `${path} uses pull_request_target: it runs with secrets for anyone's pull request`;
    yield error2("pull_request_target", message, "Use `pull_request`, and let the bot start jobs that need secrets.");
  }
  if (hasBot && triggers.includes("issue_comment")) {
    const message = `Both ${path} and the bot answer comments: every command would run twice`;
    yield error2("workflow_conflict", message, "Remove the workflow or its `issue_comment` trigger.");
  }
}
function* checkPermissions({ path, setsPermissions, missingPermissions: missing }) {
  if (missing.length > 0) {
    const message = `GitHub won't start ${path}: it grants fewer permissions than the reusable workflow needs`;
    yield error2("permissions_missing", message, `Add to the calling job's permissions: ${missing.join(", ")}.`);
  } else if (!setsPermissions) {
    const fix = "Add `permissions: {}` at the top, and give each job the permissions from the examples.";
    yield warning2("permissions_default", `${path} uses the repository's default token permissions`, fix);
  }
}
function* checkDefaults(lookup) {
  const page = "in Settings, Actions, General";
  const fix = `Choose "Read repository contents and packages permissions" ${page}.`;
  if (lookup.kind !== "found") {
    return yield unknown2("defaults_unknown", "The token can't read the default workflow permissions", fix);
  }
  if (lookup.value.writes) yield warning2("defaults_write", "Workflows get write access by default", fix);
  else yield ok2("defaults_read", "Workflows get read-only access by default");
  if (lookup.value.approvesPullRequests) {
    const hint = `Turn off "Allow GitHub Actions to create and approve pull requests" ${page}.`;
    yield warning2("defaults_approve", "Workflows can approve pull requests", hint);
  }
}

// src/adapters/github/webhook-deliveries.ts
async function listDeliveries(app, cursor, { signal }) {
  const request = { ...signal && { signal }, parseSuccessResponseBody: false };
  const call = app.request("GET /app/hook/deliveries", { per_page: 100, ...cursor && { cursor }, request }).then(async ({ data, headers }) => ({
    attempts: parseAttempts(await readText(data)),
    cursor: nextCursor(headers.link)
  }));
  return awaitApi(call, "list the App's webhook deliveries");
}
async function readText(body) {
  return body instanceof ReadableStream ? await new Response(body).text() : String(body);
}
function parseAttempts(text) {
  const exactIds = (key, value, context) => key === "id" && typeof value === "number" ? context?.source ?? String(value) : value;
  const list = JSON.parse(text, exactIds);
  return (Array.isArray(list) ? list : []).flatMap((entry) => {
    const { id, guid, delivered_at, status_code, event, action } = entry ?? {};
    const at = Date.parse(String(delivered_at));
    if (typeof id !== "string" || typeof guid !== "string" || typeof event !== "string" || Number.isNaN(at)) return [];
    const status = typeof status_code === "number" ? status_code : 0;
    return [{ id, guid, at, status, event, action: typeof action === "string" ? action : void 0 }];
  });
}
function nextCursor(link) {
  const url = /<([^>]+)>;\s*rel="next"/.exec(link ?? "")?.[1];
  return url === void 0 || !URL.canParse(url) ? void 0 : new URL(url).searchParams.get("cursor") ?? void 0;
}

// src/adapters/github/app-state.ts
async function readApp(app, options) {
  const { rest, request } = await openApi(app, options);
  const { data } = await awaitApi(rest.apps.getAuthenticated({ request }), "read the GitHub App");
  if (data === null) throw new Error("GitHub returned no App for a valid key");
  const { id, slug = "", html_url: url, events } = data;
  return { id, slug, url, permissions: accessLevels(data.permissions), events };
}
async function readInstallation(app, options) {
  const { rest, repo } = await openApi(app, options);
  return lookUp(rest.apps.getRepoInstallation(repo), "find the App's installation", (data) => ({
    id: data.id,
    suspended: data.suspended_at !== null,
    onAll: data.repository_selection === "all",
    url: data.html_url,
    permissions: accessLevels(data.permissions),
    events: data.events
  }));
}
async function readWebhook(app, options) {
  const { rest, request } = await openApi(app, options);
  const { data } = await awaitApi(rest.apps.getWebhookConfigForApp({ request }), "read the App's webhook");
  return {
    url: data.url ?? "",
    hasSecret: Boolean(data.secret),
    sendsJson: data.content_type === "json",
    verifiesTls: String(data.insecure_ssl ?? "0") === "0"
  };
}
async function readDeliveries(app, options) {
  const { attempts } = await listDeliveries(await app.octokit(), void 0, options);
  const recent = attempts.filter(({ at }) => at >= options.since.getTime());
  const deliveries = [...Map.groupBy(recent, ({ guid }) => guid).values()];
  const failed = deliveries.filter((all) => !all.some(({ status }) => status >= 200 && status < 400)).flatMap(([newest]) => newest ? [{ event: newest.event, status: newest.status }] : []);
  return { count: deliveries.length, failed };
}
async function createReadingToken(app, { id, permissions }, options) {
  const { rest, request } = await openApi(app, options);
  const call = rest.apps.createInstallationAccessToken({
    installation_id: id,
    repositories: [app.at.repo],
    permissions: Object.fromEntries(Object.keys(permissions).map((name) => [name, "read"])),
    request
  });
  return (await awaitApi(call, "sign in as the App's installation")).data.token;
}
function accessLevels(permissions) {
  return Object.fromEntries(Object.entries(permissions).filter(([, access]) => typeof access === "string"));
}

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

// src/cli/doctor/check-app.ts
var { ok: ok3, unknown: unknown3, warning: warning3, error: error3 } = findingsOf("app");
function* checkApp(app, settingsApp) {
  if (settingsApp !== void 0 && settingsApp !== app.id) {
    const message = `The settings name App ${settingsApp}, but the key belongs to App ${app.id} (${app.slug}): its requests are refused`;
    yield error3("app_mismatch", message, `Set \`bot.appId\` to ${app.id} on the default branch, or use the other key.`);
  }
  yield* orElse(checkGrants(app), ok3("app_ok", `${app.slug} has the permissions and events that it needs`));
}
function* checkGrants({ permissions, events, url }) {
  const page = `${url}/permissions`;
  for (const { name, access, why } of permissionNeeds) {
    if (isEnough(permissions[name], access)) continue;
    const message = `The App lacks the permission ${name}: ${access} (${why})`;
    yield error3("app_permission", message, `Add it at ${page}, then accept it for the installation.`);
  }
  for (const { name, why } of eventNeeds) {
    if (events.includes(name)) continue;
    yield error3("app_event", `The App isn't subscribed to ${name} (${why})`, `Subscribe to it at ${page}`);
  }
  for (const [name, access] of Object.entries(permissions)) {
    const need = permissionNeeds.find((candidate) => candidate.name === name);
    if (need && (access === need.access || !isEnough(access, need.access))) continue;
    yield warning3("app_excess", `The App doesn't need the permission ${name}: ${access}`, `Reduce it at ${page}`);
  }
}
function isEnough(granted, needed) {
  return granted === needed || granted === "admin" || granted === "write" && needed === "read";
}
function* checkInstallation(lookup, app, repository) {
  if (lookup.kind !== "found") {
    const fix = `Install it at ${app.url}/installations/new`;
    return yield error3("installation_missing", `${app.slug} is not installed on ${repository}`, fix);
  }
  const { suspended, permissions, onAll, url } = lookup.value;
  if (suspended) {
    return yield error3("installation_suspended", `${app.slug} is suspended on ${repository}`, `Unsuspend it at ${url}`);
  }
  yield ok3("installation_found", `${app.slug} is installed on ${repository}`);
  if (permissionNeeds.some(({ name }) => app.permissions[name] && permissions[name] !== app.permissions[name])) {
    yield error3("installation_outdated", "The App's new permissions aren't accepted yet", `Accept them at ${url}`);
  }
  if (onAll) {
    const message = `${app.slug} is installed on all current and future repositories of the account`;
    yield warning3("installation_wide", message, `Choose "Only select repositories" at ${url}`);
  }
}
function checkWebhook(webhook, app) {
  const url = URL.parse(webhook.url);
  if (url === null) {
    const fix = `Set it to https://<the bot's address>${webhookPath} at ${app.url}`;
    return [error3("webhook_missing", "The App has no webhook URL, so the bot gets no events", fix)];
  }
  const secure = ok3("webhook_ok", `The webhook to ${url.host} is encrypted and signed`);
  return orElse(webhookProblems(webhook, url, app), secure);
}
function* webhookProblems({ hasSecret, sendsJson, verifiesTls }, { protocol, host }, app) {
  const problem = (code, message, fix) => error3(code, message, `${fix} at ${app.url}`);
  if (protocol !== "https:") yield problem("webhook_plain", `The webhook to ${host} isn't encrypted`, "Use https");
  if (!verifiesTls) {
    yield problem("webhook_unverified", `GitHub doesn't verify the certificate of ${host}`, "Enable SSL verification");
  }
  if (!hasSecret) {
    const fix = "Enter the bot's WEBHOOK_SECRET (at least 32 bytes)";
    yield problem("webhook_secret", "The webhook has no secret, so the bot rejects every delivery", fix);
  }
  if (!sendsJson) yield problem("webhook_form", "The webhook doesn't send JSON", "Choose application/json");
}
function orElse(problems, success) {
  const list = [...problems];
  return list.length === 0 ? [success] : list;
}
function checkDeliveries({ count, failed }, app) {
  if (count === 0) {
    const message2 = "GitHub has delivered nothing in the last day";
    return [unknown3("deliveries_none", message2, "Comment `/talos help` on a pull request, then run doctor again.")];
  }
  if (failed.length === 0) return [ok3("deliveries_ok", `The bot accepted the last ${count} deliveries`)];
  const answers = [...new Set(failed.map(({ event, status }) => `${event} ${status || "without an answer"}`))];
  const message = `${failed.length} of the last ${count} deliveries failed: ${answers.slice(0, 5).join(", ")}`;
  const hint = `See ${app.url}/advanced. 400 means a wrong secret, 503 that the bot was stopping. The bot retries deliveries for three days.`;
  return [
    failed.length === count ? error3("deliveries_failing", message, hint) : warning3("deliveries_failed", message, hint)
  ];
}

// src/cli/doctor/examine-app.ts
var dayMs = 864e5;
async function examineApp({ app: github, byToken, repository }, { signal, now }) {
  if (github === void 0) {
    const hint = "If you use the bot, set APP_ID and PRIVATE_KEY_PATH to its values.";
    const skipped = findingsOf("app").unknown("app_skipped", "The App was not checked: there is no private key", hint);
    return { findings: async () => [skipped], github: void 0 };
  }
  let installed;
  const early = await tryCheck("app", async () => {
    if (repository === void 0) return [];
    const found = await readInstallation(github, { signal });
    if (found.kind === "found" && !found.value.suspended) {
      installed = byToken(await createReadingToken(github, found.value, { signal }));
    }
    return checkInstallation(found, await readApp(github, { signal }), repository);
  });
  const findings = async (settingsApp) => {
    if (early.some(({ code }) => code === "github_failed")) return early;
    const late = await tryCheck("app", async () => {
      const [state, webhook, deliveries] = await Promise.all([
        readApp(github, { signal }),
        readWebhook(github, { signal }),
        readDeliveries(github, { signal, since: new Date(now.getTime() - dayMs) })
      ]);
      return [...checkApp(state, settingsApp), ...checkWebhook(webhook, state), ...checkDeliveries(deliveries, state)];
    });
    return [...early, ...late];
  };
  return { findings, github: installed };
}

// src/adapters/github/actions-settings.ts
async function listRunners(github, options) {
  const { rest, repo, request } = await openApi(github, options);
  const ownCall = rest.actions.listSelfHostedRunnersForRepo({ ...repo, per_page: 100 });
  const own = await lookUp(ownCall, "list the runners", ({ runners }) => runners.map(toRunner));
  if (own.kind !== "found") return own;
  const sharedCall = rest.actions.listSelfHostedRunnersForOrg({ org: repo.owner, per_page: 100, request });
  const shared = await lookUp(sharedCall, "list the organization's runners", ({ runners }) => runners.map(toRunner));
  const complete = shared.kind === "found";
  return { kind: "found", value: { runners: [...own.value, ...complete ? shared.value : []], complete } };
}
function toRunner({ name, status, labels, ephemeral, version }) {
  return {
    name,
    online: status === "online",
    labels: labels.map((label) => label.name),
    ephemeral: ephemeral === true,
    version: version ?? void 0
  };
}
async function readWorkflowPermissions(github, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.getGithubActionsDefaultWorkflowPermissionsRepository(repo);
  return lookUp(call, "read the default workflow permissions", (data) => ({
    writes: data.default_workflow_permissions === "write",
    approvesPullRequests: data.can_approve_pull_request_reviews
  }));
}
async function readForkApproval(github, options) {
  const { repo } = await openApi(github, options);
  const { request } = await github.octokit();
  const call = request("GET /repos/{owner}/{repo}/actions/permissions/fork-pr-contributor-approval", repo);
  return lookUp(call, "read the approval policy for forks", (data) => data.approval_policy);
}

// src/adapters/github/environment.ts
async function readEnvironmentRules(github, name, options) {
  const found = await lookUpEnvironment(github, name, options);
  if (found.kind !== "found") return found;
  const { policy, ...rules } = found.value;
  const branches = policy && (policy.protected_branches ? "protected" : await readPatterns(github, name, options));
  return { kind: "found", value: { ...rules, branches: branches ?? "all" } };
}
async function lookUpEnvironment(github, name, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.getEnvironment({ ...repo, environment_name: name });
  return lookUp(call, `read the environment ${name}`, (data) => {
    const reviews = (data.protection_rules ?? []).flatMap((rule) => "reviewers" in rule ? [rule] : []);
    return {
      reviewers: reviews.flatMap(({ reviewers = [] }) => reviewers.map(({ reviewer }) => nameOf(reviewer))),
      preventsSelfReview: reviews.some((rule) => rule.prevent_self_review === true),
      policy: data.deployment_branch_policy,
      // Octokit's types don't have this field yet.
      adminsBypass: "can_admins_bypass" in data ? data.can_admins_bypass === true : void 0
    };
  });
}
function nameOf(reviewer) {
  if (reviewer === void 0) return "?";
  if ("login" in reviewer) return String(reviewer.login);
  return "slug" in reviewer ? `team ${String(reviewer.slug)}` : "?";
}
async function readPatterns(github, name, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.listDeploymentBranchPolicies({ ...repo, environment_name: name, per_page: 100 });
  const found = await lookUp(call, `list the branches of the environment ${name}`, (data) => data.branch_policies);
  return found.kind === "found" ? found.value.map(({ name: name2 = "", type }) => type === "tag" ? `tag ${name2}` : name2) : [];
}

// src/adapters/github/people.ts
async function findUserId(github, username, options) {
  const { rest, request } = await openApi(github, options);
  const call = rest.users.getByUsername({ username, request }).catch(ignoreStatus(404));
  return (await awaitApi(call, `look up the user ${username}`))?.data.id;
}
async function findTeam(github, team, options) {
  const { rest, request } = await openApi(github, options);
  const [org = "", slug = ""] = team.split("/");
  return lookUp(rest.teams.getByName({ org, team_slug: slug, request }), `find the team ${team}`, ({ id }) => ({ id }));
}

// src/cli/doctor/check-environment.ts
var { ok: ok4, unknown: unknown4, warning: warning4, error: error4 } = findingsOf("environment");
function checkEnvironment(cluster, environment, facts) {
  const { lookup } = facts;
  if (lookup.kind === "missing") {
    const message = `There is no environment ${environment} for ${cluster.name}. The first job would create it without protection`;
    return [error4("environment_missing", message, `${settingsPage}, New environment: ${environment}.`)];
  }
  if (lookup.kind === "forbidden") {
    const message = `The token can't read the protection rules of ${environment}`;
    return [unknown4("environment_unknown", message, "Use a token with Actions: read.")];
  }
  const rules = lookup.value;
  return [
    ...checkReviewers(cluster, environment, rules, facts),
    ...checkBranches(environment, rules, facts),
    ...checkBypass(environment, rules)
  ];
}
var settingsPage = "Open Settings, Environments";
function checkReviewers({ name, approvals }, environment, { reviewers, preventsSelfReview }, { isPrivate }) {
  if (!Object.values(approvals).includes("environment"))
    return [ok4("approval_comment", `${name} is approved by comment`)];
  const page = `${settingsPage}, ${environment}`;
  if (reviewers.length > 0) {
    const found = ok4(
      "approval_environment",
      `${name} is approved by reviewers of ${environment}: ${reviewers.join(", ")}`
    );
    if (reviewers.length > 1 || !preventsSelfReview) return [found];
    const message2 = `${environment} has only one reviewer, who can't approve their own requests`;
    return [found, warning4("reviewer_single", message2, `${page}, and add a second reviewer.`)];
  }
  const message = `Nobody can approve changes to ${name}: ${environment} has no required reviewers`;
  if (!isPrivate) return [error4("reviewers_missing", message, `${page}, and add at least two required reviewers.`)];
  const fix = "Set `approvals: { change: comment, destroy: comment }` for the cluster to approve through the bot.";
  return [error4("reviewers_unavailable", `${message}. Private repositories need GitHub Enterprise for them`, fix)];
}
function checkBranches(environment, { branches }, { defaultBranch, isPrivate }) {
  const fix = `${settingsPage}, ${environment}: Deployment branches and tags, Selected, ${defaultBranch}.`;
  if (branches === "all") {
    const message = `A workflow on any branch can use ${environment} and read its secrets`;
    return [isPrivate ? warning4("branches_open", message, fix) : error4("branches_open", message, fix)];
  }
  if (branches === "protected") {
    const message = `A workflow on any protected branch can use ${environment}, not only on ${defaultBranch}`;
    return [warning4("branches_protected", message, fix)];
  }
  const others = branches.filter((pattern) => pattern !== defaultBranch);
  if (others.length > 0) {
    return [error4("branches_many", `Workflows on ${others.join(", ")} can also use ${environment}`, fix)];
  }
  return branches.length === 0 ? [unknown4("branches_unknown", `Cannot tell which branches can use ${environment}`, fix)] : [ok4("branches_limited", `Only ${defaultBranch} can use ${environment}`)];
}
function checkBypass(environment, { adminsBypass }) {
  const fix = `${settingsPage}, ${environment}: turn off "Allow administrators to bypass".`;
  if (adminsBypass === void 0) {
    return [unknown4("bypass_unknown", `Cannot tell whether administrators can bypass ${environment}`, fix)];
  }
  return adminsBypass ? [warning4("bypass_open", `Administrators can bypass the review of ${environment}`, fix)] : [];
}

// src/cli/doctor/check-runners.ts
var { ok: ok5, unknown: unknown5, warning: warning5, error: error5 } = findingsOf("runners");
var minimumVersion = "2.329.0";
function* checkRunners(lookup, required) {
  if (lookup.kind !== "found") {
    const fix = "Use a token with Administration: read, or open Settings, Actions, Runners.";
    return yield unknown5("runners_unknown", "The token can't list the runners", fix);
  }
  const { runners, complete } = lookup.value;
  for (const labels of new Set(required.map((list) => list.join(", ")))) yield checkLabels(labels, runners, complete);
  for (const { name, version } of runners.filter(isOld)) {
    const message = `The runner ${name} has version ${version}, but GitHub requires ${minimumVersion} or later`;
    yield error5("runner_old", message, "Install the latest version and register the runner again.");
  }
}
function checkLabels(labels, runners, complete) {
  const matching = runners.filter((runner) => labels.split(", ").every((label) => hasLabel(runner, label)));
  const online = matching.filter((runner) => runner.online);
  if (online.length > 0) {
    return ok5("runner_online", `Online with the labels ${labels}: ${online.map(({ name }) => name).join(", ")}`);
  }
  const fix = `Register one with the labels ${labels}, or change the labels in the workflow.`;
  if (matching.length > 0 && !matching.some(({ ephemeral }) => ephemeral)) {
    const names = matching.map(({ name }) => name).join(", ");
    return error5("runner_offline", `No runner with the labels ${labels} is online: ${names}`, "Start its service.");
  }
  if (matching.length === 0 && /\bself-hosted\b/i.test(labels)) {
    const message2 = `Found no runner with the labels ${labels}, and scale sets don't have the label self-hosted`;
    const hint = "Use a single label in the workflow: your runner's, or the name of your scale set.";
    return error5("runner_label", message2, hint);
  }
  const caveat = complete ? "" : " The organization's runners couldn't be listed.";
  const message = `No runner has the labels ${labels} now. Scale sets register runners only when a job is waiting`;
  return warning5("runner_missing", message, fix + caveat);
}
function hasLabel({ labels }, required) {
  return labels.some((label) => label.toLowerCase() === required.toLowerCase());
}
function isOld({ version = "" }) {
  return /^\d+\.\d+\.\d+$/.test(version) && version.localeCompare(minimumVersion, "en", { numeric: true }) < 0;
}
function checkForkApproval(policy) {
  const hint = 'Choose "Require approval for all external contributors" in Settings, Actions, General.';
  const risk = "A pull request from a fork can run its own workflow on your self-hosted runners";
  if (policy.kind !== "found")
    return unknown5("forks_unknown", `${risk}. This token can't see whether that needs approval`, hint);
  if (policy.value !== "all_external_contributors") return error5("forks_unapproved", `${risk}, without approval`, hint);
  return ok5("forks_need_approval", "Workflows from forks need approval. Read them first: they can use your runners");
}

// src/cli/doctor/examine-repository.ts
async function examineSettings(github, { path, local, proposed }, { signal }) {
  let branch;
  let settings;
  const findings = await tryCheck("settings", async () => {
    branch = { ...await readDefaultBranch(github, { signal }), ...proposed && { sha: proposed } };
    const files = openRepositoryFiles(github, branch.sha);
    settings = await readSettings(files, { path, signal });
    const text = await files.read(path, { signal }) ?? "";
    return [
      ...proposed ? [] : checkBranchSettings(local, text, branch.name),
      ...checkSettings(settings),
      ...checkPeople(await findPeople(github, settings, { signal }))
    ];
  });
  return { settings, findings, branch };
}
async function findPeople(github, { clusters }, options) {
  const rules = clusters.flatMap(({ permissions }) => permissions);
  const users = [...new Set(rules.flatMap((rule) => rule.users ?? []))];
  const teams = [...new Set(rules.flatMap((rule) => rule.teams ?? []))];
  return Promise.all([
    ...users.map(async (login) => {
      const found = await findUserId(github, login, options) !== void 0;
      return { login, kind: "user", found };
    }),
    ...teams.map(async (login) => {
      const { kind } = await findTeam(github, login, options);
      return { login, kind: "team", found: kind === "found" ? true : "unknown" };
    })
  ]);
}
async function examineRepository(github, { settings, branch }, { signal }) {
  const files = openRepositoryFiles(github, branch.sha);
  let workflows = [];
  const workflowFindings = await tryCheck("workflow", async () => {
    workflows = await readWorkflows(files, { signal });
    return checkWorkflows(workflows, settings.bot, branch.name);
  });
  if (showsOnlyDiffs(workflows)) return [...workflowFindings, diffsOnly];
  const found = await Promise.all([
    tryCheck("workflow", async () => checkDefaults(await readWorkflowPermissions(github, { signal }))),
    ...settings.clusters.map(
      (cluster) => tryCheck("environment", async () => {
        if (cluster.environment === void 0 || isSolo(cluster)) return [];
        const lookup = await readEnvironmentRules(github, cluster.environment, { signal });
        const facts = { lookup, isPrivate: !branch.isPublic, defaultBranch: branch.name };
        return checkEnvironment(cluster, cluster.environment, facts);
      })
    ),
    tryCheck(
      "runners",
      async () => checkRunners(await listRunners(github, { signal }), requiredLabels(workflows, settings))
    ),
    tryCheck(
      "runners",
      async () => branch.isPublic ? [checkForkApproval(await readForkApproval(github, { signal }))] : []
    )
  ]);
  return [...workflowFindings, ...found.flat()];
}
function requiredLabels(workflows, { bot }) {
  const relevant = bot ? workflows.filter(({ path }) => path === workflowPath(bot)) : workflows;
  return relevant.filter(({ uses }) => uses.some(isOurs)).flatMap(({ labels }) => labels.filter(isSelfHosted));
}

// src/cli/doctor/examine-talos.ts
var nodeMs = 15e3;
async function examineTalos(call, cluster, repository) {
  const context = call.options.text("context");
  const talos = await openTalos({ ...cluster, ...context && { context } }, clusterOptions(call, repository));
  try {
    const credential = checkCredential(cluster, talos.context, talos.nodes.access);
    if (call.options.flag("offline")) return credential;
    return [...credential, ...await tryCheck("talosconfig", () => examineNodes(call, cluster, repository, talos))];
  } finally {
    talos.close();
  }
}
async function examineNodes(call, cluster, repository, talos) {
  const identified = await identifyNodes(cluster, await openContext(call, cluster, repository));
  const nodes = identified.flatMap((node) => "error" in node ? [] : [node]);
  return checkReachability(cluster, await probeNodes(talos, nodes, call));
}
async function probeNodes(talos, nodes, call) {
  const signal = AbortSignal.any([call.signal, AbortSignal.timeout(nodeMs)]);
  const answers = await Promise.all(nodes.map((node) => probe(talos, node, signal)));
  call.signal.throwIfAborted();
  return answers;
}
async function probe(talos, node, signal) {
  try {
    const reading = await talos.nodes.observe(node, { signal });
    return { node: node.name, problem: reading.kind === "problem" ? reading.problem.kind : void 0 };
  } catch (error7) {
    if (!signal.aborted) throw error7;
    return { node: node.name, problem: "timeout" };
  }
}
var { ok: ok6, warning: warning6, error: error6 } = findingsOf("talosconfig");
function checkCredential({ name }, context, access) {
  return [...checkRole(name, context, access.roles), ...checkExpiry(name, access)];
}
function checkRole(cluster, context, roles) {
  const subject = `The context ${context} of ${cluster}`;
  if (roles.includes("os:admin")) return [ok6("role_admin", `${subject} has the role os:admin`)];
  const fix = "Create an admin talosconfig: talosctl config new --roles os:admin.";
  if (roles.includes("os:operator")) {
    return [warning6("role_operator", `${subject} has the role os:operator: it can't diff, apply or upgrade`, fix)];
  }
  if (roles.includes("os:reader")) {
    return [warning6("role_reader", `${subject} has the role os:reader: it can only read node and etcd status`, fix)];
  }
  return [error6("role_insufficient", `${subject} has no usable role (${roles.join(", ") || "none"})`, fix)];
}
var [soonDays, dueDays] = [30, 7];
function checkExpiry(cluster, { daysLeft, shortLived = false }) {
  if (shortLived) return [ok6("certificate_renewed", `The certificate for ${cluster} is short-lived and renewed`)];
  const message = `The certificate for ${cluster} expires in ${daysLeft} days`;
  const fix = "Run talosctl config new, and update the secret TALOSCONFIG.";
  if (daysLeft < dueDays) return [error6("certificate_due", message, fix)];
  if (daysLeft < soonDays) return [warning6("certificate_soon", message, fix)];
  return [ok6("certificate_valid", `The certificate for ${cluster} is valid for ${daysLeft} days`)];
}
function checkReachability({ name }, answers) {
  const unreachable = answers.filter(({ problem }) => problem !== void 0);
  if (answers.length === 0) return [];
  if (unreachable.length === 0) return [ok6("nodes_reachable", `All ${answers.length} nodes of ${name} are reachable`)];
  const list = unreachable.map(({ node, problem }) => `${node} (${problem})`).join(", ");
  const hint = "Run doctor on the runner: only its network access matters. To skip this check, use --offline.";
  if (unreachable.length === answers.length)
    return [error6("nodes_unreachable", `No node of ${name} is reachable from here: ${list}`, hint)];
  return [warning6("node_unreachable", `Some nodes of ${name} are unreachable from here: ${list}`, hint)];
}

// src/cli/commands/doctor.ts
async function run(call) {
  const { output, options } = call;
  const repository = await openRepository(call);
  const clients = await openGitHub(call, repository.root);
  const findings = await examine(call, repository, clients);
  const ok7 = !findings.some(
    ({ severity }) => severity === "error" || options.flag("strict") && severity === "warning"
  );
  if (output.json) output.writeJson({ version: 1, kind: "doctor", repository: clients.repository, ok: ok7, findings });
  else output.write(renderFindings(clients.repository ?? repository.root, findings, output.terminal));
  return ok7 ? 0 : 1;
}
async function examine(call, repository, clients, proposed) {
  const { signal, output } = call;
  output.progress("checking the App");
  const app = await examineApp(clients, { signal, now: /* @__PURE__ */ new Date() });
  const github = clients.github ?? app.github;
  output.progress("checking the settings");
  const path = settingsPath(call, repository.root);
  const local = await examineLocalSettings(repository.files, path, { signal });
  const remote = github && await examineSettings(github, { path, local: local.text, proposed }, { signal });
  const settings = remote?.settings ?? local.settings;
  output.progress("checking GitHub and the nodes");
  const setUp = github && remote?.settings && remote.branch ? await examineRepository(github, { settings: remote.settings, branch: remote.branch }, { signal }) : await tryCheck(
    "workflow",
    async () => showsOnlyDiffs(await readWorkflows(repository.files, call)) ? [diffsOnly] : []
  );
  const isDiffsOnly = setUp.includes(diffsOnly);
  const found = await Promise.all([
    (remote?.findings ?? local.findings).filter(({ code }) => !(isDiffsOnly && code === "environment_unnamed")),
    setUp,
    settings && !settings.bot && !clients.app ? [] : app.findings(settings?.bot?.appId),
    ...(settings && !isDiffsOnly ? chooseClusters(call, settings) : []).map(
      (cluster) => tryCheck("talosconfig", () => examineTalos(call, cluster, repository))
    ),
    github ? [] : [githubSkipped(clients)]
  ]);
  return found.flat().toSorted((left, right) => areas.indexOf(left.area) - areas.indexOf(right.area));
}
async function examineLocalSettings(files, path, { signal }) {
  let settings;
  let text;
  const findings = await tryCheck("settings", async () => {
    text = await files.read(path, { signal });
    settings = await readSettings(files, { path, signal });
    return checkSettings(settings);
  });
  return { text, settings, findings };
}
function chooseClusters({ options }, settings) {
  const name = options.text("cluster");
  return name === void 0 ? settings.clusters : [chooseCluster(settings, { selectors: [], name })];
}
function githubSkipped({ repository }) {
  const [reason, hint] = repository === void 0 ? ["the repository is unknown", "Pass --repository owner/name. For GitHub Enterprise Server, set GITHUB_API_URL."] : [
    "there is no token",
    "Run gh auth login or set GITHUB_TOKEN. To list runners, the token needs Administration: read."
  ];
  return findingsOf("workflow").unknown("github_skipped", `GitHub was not checked: ${reason}`, hint);
}

export {
  renderFindings,
  readWorkflows,
  readWorkflow,
  isOurs,
  defaultRunner,
  isSelfHosted,
  listRunners,
  readForkApproval,
  readEnvironmentRules,
  findUserId,
  findTeam,
  hasLabel,
  probeNodes,
  run,
  examine
};
