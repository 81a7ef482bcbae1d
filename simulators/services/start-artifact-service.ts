/** The service and the blob storage that jobs upload artifacts to. Uploads belong to the newest run, on `main`. */
import { createHash } from "node:crypto";
import type { Repository } from "../github/state.ts";
import { type ServiceAnswer, type ServiceRequest, startHttpService } from "./start-http-service.ts";

const claims = { scp: "Actions.GenericRead:0 Actions.Results:run-1:job-1" };
const token = `header.${Buffer.from(JSON.stringify(claims)).toString("base64url")}.signature`;
const container = "/account/results";
const methods = "/twirp/github.actions.results.api.v1.ArtifactService/";

/** The account's storage. See https://docs.github.com/billing/concepts/product-billing/github-actions. */
interface Storage {
  quotaBytes: number;
  /** As GitHub has last calculated it. An upload counts at once, which is the worst case, and a deletion doesn't. */
  usedBytes: number;
}

/** Starts the service with the quota of GitHub Free. `recalculate` is what GitHub does every 6 to 12 hours. */
export async function startArtifactService(repository: Repository) {
  const storage: Storage = { quotaBytes: 500_000_000, usedBytes: 0 };
  const recalculate = () => {
    storage.usedBytes = [...repository.artifacts.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  };
  recalculate();

  const blobs = new Map<string, Buffer>();
  const service = await startHttpService((request) =>
    request.path.startsWith(methods) ? answerCall(request, blobs, repository, storage) : answerStorage(request, blobs),
  );
  const environment = {
    ACTIONS_RESULTS_URL: `${service.url}/`,
    ACTIONS_RUNTIME_TOKEN: token,
    // @actions/artifact takes other hosts for GitHub Enterprise Server, which lacks this service.
    GITHUB_SERVER_URL: "https://github.com",
  };
  return { ...service, environment, storage, recalculate };
}

function answerCall(
  { path, headers, text }: ServiceRequest,
  blobs: Map<string, Buffer>,
  repository: Repository,
  storage: Storage,
): ServiceAnswer {
  const { workflow_run_backend_id: run, workflow_job_run_backend_id: job, name, size, hash } = JSON.parse(text);
  if (headers.authorization !== `Bearer ${token}` || run !== "run-1" || job !== "job-1") return { status: 401 };
  const contentUrl = `http://${headers.host}${container}/${name}?sig=secret-signature`;
  if (path === `${methods}CreateArtifact`) {
    // The request has no size, so the upload that passes the quota still succeeds.
    const isFull = repository.isPrivate && storage.usedBytes >= storage.quotaBytes;
    if (isFull)
      return { status: 403, body: { code: "permission_denied", msg: "insufficient usage to create artifact" } };
    return { status: 200, body: { ok: true, signed_upload_url: contentUrl } };
  }

  const blob = blobs.get(`${container}/${name}`);
  if (blob?.length !== Number(size) || hash !== `sha256:${createHash("sha256").update(blob).digest("hex")}`) {
    return { status: 200, body: { ok: false, artifact_id: "0" } };
  }
  storage.usedBytes += blob.length;
  const id = Math.max(0, ...repository.artifacts.keys()) + 1;
  const origin = { runId: Math.max(1, ...repository.runs.keys()), branch: "main", headRepositoryId: repository.id };
  repository.artifacts.set(id, { id, name, bytes: blob.length, contentUrl, ...origin });
  return { status: 200, body: { ok: true, artifact_id: String(id) } };
}

function answerStorage(
  { method, path, query, headers, bytes, text }: ServiceRequest,
  blobs: Map<string, Buffer>,
): ServiceAnswer {
  if (headers.authorization !== undefined) return { status: 403 };
  if (method === "GET") return { status: blobs.has(path) ? 200 : 404, body: blobs.get(path) };

  // https://learn.microsoft.com/rest/api/storageservices/put-block-list
  if (query.get("comp") === "block") {
    blobs.set(`${path}#${query.get("blockid")}`, bytes);
    return { status: 201 };
  }

  const blocks = [...text.matchAll(/<Latest>(.*?)<\/Latest>/g)].map(([, id]) => blobs.get(`${path}#${id}`));
  if (query.get("comp") !== "blocklist" || !blocks.every((block) => block !== undefined)) return { status: 400 };
  blobs.set(path, Buffer.concat(blocks));
  return { status: 201 };
}
