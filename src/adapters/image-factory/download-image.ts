/** Downloads a boot image to a `.part` file, which is renamed when it is complete. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { type FileHandle, mkdir, open, readFile, rename, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import { fetchRetrying, transferTimeoutMs } from "../../shared/network/fetch-retrying.ts";
import { readText } from "../../shared/network/read-text.ts";
import { describeFailure } from "../../shared/network/request-failures.ts";

export interface Download {
  readonly url: string;
  readonly path: string;
  /** The expected checksum (default: the factory's checksum, if it publishes one). */
  readonly sha256?: string;
  readonly onProgress?: (bytes: number, total: number) => void;
  readonly signal: AbortSignal;
}

export interface DownloadedImage {
  readonly sha256: string;
  /** False if there was no checksum to compare with. */
  readonly verified: boolean;
}

const maxAttempts = 5;
const retryHint = "Run `<command>`. It resumes the download if the server allows it.";

/**
 * Downloads an image to `path`, and compares its checksum if there is one. Resumes an interrupted download.
 *
 * @throws UserError `factory_failed`, or `input_invalid` if the file can't be written
 */
export async function downloadImage(download: Download): Promise<DownloadedImage> {
  const { path, signal } = download;
  try {
    await mkdir(dirname(path), { recursive: true });
    const expected = download.sha256 ?? (await readChecksum(download));
    const part = await open(`${path}.part`, "a");
    await fillPart(part, download).finally(() => part.close());
    return await finish(download, expected);
  } catch (error) {
    if (signal.aborted || error instanceof UserError) throw error;
    if (!isDiskError(error)) throw failed(download, describeFailure(error, transferTimeoutMs));
    const hint = "Choose another folder with --output.";
    throw new UserError(`Cannot write ${path}: ${systemErrorCode(error)}`, { code: "input_invalid", hint });
  }
}

/**
 * Fetches the image's published SHA-256, or returns undefined if the factory has none.
 * Only the enterprise edition has checksums. Other editions return 402, and older versions 400 or 404.
 */
async function readChecksum(download: Download): Promise<string | undefined> {
  const response = await get(`${download.url}.sha256`, {}, download);
  const checksum = /^[0-9a-f]{64}\b/.exec((await readText(response, 4096)) ?? "")?.[0];
  if ([400, 402, 404].includes(response.status)) return undefined;
  if (response.ok && checksum !== undefined) return checksum;
  throw failed(download, `its checksum can't be read (status ${response.status})`);
}

async function fillPart(part: FileHandle, download: Download): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await append(await requestRest(part, download), part, download);
    } catch (error) {
      const isFinal = download.signal.aborted || error instanceof UserError || isDiskError(error);
      if (isFinal || attempt === maxAttempts) throw error;
    }
  }
}

/**
 * Requests the missing bytes, or else empties the partial file and requests the whole image.
 * The factory can rebuild an image with other bytes. So a download resumes only if the ETag is the same.
 */
async function requestRest(part: FileHandle, download: Download): Promise<Response> {
  const { url, path } = download;
  const { size } = await part.stat();
  const etag = await readFile(`${path}.etag`, "utf8").catch(() => "");

  const isStrongEtag = etag.startsWith('"'); // a weak one, `W/"…"`, doesn't promise identical bytes
  if (size > 0 && isStrongEtag) {
    const rest = await get(url, { range: `bytes=${size}-` }, download);
    const [, first, last, total] = /^bytes (\d+)-(\d+)\/(\d+)$/.exec(rest.headers.get("content-range") ?? "") ?? [];
    const isRest = rest.status === 206 && Number(first) === size && Number(last) + 1 === Number(total);
    if (isRest && rest.headers.get("etag") === etag) return rest;
    await rest.body?.cancel();
  }

  const whole = await get(url, {}, download);
  if (whole.status !== 200) {
    const hint = whole.status < 500 ? "Check the Talos version and the schematic's extensions." : retryHint;
    throw failed(download, `the factory responded with ${whole.status}`, hint);
  }

  // Truncate first, so that a crash can't leave the old bytes with the new ETag.
  await part.truncate();
  await writeFile(`${path}.etag`, whole.headers.get("etag") ?? "");
  return whole;
}

/** Appends the response to the partial file. `fetch` throws if the body is shorter than announced. */
async function append({ body, headers }: Response, part: FileHandle, { onProgress }: Download): Promise<void> {
  let { size } = await part.stat();
  const total = size + Number(headers.get("content-length"));
  for await (const chunk of body ?? []) {
    await part.appendFile(chunk);
    size += chunk.length;
    onProgress?.(size, Math.max(size, total));
  }
  await part.sync();
}

async function finish(download: Download, expected: string | undefined): Promise<DownloadedImage> {
  const { path, signal } = download;
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(`${path}.part`, { signal })) hash.update(chunk);
  const sha256 = hash.digest("hex");

  await rm(`${path}.etag`);
  if (expected !== undefined && expected !== sha256) {
    await rm(`${path}.part`);
    throw failed(download, `its SHA-256 is ${sha256}, not ${expected}`, "Check the checksum, then download it again.");
  }

  await rename(`${path}.part`, path);
  return { sha256, verified: expected !== undefined };
}

function get(url: string, headers: Record<string, string>, { signal }: Download): Promise<Response> {
  const init = { headers: { "accept-encoding": "identity", ...headers } };
  return fetchRetrying(url, init, { signal, timeoutMs: transferTimeoutMs });
}

/** Tells whether the error comes from the disk. `fetch` wraps the errors of its own system calls. */
const isDiskError = (error: unknown): boolean => error instanceof Error && "syscall" in error;

function failed({ url }: Download, reason: string, hint = retryHint): UserError {
  return new UserError(`Cannot download ${url}: ${reason}`, { code: "factory_failed", hint });
}
