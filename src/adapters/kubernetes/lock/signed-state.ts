/** Signs what the checkpoint says about merges and bad changes. A field without a valid signature counts as missing. */
import * as z from "zod/mini";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import type { BadChange } from "../../../operations/state/bad-changes.ts";
import type { MergeState, MergeStateChange } from "../../../operations/state/merge-state.ts";
import type { Checkpoint } from "./checkpoint-store.ts";
import { readAnnotation } from "./lease.ts";

const markSchema = z.object({ id: z.int(), at: z.number() });
const handledSchema = z.object({
  latest: markSchema,
  hasFailed: z.optional(z.literal(true)),
  absent: z.record(z.string(), markSchema),
});
const soakSchema = z.object({
  state: z.string(),
  since: z.number(),
  push: z.optional(z.object({ id: z.int(), checkedSha: z.string() })),
});
const badChangesSchema = z.array(
  z.object({
    operation: z.string(),
    failedOn: z.string(),
    nodes: z.array(z.object({ name: z.string(), state: z.optional(z.string()) })),
  }),
);
const signedSchema = z.object({ at: z.number(), text: z.string(), signature: z.string() });

/**
 * Serializes and signs the changed fields.
 *
 * @param at the current time, in Unix milliseconds
 */
export function signMergeState({ handled, soak }: MergeStateChange, at: number, signer: ClusterSigner) {
  return { handled: handled && sign(handled, "merges", at, signer), soak: soak && sign(soak, "merges", at, signer) };
}

/** Reads the state. Without one, no merge is handled and no soak has begun. */
export function verifyMergeState({ handled, soak }: Checkpoint, signer: ClusterSigner): MergeState {
  const noMerges = { latest: { id: 0, at: 0 }, absent: {} };
  return {
    handled: readAnnotation(verify(handled, "merges", signer), handledSchema) ?? noMerges,
    soak: readAnnotation(verify(soak, "merges", signer), soakSchema),
  };
}

/** Serializes and signs the bad changes. Without any, it removes the field. */
export function signBadChanges(changes: readonly BadChange[], at: number, signer: ClusterSigner) {
  return { badChanges: changes.length === 0 ? null : sign(changes, "bad-changes", at, signer) };
}

/** Reads the bad changes. Undefined if there are none. */
export function verifyBadChanges({ badChanges }: Checkpoint, signer: ClusterSigner): readonly BadChange[] | undefined {
  return readAnnotation(verify(badChanges, "bad-changes", signer), badChangesSchema);
}

function sign(value: object, purpose: Statement["purpose"], at: number, signer: ClusterSigner): string {
  const text = JSON.stringify(value);
  return JSON.stringify({ at, text, signature: signer.sign({ purpose, at, fields: [text] }) });
}

function verify(annotation: string | undefined, purpose: Statement["purpose"], signer: ClusterSigner) {
  const signed = readAnnotation(annotation, signedSchema);
  if (signed === undefined) return undefined;
  return signer.verify({ purpose, at: signed.at, fields: [signed.text] }, signed.signature) ? signed.text : undefined;
}
