/** Compresses snapshots as a stream. Unlike Zstandard, gzip is on every machine. */
import { pipeline, Readable, type Transform } from "node:stream";
import { promisify } from "node:util";
import { createGunzip, gzip as gzipWithCallback } from "node:zlib";

type Chunks = AsyncIterable<Uint8Array>;

const chunkSize = 64 * 1024;
const blockBytes = 1024 * 1024;
const gzipBlock = promisify(gzipWithCallback);

/**
 * Compresses a stream into a gzip file with one member for each block (RFC 1952, section 2.2).
 * A zlib stream would take nearly twice as long, because each small chunk is a trip to zlib's thread.
 */
export async function* gzip(chunks: Chunks): Chunks {
  const block = Buffer.allocUnsafe(blockBytes);
  let used = 0;
  for await (const chunk of chunks) {
    for (let offset = 0; offset < chunk.length;) {
      const part = chunk.subarray(offset, offset + blockBytes - used);
      block.set(part, used);
      offset += part.length;
      used = (used + part.length) % blockBytes;
      const isBlockFull = used === 0;
      if (isBlockFull) yield await gzipBlock(block, { chunkSize });
    }
  }
  yield await gzipBlock(block.subarray(0, used), { chunkSize });
}

/**
 * Decompresses a stream if it starts like a gzip file, whatever its name is. An etcd database starts with zeros.
 *
 * @throws an error whose code starts with `Z_` if the compressed data is damaged
 */
export async function* gunzipIfCompressed(chunks: Chunks): Chunks {
  const iterator = chunks[Symbol.asyncIterator]();
  const first = await iterator.next();
  if (first.done) return;

  async function* withFirstChunk() {
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => iterator };
  }

  try {
    const isCompressed = first.value[0] === 0x1f && first.value[1] === 0x8b;
    yield* isCompressed ? transform(withFirstChunk(), createGunzip({ chunkSize })) : withFirstChunk();
  } finally {
    await iterator.return?.();
  }
}

async function* transform(chunks: Chunks, zlib: Transform): Chunks {
  // The pipeline destroys `zlib` with the source's error, so the reader gets that error.
  yield* pipeline(Readable.from(chunks, { objectMode: false }), zlib, () => undefined);
}
