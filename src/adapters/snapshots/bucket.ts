/** Stores snapshot files in an S3-compatible bucket. */
import { openAsBlob } from "node:fs";
import { basename } from "node:path";
import { S3mini, S3ServiceError } from "s3mini";
import type { BucketSettings } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Destination, StoredFile } from "../../operations/ports/snapshot-store.ts";
import { StoreFullError, systemErrorCode, UnreadableFileError, UserError } from "../../shared/errors.ts";
import { type Fetch, fetchRetrying, transferTimeoutMs } from "../../shared/network/fetch-retrying.ts";
import { describeFailure, isNetworkFailure, isOutageStatus } from "../../shared/network/request-failures.ts";
import type { Environment } from "../../shared/proxy/choose-proxy.ts";
import { untilAborted } from "../../shared/until-aborted.ts";

interface Bucket extends BucketSettings {
  readonly environment: Environment;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  readonly location: string;
}

/** Opens an S3 bucket as a destination for snapshots. The access key is read for each call. */
export function openBucket(settings: BucketSettings, environment: Environment): Destination {
  const url = settings.url.replace(/\/$/, "");
  const prefix = settings.prefix?.replace(/\/?$/, "/") ?? "";
  const bucket = { ...settings, environment, url, prefix, location: `${url}/${prefix}` };

  return {
    location: bucket.location,
    list: (abortable) => list(bucket, abortable),
    upload: (path, abortable) => upload(bucket, path, abortable),
  };
}

async function list(bucket: Bucket, abortable: Abortable): Promise<readonly StoredFile[]> {
  const action = "list the snapshots in";
  const objects = await callS3(
    bucket,
    action,
    (s3) => s3.listObjects("/", bucket.prefix, 0, { delimiter: "/" }),
    abortable,
  );
  if (objects === null) throw bucketError(bucket, action, "the bucket doesn't exist");

  return objects.map(({ Key: key, Size: bytes }) => ({
    name: key.slice(bucket.prefix.length),
    location: `${bucket.url}/${key}`,
    bytes,
    read: (reading) => read(bucket, key, reading),
    async remove(removing) {
      await callS3(bucket, "delete a snapshot in", (s3) => remove(s3, key), removing);
    },
  }));
}

/**
 * Deletes an object with all its versions. In a versioned bucket, a plain delete only adds a marker that hides them.
 *
 * Versions stay if the bucket's owner protects them, with an object lock or by withholding the permission.
 * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/DeletingObjectVersions.html
 */
async function remove(s3: S3mini, key: string): Promise<void> {
  const { deleteMarker } = await s3.deleteObject(key, { versionInfo: true });
  if (!deleteMarker) return;

  try {
    const versions = (await s3.listObjectVersions(key)) ?? [];
    // Delete the markers last, because a protected version would reappear without them.
    const markersLast = versions.toSorted((a, b) => Number(a.IsDeleteMarker ?? 0) - Number(b.IsDeleteMarker ?? 0));
    for (const { VersionId: versionId } of markersLast) await s3.deleteObject({ key, versionId });
  } catch (error) {
    if (!isObjectRefused(error)) throw error;
  }
}

async function upload(bucket: Bucket, path: string, abortable: Abortable): Promise<string> {
  const action = "upload the snapshot to";
  const name = basename(path);
  const content = await openAsBlob(path);
  await callS3(bucket, action, (s3) => s3.putAnyObject(bucket.prefix + name, content), abortable);

  // S3 can respond with 200 to a multipart upload that failed.
  const stored = (await list(bucket, abortable)).find((file) => file.name === name);
  if (stored?.bytes !== content.size) throw bucketError(bucket, action, "the bucket doesn't list the complete file");
  return stored.location;
}

async function* read(bucket: Bucket, key: string, abortable: Abortable): AsyncGenerator<Uint8Array> {
  const action = "download the snapshot from";
  const unreadable = (reason: string) => new UnreadableFileError(bucketError(bucket, action, reason));
  const download = (s3: S3mini) =>
    s3.getObjectResponse(key).catch((error: unknown) => {
      throw isObjectRefused(error) ? unreadable(explain(error)) : error;
    });

  const response = await callS3(bucket, action, download, abortable);
  if (!response?.body) throw unreadable("it was deleted");

  try {
    yield* response.body;
  } catch (error) {
    throw isUndecodable(error)
      ? unreadable("its encoding is invalid")
      : bucketError(bucket, action, explain(error), isUnavailable(error));
  }
}

/** Tells whether S3 refused an object, because it has another owner or key, or is archived or locked. */
function isObjectRefused(error: unknown): boolean {
  // S3 also reports a timeout as 400, but a timeout says nothing about the object.
  return error instanceof S3ServiceError && [400, 403].includes(error.status) && error.code !== "RequestTimeout";
}

