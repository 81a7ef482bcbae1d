/** The port with which `uninstall` finds what talos-chatops has created in Kubernetes for itself. */
import type { Abortable, ObjectName } from "../../health/probes.ts";

export interface OwnNamespace {
  readonly name: string;
  /** What isn't ours in it, such as `Secret backup`, and the kinds that can't be listed. */
  readonly others: readonly string[];
}

export interface FoundLeftovers {
  /** The objects with our label in all namespaces, except those of the lock. */
  readonly objects: readonly ObjectName[];
  /** The Lease, the permit or our annotations on their namespace exist. */
  readonly hasLock: boolean;
  /** If it is missing, acquiring the lock creates it. */
  readonly hasLockNamespace: boolean;
  /** The namespaces with our label. */
  readonly namespaces: readonly OwnNamespace[];
  /** Objects and namespaces that were deleted, but that Kubernetes hasn't removed yet. */
  readonly terminating: readonly ObjectName[];
}

/** All methods throw a UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface Leftovers {
  find(abortable: Abortable): Promise<FoundLeftovers>;
  /** Deletes the lock with its journal and the handled merges. It fails if anyone holds the lock. */
  removeLock(abortable: Abortable): Promise<void>;
  /** Deletes a namespace. It fails unless the namespace has our label, and contains only what is ours. */
  removeNamespace(name: string, abortable: Abortable): Promise<void>;
}
