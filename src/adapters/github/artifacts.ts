/** Snapshot files as workflow artifacts. Each artifact is one file, without a zip archive. */
import { createHash } from "node:crypto";
import { createReadStream, openAsBlob } from "node:fs";
import { basename } from "node:path";
import { UserError } from "../../errors.ts";
import type { Waiting } from "../../health/probes.ts";
import type { Destination, StoredFile } from "../../lifecycle/snapshot-store.ts";
import { describeFailure, fetchRetrying, readText, transferTimeoutMs } from "../../network.ts";
import { parseJson, textField } from "../../untrusted-json.ts";
import { readDefaultBranch } from "./commits.ts";
import { type GitHub, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";

export interface ArtifactOptions {
  readonly repositoryUrl: string;
  readonly runUrl: string;
  readonly environment: NodeJS.ProcessEnv;
}

export function openArtifacts(github: GitHub, { repositoryUrl, runUrl, environment }: ArtifactOptions): Destination {
  return {
    location: "the workflow artifacts",
    list: (waiting) => list(github, repositoryUrl, waiting),
    upload: async (path, waiting) => `${runUrl}/artifacts/${await upload(path, environment, waiting)}`,
  };
}

async function list(github: GitHub, repositoryUrl: string, waiting: Waiting): Promise<readonly StoredFile[]> {
  const { rest, paginate, repo } = await openApi(github, waiting);
  const branch = await readDefaultBranch(github, waiting);
  const call = paginate(rest.actions.listArtifactsForRepo, { ...repo, per_page: 100 });
  const artifacts = await awaitApi(call, "list the artifacts", "actions: read");
  return artifacts.flatMap(({ id, name, size_in_bytes: bytes, expired, workflow_run: run }): StoredFile[] => {
    // Any pull request, also from a fork, can upload an artifact and encrypt it to the public key.
    if (expired || run?.head_branch !== branch.name || run.head_repository_id !== run.repository_id) return [];
    const location = `${repositoryUrl}/actions/runs/${run.id}/artifacts/${id}`;
    return [{ name, bytes, location, read: download.bind(null, github, id), remove: remove.bind(null, github, id) }];
  });
}

async function* download(github: GitHub, id: number, waiting: Waiting): AsyncGenerator<Uint8Array> {
  const { rest, repo } = await openApi(github, waiting);
  // Octokit would hold the file in memory. The format is always `zip`, but the file arrives as it was uploaded.
  const request = { ...repo.request, redirect: "manual" } as const;
  const call = rest.actions.downloadArtifact({ ...repo, request, artifact_id: id, archive_format: "zip" });
  const { headers } = await awaitApi(call, "download the artifact", "actions: read");
  const { body } = await send("download", headers.location ?? "", {}, waiting);
  try {
    yield* body ?? [];
  } catch (error) {
    throw failed("download", describeFailure(error, transferTimeoutMs));
  }
}

async function remove(github: GitHub, id: number, waiting: Waiting): Promise<void> {
  const { rest, repo } = await openApi(github, waiting);
  const call = rest.actions.deleteArtifact({ ...repo, artifact_id: id }).catch(ignoreStatus(404));
  await awaitApi(call, "delete an artifact", "actions: write");
}

/** The REST API can't upload. These are the calls of actions/upload-artifact v7 with `archive: false`. */
async function upload(path: string, environment: NodeJS.ProcessEnv, waiting: Waiting): Promise<string> {
  const call = connectResults(environment, waiting);
  const [name, body, type] = [basename(path), await openAsBlob(path), "application/octet-stream"];
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  const url = await call("CreateArtifact", { name, version: 7, mime_type: type }, "signedUploadUrl");
  // From this version, Azure accepts 5,000 MiB in one request.
  const headers = { "content-type": type, "x-ms-blob-type": "BlockBlob", "x-ms-version": "2019-12-12" };
  await send("upload", url, { method: "PUT", headers, body, redirect: "error", window: null }, waiting);
  return call("FinalizeArtifact", { name, size: `${body.size}`, hash: `sha256:${hash.digest("hex")}` }, "artifactId");
}

function connectResults(environment: NodeJS.ProcessEnv, waiting: Waiting) {
  const { ACTIONS_RESULTS_URL: base, ACTIONS_RUNTIME_TOKEN: token = "" } = environment;
  const claims = parseJson(Buffer.from(token.split(".")[1] ?? "", "base64url").toString());
  const [, run, job] = /\bActions\.Results:([\w-]+):([\w-]+)/.exec(textField(claims, "scp") ?? "") ?? [];
  if (!base || !job) throw failed("upload", "this runner has no artifact service");
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  return async (method: string, fields: object, result: string): Promise<string> => {
    const url = new URL(`/twirp/github.actions.results.api.v1.ArtifactService/${method}`, base).href;
    const body = JSON.stringify({ workflow_run_backend_id: run, workflow_job_run_backend_id: job, ...fields });
    const response = await send("upload", url, { method: "POST", headers, body }, waiting);
    const answer = parseJson(await readText(response, 65_536).catch(() => undefined));
    // Protobuf's JSON allows both spellings.
    const value = textField(answer, result) ?? textField(answer, result.replace(/[A-Z]/g, "_$&").toLowerCase());
    // A refusal leaves the field at its default.
    if (!value || value === "0") throw failed("upload", "GitHub didn't accept it");
    return value;
  };
}

/** Never shows the URL, because it can contain a signature. */
async function send(action: string, url: string, init: RequestInit, { signal }: Waiting): Promise<Response> {
  const response = await fetchRetrying(url, init, { signal, timeoutMs: transferTimeoutMs }).catch((error: unknown) => {
    signal.throwIfAborted();
    throw failed(action, describeFailure(error, transferTimeoutMs));
  });
  if (!response.ok) throw failed(action, `GitHub responded with ${response.status}`);
  return response;
}

function failed(action: string, reason: string): UserError {
  return new UserError(`Cannot ${action} the snapshot's artifact: ${reason}`, {
    code: "snapshot_store_failed",
    hint: "Check the storage quota for GitHub Actions. On GitHub Enterprise Server, use `snapshots.s3`.",
  });
}
