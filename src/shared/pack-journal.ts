/** Makes the journal of a large cluster fit into its Lease. */
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";

/** Kubernetes allows 256 KiB for all annotations of an object. The rest is for the holder and the other notes. */
export const maxJournalBytes = 240 * 1024;
/** No journal that fits is longer than this once it is unpacked. */
export const maxUnpackedBytes = 16 * 1024 * 1024;
/** Up to this length a journal is stored as it is, so that `kubectl` shows it. */
export const maxPlainBytes = 64 * 1024;

/** Compresses a journal's JSON, and returns it as base64. Brotli also finds a node's name far from its last use. */
export function packJournal(json: string): string {
  // The default quality takes seconds, and a journal is written before each step.
  return brotliCompressSync(json, { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } }).toString("base64");
}

/** Restores a journal's JSON. Returns undefined if the data is damaged, or longer than any journal. */
export function unpackJournal(packed: string): string | undefined {
  try {
    return brotliDecompressSync(Buffer.from(packed, "base64"), { maxOutputLength: maxUnpackedBytes }).toString();
  } catch {
    return undefined;
  }
}
