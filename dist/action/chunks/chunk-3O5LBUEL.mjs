import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  chooseClusters
} from "./chunk-HDKDPZAP.mjs";
import {
  readMergeBase
} from "./chunk-2N5CZWJR.mjs";
import {
  defaultSettingsPath,
  readSettings
} from "./chunk-WPU3XYCU.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  awaitApi,
  openApi
} from "./chunk-BB7ZNWSR.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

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

// src/adapters/workspace/open-workspace.ts
var import_promises = __toESM(require_promises(), 1);
var import_node_path = __toESM(require_node_path(), 1);
var defaultMaxBytes = 4 * 1024 * 1024;
var maxListed = 1e5;
var skipped = /* @__PURE__ */ new Set([".git", "node_modules"]);
async function openWorkspace(folder, options = {}) {
  const root = await realFolder(folder);
  const maxBytes = options.maxBytes ?? defaultMaxBytes;
  return {
    revision: "working-tree",
    read: (path, { signal } = {}) => readText(root, path, maxBytes, signal),
    list: (directory, listing = {}) => listFiles(root, directory, listing)
  };
}
async function realFolder(folder) {
  const root = await (0, import_promises.realpath)((0, import_node_path.resolve)(folder)).catch(ignoreMissing);
  if (root !== void 0 && (await (0, import_promises.stat)(root)).isDirectory()) return root;
  throw new UserError(`Cannot open ${folder}: there is no such folder`, {
    code: "input_invalid",
    hint: "Set --root to the repository root."
  });
}
async function readText(root, path, maxBytes, signal) {
  signal?.throwIfAborted();
  const file = await (0, import_promises.realpath)(inside(root, path)).catch(ignoreMissing);
  if (file === void 0) return void 0;
  if (!isInside(root, file)) throw refused(path, "it links to a file outside the folder");
  if ((0, import_node_path.relative)(root, file).split(import_node_path.sep).includes(".git")) throw refused(path, "it is inside .git");
  const stats = await (0, import_promises.stat)(file);
  if (!stats.isFile()) return void 0;
  if (stats.size > maxBytes) throw refused(path, `it is larger than ${maxBytes} bytes`);
  return decode(path, await (0, import_promises.readFile)(file, { signal }));
}
function decode(path, bytes) {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw refused(path, "it isn't UTF-8 text");
  }
}
async function listFiles(root, directory, { signal, links }) {
  const found = [];
  const folders = [inside(root, directory)];
  for (let folder = folders.pop(); folder !== void 0; folder = folders.pop()) {
    signal?.throwIfAborted();
    for (const entry of await readFolder2(root, folder)) {
      const path = (0, import_node_path.join)(folder, entry.name);
      if (entry.isDirectory() && !skipped.has(entry.name)) folders.push(path);
      const name = (0, import_node_path.relative)(root, path).split(import_node_path.sep).join("/");
      if (entry.isFile() || entry.isSymbolicLink() && await isFileInside(root, path)) found.push(name);
      else if (links && entry.isSymbolicLink()) found.push(`${name}/`);
    }
    if (found.length > maxListed) throw refused(directory, `it contains more than ${maxListed} files`);
  }
  return found.sort();
}
async function readFolder2(root, folder) {
  const real = await (0, import_promises.realpath)(folder).catch(ignoreMissing);
  if (real === void 0 || !isInside(root, real)) return [];
  return await (0, import_promises.readdir)(folder, { withFileTypes: true }).catch(ignoreMissing) ?? [];
}
async function isFileInside(root, path) {
  const file = await (0, import_promises.realpath)(path).catch(ignoreMissing);
  return file !== void 0 && isInside(root, file) && (await (0, import_promises.stat)(file)).isFile();
}
function inside(root, path) {
  const file = (0, import_node_path.resolve)(root, path);
  if ((0, import_node_path.isAbsolute)(path) || !isInside(root, file)) throw refused(path, "it is outside the folder");
  return file;
}
function isInside(root, file) {
  return file === root || file.startsWith(root.endsWith(import_node_path.sep) ? root : root + import_node_path.sep);
}
function refused(path, reason) {
  return new UserError(`Cannot read ${path}: ${reason}`, { code: "input_invalid", location: { file: path } });
}
function ignoreMissing(error) {
  const code = systemErrorCode(error);
  if (code === "ENOENT" || code === "ENOTDIR") return void 0;
  throw error;
}

// src/action/job/repository.ts
function openRepository(access, { settingsPath: path, root, cluster }) {
  const { github, signal } = access;
  const opened = /* @__PURE__ */ new Map();
  const filesAt = (sha) => {
    const files = opened.get(sha) ?? openRepositoryFiles(github, sha);
    opened.set(sha, files);
    return files;
  };
  return {
    ...access,
    settingsPath: path,
    filesAt,
    settingsAt: (sha, nodesAt = sha) => readSettings(filesAt(sha), { path, nodesFrom: filesAt(nodesAt), signal }),
    async select(target, selectors, options) {
      const files = root !== void 0 && target.trusted ? await openWorkspace(root) : filesAt(target.sha);
      const settingsFiles = target.sha === target.settingsSha ? files : filesAt(target.settingsSha);
      const mayDetect = options?.mayDetect === true && path === defaultSettingsPath;
      const isDetected = mayDetect && await settingsFiles.read(path, { signal }) === void 0;
      const read = isDetected ? (await import("./detect-settings-ZSD5X3Q7.mjs")).detectSettings : readSettings;
      const settings = await read(settingsFiles, { path, nodesFrom: files, signal });
      const clusters = chooseClusters(settings, { ...cluster !== void 0 && { name: cluster }, selectors });
      return { target, selectors, files, clusters, isDetected, hasOthers: settings.clusters.length > 1 };
    }
  };
}
function pullRequestTarget(pull, settingsSha, { github, signal }) {
  const readBase = () => readMergeBase(github, { base: pull.baseSha, head: pull.headSha }, { signal });
  return { sha: pull.headSha, settingsSha, pullRequest: pull.number, trusted: !pull.fork, readBase };
}

export {
  openRepository,
  pullRequestTarget
};
