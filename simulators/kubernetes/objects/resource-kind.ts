/** The names and behaviour of a resource kind. */
import type { z } from "zod";
import type { KubeObject } from "./kube-object.ts";

export interface ResourceKind {
  /** Empty for the core group. */
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly namespaced: boolean;
  /** `status` is written through its own subresource only. */
  readonly hasStatus: boolean;
  /** `metadata.generation` counts the changes of everything but metadata and status. */
  readonly hasGeneration: boolean;
  /** Names may have dots (RFC 1123 subdomain), or may not (RFC 1123 label). */
  readonly naming: "subdomain" | "label";
  /** Defined by a CustomResourceDefinition: lists are replaced as a whole. */
  readonly custom: boolean;
  /** Updates can omit `resourceVersion`. */
  readonly unconditionalUpdate: boolean;
  /** PUT creates a missing object. */
  readonly createOnUpdate: boolean;
  /** DELETE answers with the object rather than with a Status. */
  readonly returnsDeleted: boolean;
  /** What an object must look like to be kept. */
  readonly schema?: z.ZodType;
  /** Fills in defaults on every write. */
  readonly defaults?: (object: KubeObject, current?: KubeObject) => KubeObject;
  /** Fills in what only a new object gets. */
  readonly complete?: (object: KubeObject) => KubeObject;
  /** How long an object stays terminating. Default: 0. */
  readonly graceSeconds?: (object: KubeObject, requested: number | undefined) => number;
}

export type KindDescription = Pick<ResourceKind, "group" | "version" | "kind" | "plural"> & Partial<ResourceKind>;

/** Fills in the defaults. */
export function describeKind(description: KindDescription): ResourceKind {
  return {
    singular: description.kind.toLowerCase(),
    namespaced: true,
    hasStatus: true,
    hasGeneration: true,
    naming: "subdomain",
    custom: false,
    unconditionalUpdate: true,
    createOnUpdate: false,
    returnsDeleted: false,
    ...description,
  };
}

/** `apps/v1`, `v1` */
export const apiVersionOf = ({ group, version }: Pick<ResourceKind, "group" | "version">): string =>
  group === "" ? version : `${group}/${version}`;
