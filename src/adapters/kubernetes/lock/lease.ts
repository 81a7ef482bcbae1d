/** Reads the state of the lock from its Lease. */

import type { V1Lease } from "@kubernetes/client-node";
import * as z from "zod/mini";
import type { LockHolder } from "../../../operations/ports/cluster-lock.ts";
import { holderSchema } from "../../../operations/state/holder-schema.ts";
import { expectPresent } from "../connection/api-failure.ts";

export const leaseName = "talos-chatops";

/** The annotations for state that a Lease has no fields for. */
export const leaseAnnotationKeys = {
  holder: "talos-chatops/holder",
  /** Unique for each acquisition. Distinguishes two holders with the same identity. */
  acquisition: "talos-chatops/acquisition",
  /** The journal. It stays after an interrupted operation. */
  record: "talos-chatops/record",
  /** Proves who wrote the journal, and which version it is. */
  signature: "talos-chatops/signature",
  /** Set while a user holds a manual lock. */
  person: "talos-chatops/person",
  /** Set by `abort`. */
  abort: "talos-chatops/abort",
} as const;

export interface SignedJournal {
  readonly record: string;
  readonly signature: string;
}

export interface Lease {
  readonly resourceVersion: string;
  /** Undefined if the lock is free. */
  readonly holder?: LockHolder;
  readonly acquisition?: string;
  /** When the lock was acquired, in ISO 8601. Empty if unknown. */
  readonly since: string;
  /** The last heartbeat, in Unix milliseconds. For a free lock, the time of the `unlock` that freed it, if any. */
  readonly renewedAt?: number;
  readonly durationSeconds: number;
  readonly transitions: number;
  /** Set while a user holds a manual lock. */
  readonly person?: { readonly reason?: string } | undefined;
  /** The stored journal, which is untrusted until it passes `verifyJournal`. */
  readonly journal: SignedJournal | undefined;
  readonly abortedBy?: string;
}

/** The duration of our own Leases. Another program may write a different duration. */
export const leaseSeconds = 60;
/** The longest duration that we honor, so that one write to the Lease can't block repairs forever. */
const maxLeaseSeconds = 600;

export const personSchema = z.object({ reason: z.optional(z.string()) });
export const abortSchema = z.object({ by: z.string() });

/** Reads the lock's state from a Kubernetes Lease. Invalid annotations are ignored, and the journal isn't verified. */
export function readLease({ metadata = {}, spec }: V1Lease): Lease {
  const annotations = metadata.annotations ?? {};
  const identity = spec?.holderIdentity ?? "";
  const renewedAt = readTime(spec?.renewTime);
  const person = readAnnotation(annotations[leaseAnnotationKeys.person], personSchema);
  const abort = readAnnotation(annotations[leaseAnnotationKeys.abort], abortSchema);
  const record = annotations[leaseAnnotationKeys.record];
  const holder = readAnnotation(annotations[leaseAnnotationKeys.holder], holderSchema);

  return {
    resourceVersion: expectPresent(metadata.resourceVersion),
    holder: identity === "" ? undefined : holderOf(identity, holder),
    acquisition: annotations[leaseAnnotationKeys.acquisition],
    since: readTime(spec?.acquireTime)?.toISOString() ?? "",
    renewedAt: renewedAt?.getTime(),
    durationSeconds: Math.min(spec?.leaseDurationSeconds ?? leaseSeconds, maxLeaseSeconds),
    transitions: spec?.leaseTransitions ?? 0,
    person,
    journal: record === undefined ? undefined : { record, signature: annotations[leaseAnnotationKeys.signature] ?? "" },
    abortedBy: abort && describeHolder({ name: abort.by }),
  };
}

/** Parses a time. Returns undefined if it is missing or invalid. */
export function readTime(time: Date | string | undefined): Date | undefined {
  const date = new Date(time ?? "");
  return Number.isNaN(date.getTime()) ? undefined : date;
}

/** Returns the holder. The annotation counts only if it matches the holder identity. */
function holderOf(identity: string, annotated: LockHolder | undefined): LockHolder {
  if (annotated?.identity !== identity) return { name: describeHolder({ name: identity }), identity };
  return { ...annotated, name: describeHolder(annotated) };
}

/** Parses an annotation's JSON. Returns undefined for a missing or invalid annotation. */
export function readAnnotation<Schema extends z.ZodMiniType>(
  text: string | undefined,
  schema: Schema,
): z.infer<Schema> | undefined {
  if (text === undefined) return undefined;
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** Returns the holder's name, sanitized for display, because any program can write to the Lease. */
export function describeHolder({ name }: Pick<LockHolder, "name">): string {
  const plain = name.replaceAll(/[^\p{L}\p{N} .,:;@/#()+_-]/gu, "").trim();
  return plain === "" ? "an unknown holder" : plain.slice(0, 80);
}
