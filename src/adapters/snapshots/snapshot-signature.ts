/**
 * Signs a snapshot's name, size and content.
 * The signature is a separate file, so that talosctl can read the snapshot.
 */
import { createHash } from "node:crypto";
import { basename } from "node:path";
import type { Abortable } from "../../health/probes.ts";
import type { ClusterSigner, Statement } from "../../operations/ports/cluster-signer.ts";
import type { StoredFile } from "../../operations/ports/snapshot-store.ts";
import { UnreadableFileError } from "../../shared/errors.ts";
import { formatVersions } from "../../shared/stored-format.ts";
import { parseFileName } from "./parse-file-name.ts";

export const signatureSuffix = ".sig";
/** The size limit for a signature file, which is twice what the largest key type, ML-DSA-87, needs. */
const maxSignatureBytes = 32_768;
const currentVersion = formatVersions["snapshot signature"];

export interface FileFacts extends Pick<StoredFile, "name" | "bytes"> {
  /** SHA-256 of the file as it is stored. */
  readonly hash: string;
}

/**
 * Returns the signature file's text: `<hash> <signature> <bytes> <format version>`.
 * With the hash and size, the signature can be verified without the snapshot.
 */
export function signSnapshot(file: FileFacts, signer: ClusterSigner): string {
  return `${file.hash} ${signer.sign(statementOf(file, currentVersion))} ${file.bytes} ${currentVersion}\n`;
}

export interface SignatureCheck {
  /** The hash that the file must have, if this cluster has signed it. */
  readonly signedHash?: string;
  /** Set instead of the hash if the signature is authentic, but has a newer format version. */
  readonly newerFormat?: number;
  /** Set if there is no valid signature and a signature file couldn't be read. */
  readonly unreadable?: UnreadableFileError;
}

/**
 * Checks whether any of the signatures is this cluster's signature for `file`. Doesn't read the snapshot.
 *
 * @throws UserError if the store is unavailable, because an outage says nothing about the signature
 */
export async function checkSignatures(
  file: StoredFile,
  signatures: readonly StoredFile[],
  signer: ClusterSigner,
  abortable: Abortable,
): Promise<SignatureCheck> {
  let unreadable: UnreadableFileError | undefined;
  for (const stored of signatures) {
    try {
      const { hash, signature, version } = await readSignature(stored, abortable);
      // Verify the file's actual name and size, not the size that the signature file states.
      if (!signer.verify(statementOf({ ...file, hash }, version), signature)) continue;
      return version > currentVersion ? { newerFormat: version } : { signedHash: hash };
    } catch (error) {
      if (!(error instanceof UnreadableFileError)) throw error;
      unreadable = error;
    }
  }
  return { unreadable };
}

/** Checks whether this cluster created a signature file, in the current format. Works without the snapshot. */
export async function isOwnSignature(stored: StoredFile, signer: ClusterSigner, abortable: Abortable) {
  try {
    const { hash, signature, bytes } = await readSignature(stored, abortable);
    const name = basename(stored.name, signatureSuffix);
    return signer.verify(statementOf({ name, bytes, hash }, currentVersion), signature);
  } catch (error) {
    if (!(error instanceof UnreadableFileError)) throw error;
    return false;
  }
}

/** Returns the SHA-256 of the file as it is stored. */
export async function hashFile(file: StoredFile, abortable: Abortable): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of file.read(abortable)) hash.update(chunk);
  return hash.digest("hex");
}

async function readSignature(file: StoredFile, abortable: Abortable) {
  const [hash = "", signature = "", bytes, version] = (await readText(file, abortable)).split(" ");
  return { hash, signature, bytes: Number(bytes), version: Number(version) };
}

/** Reads a signature file. An oversized file becomes "", which fails verification. */
async function readText(file: StoredFile, abortable: Abortable): Promise<string> {
  let text = "";
  for await (const chunk of file.read(abortable)) {
    text += Buffer.from(chunk).toString();
    if (text.length > maxSignatureBytes) return "";
  }
  return text.trim();
}

function statementOf({ name, bytes, hash }: FileFacts, formatVersion: number): Statement {
  return {
    purpose: "snapshot",
    at: Date.parse(parseFileName(name)?.takenAt ?? ""),
    fields: [formatVersion, name, bytes, hash],
  };
}
