/** Finds stored snapshots and verifies them. Decrypted data never reaches the disk. */

import { createHash, type Hash } from "node:crypto";
import { resolve } from "node:path";
import type { Abortable } from "../../health/probes.ts";
import type { SnapshotSource, StoredSnapshot, VerifiedSnapshot } from "../../operations/ports/snapshot-store.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import type { Environment } from "../../shared/proxy/choose-proxy.ts";
import { requireKnownFormat } from "../../shared/stored-format.ts";
import { decryptAge, readIdentities } from "./decrypt-age.ts";
import { findFile, openFolder } from "./folder.ts";
import { gunzipIfCompressed } from "./gzip.ts";
import { examineFile, listSnapshots, type SnapshotFile, type SnapshotPlace } from "./list-snapshots.ts";
import { isBeforeRestore, parseFileName } from "./parse-file-name.ts";
import { hashFile, signatureSuffix } from "./snapshot-signature.ts";
import { createSnapshotCheck } from "./snapshot-stream.ts";

export interface SnapshotSourceOptions extends SnapshotPlace {
  readonly environment: Environment;
  /** The base folder for local snapshot paths. Leave it unset for comments, which must never select a runner's file. */
  readonly currentFolder?: string;
  /** The folder with the snapshots that were taken in this terminal. A name is looked up there first. */
  readonly localFolder?: string;
}

/** Creates the source that lists, finds and verifies stored snapshots. */
export function createSnapshotSource(options: SnapshotSourceOptions): SnapshotSource {
  return {
    async list(abortable) {
      const snapshots: StoredSnapshot[] = [];
      for await (const { snapshot } of listSnapshots(options, abortable)) snapshots.push(snapshot);
      return snapshots;
    },
    async find(name, abortable) {
      const found = await find(name, options, abortable);
      return requireUnchangedIfSigned(found, await hashFile(found.file, abortable));
    },
    fetch: async (name, abortable) => verify(await find(name, options, abortable), options.environment, abortable),
  };
}

async function find(name: string, options: SnapshotSourceOptions, abortable: Abortable): Promise<SnapshotFile> {
  if (name === "latest") return findLatest(options, abortable);
  // Try a local file first, because it must work while the bucket is down.
  const found =
    (await findLocal(name, options, abortable)) ??
    (await findInLocalFolder(name, options, abortable)) ??
    (await findNamed(name, options, abortable));
  if (found === undefined) {
    throw new UserError(`Cannot find the snapshot ${name} in ${options.destination.location}`, {
      code: "snapshot_unknown",
      hint: "Run `etcd snapshots` to list the snapshots.",
    });
  }

  refuseNewerSignatureFormat(found);
  return found;
}

function refuseNewerSignatureFormat({ snapshot, newerFormat }: SnapshotFile): void {
  requireKnownFormat("snapshot signature", newerFormat, `of ${snapshot.name}`);
}

async function findLatest(place: SnapshotPlace, abortable: Abortable): Promise<SnapshotFile> {
  const unsigned: SnapshotFile[] = [];
  for await (const found of listSnapshots(place, abortable)) {
    // A second `restore latest` must choose the same snapshot as the first.
    if (isBeforeRestore(found.snapshot.name)) continue;
    refuseNewerSignatureFormat(found);
    if (found.snapshot.signed) return { ...found, snapshot: { ...found.snapshot, newerUnsigned: unsigned.length } };
    unsigned.push(found);
  }

  // If a signature was unreadable, a missing read permission is the likely cause, so report that error.
  const unreadable = unsigned.find((found) => found.unreadable)?.unreadable;
  if (unreadable) throw unreadable;
  throw new UserError(`Cannot find a snapshot signed by this cluster in ${place.destination.location}`, {
    code: "snapshot_unknown",
    hint: "Run `etcd snapshots`. To restore an unsigned snapshot, specify its name.",
  });
}

