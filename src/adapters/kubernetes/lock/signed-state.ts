/** Signs the checkpoint's records of merges and faulty changes. A field without a valid signature counts as missing. */

import * as z from "zod/mini";
import { inactiveChangeSchema } from "../../../diff/inactive-schema.ts";
import { installResultSchema } from "../../../diff/install-schema.ts";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import { badChangeSchema } from "../../../operations/state/bad-change-schema.ts";
import type { BadChange } from "../../../operations/state/bad-changes.ts";
import {
  handledSchema,
  lastAppliedSchema,
  type MergeState,
  type MergeStateChange,
  soakSchema,
} from "../../../operations/state/merge-schema.ts";
import { UserError } from "../../../shared/errors.ts";
import { maxUnpackedBytes, packJournal, unpackJournal } from "../../../shared/pack-journal.ts";
import { findNewerVersion, formatVersions, requireKnownFormat } from "../../../shared/stored-format.ts";
import { type Checkpoint, checkpointKeys } from "./checkpoint-store.ts";
import { readAnnotation } from "./lease.ts";

const signedFields = ["applied", "handled", "soak", "inactive", "installs", "badChanges"] as const;
type SignedField = (typeof signedFields)[number];

const purposeOf = (field: SignedField): Statement["purpose"] => (field === "badChanges" ? "bad-changes" : "merges");

const badChangesSchema = z.array(badChangeSchema);
const installsSchema = z.record(z.string(), installResultSchema);

/** Every format version must keep this envelope, so that an older release can tell a newer record from a forged one. */
export const signedSchema = z.object({
  formatVersion: z.int(),
  signedAt: z.number(),
  text: z.string(),
  signature: z.string(),
});

/**
 * Serializes and signs the changed fields.
 *
 * @param at the current time, in Unix milliseconds
 */
export function signMergeState(
  { applied, handled, soak, inactive, installs }: MergeStateChange,
  at: number,
  signer: ClusterSigner,
) {
  return {
    applied: applied && sign("applied", pack(applied), at, signer),
    handled: handled && sign("handled", handled, at, signer),
    soak: soak && sign("soak", soak, at, signer),
    inactive:
      inactive && (inactive.length === 0 ? null : sign("inactive", packJournal(JSON.stringify(inactive)), at, signer)),
    installs: installs && sign("installs", packJournal(JSON.stringify(installs)), at, signer),
  };
}

/** The size limit for `applied`. The Namespace's annotations share 256 KiB, and `abort` must always find room. */
const maxPackedBytes = 192 * 1024;

function pack(applied: MergeState["applied"]): string {
  const json = JSON.stringify(applied);
  const packed = packJournal(json);
  if (json.length <= maxUnpackedBytes && packed.length <= maxPackedBytes) return packed;

  const hint = "Set `onMerge: ask` for this cluster.";
  throw new UserError("Cannot record the nodes: they have too many fields", { code: "kubernetes_failed", hint });
}

/** Reads the merge state, leaving out each field that lacks a valid signature. */
export function verifyMergeState(checkpoint: Checkpoint, signer: ClusterSigner): MergeState {
  const packed = readVerifiedText(checkpoint, "applied", signer);
  const packedInactive = readVerifiedText(checkpoint, "inactive", signer);
  const packedInstalls = readVerifiedText(checkpoint, "installs", signer);
  return {
    applied: readAnnotation(packed && unpackJournal(packed), lastAppliedSchema),
    handled: readAnnotation(readVerifiedText(checkpoint, "handled", signer), handledSchema),
    soak: readAnnotation(readVerifiedText(checkpoint, "soak", signer), soakSchema),
    inactive: readAnnotation(packedInactive && unpackJournal(packedInactive), z.array(inactiveChangeSchema)),
    installs: readAnnotation(packedInstalls && unpackJournal(packedInstalls), installsSchema),
  };
}

/** Serializes and signs the faulty changes. An empty list becomes null, which removes the field. */
export function signBadChanges(changes: readonly BadChange[], at: number, signer: ClusterSigner) {
  return { badChanges: changes.length === 0 ? null : sign("badChanges", changes, at, signer) };
}

/** Reads the faulty changes. Returns undefined if there are none or the signature is invalid. */
export function verifyBadChanges(checkpoint: Checkpoint, signer: ClusterSigner): readonly BadChange[] | undefined {
  return readAnnotation(readVerifiedText(checkpoint, "badChanges", signer), badChangesSchema);
}

function sign(name: SignedField, value: object | string, at: number, signer: ClusterSigner): string {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  const formatVersion = formatVersions["checkpoint record"];
  const signature = signer.sign({ purpose: purposeOf(name), at, fields: [formatVersion, text] });
  return JSON.stringify({ formatVersion, signedAt: at, text, signature });
}

/** Throws `format_newer` if any authentic record of the checkpoint has a newer format. */
export function requireKnownRecords(checkpoint: Checkpoint, signer: ClusterSigner): void {
  for (const name of signedFields) {
    const claimsNewer = findNewerVersion("checkpoint record", checkpoint[name] ?? "{}") !== undefined;
    if (claimsNewer) readVerifiedText(checkpoint, name, signer); // throws unless the claim is forged
  }
}

/** Returns a field's text if its signature is valid. Throws `format_newer` for an authentic field in a newer format. */
function readVerifiedText(checkpoint: Checkpoint, name: SignedField, signer: ClusterSigner) {
  const signed = readAnnotation(checkpoint[name], signedSchema);
  if (signed === undefined) return undefined;

  const { formatVersion, signedAt, text, signature } = signed;
  const purpose = purposeOf(name);
  if (!signer.verify({ purpose, at: signedAt, fields: [formatVersion, text] }, signature)) return undefined;

  requireKnownFormat("checkpoint record", formatVersion, `in the annotation ${checkpointKeys[name]}`);
  return text;
}
