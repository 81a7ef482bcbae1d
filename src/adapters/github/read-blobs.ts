/**
 * Reads the contents of files, many in one call: a workflow's token has 1,000 calls an hour.
 *
 * It asks GraphQL for blobs by their ids. An archive of the commit could be huge, and would obey the commit's own
 * `export-ignore` and `export-subst`.
 */

import { decodeFile } from "../../shared/decode-text.ts";
import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import { chooseBatch } from "./choose-batch.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import type { Tree, TreeEntry } from "./list-tree.ts";
import { exactText, type QueriedBlob, queryRepository } from "./query-repository.ts";
import { limitSingleRead } from "./rate-limit.ts";

/** One connection's cache of files, by blob ID. Two commits of a repository share most blobs. */
interface BlobCache {
  /** The result of `readBlob` for each file that a caller has requested. */
  readonly texts: Map<string, Promise<string>>;
  /** The results of the bulk calls. A value is undefined if GitHub didn't return the file's exact content. */
  readonly fetched: Map<string, string | undefined>;
  /** The files that callers are waiting for. */
  readonly waiting: Set<TreeEntry>;
  /** Serializes the bulk calls, so that each call can skip the files that earlier calls fetched. */
  turn: Promise<unknown>;
  fetchedBytes: number;
  failures: number;
}

const caches = new WeakMap<GitHub, BlobCache>();

/** The files per call, indexed by the number of failed calls. GitHub aborts a query after 10 seconds. */
const batchSizes = [500, 100];

/** Prefetching stops after this many bytes. */
const maxPrefetchBytes = 32 * 1024 * 1024;

/**
 * Reads a file's text, and prefetches other files of the tree that may be needed next.
 *
 * @throws UserError `github_failed`, or `config_invalid` if the file isn't text
 */
export function readBlob(github: GitHub, file: TreeEntry, tree: Tree, options: GitHubCallOptions): Promise<string> {
  const blobs = blobsOf(github);
  const read = async () => (await readInBulk(github, file, tree, options)) ?? readThroughRest(github, file, options);

  const text = once(blobs.texts, file.sha, read);
  // Only cache errors about the content. Other failures may be temporary.
  text.catch((error) => {
    if (!isAboutContent(error)) blobs.texts.delete(file.sha);
  });
  return text;
}

const isAboutContent = (error: unknown) => error instanceof UserError && error.code === "config_invalid";

function blobsOf(github: GitHub): BlobCache {
  return once(caches, github, () => ({
    texts: new Map(),
    fetched: new Map(),
    waiting: new Set(),
    turn: Promise.resolve(),
    fetchedBytes: 0,
    failures: 0,
  }));
}

/** Reads a file as part of a GraphQL batch. Returns undefined if the file must be read through REST instead. */
async function readInBulk(github: GitHub, file: TreeEntry, tree: Tree, options: GitHubCallOptions) {
  const blobs = blobsOf(github);
  if (github.query === undefined) return undefined;

  if (!blobs.fetched.has(file.sha)) {
    blobs.waiting.add(file);
    const done = blobs.turn.then(() => fetchBatchWith(github, file, tree, options));
    blobs.turn = done.catch(() => undefined);
    await done.finally(() => blobs.waiting.delete(file));
  }
  return blobs.fetched.get(file.sha);
}

/** Fetches a batch that includes `file`. Does nothing if the file is cached or bulk calls have failed twice. */
async function fetchBatchWith(github: GitHub, file: TreeEntry, tree: Tree, options: GitHubCallOptions): Promise<void> {
  const blobs = blobsOf(github);
  const size = batchSizes[blobs.failures];
  if (size === undefined || blobs.fetched.has(file.sha)) return;

  const isNew = ({ sha }: TreeEntry) => !blobs.fetched.has(sha);
  const others = blobs.fetchedBytes < maxPrefetchBytes ? tree.known().filter(isNew) : [];
  const waiting = [...blobs.waiting].filter(isNew);
  // The first batch is often the only one. Later ones mostly fetch what another commit has changed.
  const batch = chooseBatch(file, { waiting, others, size, fillsUp: blobs.fetched.size === 0 });

  const fields = batch.map(({ sha }, index) => `f${index}: object(oid: "${sha}") { ... on Blob { text } }`);
  const answer = await queryRepository<Readonly<Record<string, QueriedBlob>>>(github, fields, options);
  if (answer === undefined) {
    blobs.failures += 1;
    return fetchBatchWith(github, file, tree, options);
  }

  for (const [index, { sha, bytes }] of batch.entries()) {
    blobs.fetched.set(sha, exactText(answer[`f${index}`], sha));
    blobs.fetchedBytes += bytes;
  }
}

async function readThroughRest(github: GitHub, { path, sha }: TreeEntry, options: GitHubCallOptions): Promise<string> {
  const { rest, repo } = await openApi(github, options);
  const call = limitSingleRead(github, () => rest.git.getBlob({ ...repo, file_sha: sha }), options);
  const { data } = await awaitApi(call, `read ${path}`, "contents: read");
  return decodeFile(Buffer.from(data.content, "base64"), path, "config_invalid");
}
