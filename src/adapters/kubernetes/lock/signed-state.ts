/** Signs what the checkpoint says about merges and bad changes. A field without a valid signature counts as missing. */
import * as z from "zod/mini";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import { badChangeSchema } from "../../../operations/state/bad-change-schema.ts";
import type { BadChange } from "../../../operations/state/bad-changes.ts";
import {
  approvalsSchema,
  handledSchema,
  lastAppliedSchema,
  type MergeState,
  type MergeStateChange,
  soakSchema,
} from "../../../operations/state/merge-schema.ts";
import { UserError } from "../../../shared/errors.ts";
import { maxUnpackedBytes, packJournal, unpackJournal } from "../../../shared/pack-journal.ts";
import type { Checkpoint } from "./checkpoint-store.ts";
import { readAnnotation } from "./lease.ts";

const badChangesSchema = z.array(badChangeSchema);
const signedSchema = z.object({ at: z.number(), text: z.string(), signature: z.string() });

/**
 * Serializes and signs the changed fields.
 *
 * @param at the current time, in Unix milliseconds
 */
export function signMergeState(
  { applied, approvals, handled, soak }: MergeStateChange,
  at: number,
  signer: ClusterSigner,
) {
  return {
    applied: applied && sign(pack(applied), "merges", at, signer),
    approvals: approvals && sign(approvals, "merges", at, signer),
    handled: handled && sign(handled, "merges", at, signer),
    soak: soak && sign(soak, "merges", at, signer),
  };
}

/** All annotations of the Namespace share 256 KiB, and an `abort` must always find room. */
const maxPackedBytes = 192 * 1024;

function pack(applied: MergeState["applied"]): string {
  const json = JSON.stringify(applied);
  const packed = packJournal(json);
  if (json.length <= maxUnpackedBytes && packed.length <= maxPackedBytes) return packed;

  const hint = "Set `onMerge: ask` for this cluster.";
  throw new UserError("Cannot record the nodes: they have too many fields", { code: "kubernetes_failed", hint });
}

/** Reads the parts of the state that are authentic. */
export function verifyMergeState({ applied, approvals, handled, soak }: Checkpoint, signer: ClusterSigner): MergeState {
  const packed = verify(applied, "merges", signer);
  return {
    applied: readAnnotation(packed && unpackJournal(packed), lastAppliedSchema),
    approvals: readAnnotation(verify(approvals, "merges", signer), approvalsSchema),
    handled: readAnnotation(verify(handled, "merges", signer), handledSchema),
    soak: readAnnotation(verify(soak, "merges", signer), soakSchema),
  };
}

/** Picks the latest of these annotations that is an authentic record of approvals. */
export function latestApprovals(annotations: readonly string[], signer: ClusterSigner): MergeState["approvals"] {
  const timeOf = (annotation: string) => readAnnotation(annotation, signedSchema)?.at ?? 0;
  const sorted = annotations.toSorted((a, b) => timeOf(b) - timeOf(a));
  return sorted.map((approvals) => verifyMergeState({ approvals }, signer).approvals).find(Boolean);
}

/** Serializes and signs the bad changes. Without any, it removes the field. */
export function signBadChanges(changes: readonly BadChange[], at: number, signer: ClusterSigner) {
  return { badChanges: changes.length === 0 ? null : sign(changes, "bad-changes", at, signer) };
}

/** Reads the bad changes. Undefined if there are none. */
export function verifyBadChanges({ badChanges }: Checkpoint, signer: ClusterSigner): readonly BadChange[] | undefined {
  return readAnnotation(verify(badChanges, "bad-changes", signer), badChangesSchema);
}

function sign(value: object | string, purpose: Statement["purpose"], at: number, signer: ClusterSigner): string {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return JSON.stringify({ at, text, signature: signer.sign({ purpose, at, fields: [text] }) });
}

function verify(annotation: string | undefined, purpose: Statement["purpose"], signer: ClusterSigner) {
  const signed = readAnnotation(annotation, signedSchema);
  if (signed === undefined) return undefined;
  return signer.verify({ purpose, at: signed.at, fields: [signed.text] }, signed.signature) ? signed.text : undefined;
}
