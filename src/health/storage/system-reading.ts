import type { Problem } from "../../shared/errors.ts";
import type { StorageSystem } from "../operators/operator.ts";
import type { StorageState } from "../operators/storage-state.ts";

/** The storage systems that the cluster has, or may have. Empty for a cluster without replicated storage. */
export type Storage = readonly SystemReading[];

export type SystemReading = { readonly system: StorageSystem } & (
  | { readonly kind: "read"; readonly state: StorageState }
  | ({ readonly kind: "unreadable"; readonly problem: Problem } & KnownWithoutReading)
);

interface KnownWithoutReading {
  /** The nodes that don't run the storage. */
  readonly nodesWithout: readonly string[];
  /** Before Kubernetes went down, each volume was meant to have one copy. Without Kubernetes, that can't change. */
  readonly hasOnlySingles: boolean;
}

/** Names the systems whose data was found. An unreadable system is left out, because it may not be installed. */
export function listProtected(storage: Storage): readonly string[] {
  return storage.flatMap(({ kind, system }) => (kind === "read" ? system.name : []));
}
