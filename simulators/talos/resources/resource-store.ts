/** A node's COSI resources. They are versioned, watchable, and refreshed when they are read. */
import type { Clock } from "../../clock.ts";

/** The desired content of a resource. Equal bytes mean no change. */
export interface ResourceDescription {
  readonly namespace: string;
  readonly type: string;
  readonly id: string;
  readonly owner: string;
  readonly protoSpec: Uint8Array;
  readonly yamlSpec: string;
  /** Default: one more than when it was last read. */
  readonly version?: number;
  /** Default: when the change is first read. */
  readonly created?: Date;
  readonly updated?: Date;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly finalizers?: readonly string[];
}

export interface StoredResource extends ResourceDescription {
  readonly version: number;
  readonly created: Date;
  readonly updated: Date;
}

export type ResourceChange =
  | { readonly kind: "created"; readonly resource: StoredResource }
  | { readonly kind: "updated"; readonly resource: StoredResource; readonly old: StoredResource }
  | { readonly kind: "destroyed"; readonly resource: StoredResource };

type Watcher = (change: ResourceChange) => void;

export class ResourceStore {
  readonly #clock: Clock;
  readonly #describe: (type: string) => readonly ResourceDescription[];
  /** By type, then by namespace and id. */
  readonly #resources = new Map<string, Map<string, StoredResource>>();
  readonly #watchers = new Map<string, Set<Watcher>>();

  /** `describe` returns the current resources of a type. */
  constructor(clock: Clock, describe: (type: string) => readonly ResourceDescription[]) {
    this.#clock = clock;
    this.#describe = describe;
  }

  get(namespace: string, type: string, id: string): StoredResource | undefined {
    return this.#reconcile(type).get(key({ namespace, id }));
  }

  /** Every resource of a type, by id. */
  list(namespace: string, type: string): readonly StoredResource[] {
    return [...this.#reconcile(type).values()]
      .filter((resource) => resource.namespace === namespace)
      .sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  /** Calls `watcher` for every change of the type. Returns a function that unsubscribes. */
  watch(type: string, watcher: Watcher): () => void {
    this.#reconcile(type);
    const watchers = this.#watchers.get(type) ?? new Set();
    this.#watchers.set(type, watchers.add(watcher));
    return () => watchers.delete(watcher);
  }

  /** Call this after the machine changes. Unwatched types are refreshed on the next read. */
  refresh(): void {
    for (const [type, watchers] of this.#watchers) if (watchers.size > 0) this.#reconcile(type);
  }

  /** Resets the versions for a new boot. Watchers have lost their connections, so they aren't notified. */
  clear(): void {
    this.#resources.clear();
    this.#watchers.clear();
  }

  /** Creates, updates and destroys resources to match the descriptions. */
  #reconcile(type: string): ReadonlyMap<string, StoredResource> {
    const stored = this.#resources.get(type) ?? new Map<string, StoredResource>();
    this.#resources.set(type, stored);
    const wanted = new Map(this.#describe(type).map((description) => [key(description), description]));
    for (const [id, resource] of stored) {
      if (wanted.has(id)) continue;
      stored.delete(id);
      this.#tell({ kind: "destroyed", resource });
    }
    for (const description of wanted.values()) this.#put(stored, description);
    return stored;
  }

  #put(stored: Map<string, StoredResource>, description: ResourceDescription): void {
    const old = stored.get(key(description));
    if (old !== undefined && isSame(old, description)) return;
    const now = this.#clock.now();
    const { version = (old?.version ?? 0) + 1, created = old?.created ?? now, updated = now } = description;
    const resource = { ...description, version, created, updated };
    stored.set(key(description), resource);
    this.#tell(old === undefined ? { kind: "created", resource } : { kind: "updated", resource, old });
  }

  #tell(change: ResourceChange): void {
    for (const watcher of this.#watchers.get(change.resource.type) ?? []) watcher(change);
  }
}

const key = ({ namespace, id }: Pick<ResourceDescription, "namespace" | "id">): string => `${namespace} ${id}`;

function isSame(old: StoredResource, description: ResourceDescription): boolean {
  const { updated = old.updated, yamlSpec, protoSpec, finalizers } = description;
  const isSameSpec = old.yamlSpec === yamlSpec && Buffer.from(old.protoSpec).equals(protoSpec);
  return isSameSpec && old.finalizers?.join() === finalizers?.join() && old.updated.getTime() === updated.getTime();
}
