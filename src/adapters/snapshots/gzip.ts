/** Compresses snapshots as a stream. gzip is on every machine, and Node.js 20 has no Zstandard. */
import { pipeline, Readable, type Transform } from "node:stream";
import { createGunzip, createGzip } from "node:zlib";

type Chunks = AsyncIterable<Uint8Array>;

/** Each chunk that goes in or comes out is a trip to zlib's thread, so small chunks nearly double the time. */
const chunkSize = 64 * 1024;
const batchBytes = 256 * 1024;

/** Compresses a stream into the format of `gzip`. */
export function gzip(chunks: Chunks): Chunks {
  return transform(inBatches(chunks), createGzip({ chunkSize }));
}

async function* inBatches(chunks: Chunks): Chunks {
  const batch: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    batch.push(chunk);
    bytes += chunk.length;
    if (bytes < batchBytes) continue;

    yield Buffer.concat(batch.splice(0));
    bytes = 0;
  }
  yield Buffer.concat(batch);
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

  async function* all() {
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => iterator };
  }

  try {
    const isCompressed = first.value[0] === 0x1f && first.value[1] === 0x8b;
    yield* isCompressed ? transform(all(), createGunzip({ chunkSize })) : all();
  } finally {
    await iterator.return?.();
  }
}

async function* transform(chunks: Chunks, zlib: Transform): Chunks {
  // The pipeline destroys `zlib` with the source's error, so the reader gets that error.
  yield* pipeline(Readable.from(chunks, { objectMode: false }), zlib, () => undefined);
}
