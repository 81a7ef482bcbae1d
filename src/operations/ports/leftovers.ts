/** The port that `uninstall` uses to find and remove talos-chatops' own Kubernetes objects. */
import type { Abortable, ObjectName } from "../../health/probes.ts";

export interface OwnNamespace {
  readonly name: string;
  /** The foreign objects in the namespace, such as `Secret backup`, and the kinds that couldn't be listed. */
  readonly others: readonly string[];
}

export interface FoundLeftovers {
  /** The objects with our label in all namespaces, except those of the lock. */
  readonly objects: readonly ObjectName[];
  /** Some part of the lock exists: the Lease, the permit, or our annotations on their namespace. */
  readonly hasLock: boolean;
  /** The lock's namespace exists. If it doesn't, acquiring the lock creates it. */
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
