import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readDefaultBranch
} from "./chunk-2N5CZWJR.mjs";
import {
  parseJson,
  textField
} from "./chunk-SIECBLCT.mjs";
import {
  describeFailure,
  fetchRetrying,
  readText,
  transferTimeoutMs
} from "./chunk-XH5YQUDX.mjs";
import "./chunk-UYJFSMS7.mjs";
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import {
  awaitApi,
  ignoreStatus,
  openApi
} from "./chunk-BB7ZNWSR.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/github/artifacts.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var import_node_fs = __toESM(require_node_fs(), 1);
var import_node_path = __toESM(require_node_path(), 1);
function openArtifacts(github, { repositoryUrl, runUrl, environment }) {
  return {
    location: "the workflow artifacts",
    list: (waiting) => list(github, repositoryUrl, waiting),
    upload: async (path, waiting) => `${runUrl}/artifacts/${await upload(path, environment, waiting)}`
  };
}
async function list(github, repositoryUrl, waiting) {
  const { rest, paginate, repo } = await openApi(github, waiting);
  const branch = await readDefaultBranch(github, waiting);
  const call = paginate(rest.actions.listArtifactsForRepo, { ...repo, per_page: 100 });
  const artifacts = await awaitApi(call, "list the artifacts", "actions: read");
  return artifacts.flatMap(({ id, name, size_in_bytes: bytes, expired, workflow_run: run }) => {
    if (expired || run?.head_branch !== branch.name || run.head_repository_id !== run.repository_id) return [];
    const location = `${repositoryUrl}/actions/runs/${run.id}/artifacts/${id}`;
    return [{ name, bytes, location, read: download.bind(null, github, id), remove: remove.bind(null, github, id) }];
  });
}
async function* download(github, id, waiting) {
  const { rest, repo } = await openApi(github, waiting);
  const request = { ...repo.request, redirect: "manual" };
  const call = rest.actions.downloadArtifact({ ...repo, request, artifact_id: id, archive_format: "zip" });
  const { headers } = await awaitApi(call, "download the artifact", "actions: read");
  const { body } = await send("download", headers.location ?? "", {}, waiting);
  try {
    yield* body ?? [];
  } catch (error) {
    throw failed("download", describeFailure(error, transferTimeoutMs));
  }
}
async function remove(github, id, waiting) {
  const { rest, repo } = await openApi(github, waiting);
  const call = rest.actions.deleteArtifact({ ...repo, artifact_id: id }).catch(ignoreStatus(404));
  await awaitApi(call, "delete an artifact", "actions: write");
}
async function upload(path, environment, waiting) {
  const call = connectResults(environment, waiting);
  const [name, body, type] = [(0, import_node_path.basename)(path), await (0, import_node_fs.openAsBlob)(path), "application/octet-stream"];
  const hash = (0, import_node_crypto.createHash)("sha256");
  for await (const chunk of (0, import_node_fs.createReadStream)(path)) hash.update(chunk);
  const url = await call("CreateArtifact", { name, version: 7, mime_type: type }, "signedUploadUrl");
  const headers = { "content-type": type, "x-ms-blob-type": "BlockBlob", "x-ms-version": "2019-12-12" };
  await send("upload", url, { method: "PUT", headers, body, redirect: "error", window: null }, waiting);
  return call("FinalizeArtifact", { name, size: `${body.size}`, hash: `sha256:${hash.digest("hex")}` }, "artifactId");
}
function connectResults(environment, waiting) {
  const { ACTIONS_RESULTS_URL: base, ACTIONS_RUNTIME_TOKEN: token = "" } = environment;
  const claims = parseJson(Buffer.from(token.split(".")[1] ?? "", "base64url").toString());
  const [, run, job] = /\bActions\.Results:([\w-]+):([\w-]+)/.exec(textField(claims, "scp") ?? "") ?? [];
  if (!base || !job) throw failed("upload", "this runner has no artifact service");
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  return async (method, fields, result) => {
    const url = new URL(`/twirp/github.actions.results.api.v1.ArtifactService/${method}`, base).href;
    const body = JSON.stringify({ workflow_run_backend_id: run, workflow_job_run_backend_id: job, ...fields });
    const response = await send("upload", url, { method: "POST", headers, body }, waiting);
    const answer = parseJson(await readText(response, 65536).catch(() => void 0));
    const value = textField(answer, result) ?? textField(answer, result.replace(/[A-Z]/g, "_$&").toLowerCase());
    if (!value || value === "0") throw failed("upload", "GitHub didn't accept it");
    return value;
  };
}
async function send(action, url, init, { signal }) {
  const response = await fetchRetrying(url, init, { signal, timeoutMs: transferTimeoutMs }).catch((error) => {
    signal.throwIfAborted();
    throw failed(action, describeFailure(error, transferTimeoutMs));
  });
  if (!response.ok) throw failed(action, `GitHub responded with ${response.status}`);
  return response;
}
function failed(action, reason) {
  return new UserError(`Cannot ${action} the snapshot's artifact: ${reason}`, {
    code: "snapshot_store_failed",
    hint: "Check the storage quota for GitHub Actions. On GitHub Enterprise Server, use `snapshots.s3`."
  });
}
export {
  openArtifacts
};
