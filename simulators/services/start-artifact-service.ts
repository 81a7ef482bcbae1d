/** The service and the blob storage that jobs upload artifacts to. Uploads belong to the newest run, on `main`. */
import { createHash } from "node:crypto";
import type { Repository } from "../github/state.ts";
import { type ServiceAnswer, type ServiceRequest, startHttpService } from "./start-http-service.ts";

const claims = { scp: "Actions.GenericRead:0 Actions.Results:run-1:job-1" };
const token = `header.${Buffer.from(JSON.stringify(claims)).toString("base64url")}.signature`;
const methods = "/twirp/github.actions.results.api.v1.ArtifactService/";

export async function startArtifactService(repository: Repository) {
  const blobs = new Map<string, Buffer>();
  const service = await startHttpService((request) =>
    request.path.startsWith(methods) ? answerCall(request, blobs, repository) : answerStorage(request, blobs),
  );
  return { ...service, environment: { ACTIONS_RESULTS_URL: `${service.url}/`, ACTIONS_RUNTIME_TOKEN: token } };
}

function answerCall(
  { path, headers, text }: ServiceRequest,
  blobs: Map<string, Buffer>,
  repository: Repository,
): ServiceAnswer {
  const { workflow_run_backend_id: run, workflow_job_run_backend_id: job, name, size, hash } = JSON.parse(text);
  if (headers.authorization !== `Bearer ${token}` || run !== "run-1" || job !== "job-1") return { status: 401 };
  const contentUrl = `http://${headers.host}/${name}?sig=secret-signature`;
  if (path === `${methods}CreateArtifact`) return { status: 200, body: { ok: true, signed_upload_url: contentUrl } };
  const blob = blobs.get(`/${name}`);
  if (blob?.length !== Number(size) || hash !== `sha256:${createHash("sha256").update(blob).digest("hex")}`) {
    return { status: 200, body: { ok: false, artifact_id: "0" } };
  }
  const id = Math.max(0, ...repository.artifacts.keys()) + 1;
  const origin = { runId: Math.max(1, ...repository.runs.keys()), branch: "main", headRepositoryId: repository.id };
  repository.artifacts.set(id, { id, name, bytes: blob.length, contentUrl, ...origin });
  return { status: 200, body: { ok: true, artifact_id: String(id) } };
}

function answerStorage({ method, path, headers, bytes }: ServiceRequest, blobs: Map<string, Buffer>): ServiceAnswer {
  if (headers.authorization !== undefined) return { status: 403 };
  if (method === "GET") return { status: blobs.has(path) ? 200 : 404, body: blobs.get(path) };
  if (headers["x-ms-blob-type"] !== "BlockBlob" || headers["content-length"] === undefined) return { status: 400 };
  blobs.set(path, bytes);
  return { status: 201 };
}