/**
 * Checks whether a download failed because it can't be decompressed.
 *
 * The uploader chooses an object's Content-Encoding. These are the codes of zlib, Brotli and Zstandard.
 */
function isUndecodable(error: unknown): boolean {
  return error instanceof Error && /^(Z_|ERR__ERROR_|ZSTD_)/.test(systemErrorCode(error.cause));
}

async function callS3<T>(bucket: Bucket, action: string, send: (s3: S3mini) => Promise<T>, { signal }: Abortable) {
  const { url: endpoint, region = "us-east-1" } = bucket;
  const { accessKeyId, secretAccessKey } = await requireAccessKey(bucket, action);

  const fetch: Fetch = async (url, init) => {
    const response = await fetchRetrying(
      String(url),
      { ...init, redirect: "manual" },
      { signal, timeoutMs: transferTimeoutMs },
    );

    // The client would read a login page as an empty list.
    const isList = response.ok && String(url).includes("list-type=");
    if (!isList || (await response.clone().text()).includes("ListBucketResult")) return response;
    throw bucketError(bucket, action, "this isn't the URL of a bucket");
  };

  try {
    return await untilAborted(
      () => send(new S3mini({ endpoint, region, accessKeyId, secretAccessKey, fetch })),
      signal,
    );
  } catch (error) {
    signal.throwIfAborted();
    if (isFull(error)) throw new StoreFullError(`Cannot ${action} ${bucket.location}: the bucket is full`);
    if (isWrongRegion(error)) throw regionError(bucket, action, error);
    throw error instanceof UserError ? error : bucketError(bucket, action, explain(error), isUnavailable(error));
  }
}

function isUnavailable(error: unknown): boolean {
  if (!(error instanceof S3ServiceError)) return isNetworkFailure(error);
  return isOutageStatus(error.status) || error.code === "RequestTimeout";
}

/**
 * Detects a full bucket, for which S3 has no standard code.
 * Ceph returns `QuotaExceeded`, and MinIO returns `XMinioAdminBucketQuotaExceeded` or `XMinioStorageFull`.
 * Garage 2.2 returns `AccessDenied`, and only its message names the quota (`check_quotas` in src/api/s3/put.rs).
 */
function isFull(error: unknown): boolean {
  if (!(error instanceof S3ServiceError)) return false;
  return /(QuotaExceeded|StorageFull)$/.test(systemErrorCode(error)) || /quota is reached/.test(error.body ?? "");
}

/** Checks whether the server refused the region in a request's signature. Garage 2.2 uses the first of these codes. */
function isWrongRegion(error: unknown): error is S3ServiceError {
  return (
    error instanceof S3ServiceError && /^(AuthorizationHeaderMalformed|InvalidRegion)/.test(systemErrorCode(error))
  );
}

function regionError({ location }: Bucket, action: string, error: S3ServiceError): UserError {
  const [, expected] = /<Region>([a-z][a-z\d-]{0,23})<\/Region>/.exec(error.body ?? "") ?? [];
  return new UserError(`Cannot ${action} ${location}: ${explain(error)}`, {
    code: "snapshot_store_failed",
    hint: `Set \`snapshots.s3.region\` in the settings to ${expected ? `\`${expected}\`` : "the bucket's region"}.`,
  });
}

/** Reads the access key from the environment. @throws UserError `snapshot_store_failed` */
export async function requireAccessKey(bucket: Pick<Bucket, "environment" | "location">, action: string) {
  const accessKeyId = bucket.environment["S3_ACCESS_KEY_ID"]?.trim();
  const secretAccessKey = bucket.environment["S3_SECRET_ACCESS_KEY"]?.trim();
  if (!accessKeyId || !secretAccessKey) throw bucketError(bucket, action, "no access key is set");
  return { accessKeyId, secretAccessKey };
}

/** Describes a failure only by its codes, because the server's message can quote the access key. */
function explain(error: unknown): string {
  const code = /^\w{1,60}$/.exec(systemErrorCode(error))?.[0];
  if (error instanceof S3ServiceError) return `it responded with ${error.status} ${code ?? ""}`.trimEnd();
  return code ?? describeFailure(error, transferTimeoutMs);
}

function bucketError(
  { location }: Pick<Bucket, "location">,
  action: string,
  reason: string,
  isOutage = false,
): UserError {
  return new UserError(`Cannot ${action} ${location}: ${reason}`, {
    code: "snapshot_store_failed",
    isOutage,
    hint: isOutage
      ? "Check that the bucket is available, and its URL under `snapshots.s3` in the settings."
      : "Check `snapshots.s3` in the settings, and the variables `S3_ACCESS_KEY_ID` and `S3_SECRET_ACCESS_KEY`.",
  });
}
