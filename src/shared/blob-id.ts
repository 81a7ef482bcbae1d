import { createHash } from "node:crypto";

/** Computes the id that Git gives a file with this text. */
export function blobId(text: string): string {
  return createHash("sha1")
    .update(`blob ${Buffer.byteLength(text)}\0${text}`)
    .digest("hex");
}
