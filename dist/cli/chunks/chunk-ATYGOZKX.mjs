import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_child_process
} from "./chunk-FFUMUOPK.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/workspace/git.ts
var import_node_child_process = __toESM(require_node_child_process(), 1);
var import_node_util = __toESM(require_node_util(), 1);
var run = (0, import_node_util.promisify)(import_node_child_process.execFile);
var maxBytes = 4 * 1024 * 1024;
var maxListBytes = 64 * 1024 * 1024;
async function openRevision(folder, revision) {
  const git = (args, limit, signal) => runGit(folder, args, limit, signal);
  const prefix = (await git(["rev-parse", "--show-prefix"]))?.trim();
  if (prefix === void 0) {
    throw new UserError(`Cannot read revision ${JSON.stringify(revision)}: ${folder} isn't in a Git repository`, {
      code: "input_invalid",
      hint: "Pass a folder instead, or set --root to a Git repository."
    });
  }
  const sha = (await git(["rev-parse", "--verify", "--quiet", "--end-of-options", `${revision}^{commit}`]))?.trim();
  if (sha === void 0) return void 0;
  return {
    revision: sha,
    read: (path, { signal } = {}) => git(["cat-file", "blob", `${sha}:${prefix}${path}`], maxBytes, signal),
    list: async (directory, { signal, links } = {}) => {
      const args = ["ls-tree", "-r", "-z", "--full-tree", sha, "--", `${prefix}${directory}` || "."];
      const listed = await git(args, maxListBytes, signal) ?? "";
      const paths = listed.split("\0").map((entry) => entry.slice(entry.indexOf("	") + 1) + (links && /^1[26]0000/.test(entry) ? "/" : "")).filter((path) => path !== "" && path.startsWith(prefix));
      return paths.map((path) => path.slice(prefix.length)).sort();
    }
  };
}
async function runGit(folder, args, maxBuffer = maxListBytes, signal) {
  try {
    return (await run("git", ["--no-optional-locks", "-C", folder, ...args], { maxBuffer, signal })).stdout;
  } catch (error) {
    if (error instanceof Error && "code" in error && typeof error.code === "number") return void 0;
    throw failure(error);
  }
}
function failure(error) {
  const code = systemErrorCode(error);
  if (code === "ENOENT") return new UserError("Cannot run git: it is not installed", { code: "input_invalid" });
  if (code === "ERR_CHILD_PROCESS_STDIO_MAXBUFFER") {
    return new UserError(`Cannot read from Git: a file is larger than ${maxBytes} bytes`, { code: "input_invalid" });
  }
  return error;
}
async function readHead(folder) {
  const git = (...args) => runGit(folder, args).catch(() => void 0);
  const commit = await git("rev-parse", "--verify", "--quiet", "HEAD^{commit}");
  if (commit === void 0) return void 0;
  const status = await git("status", "--porcelain", "--", ".");
  return status === void 0 ? void 0 : { commit: commit.trim(), isChanged: status.trim() !== "" };
}
async function guessDefaultBranch(folder) {
  const git = (...args) => runGit(folder, args).catch(() => void 0);
  const names = await git("symbolic-ref", "--short", "refs/remotes/origin/HEAD") ?? await git("branch", "--format=%(refname:short)", "--list", "main", "master");
  return names?.split("\n")[0]?.replace(/^origin\//, "") || "main";
}
async function readRemote(folder) {
  const url = await runGit(folder, ["config", "--get", "remote.origin.url"]).catch(() => void 0);
  return parseRemote(url?.trim() ?? "");
}
function parseRemote(address) {
  const [, host, owner, name] = /^(?:(?:https?|ssh|git):\/\/)?(?:[^@/]*@)?([A-Za-z0-9.-]+)(?::\d+)?[/:]([\w.-]+)\/([\w.-]+?)(?:\.git)?\/?$/.exec(
    address
  ) ?? [];
  if (host === void 0 || owner === void 0 || name === void 0) return void 0;
  return { host: host.toLowerCase(), repository: `${owner}/${name}` };
}
async function findIgnored(folder, paths) {
  const args = ["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--", ...paths];
  return (await runGit(folder, args).catch(() => void 0))?.split("\0").filter(Boolean) ?? [];
}

export {
  openRevision,
  readHead,
  guessDefaultBranch,
  readRemote,
  findIgnored
};
