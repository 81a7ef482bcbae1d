/** Compresses an operation's journal, so that it fits into the Lease even for a large cluster. */
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";

/** The size limit of a stored journal. It leaves room for other annotations within Kubernetes' total of 256 KiB. */
export const maxJournalBytes = 240 * 1024;
/** The size limit after decompression. No journal that fits into the Lease is larger. */
export const maxUnpackedBytes = 16 * 1024 * 1024;
/** Journals up to this size are stored uncompressed, so that they are readable with `kubectl`. */
export const maxPlainBytes = 64 * 1024;

/** Compresses a journal's JSON to base64. Brotli is used because it finds repeated node names even far apart. */
export function packJournal(json: string): string {
  // The default quality takes seconds, and a journal is written before each step.
  return brotliCompressSync(json, { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } }).toString("base64");
}

/** Decompresses a journal's JSON. Returns undefined if the data is corrupt or exceeds `maxUnpackedBytes`. */
export function unpackJournal(packed: string): string | undefined {
  try {
    return brotliDecompressSync(Buffer.from(packed, "base64"), { maxOutputLength: maxUnpackedBytes }).toString();
  } catch {
    return undefined;
  }
}
