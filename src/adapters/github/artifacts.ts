/** Stores snapshot files as workflow artifacts. Each artifact is one file, without a zip archive. */

import { basename, dirname } from "node:path";
import type { Abortable } from "../../health/probes.ts";
import type { Destination, StoredFile } from "../../operations/ports/snapshot-store.ts";
import { NameTakenError, StoreFullError, UnreadableFileError, UserError } from "../../shared/errors.ts";
import { fetchRetrying, transferTimeoutMs } from "../../shared/network/fetch-retrying.ts";
import { readText } from "../../shared/network/read-text.ts";
import { describeFailure, isOutageStatus } from "../../shared/network/request-failures.ts";
import { untilAborted } from "../../shared/until-aborted.ts";
import { readDefaultBranch } from "./commits.ts";
import { type GitHub, openApi } from "./connect-github.ts";
import { describeResponse, quoteMessage } from "./describe-request.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";

export interface ArtifactOptions {
  readonly repositoryUrl: string;
  readonly runUrl: string;
}

/** Opens the workflow artifacts as a destination for snapshots. Only artifacts from the default branch are listed. */
export function openArtifacts(github: GitHub, { repositoryUrl, runUrl }: ArtifactOptions): Destination {
  return {
    location: "the workflow artifacts",
    list: (abortable) => list(github, repositoryUrl, abortable),
    upload: async (path, abortable) => `${runUrl}/artifacts/${await upload(path, abortable)}`,
  };
}

async function list(github: GitHub, repositoryUrl: string, abortable: Abortable): Promise<readonly StoredFile[]> {
  const { rest, paginate, repo } = await openApi(github, abortable);
  const branch = await readDefaultBranch(github, abortable);
  const call = paginate(rest.actions.listArtifactsForRepo, { ...repo, per_page: 100 });
  const artifacts = await awaitApi(call, "list the artifacts", "actions: read");

  return artifacts.flatMap(({ id, name, size_in_bytes: bytes, expired, workflow_run: run }): StoredFile[] => {
    // Any pull request, even from a fork, can upload an artifact that is encrypted to our public key.
    if (expired || run?.head_branch !== branch.name || run.head_repository_id !== run.repository_id) return [];
    const location = `${repositoryUrl}/actions/runs/${run.id}/artifacts/${id}`;
    return [
      {
        name,
        bytes,
        location,
        read: (options) => download(github, id, options),
        remove: (options) => remove(github, id, options),
      },
    ];
  });
}

async function* download(github: GitHub, id: number, abortable: Abortable): AsyncGenerator<Uint8Array> {
  const { rest, repo } = await openApi(github, abortable);
  // Follow the redirect ourselves, because Octokit would buffer the file. Despite `zip`, the file arrives as uploaded.
  const request = { ...repo.request, redirect: "manual" } as const;
  const call = rest.actions.downloadArtifact({ ...repo, request, artifact_id: id, archive_format: "zip" });
  const found = await awaitApi(call.catch(ignoreStatus(404, 410)), "download the artifact", "actions: read");
  if (found === undefined) throw artifactGoneError();

  const { body } = await fetchContent(found.headers.location ?? "", abortable);
  try {
    yield* body ?? [];
  } catch (error) {
    throw artifactError("download", describeFailure(error, transferTimeoutMs), { isOutage: true });
  }
}

async function remove(github: GitHub, id: number, abortable: Abortable): Promise<void> {
  const { rest, repo } = await openApi(github, abortable);
  const call = rest.actions.deleteArtifact({ ...repo, artifact_id: id }).catch(ignoreStatus(404));
  await awaitApi(call, "delete an artifact", "actions: write");
}

/** Uploads one file, and returns the artifact's ID. */
async function upload(path: string, { signal }: Abortable): Promise<number> {
  // The package is several megabytes, so it has a file of its own in the bundle.
  const { default: client } = await import("@actions/artifact");

  // The package takes no abort signal, so a canceled job only stops waiting for the upload.
  const send = () => client.uploadArtifact(basename(path), [path], dirname(path), { skipArchive: true });
  const { id } = await untilAborted(send, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    throw isOverQuota(error) ? quotaExceededError() : uploadFailed(describeUploadError(error));
  });

  if (!id) throw artifactError("upload", "GitHub didn't accept it");
  return id;
}

/** Classifies a failed upload by its text, because the package's errors have no status. */
function uploadFailed(reason: string): UserError {
  const isPermanent = /\b40[0134]\b|GHES|env variable/.test(reason);
  const isNameConflict = /\b409\b/.test(reason);
  const error = artifactError("upload", reason, { isOutage: !isPermanent });
  return isNameConflict ? new NameTakenError(error.message, error) : error;
}

/** Detects a quota error by its message, because the package wraps its `UsageError` in a plain error. */
function isOverQuota(error: unknown): boolean {
  return error instanceof Error && error.message.includes("storage quota");
}

/**
 * Creates the error for an exhausted quota. Deleting artifacts doesn't reduce the usage that has already accrued.
 * See https://docs.github.com/billing/concepts/product-billing/github-actions.
 */
function quotaExceededError(): StoreFullError {
  return new StoreFullError(
    "Cannot upload the snapshot's artifact: the account's storage quota is used up",
    "To continue now, replace `snapshots.artifact` with `s3`, or remove it to run without backups. " +
      "Or raise the budget for GitHub Actions. Freed space counts after 6 to 12 hours, or only in the next billing month.",
  );
}

/** Describes a failed upload. Adds the request and status to storage errors, whose messages lack both. */
function describeUploadError(error: unknown): string {
  if (!(error instanceof Error)) return "the transfer failed";
  if (!("statusCode" in error) || typeof error.statusCode !== "number") return quoteMessage(error.message);
  return describeResponse("PUT to the artifact storage", error.statusCode, error.message);
}

/** Fetches an artifact's content. Never shows the URL, because it can contain a signature. */
async function fetchContent(url: string, { signal }: Abortable): Promise<Response> {
  const response = await fetchRetrying(url, {}, { signal, timeoutMs: transferTimeoutMs }).catch((error: unknown) => {
    signal.throwIfAborted();
    throw artifactError("download", describeFailure(error, transferTimeoutMs), { isOutage: true });
  });
  if (response.status === 404) throw artifactGoneError();
  if (response.ok) return response;

  const body = await readText(response, 65_536).catch(() => undefined);
  const reason = describeResponse("GET from the artifact storage", response.status, body);
  throw artifactError("download", reason, { isOutage: isOutageStatus(response.status) });
}

const artifactGoneError = () => new UnreadableFileError(artifactError("download", "it has expired or was deleted"));

function artifactError(action: string, reason: string, { isOutage = false } = {}): UserError {
  return new UserError(`Cannot ${action} the snapshot's artifact: ${reason}`, {
    code: "snapshot_store_failed",
    isOutage,
    hint: "Try again later. On GitHub Enterprise Server, use `snapshots.s3`.",
  });
}
