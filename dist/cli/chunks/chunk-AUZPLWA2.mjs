import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readRemote
} from "./chunk-ATYGOZKX.mjs";
import {
  require_node_child_process
} from "./chunk-FFUMUOPK.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/github/connect-github.ts
function connectGitHub(connection) {
  const [owner = "", repo = ""] = connection.repository.split("/");
  let client;
  const load = async () => (await import("./create-client-JCYB6UOQ.mjs")).createClient(connection);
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
function lookUp(call, what, toValue) {
  const found = async ({ data }) => ({ kind: "found", value: await toValue(data) });
  return awaitApi(call.then(found, whyUnknown), what);
}
function whyUnknown(error) {
  const answer = answerOf(error);
  if (answer?.status === 404) return { kind: "missing" };
  if (answer?.status === 403 && !isRateLimit(answer)) return { kind: "forbidden" };
  throw error;
}

// src/adapters/github/commits.ts
async function readDefaultBranch(github, options) {
  const { rest, repo } = await openApi(github, options);
  const { data } = await awaitApi(rest.repos.get(repo), "find the default branch", "contents: read");
  const name = data.default_branch;
  return { name, sha: await readBranchHead(github, name, options), isPublic: !data.private };
}
async function readBranchHead(github, name, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.git.getRef({ ...repo, ref: `heads/${name}` });
  return (await awaitApi(call, "find the default branch", "contents: read")).data.object.sha;
}
async function findPublicCommit(github, ref, options) {
  const { rest, repo } = await openApi(github, options);
  const call = Promise.all([rest.repos.get(repo), rest.repos.getCommit({ ...repo, ref, per_page: 1 })]);
  const [repository, commit] = await awaitApi(call.catch(ignoreStatus(404, 409, 422)), `look up ${ref}`) ?? [];
  return repository?.data.private ? void 0 : commit?.data.sha;
}

// src/adapters/github/repository-files.ts
var defaultLimits = { maxBytes: 1024 * 1024, maxFiles: 2e3 };
var blobs = /* @__PURE__ */ new WeakMap();
function openRepositoryFiles(github, revision, limits = defaultLimits) {
  const texts = blobs.get(github) ?? /* @__PURE__ */ new Map();
  blobs.set(github, texts);
  const requested = /* @__PURE__ */ new Set();
  let tree;
  const entries = (signal) => {
    tree ??= listTree(github, revision, signal);
    tree.catch(() => tree = void 0);
    return tree;
  };
  return {
    revision,
    async read(path, { signal } = {}) {
      const entry = await (await entries(signal)).find(path);
      if (entry === void 0 || entry.kind === "directory") return void 0;
      refuseOddFile(path, entry, limits);
      if (requested.add(entry.sha).size > limits.maxFiles) throw tooMany(limits);
      const text = texts.get(entry.sha) ?? readBlob(github, path, entry.sha, signal);
      texts.set(entry.sha, text);
      text.catch(() => texts.delete(entry.sha));
      return text;
    },
    async list(directory, { signal, links } = {}) {
      const files = await (await entries(signal)).below(directory);
      return files.filter(({ kind }) => kind === "file" || links && kind !== "directory").map(({ kind, path }) => kind === "file" ? path : `${path}/`);
    }
  };
}
function refuseOddFile(path, entry, { maxBytes }) {
  if (entry.kind === "symlink" || entry.kind === "submodule") {
    throw new UserError(`Cannot read ${path}: it is a ${entry.kind === "symlink" ? "symbolic link" : "submodule"}`, {
      code: "file_missing",
      location: { file: path },
      hint: "Replace it with a regular file."
    });
  }
  if (entry.bytes > maxBytes) {
    throw new UserError(`Cannot read ${path}: it has ${entry.bytes} bytes, more than ${maxBytes}`, {
      code: "config_invalid",
      location: { file: path },
      hint: "Split it into smaller files."
    });
  }
}
function tooMany({ maxFiles }) {
  return new UserError(`Cannot read the repository: the settings use more than ${maxFiles} files`, {
    code: "config_invalid",
    hint: "Narrow the patterns in the settings."
  });
}
async function readBlob(github, path, sha, signal) {
  const { rest, repo } = await openApi(github, { signal });
  const { data } = await awaitApi(rest.git.getBlob({ ...repo, file_sha: sha }), `read ${path}`, "contents: read");
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(Buffer.from(data.content, "base64"));
  } catch (cause) {
    throw new UserError(`Cannot read ${path}: it is not UTF-8 text`, {
      code: "config_invalid",
      location: { file: path },
      cause
    });
  }
}
var maxFolders = 500;
async function listTree(github, revision, signal) {
  const whole = await readTree(github, revision, { recursive: true, signal });
  return whole.truncated ? walkFolders(github, revision, signal) : indexEntries(whole.entries);
}
async function readTree(github, sha, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.git.getTree({ ...repo, tree_sha: sha, ...options.recursive && { recursive: "1" } });
  const { data } = await awaitApi(call, `list the files of ${sha.slice(0, 12)}`, "contents: read");
  const entries = data.tree.map(({ path, mode, sha: sha2, size = 0 }) => ({ path, kind: entryKind(mode), sha: sha2, bytes: size }));
  return { entries, truncated: data.truncated };
}
function entryKind(mode) {
  if (mode === "040000") return "directory";
  if (mode === "120000") return "symlink";
  return mode === "160000" ? "submodule" : "file";
}
function indexEntries(entries) {
  const byPath = new Map(entries.map((entry) => [entry.path, entry]));
  const sorted = entries.toSorted((a, b) => a.path < b.path ? -1 : 1);
  return {
    find: async (path) => byPath.get(path),
    below: async (directory) => sorted.filter(({ path }) => directory === "" || path.startsWith(`${directory}/`))
  };
}
function walkFolders(github, revision, signal) {
  const folders = /* @__PURE__ */ new Map();
  const listFolder = (sha, prefix) => {
    const listed = folders.get(prefix) ?? readFolder(github, sha, prefix, signal);
    if (folders.size >= maxFolders) throw tooManyFolders(prefix);
    folders.set(prefix, listed);
    return listed;
  };
  const find = async (path) => {
    const cut = path.lastIndexOf("/");
    const parent = cut < 0 ? void 0 : await find(path.slice(0, cut));
    if (cut >= 0 && parent?.kind !== "directory") return void 0;
    const siblings = await listFolder(parent?.sha ?? revision, cut < 0 ? "" : path.slice(0, cut));
    return siblings.find((entry) => entry.path === path);
  };
  const below = async (directory) => {
    const folder = directory === "" ? void 0 : await find(directory);
    if (directory !== "" && folder?.kind !== "directory") return [];
    const entries = await listFolder(folder?.sha ?? revision, directory);
    const deeper = entries.filter(({ kind }) => kind === "directory").map(({ path }) => below(path));
    return [...entries, ...(await Promise.all(deeper)).flat()].toSorted((a, b) => a.path < b.path ? -1 : 1);
  };
  return { find, below };
}
async function readFolder(github, sha, prefix, signal) {
  const { entries } = await readTree(github, sha, { recursive: false, signal });
  return entries.map((entry) => ({ ...entry, path: prefix === "" ? entry.path : `${prefix}/${entry.path}` }));
}
function tooManyFolders(folder) {
  return new UserError(`Cannot list the files below ${folder}: the repository has too many folders`, {
    code: "config_invalid",
    hint: "Narrow the paths in the settings to the folders with the cluster's config."
  });
}

