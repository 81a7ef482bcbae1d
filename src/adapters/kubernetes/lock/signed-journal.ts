/** Signs the whole journal, and accepts one only if it is authentic and current. */

import * as z from "zod/mini";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import { journalSchema } from "../../../operations/state/journal-schema.ts";
import type { OperationRecord } from "../../../operations/state/operation-record.ts";
import { isStopped, transitionStatus } from "../../../operations/state/operation-status.ts";
import { maxPlainBytes, packJournal, unpackJournal } from "../../../shared/pack-journal.ts";
import type { Checkpoint } from "./checkpoint-store.ts";
import { readAnnotation, type SignedJournal } from "./lease.ts";

interface Position {
  readonly version: string;
  /** The checkpoint's version before this write. */
  readonly replaces: string;
  /** The operation may go on while this permit is the current one. */
  readonly permit: string;
}

export interface VerifiedJournal extends Position {
  readonly record: OperationRecord;
}

const signatureSchema = z.object({
  version: z.string(),
  replaces: z.string(),
  permit: z.string(),
  value: z.string(),
});

/** A long journal. The time that it is signed for stays readable, so that it is verified before it is unpacked. */
const packedSchema = z.object({ at: z.number(), brotli: z.string() });

/** Serializes the record, and signs it together with its version. */
export function signJournal(record: OperationRecord, position: Position, signer: ClusterSigner): SignedJournal {
  const json = JSON.stringify(record);
  const at = signedTimeOf(record);
  const text = json.length <= maxPlainBytes ? json : JSON.stringify({ at, brotli: packJournal(json) });
  const value = signer.sign(statementOf(text, at, position));
  return { record: text, signature: JSON.stringify({ ...position, value }) };
}

/**
 * Checks the journal's signature and version, and returns its content.
 * Returns undefined for a journal that was edited, has been replaced since, or comes from another cluster.
 */
export function verifyJournal(
  journal: SignedJournal | undefined,
  checkpoint: Checkpoint,
  signer: ClusterSigner,
): VerifiedJournal | undefined {
  const signature = readAnnotation(journal?.signature, signatureSchema);
  if (journal === undefined || signature === undefined) return undefined;

  const { value, ...position } = signature;
  // The checkpoint is written after the Lease, and the process can die in between.
  const isCurrent = checkpoint.version === position.version || checkpoint.version === position.replaces;
  const isSignedFor = (at: number) => signer.verify(statementOf(journal.record, at, position), value);

  const packed = readAnnotation(journal.record, packedSchema);
  if (!isCurrent || (packed !== undefined && !isSignedFor(packed.at))) return undefined;

  const json = packed === undefined ? journal.record : unpackJournal(packed.brotli);
  const record = readAnnotation(json, journalSchema);
  return record !== undefined && isSignedFor(signedTimeOf(record)) ? { ...position, record } : undefined;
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

function statementOf(text: string, at: number, { version, replaces, permit }: Position): Statement {
  return { purpose: "journal", at, fields: [version, replaces, permit, text] };
}
