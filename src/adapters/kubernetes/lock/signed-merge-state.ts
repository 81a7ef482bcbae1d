/** Signs the state of merges for the checkpoint. A field without a valid signature counts as missing. */
import * as z from "zod/mini";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import type { MergeState, MergeStateChange } from "../../../operations/state/merge-state.ts";
import type { Checkpoint } from "./checkpoint-store.ts";
import { readAnnotation } from "./lease.ts";

const markSchema = z.object({ number: z.int(), at: z.number() });
const handledSchema = z.object({ latest: markSchema, absent: z.record(z.string(), markSchema) });
const soakSchema = z.object({
  state: z.string(),
  since: z.number(),
  merge: z.optional(z.object({ number: z.int(), headSha: z.string() })),
});
const signedSchema = z.object({ at: z.number(), text: z.string(), signature: z.string() });

/**
 * Serializes and signs the changed fields.
 *
 * @param at the current time, in Unix milliseconds
 */
export function signMergeState({ handled, soak }: MergeStateChange, at: number, signer: ClusterSigner) {
  const sign = (value: object) => {
    const text = JSON.stringify(value);
    return JSON.stringify({ at, text, signature: signer.sign(statementOf(text, at)) });
  };
  return { handled: handled && sign(handled), soak: soak && sign(soak) };
}

/** Reads the state. Without one, no merge is handled and no soak has begun. */
export function verifyMergeState({ handled, soak }: Checkpoint, signer: ClusterSigner): MergeState {
  const verify = (annotation: string | undefined) => {
    const signed = readAnnotation(annotation, signedSchema);
    return signed && signer.verify(statementOf(signed.text, signed.at), signed.signature) ? signed.text : undefined;
  };
  return {
    handled: readAnnotation(verify(handled), handledSchema) ?? { latest: { number: 0, at: 0 }, absent: {} },
    soak: readAnnotation(verify(soak), soakSchema),
  };
}

function statementOf(text: string, at: number): Statement {
  return { purpose: "merges", at, fields: [text] };
}