// src/cli/doctor/open-github.ts
var import_node_child_process = __toESM(require_node_child_process(), 1);
var import_promises2 = __toESM(require_promises(), 1);
var import_node_path = __toESM(require_node_path(), 1);
var import_node_util = __toESM(require_node_util(), 1);

// src/adapters/github/app-credentials.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var import_promises = __toESM(require_promises(), 1);
async function readAppCredentials(environment) {
  const { APP_ID = "", PRIVATE_KEY = "", PRIVATE_KEY_PATH = "" } = environment;
  if (APP_ID === "" && PRIVATE_KEY === "" && PRIVATE_KEY_PATH === "") return void 0;
  if (!/^[1-9][0-9]{0,14}$/.test(APP_ID)) {
    throw invalid("APP_ID isn't a number", "Copy the App ID from the App's settings page.");
  }
  if (PRIVATE_KEY === "" && PRIVATE_KEY_PATH === "") {
    throw invalid(
      "APP_ID is set, but there is no private key",
      "Set PRIVATE_KEY_PATH to the .pem file that GitHub gave you, or PRIVATE_KEY to its text."
    );
  }
  const name = PRIVATE_KEY === "" ? "PRIVATE_KEY_PATH" : "PRIVATE_KEY";
  const text = PRIVATE_KEY === "" ? await readKeyFile(PRIVATE_KEY_PATH) : PRIVATE_KEY;
  return { appId: Number(APP_ID), privateKey: checkKey(name, text) };
}
async function readKeyFile(path) {
  try {
    return await (0, import_promises.readFile)(path, "utf8");
  } catch (cause) {
    const code = cause instanceof Error && "code" in cause ? String(cause.code) : "unknown error";
    throw invalid(`cannot read PRIVATE_KEY_PATH (${code})`, "Set it to the App's .pem file.", cause);
  }
}
function checkKey(name, text) {
  const key = parsePrivateKey(text);
  if (key.kind === "key") return key.pem;
  const reason = key.kind === "not-rsa" ? `${name} isn't an RSA key` : `${name} doesn't contain a private key`;
  throw invalid(reason, "Generate a private key on the App's settings page and use the .pem file unchanged.");
}
function invalid(reason, hint, cause) {
  return new UserError(`Cannot sign in as the GitHub App: ${reason}`, { code: "credential_invalid", hint, cause });
}
function parsePrivateKey(text) {
  try {
    const pem = toPem(text);
    const key = (0, import_node_crypto.createPrivateKey)(pem);
    return key.asymmetricKeyType === "rsa" ? { kind: "key", key, pem } : { kind: "not-rsa" };
  } catch {
    return { kind: "no-key" };
  }
}
function toPem(text) {
  const plain = text.includes("-----BEGIN") ? text : Buffer.from(text, "base64").toString();
  return `${plain.replaceAll("\\n", "\n").trim()}
`;
}

