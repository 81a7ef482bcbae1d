/** The ports that store etcd snapshots and read them back. */

import type { Abortable } from "../../health/probes.ts";
import type { UserError } from "../../shared/errors.ts";
import type { Retry } from "./clock.ts";

export interface SnapshotRequest {
  /** The name without extension, such as `main-20261123T084026Z`. `latest` skips names ending in `-before-restore`. */
  readonly name: string;
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Skips the retention, which could delete the snapshot that is about to be restored. */
  readonly keepsOld?: boolean;
  /** Retries each upload, and the deletion of old snapshots. */
  readonly retry?: Retry;
}

export interface KeptSnapshot {
  readonly name: string;
  /** A path or a URL. */
  readonly location: string;
  /** Size before compression. */
  readonly bytes: number;
  /** Hexadecimal SHA-256 of the database, as etcd appends it to the snapshot. */
  readonly sha256: string;
  readonly encrypted: boolean;
  /** The file is in a folder that will be emptied. */
  readonly temporary?: boolean;
  /** The file is in the user's own folder, because the settings have no destination that a terminal can write to. */
  readonly local?: boolean;
  /** The temporary or local file was deleted when the operation ended. */
  readonly discarded?: boolean;
  /** How many old snapshots were deleted. */
  readonly deleted?: number;
  /** Why old snapshots couldn't be deleted. */
  readonly warning?: string;
}

export interface SnapshotStore {
  /** Stores a snapshot, unless it is truncated or damaged. @throws UserError `snapshot_invalid` */
  keep(request: SnapshotRequest, abortable: Abortable): Promise<KeptSnapshot>;
  /** Deletes a temporary or local snapshot. */
  discard(snapshot: KeptSnapshot): Promise<void>;
}

export interface StoredSnapshot {
  readonly name: string;
  /** A path or a URL. */
  readonly location: string;
  /** ISO 8601. Undefined if the file's name has no time. */
  readonly takenAt: string | undefined;
  /** A credential of this cluster signed the snapshot. `find` and `fetch` also verify the content. */
  readonly signed: boolean;
  /** For `latest`: the number of newer files that were skipped for a missing, invalid or unreadable signature. */
  readonly newerUnsigned?: number;
  /** Size of the stored file. */
  readonly bytes: number;
  readonly encrypted: boolean;
}

export interface HashedSnapshot extends StoredSnapshot {
  /** The SHA-256 of the stored file. Encryption doesn't identify a file, because anyone can use the public key. */
  readonly fileHash: string;
}

export interface VerifiedSnapshot extends HashedSnapshot {
  readonly sha256: string;
  /** Streams the plaintext again. Throws at the end of the stream if the content differs from what was verified. */
  chunks(abortable: Abortable): AsyncIterable<Uint8Array>;
}

/** Reads stored snapshots. `name` is a name from `list`, or `latest`. In the CLI, it can also be a path. */
export interface SnapshotSource {
  /** This cluster's snapshots, newest first. */
  list(abortable: Abortable): Promise<readonly StoredSnapshot[]>;
  /** Finds a snapshot and hashes the whole file, without the private key. @throws UserError `snapshot_unknown` */
  find(name: string, abortable: Abortable): Promise<HashedSnapshot>;
  /**
   * Decrypts the snapshot and verifies its hash.
   * @throws UserError `snapshot_unknown`, `snapshot_key_invalid`, `snapshot_invalid`
   */
  fetch(name: string, abortable: Abortable): Promise<VerifiedSnapshot>;
}

/** Checks during planning whether saving or restoring a snapshot would fail. */
export interface SnapshotChecks {
  whyNotSaved(): Promise<SnapshotProblem | undefined>;
  whyNotRestored(snapshot: StoredSnapshot, abortable: Abortable): Promise<SnapshotProblem | undefined>;
}

export interface SnapshotProblem {
  readonly error: UserError;
  /** False if only a secret is missing, which the approved job may have access to. */
  readonly isCertain: boolean;
}

/** A place that holds snapshot files: a folder, a bucket, or a repository's artifacts. */
export interface Destination {
  /** The destination as it is shown in messages. */
  readonly location: string;
  list(abortable: Abortable): Promise<readonly StoredFile[]>;
  /** Uploads a local file under its own name, and returns its URL. Undefined for a folder. @throws StoreFullError */
  upload?(path: string, abortable: Abortable): Promise<string>;
}

export interface StoredFile {
  readonly name: string;
  readonly location: string;
  readonly bytes: number;
  read(abortable: Abortable): AsyncIterable<Uint8Array>;
  remove(abortable: Abortable): Promise<void>;
}
