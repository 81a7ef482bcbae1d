/** Stores verified etcd snapshots in a folder. If recipients are set, no plaintext reaches the disk. */

import { type FileHandle, mkdir, open, rename, unlink } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import type { Abortable } from "../../health/probes.ts";
import type { KeptSnapshot, SnapshotRequest } from "../../operations/ports/snapshot-store.ts";
import { ignoreMissing, UserError } from "../../shared/errors.ts";
import { withSteadyHeap } from "../../shared/with-steady-heap.ts";
import { type EncryptStream, encryptAge } from "./encrypt-age.ts";
import { diskError } from "./folder.ts";
import { gzip } from "./gzip.ts";
import { type FileFacts, signatureSuffix } from "./snapshot-signature.ts";
import { createBufferedWriter, createSnapshotCheck } from "./snapshot-stream.ts";

export interface FolderStoreOptions {
  /** Created if missing, readable only by the owner. */
  readonly directory: string;
  /** age public keys. Without any, snapshots aren't encrypted. */
  readonly recipients: readonly string[];
  /** Default: 64 GiB. */
  readonly maxBytes?: number;
}

interface FolderStore {
  /**
   * Saves a snapshot.
   * `file` describes what was written, because in a shared folder the file could be replaced later.
   */
  keep(request: SnapshotRequest, abortable: Abortable): Promise<KeptSnapshot & { readonly file: FileFacts }>;
}

const defaultMaxBytes = 64 * 1024 ** 3;

/**
 * Creates a store that verifies a snapshot while it writes it to a folder.
 * With recipients, it compresses and encrypts the snapshot. Without any, the file stays as talosctl reads it.
 */
export function createFolderStore({ maxBytes = defaultMaxBytes, ...options }: FolderStoreOptions): FolderStore {
  const directory = resolve(options.directory);
  return {
    async keep(request, { signal }) {
      if (!/^\w[\w.-]*$/.test(request.name)) throw new RangeError(`invalid file name: ${request.name}`);

      const encrypt = options.recipients.length === 0 ? undefined : await encryptAge(options.recipients);
      const extension = encrypt === undefined ? ".db" : ".db.gz.age";
      const path = join(directory, request.name + extension);

      signal.throwIfAborted();
      const { bytes, sha256, written } = await writeAtomically(path, (file) =>
        withSteadyHeap(() => writeChecked(file, request, { encrypt, maxBytes, signal })),
      );

      const file = { name: basename(path), ...written };
      return { file, name: request.name, location: path, bytes, sha256, encrypted: encrypt !== undefined };
    },
  };
}

/** Saves a signature beside the snapshot at `path`. */
export function writeSignature(path: string, text: string): Promise<void> {
  return writeAtomically(path + signatureSuffix, async (file) => {
    await file.writeFile(text);
    await file.sync();
  });
}

/** Writes to a `.part` file, and renames the file when it is complete. A failed write leaves no partial file. */
async function writeAtomically<Value>(path: string, write: (file: FileHandle) => Promise<Value>): Promise<Value> {
  const directory = dirname(path);
  const part = `${path}.part`;
  try {
    await mkdir(directory, { recursive: true, mode: 0o700 });
    // A killed process may have left a partial file.
    await unlink(part).catch(ignoreMissing);
    const file = await open(part, "wx", 0o600);
    try {
      const value = await write(file).finally(() => file.close());
      await rename(part, path);
      await syncFolder(directory);
      return value;
    } catch (error) {
      await unlink(part).catch(ignoreMissing);
      throw error;
    }
  } catch (error) {
    throw diskError(`save snapshots in ${directory}`, error);
  }
}

interface Writing {
  readonly encrypt: EncryptStream | undefined;
  readonly maxBytes: number;
  readonly signal: AbortSignal;
}

async function writeChecked(file: FileHandle, request: SnapshotRequest, writing: Writing) {
  const { encrypt, maxBytes, signal } = writing;
  const check = createSnapshotCheck();

  async function* readPlaintext() {
    let bytes = 0;
    for await (const chunk of request.chunks) {
      signal.throwIfAborted();
      bytes += chunk.length;
      if (bytes > maxBytes) throw invalid(request, `it is larger than ${maxBytes} bytes`);
      check.update(chunk);
      yield chunk;
    }
    signal.throwIfAborted();
  }

  const content = encrypt === undefined ? readPlaintext() : encrypt(gzip(readPlaintext()));
  const output = createBufferedWriter(file);
  for await (const chunk of content) {
    await output.write(chunk);
    if (encrypt !== undefined) free(chunk);
  }
  const written = await output.finish();

  const checked = check.finish();
  if (checked.state === "truncated") throw invalid(request, `it is truncated after ${checked.bytes} bytes`);
  if (checked.state === "damaged") throw invalid(request, "its checksum doesn't match");
  await file.sync();
  return { ...checked, written };
}

/** Frees a chunk's buffer unless it is shared. V8 would let 64 MiB of garbage pile up. */
function free({ buffer, byteLength }: Uint8Array): void {
  if (buffer instanceof ArrayBuffer && buffer.byteLength === byteLength) buffer.transfer(0);
}

/** Flushes the folder to disk, so that a rename survives a crash. */
async function syncFolder(directory: string): Promise<void> {
  const folder = await open(directory, "r");
  await folder.sync().finally(() => folder.close());
}

function invalid({ name }: SnapshotRequest, reason: string): UserError {
  const hint = "Take another snapshot. If this happens again, check the node's disk and memory.";
  return new UserError(`Cannot save the snapshot ${name}: ${reason}`, { code: "snapshot_invalid", hint });
}
