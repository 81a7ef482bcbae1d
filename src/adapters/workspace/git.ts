/** Reads the revisions and the working tree of a local repository by running `git`. */

import { execFile } from "node:child_process";
import { posix } from "node:path";
import { promisify } from "node:util";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import { type GitEntryKind, gitEntryKind } from "../../shared/git-entry-kind.ts";
import { findCheckout, gitCommand } from "./git-command.ts";
import { readBlob } from "./read-blob.ts";

const run = promisify(execFile);
const maxListBytes = 64 * 1024 * 1024;
/** How many links one path may pass through. Links can form a loop. */
const maxLinks = 8;

export const remoteRefs = "refs/remotes/origin";

export interface GitEntry {
  readonly path: string;
  /** The ID of the Git object. */
  readonly id: string;
  readonly kind: GitEntryKind;
}

/** Reads the files of a Git revision, with paths relative to `folder`. Returns undefined for an unknown revision. */
export async function openGitRevision(folder: string, revision: string): Promise<RepositoryFiles | undefined> {
  const sha = await findCommit(folder, revision);
  return sha === undefined ? undefined : openCommit(folder, sha);
}

async function findCommit(folder: string, revision: string): Promise<string | undefined> {
  const sha = await runGit(folder, ["rev-parse", "--verify", "--quiet", "--end-of-options", `${revision}^{commit}`]);
  if (sha !== undefined || (await runGit(folder, ["rev-parse", "--git-dir"])) !== undefined) return sha?.trim();

  throw new UserError(`Cannot read revision ${JSON.stringify(revision)}: ${folder} isn't in a Git repository`, {
    code: "input_invalid",
    hint: "Pass a folder instead, or set --root to a Git repository.",
  });
}

/** Opens a commit. Its tree is listed once, and each of its objects is read once. */
function openCommit(folder: string, sha: string): RepositoryFiles {
  let tree: Promise<ReadonlyMap<string, GitEntry>> | undefined;
  // All calls share the listing, so one call's signal must not cancel it.
  const listAll = () => (tree ??= listTree(folder, sha));

  const texts = new Map<string, string>();
  const readContent = async (entry: GitEntry, signal: AbortSignal | undefined) => {
    const text = texts.get(entry.id) ?? (await readBlob(folder, entry, signal));
    texts.set(entry.id, text);
    return text;
  };

  return {
    revision: sha,
    read: async (path, { signal } = {}) => readEntry(path, await listAll(), (entry) => readContent(entry, signal)),
    async list(directory, { links } = {}) {
      const start = posix.join(directory, ".");
      const isBelow = ({ path }: GitEntry) => start === "." || path === start || path.startsWith(`${start}/`);
      const entries = [...(await listAll()).values()].filter(isBelow);
      return entries.map(({ path, kind }) => (links && kind !== "file" ? `${path}/` : path)).sort();
    },
    ids: async () => new Map([...(await listAll())].map(([path, { id }]) => [path, id])),
  };
}

/** Captures the mode, ID and path in `100644 blob <id>\t<path>\0`. */
const treeEntryPattern = /(\d+) \w+ (\w+)\t([^\0]+)/g;

/** Lists a commit's entries by path. Git only lists those below the folder, and makes their paths relative to it. */
async function listTree(folder: string, sha: string): Promise<ReadonlyMap<string, GitEntry>> {
  const listed = await runGit(folder, ["ls-tree", "-r", "-z", sha]);
  if (listed === undefined) throw cannotList(`the files of ${sha.slice(0, 7)}`);

  const entries = [...listed.matchAll(treeEntryPattern)];
  return new Map(entries.map(([, mode = "", id = "", path = ""]) => [path, { path, id, kind: gitEntryKind(mode) }]));
}