async function findLocal(path: string, { currentFolder, signer }: SnapshotSourceOptions, abortable: Abortable) {
  const looksLikePath = /[./]/.test(path);
  if (currentFolder === undefined || !looksLikePath) return undefined;
  const file = await findFile(resolve(currentFolder, path));
  // The name of a stored snapshot has no slash.
  if (file === undefined && path.includes("/")) throw notAFile(path);
  if (file === undefined) return undefined;

  const signature = await findFile(file.location + signatureSuffix);
  const found = await examineFile(file, signature ? [signature] : [], signer, abortable);
  return { ...found, snapshot: { ...found.snapshot, name: file.location } };
}

function notAFile(path: string): UserError {
  return new UserError(`Cannot find the snapshot ${path}: it isn't a file`, {
    code: "snapshot_unknown",
    hint: "Specify the path of the snapshot file, not its folder.",
  });
}

async function findInLocalFolder(name: string, { localFolder, ...place }: SnapshotSourceOptions, abortable: Abortable) {
  if (localFolder === undefined) return undefined;
  return findNamed(name, { ...place, destination: openFolder(localFolder) }, abortable);
}

/** Finds a snapshot by name. Prefers the signed file, so that a planted `x.db` can't shadow `x.db.gz.age`. */
async function findNamed(name: string, { destination, signer }: SnapshotPlace, abortable: Abortable) {
  const files = await destination.list(abortable);
  const named = files.filter((file) => file.name === name || parseFileName(file.name)?.name === name);
  const candidates = await Promise.all(named.map((file) => examineFile(file, files, signer, abortable)));

  return candidates.find(({ snapshot, newerFormat }) => snapshot.signed || newerFormat) ?? candidates[0];
}

function requireUnchangedIfSigned({ snapshot, signedHash }: SnapshotFile, fileHash: string) {
  if (snapshot.signed && fileHash !== signedHash) throw invalid(snapshot.name, "it has changed since it was signed");
  return { ...snapshot, fileHash };
}

/** Reads the whole snapshot to verify it. Each later read throws at its end if the content has changed. */
async function verify(found: SnapshotFile, environment: Environment, abortable: Abortable): Promise<VerifiedSnapshot> {
  const { snapshot, file } = found;
  const { name, encrypted } = snapshot;
  const identities = encrypted ? await readIdentities(name, environment) : [];
  let firstReadSha256 = "";

  async function* plaintextOf(stored: AsyncIterable<Uint8Array>, { signal }: Abortable) {
    const check = createSnapshotCheck();
    const plaintext = encrypted ? decryptAge(name, stored, identities) : stored;
    try {
      for await (const chunk of gunzipIfCompressed(plaintext)) {
        check.update(chunk);
        yield chunk;
      }
    } catch (error) {
      signal.throwIfAborted();
      throw systemErrorCode(error).startsWith("Z_") ? invalid(name, "it can't be decompressed") : error;
    }

    const checked = check.finish();
    if (checked.state === "truncated") throw invalid(name, "it is truncated, or has no checksum");
    if (checked.state === "damaged") throw invalid(name, "its checksum doesn't match");
    firstReadSha256 ||= checked.sha256;
    if (checked.sha256 !== firstReadSha256) throw invalid(name, "it was replaced after it was verified");
  }

  const storedFileHash = createHash("sha256");
  for await (const _ of plaintextOf(hashed(file.read(abortable), storedFileHash), abortable)) {
    // Reading to the end runs the checks and fills both hashes.
  }

  const chunks = (reading: Abortable) => plaintextOf(file.read(reading), reading);
  return { ...requireUnchangedIfSigned(found, storedFileHash.digest("hex")), sha256: firstReadSha256, chunks };
}

async function* hashed(chunks: AsyncIterable<Uint8Array>, hash: Hash) {
  for await (const chunk of chunks) {
    hash.update(chunk);
    yield chunk;
  }
}

function invalid(name: string, reason: string): UserError {
  const hint = "Choose another snapshot from `etcd snapshots`.";
  return new UserError(`Cannot use the snapshot ${name}: ${reason}`, { code: "snapshot_invalid", hint });
}