// src/adapters/github/connect-app.ts
async function connectApp({ appId, privateKey }, connection) {
  const { createAppAuth } = await import("./dist-node-A6N55OBV.mjs");
  const { token } = await createAppAuth({ appId, privateKey })({ type: "app" });
  return connectGitHub({ ...connection, token });
}

// src/cli/doctor/open-github.ts
var publicApi = "https://api.github.com";
async function openGitHub(call, root) {
  const { environment, output } = call;
  const { repository, apiUrl } = await findRepository(call, root);
  const log = { warn: (message) => output.say(`note: ${message}`) };
  const connection = { apiUrl, repository: repository ?? "", log, paced: false };
  const token = await readToken(call) ?? (repository && await readGhToken(call, apiUrl));
  const { APP_ID, PRIVATE_KEY, PRIVATE_KEY_PATH } = environment;
  const credentials = await readAppCredentials({ APP_ID, PRIVATE_KEY, PRIVATE_KEY_PATH });
  return {
    repository,
    github: repository === void 0 || token === void 0 ? void 0 : connectGitHub({ ...connection, token }),
    app: credentials && await connectApp(credentials, connection),
    byToken: (value) => connectGitHub({ ...connection, token: value })
  };
}
async function findRepository({ options, environment }, root) {
  const given = options.text("repository");
  const apiUrl = environment["GITHUB_API_URL"] || publicApi;
  if (!isSafe(apiUrl)) {
    throw new UserError("Cannot connect to GitHub: GITHUB_API_URL isn't an https URL", {
      code: "input_invalid",
      hint: "Use a URL such as https://github.example.com/api/v3."
    });
  }
  if (given !== void 0 && !/^[\w.-]+\/[\w.-]+$/.test(given)) {
    throw new UserError(`Invalid repository name ${JSON.stringify(given)}`, {
      code: "input_invalid",
      hint: "Write it as owner/name, such as acme/home-ops."
    });
  }
  if (given !== void 0) return { repository: given, apiUrl };
  const remote = await readRemote(root);
  const isKnown = remote !== void 0 && (remote.host === "github.com" || new URL(apiUrl).host.endsWith(remote.host));
  return { repository: isKnown ? remote.repository : void 0, apiUrl };
}
function isSafe(address) {
  const url = URL.parse(address);
  return url?.protocol === "https:" || url?.protocol === "http:" && /^(127\.0\.0\.1|localhost)$/.test(url.hostname);
}
async function readToken({ options, environment, directory }) {
  const path = options.text("tokenFile");
  if (path === void 0) return environment["GITHUB_TOKEN"] || void 0;
  const text = await (0, import_promises2.readFile)((0, import_node_path.resolve)(directory, path), "utf8").catch(() => "");
  const token = text.trim();
  if (/^[\w.-]{1,1000}$/.test(token)) return token;
  throw new UserError(`Cannot read a token from ${path}`, {
    code: "input_invalid",
    hint: "Put only the token in the file, and make the file readable only by you."
  });
}
async function readGhToken({ environment: env, signal }, apiUrl) {
  const args = ["auth", "token", "--hostname", new URL(apiUrl).hostname.replace(/^api\./, "")];
  const result = await (0, import_node_util.promisify)(import_node_child_process.execFile)("gh", args, { env, signal, timeout: 6e4 }).catch(() => void 0);
  return result?.stdout.trim() || void 0;
}

export {
  openApi,
  awaitApi,
  ignoreStatus,
  failureStatus,
  lookUp,
  readDefaultBranch,
  findPublicCommit,
  openRepositoryFiles,
  openGitHub
};
