/** Signs the whole journal, and accepts one only if it is authentic and current. */

import * as z from "zod/mini";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import { journalSchema } from "../../../operations/state/journal-schema.ts";
import type { OperationRecord } from "../../../operations/state/operation-record.ts";
import { isStopped, transitionStatus } from "../../../operations/state/operation-status.ts";
import { maxPlainBytes, packJournal, unpackJournal } from "../../../shared/pack-journal.ts";
import { formatVersions, requireKnownFormat } from "../../../shared/stored-format.ts";
import type { Checkpoint } from "./checkpoint-store.ts";
import { readAnnotation, type SignedJournal } from "./lease.ts";

interface Position {
  /** A random ID for each write of the journal. */
  readonly writeId: string;
  /** The checkpoint's write ID before this write. */
  readonly previousWriteId: string;
  /** The operation may go on while this permit is the current one. */
  readonly permit: string;
}

export interface VerifiedJournal extends Position {
  readonly record: OperationRecord;
}

/** Every format version must keep this envelope, so that an older release can tell a newer journal from a forged one. */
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

/** A long journal. */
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
  // The checkpoint is written after the Lease, and the process can die in between.
  const isCurrent = checkpoint.writeId === position.writeId || checkpoint.writeId === position.previousWriteId;
  if (!isCurrent || !signer.verify(statementOf(journal.record, envelope), signature)) return undefined;
  requireKnownFormat("journal", formatVersion, "in the lock's Lease");

  const packed = readAnnotation(journal.record, packedSchema);
  const json = packed === undefined ? journal.record : unpackJournal(packed.brotli);
  const record = readAnnotation(json, journalSchema);
  return record !== undefined && signedTimeOf(record) === signedAt ? { ...position, record } : undefined;
}

/** Returns the record. It is cancelled if its permit was revoked, even if no process noticed that. */
export function withPermit(
  journal: VerifiedJournal | undefined,
  permit: string | undefined,
): OperationRecord | undefined {
  if (journal === undefined) return undefined;

  return journal.permit === permit ? journal.record : transitionStatus(journal.record, { kind: "revoke" });
}

/** Tells whether an operation has finished or stopped. Only a new approval can resume it then. */
export function hasEnded(record: OperationRecord | undefined): boolean {
  return record === undefined || isStopped(record);
}

/** An expired certificate could backdate the start. A backdated approval expires. */
function signedTimeOf({ startedAt, approval }: OperationRecord): number {
  return Math.max(startedAt, approval?.at ?? 0);
}

function statementOf(text: string, { formatVersion, signedAt, writeId, previousWriteId, permit }: Envelope): Statement {
  return { purpose: "journal", at: signedAt, fields: [formatVersion, writeId, previousWriteId, permit, text] };
}
