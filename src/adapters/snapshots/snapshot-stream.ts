import { createHash } from "node:crypto";
import type { FileHandle } from "node:fs/promises";

const pageBytes = 512;
const checksumBytes = 32;

export interface SnapshotCheck {
  update(bytes: Uint8Array): void;
  finish(): CheckedSnapshot;
}

export interface CheckedSnapshot {
  readonly bytes: number;
  /** The snapshot's hash in hexadecimal, computed without the trailing checksum. */
  readonly sha256: string;
  readonly state: "complete" | "truncated" | "damaged";
}

/**
 * Creates a check of an etcd snapshot's length and checksum, which is fed chunk by chunk.
 * A snapshot is pages of 512 bytes, followed by their SHA-256. So the last 32 bytes are held back from the hash.
 */
export function createSnapshotCheck(): SnapshotCheck {
  const hash = createHash("sha256");
  let trailingBytes = Buffer.alloc(0);
  let length = 0;

  return {
    update(bytes) {
      length += bytes.length;
      if (bytes.length >= checksumBytes) {
        hash.update(trailingBytes).update(bytes.subarray(0, -checksumBytes));
        trailingBytes = Buffer.from(bytes.subarray(-checksumBytes));
        return;
      }

      const joined = Buffer.concat([trailingBytes, bytes]);
      const split = Math.max(0, joined.length - checksumBytes);
      hash.update(joined.subarray(0, split));
      trailingBytes = joined.subarray(split);
    },
    finish() {
      const digest = hash.digest();
      const facts = { bytes: length, sha256: digest.toString("hex") };

      const hasValidLength = length > checksumBytes && length % pageBytes === checksumBytes;
      if (!hasValidLength) return { ...facts, state: "truncated" };
      return { ...facts, state: digest.equals(trailingBytes) ? "complete" : "damaged" };
    },
  };
}

export interface BufferedWriter {
  /** Copies the bytes, so the caller can reuse them. */
  write(bytes: Uint8Array): Promise<void>;
  /** Flushes the buffer. Returns the size and the SHA-256 of everything that was written. */
  finish(): Promise<{ readonly bytes: number; readonly hash: string }>;
}

const bufferBytes = 1024 * 1024;

/** Creates a writer that fills one buffer while the other is being written. */
export function createBufferedWriter(file: FileHandle): BufferedWriter {
  let filling = Buffer.allocUnsafe(bufferBytes);
  let spare = Buffer.allocUnsafe(bufferBytes);
  let used = 0;
  let total = 0;
  const hash = createHash("sha256");
  let writing: Promise<unknown> | undefined;

  const swap = async () => {
    await writing;
    // On a file handle, writeFile continues at the current position.
    writing = file.writeFile(filling.subarray(0, used));
    // The next await reports a failure. Until then, it must not count as unhandled.
    writing.catch(() => undefined);
    [filling, spare] = [spare, filling];
    used = 0;
  };

  return {
    async write(bytes) {
      hash.update(bytes);
      total += bytes.length;

      for (let offset = 0; offset < bytes.length;) {
        if (used === filling.length) await swap();
        const length = Math.min(filling.length - used, bytes.length - offset);
        filling.set(bytes.subarray(offset, offset + length), used);
        used += length;
        offset += length;
      }
    },
    async finish() {
      if (used > 0) await swap();
      await writing;
      return { bytes: total, hash: hash.digest("hex") };
    },
  };
}