/** Reads a file of a Git tree or index, and follows links. Returns undefined if there is no such file. */
export async function readEntry(
  path: string,
  entries: ReadonlyMap<string, GitEntry>,
  readContent: (entry: GitEntry) => Promise<string>,
): Promise<string | undefined> {
  if (posix.isAbsolute(path)) return undefined;

  // Any segment can be a link, and `..` after a link to a folder means the parent of that folder.
  const segments = posix.normalize(path).split("/");
  let resolved = ".";
  let followedLinks = 0;
  for (let segment = segments.shift(); segment !== undefined; segment = segments.shift()) {
    resolved = posix.join(resolved, segment);
    const entry = entries.get(resolved);
    if (entry?.kind !== "symlink") continue;

    const target = await readContent(entry);
    followedLinks += 1;
    if (posix.isAbsolute(target) || followedLinks > maxLinks) return undefined;
    segments.unshift("..", ...target.split("/"));
  }

  const file = entries.get(resolved);
  return file?.kind === "file" ? readContent(file) : undefined;
}

/**
 * Opens the merge base of HEAD and `revision`, which is what a pull request to `revision` would be compared with.
 *
 * Uses `origin`'s branch if there is no local branch, and `revision` itself if there is no common commit.
 * Returns undefined for an unknown revision.
 */
export async function openMergeBase(folder: string, revision: string): Promise<RepositoryFiles | undefined> {
  const tip = (await findCommit(folder, revision)) ?? (await findCommit(folder, `${remoteRefs}/${revision}`));
  if (tip === undefined) return undefined;

  const common = await runGit(folder, ["merge-base", "HEAD", tip]);
  return openCommit(folder, common?.trim() ?? tip);
}

/** Runs git in the folder, and returns its output. Returns undefined if git exits with an error. */
export async function runGit(folder: string, args: readonly string[]) {
  const command = gitCommand(folder, args);
  try {
    return (await run("git", command.args, { env: command.env, maxBuffer: maxListBytes })).stdout;
  } catch (error) {
    const hasExitCode = error instanceof Error && "code" in error && typeof error.code === "number";
    if (hasExitCode) return undefined;
    throw failure(error);
  }
}

/** Runs git like `runGit`, but returns undefined for any failure, even if git isn't installed. */
export const tryGit = (folder: string, args: readonly string[]) => runGit(folder, args).catch(() => undefined);

export function cannotList(what: string): UserError {
  return new UserError(`Cannot list ${what}: git failed`, {
    code: "input_invalid",
    hint: "Run `git status` and `git fsck` to see why.",
  });
}

function failure(error: unknown): unknown {
  const code = systemErrorCode(error);
  if (code === "ENOENT") return new UserError("Cannot run git: it is not installed", { code: "input_invalid" });
  if (code === "ERR_CHILD_PROCESS_STDIO_MAXBUFFER") {
    return new UserError(`Cannot read from Git: a file or listing is larger than ${maxListBytes} bytes`, {
      code: "input_invalid",
    });
  }
  return error;
}

export interface Head {
  readonly commit: string;
  /** The folder has modified or untracked files. */
  readonly isChanged: boolean;
}

/**
 * Reads the current commit, and whether the folder differs from it.
 * Returns undefined outside a repository, before the first commit, or if git isn't installed.
 */
export async function readHead(folder: string): Promise<Head | undefined> {
  const commit = await tryGit(folder, ["rev-parse", "--verify", "--quiet", "HEAD^{commit}"]);
  if (commit === undefined) return undefined;

  const status = await tryGit(folder, ["status", "--porcelain", "--", "."]);
  return status === undefined ? undefined : { commit: commit.trim(), isChanged: status.trim() !== "" };
}

/**
 * Tells whether the folder is in a Git repository.
 * Looks for `.git` itself, so that a failing git can't make a repository pass for a plain folder.
 */
export function isInRepository(folder: string): boolean {
  return findCheckout(folder) !== undefined;
}

/** Tells whether all tracked files of the working tree equal those of the commit, also outside the folder. */
export async function equalsCommit(folder: string, commit: string): Promise<boolean> {
  // With --quiet, git exits with an error if there is a difference.
  const args = ["diff", "--quiet", "--no-ext-diff", "--no-textconv", "--ignore-submodules=untracked", commit, "--"];
  return (await runGit(findCheckout(folder) ?? folder, args)) !== undefined;
}

/** Lists those of `paths` that Git ignores. Outside a repository, there are none. */
export async function findIgnored(folder: string, paths: readonly string[]): Promise<readonly string[]> {
  const args = ["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--", ...paths];
  return (await tryGit(folder, args))?.split("\0").filter(Boolean) ?? [];
}
