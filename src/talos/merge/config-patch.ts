import type { ConfigNode, ConfigPath, MapNode, Origin } from "../tree/config-node.ts";
import type { DocumentId } from "../tree/machine-config.ts";

export type ConfigPatch = StrategicPatch | JsonPatch;

export interface StrategicPatch {
  readonly kind: "strategic";
  readonly file: string;
  readonly documents: readonly PatchDocument[];
}

/** One document of a strategic patch; its deletes run before its merge. */
export interface PatchDocument {
  readonly id: DocumentId;
  readonly deletes: readonly Deletion[];
  /** The content without the delete markers, if any remains. */
  readonly root?: MapNode;
  readonly origin?: Origin;
}

/** A `$patch: delete` of a document (empty `path`), a key, or the first list item that matches `element`. */
export interface Deletion {
  readonly path: ConfigPath;
  readonly element?: { readonly key: string; readonly value: string };
  readonly origin?: Origin;
}

/** A JSON patch, as defined in RFC 6902. */
export interface JsonPatch {
  readonly kind: "json6902";
  readonly file: string;
  readonly operations: readonly JsonOperation[];
}

export type JsonOperation = { readonly path: string; readonly origin?: Origin } & (
  | { readonly op: "add" | "replace" | "test"; readonly value: ConfigNode }
  | { readonly op: "remove" }
  | { readonly op: "copy" | "move"; readonly from: string }
);
