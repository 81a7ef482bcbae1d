/** Signs and verifies the journal, which records an operation's progress. Forged or outdated journals are rejected. */

import * as z from "zod/mini";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import { journalSchema } from "../../../operations/state/journal-schema.ts";
import type { OperationRecord } from "../../../operations/state/operation-record.ts";
import { isStopped, transitionStatus } from "../../../operations/state/operation-status.ts";
import { maxPlainBytes, packJournal, unpackJournal } from "../../../shared/pack-journal.ts";
import { formatVersions, requireKnownFormat } from "../../../shared/stored-format.ts";
import type { Checkpoint } from "./checkpoint-store.ts";
import { readAnnotation, type SignedJournal } from "./lease.ts";

/**
 * Prevents the replay of an old journal, by tying it to two values that are stored outside the Lease: the checkpoint's
 * write ID (checkpoint-store.ts), and the permit, which `abort` revokes (permit-store.ts).
 */
interface Position {
  /** A random ID for each write of the journal. */
  readonly writeId: string;
  /** The checkpoint's write ID before this write. */
  readonly previousWriteId: string;
  /** The operation may only continue while this permit is current. */
  readonly permit: string;
}

export interface VerifiedJournal extends Position {
  readonly record: OperationRecord;
}

/**
 * Every format version must keep this envelope, so that an older release can tell a newer journal from a forged one.
 */
export const signatureSchema = z.object({
  formatVersion: z.int(),
  /** Unix milliseconds. The certificate must be valid at this time. */
  signedAt: z.number(),
  writeId: z.string(),
  previousWriteId: z.string(),
  permit: z.string(),
  signature: z.string(),
});

type Envelope = Omit<z.infer<typeof signatureSchema>, "signature">;

/** The stored form of a long journal, which is compressed. */
export const packedSchema = z.object({ brotli: z.string() });

/** Serializes the record, and signs it together with its position and format version. */
export function signJournal(record: OperationRecord, position: Position, signer: ClusterSigner): SignedJournal {
  const json = JSON.stringify(record);
  const text = json.length <= maxPlainBytes ? json : JSON.stringify({ brotli: packJournal(json) });
  const envelope = { formatVersion: formatVersions.journal, signedAt: signedTimeOf(record), ...position };
  const signature = signer.sign(statementOf(text, envelope));
  return { record: text, signature: JSON.stringify({ ...envelope, signature }) };
}

/**
 * Checks the journal's signature and position, and returns its content.
 * Returns undefined for a journal that was edited, has been replaced since, or comes from another cluster.
 *
 * @throws UserError `format_newer`, only for a journal that is authentic and current
 */
export function verifyJournal(
  journal: SignedJournal | undefined,
  checkpoint: Checkpoint,
  signer: ClusterSigner,
): VerifiedJournal | undefined {
  const envelope = readAnnotation(journal?.signature, signatureSchema);
  if (journal === undefined || envelope === undefined) return undefined;

  const { signature, formatVersion, signedAt, ...position } = envelope;
  // Also accept the previous ID, because the process can die between writing the Lease and the checkpoint.
  const isCurrent = checkpoint.writeId === position.writeId || checkpoint.writeId === position.previousWriteId;
  if (!isCurrent || !signer.verify(statementOf(journal.record, envelope), signature)) return undefined;
  // Check the format after the signature, so that a forged version number can't block every command.
  requireKnownFormat("journal", formatVersion, "in the lock's Lease");

  const packed = readAnnotation(journal.record, packedSchema);
  const json = packed === undefined ? journal.record : unpackJournal(packed.brotli);
  const record = readAnnotation(json, journalSchema);
  // The certificate was checked at `signedAt`, so the record must not claim another time.
  if (record === undefined || signedTimeOf(record) !== signedAt) return undefined;
  return { ...position, record };
}

/** Returns the journal's record, marked as canceled if the journal's permit has been revoked. */
export function withPermit(
  journal: VerifiedJournal | undefined,
  currentPermit: string | undefined,
): OperationRecord | undefined {
  if (journal === undefined) return undefined;

  return journal.permit === currentPermit ? journal.record : transitionStatus(journal.record, { kind: "revoke" });
}

/** Tells whether an operation has finished, which leaves no record, or has stopped and needs a new approval. */
export function hasEnded(record: OperationRecord | undefined): boolean {
  return record === undefined || isStopped(record);
}

/**
 * Returns the time at which the signer's certificate must be valid: the start or the approval, whichever is later.
 * The owner of an expired certificate could backdate the start, but a backdated approval expires.
 */
function signedTimeOf({ startedAt, approval }: OperationRecord): number {
  return Math.max(startedAt, approval?.at ?? 0);
}

function statementOf(text: string, { formatVersion, signedAt, writeId, previousWriteId, permit }: Envelope): Statement {
  return { purpose: "journal", at: signedAt, fields: [formatVersion, writeId, previousWriteId, permit, text] };
}
