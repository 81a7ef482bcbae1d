import { type ServiceAnswer, type ServiceRequest, startHttpService } from "./start-http-service.ts";

export interface BucketOptions {
  /** Refuses requests that are signed for another region, as Garage 2.2 does. */
  readonly region?: string;
  /** Refuses uploads beyond this total size, as Garage 2.2 does. */
  readonly maxBytes?: number;
  /** Keeps deleted objects as hidden versions, as Backblaze B2 does. Nobody can delete `locked` versions. */
  readonly versions?: "kept" | "locked";
}

interface Bucket extends BucketOptions {
  readonly objects: Map<string, Buffer>;
  /** The deleted objects that are still stored, behind a delete marker. */
  readonly hidden: Map<string, Buffer>;
}

/** Simulates one S3 bucket for small objects. It doesn't check signatures. */
export async function startBucket(options: BucketOptions = {}) {
  const bucket: Bucket = { ...options, objects: new Map(), hidden: new Map() };
  const service = await startHttpService((request) => answer(request, bucket));
  return { ...service, objects: bucket.objects, hidden: bucket.hidden };
}

function answer({ method, path, query, bytes, headers }: ServiceRequest, bucket: Bucket): ServiceAnswer {
  const { objects, region } = bucket;
  if (region !== undefined && !headers.authorization?.includes(`/${region}/s3/`))
    return refuse(400, "AuthorizationHeaderMalformed", "Authorization header malformed, unexpected scope", bucket);

  if (query.has("versions")) return listVersions(query.get("prefix") ?? "", bucket);
  if (query.has("list-type")) {
    const listed = [...objects].map(
      ([key, { length }]) => `<Contents><Key>${key}</Key><Size>${length}</Size></Contents>`,
    );
    return { status: 200, body: `<ListBucketResult>${listed.join("")}</ListBucketResult>` };
  }

  const key = path.split("/").slice(2).join("/");
  if (method === "GET") return { status: objects.has(key) ? 200 : 404, body: objects.get(key) };
  if (method === "PUT") return put(key, bytes, bucket);
  return query.has("versionId") ? removeVersion(key, query.get("versionId"), bucket) : remove(key, bucket);
}

function listVersions(prefix: string, { hidden }: Bucket): ServiceAnswer {
  const entry = (kind: string, key: string) => `<${kind}><Key>${key}</Key><VersionId>${kind}</VersionId></${kind}>`;
  const keys = [...hidden.keys()].filter((key) => key.startsWith(prefix));
  const listed = keys.map((key) => entry("DeleteMarker", key) + entry("Version", key));
  return { status: 200, body: `<ListVersionsResult>${listed.join("")}</ListVersionsResult>` };
}

function put(key: string, bytes: Buffer, bucket: Bucket): ServiceAnswer {
  const { objects, hidden, maxBytes = Number.POSITIVE_INFINITY } = bucket;
  const total = [...objects.values(), ...hidden.values(), bytes].reduce((sum, { length }) => sum + length, 0);
  if (total > maxBytes) return refuse(403, "AccessDenied", "Forbidden: Bucket size quota is reached", bucket);

  objects.set(key, bytes);
  return { status: 200 };
}

function remove(key: string, { objects, hidden, versions }: Bucket): ServiceAnswer {
  const bytes = objects.get(key);
  objects.delete(key);
  if (versions === undefined) return { status: 204 };

  if (bytes) hidden.set(key, bytes);
  return { status: 204, headers: { "x-amz-delete-marker": "true", "x-amz-version-id": "DeleteMarker" } };
}

/** Deletes a hidden object, or its marker. Without the marker, the object is visible again. */
function removeVersion(key: string, id: string | null, bucket: Bucket): ServiceAnswer {
  if (id === "Version" && bucket.versions === "locked") return refuse(403, "AccessDenied", "Access Denied", bucket);

  const bytes = bucket.hidden.get(key);
  bucket.hidden.delete(key);
  if (id === "DeleteMarker" && bytes) bucket.objects.set(key, bytes);
  return { status: 204 };
}

function refuse(status: number, code: string, message: string, { region = "" }: Bucket): ServiceAnswer {
  const body = `<Error><Code>${code}</Code><Message>${message}</Message><Region>${region}</Region></Error>`;
  return { status, headers: { "content-type": "application/xml" }, body };
}
