/** Streams an etcd snapshot of any size, with its hash at the end. */

import { createHash } from "node:crypto";
import { deflateSync, inflateSync } from "node:zlib";
import { createBoltPages, pageBytes } from "./bolt-pages.ts";

export interface SnapshotOptions {
  /** Bytes of the database; rounded up to whole pages. */
  readonly bytes: number;
  readonly chunkBytes: number;
  readonly revision: bigint;
  /** The Kubernetes objects, which a restore brings back. */
  readonly content?: string;
}

/** Limits memory use, regardless of the database size. */
const patternBytes = 1024 * 1024;

/** The database followed by its SHA-256. As in real snapshots, the length modulo 512 is 32. */
export function* createSnapshot(options: SnapshotOptions): Generator<Uint8Array, undefined> {
  const hash = createHash("sha256");
  for (const chunk of createDatabase(options)) {
    hash.update(chunk);
    yield chunk;
  }
  yield hash.digest();
}

/** Why etcd refuses to restore this file; undefined if its hash is right. */
export function hashProblem(file: Buffer): string | undefined {
  if (file.length % 512 !== 32) return "snapshot missing hash but --skip-hash-check=false";
  const [expected, actual] = [file.subarray(-32), createHash("sha256").update(file.subarray(0, -32)).digest()];
  return actual.equals(expected) ? undefined : `expected sha256 [${expected.join(" ")}], got [${actual.join(" ")}]`;
}

/** A few valid pages, followed by filler. */
export function* createDatabase({
  bytes,
  chunkBytes,
  revision,
  content,
}: SnapshotOptions): Generator<Uint8Array, undefined> {
  const head = Buffer.concat([createBoltPages(revision), ...(content === undefined ? [] : [contentPages(content)])]);
  const total = Math.max(head.length, Math.ceil(bytes / pageBytes) * pageBytes);
  yield head;
  const pattern = createPattern();
  for (let at = head.length; at < total;) {
    const from = at % patternBytes;
    const length = Math.min(chunkBytes, total - at, patternBytes - from);
    yield pattern.subarray(from, from + length);
    at += length;
  }
}

const contentMark = "simulated-objects";

function contentPages(content: string): Buffer {
  const bytes = Buffer.concat([Buffer.from(contentMark), deflateSync(content)]);
  return Buffer.concat([bytes], Math.ceil(bytes.length / pageBytes) * pageBytes);
}

export function readContent(file: Buffer): string | undefined {
  const at = file.indexOf(contentMark);
  return at === -1 ? undefined : inflateSync(file.subarray(at + contentMark.length)).toString();
}

/** Compresses no better than real data does. */
function createPattern(): Buffer {
  const pattern = Buffer.alloc(patternBytes);
  let state = 0x9e3779b9;
  for (let at = 0; at < patternBytes; at += 4) {
    state = Math.imul(state ^ (state >>> 15), 0x85ebca6b) + at;
    pattern.writeInt32LE(state | 0, at);
  }
  return pattern;
}
