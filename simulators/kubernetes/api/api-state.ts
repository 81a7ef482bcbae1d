/** The state that all verbs share. */
import { randomUUID } from "node:crypto";
import type { Clock } from "../../clock.ts";
import type { KindRegistry } from "../objects/kind-registry.ts";
import { formatTime, type KubeObject } from "../objects/kube-object.ts";
import type { ObjectPlace, ObjectStore } from "../objects/object-store.ts";
import type { ResourceKind } from "../objects/resource-kind.ts";
import { notFound } from "../objects/status-error.ts";

export interface ApiState {
  readonly store: ObjectStore;
  readonly kinds: KindRegistry;
  readonly clock: Clock;
}

export interface WriteOptions {
  /** The field manager. */
  readonly manager: string;
  /** Validates without storing. */
  readonly dryRun: boolean;
  /** `status`, or empty for the object itself. */
  readonly subresource: string;
}

export const nowText = ({ clock }: ApiState): string => formatTime(clock.now());

export const newUid = (): string => randomUUID();

/** Kubernetes' alphabet for generated names: no vowels, and no digits that look like letters. */
const alphabet = "bcdfghjklmnpqrstvwxz2456789";
const suffixCount = alphabet.length ** 5;
/** It has no factor in common with `suffixCount`, so every suffix comes once before the first one repeats. */
const stride = 8_868_113;
let lastSuffix = 0;

/** Returns five characters that look random, but differ from those of every earlier call. */
export function nameSuffix(): string {
  lastSuffix = (lastSuffix + stride) % suffixCount;
  const digits = lastSuffix.toString(alphabet.length).padStart(5, "0");
  return [...digits].map((digit) => alphabet[Number.parseInt(digit, alphabet.length)]).join("");
}

/** @throws StatusError 404 */
export function getObject({ store }: ApiState, kind: ResourceKind, place: ObjectPlace): KubeObject {
  const found = store.get(kind, place);
  if (found === undefined) throw notFound(kind, place.name);
  return found;
}
