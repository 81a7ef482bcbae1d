/** The store that all API servers of a cluster share. Like etcd, it keeps a history. */

import type { KubeObject } from "./kube-object.ts";
import { expired } from "./status-error.ts";

/** Objects are stored by resource, regardless of API version. */
export interface StoredKind {
  readonly group: string;
  readonly plural: string;
}

export interface ObjectPlace {
  /** Empty for cluster-scoped objects. */
  readonly namespace: string;
  readonly name: string;
}

export interface StoreChange {
  readonly revision: number;
  readonly kind: StoredKind;
  /** Undefined when it was created. */
  readonly before: KubeObject | undefined;
  /** Undefined when it was removed. */
  readonly after: KubeObject | undefined;
  /** The object as of this revision: the new one, or the removed one with the revision of its removal. */
  readonly object: KubeObject;
}

type Entry = readonly [StoredKind, KubeObject];

type Listener = (change: StoreChange) => void;

/** How many changes are kept for the later pages of a list. */
const historyLength = 10_000;

export class ObjectStore {
  readonly #objects = new Map<string, Map<string, KubeObject>>();
  /** Caches sorted lists until they change. */
  readonly #sorted = new Map<string, readonly KubeObject[]>();
  readonly #listeners = new Set<Listener>();
  #history: StoreChange[] = [];
  #compacted = 0;
  #revision: number;

  constructor(firstRevision = 1000) {
    this.#revision = firstRevision;
    this.#compacted = firstRevision;
  }

  get revision(): number {
    return this.#revision;
  }

  get(kind: StoredKind, place: ObjectPlace): KubeObject | undefined {
    return this.#objects.get(keyOf(kind))?.get(placeKey(place));
  }

  /** Sorted by namespace and name, like etcd's keys. */
  list(kind: StoredKind, namespace = ""): readonly KubeObject[] {
    const all = this.#sortedList(keyOf(kind));
    return namespace === "" ? all : all.filter(({ metadata }) => metadata.namespace === namespace);
  }

  /** Creates or replaces an object, and returns it with its new revision. */
  put(kind: StoredKind, object: KubeObject): KubeObject {
    const objects = this.#objects.get(keyOf(kind)) ?? new Map<string, KubeObject>();
    this.#objects.set(keyOf(kind), objects);
    const key = placeKey(placeOf(object));
    const before = objects.get(key);
    const after = this.#stamp(object);
    objects.set(key, after);
    this.#record({ revision: this.#revision, kind, before, after, object: after });
    return after;
  }

  remove(kind: StoredKind, place: ObjectPlace): KubeObject | undefined {
    const before = this.get(kind, place);
    if (before === undefined) return undefined;
    this.#objects.get(keyOf(kind))?.delete(placeKey(place));
    const object = this.#stamp(before);
    this.#record({ revision: this.#revision, kind, before, after: undefined, object });
    return object;
  }

  /** Called after every change, until the returned function is called. */
  onChange(listener: Listener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The changes after a revision. @throws StatusError 410 if it was compacted */
  since(revision: number): readonly StoreChange[] {
    if (revision < this.#compacted) throw expired(`too old resource version: ${revision} (${this.#compacted})`);
    return this.#history.filter((change) => change.revision > revision);
  }

  /** Drops the history. Lists from older revisions must start again. */
  compact(): void {
    this.#history = [];
    this.#compacted = this.#revision;
  }

  /** All objects, for an etcd snapshot. */
  save(): string {
    return JSON.stringify(this.#entries());
  }

  /** Replaces all objects with those from `save`. */
  load(saved: string): void {
    const entries: readonly Entry[] = JSON.parse(saved);
    const kept = new Set(entries.map(([, { metadata }]) => metadata.uid));
    for (const [kind, object] of this.#entries())
      if (!kept.has(object.metadata.uid)) this.remove(kind, placeOf(object));
    for (const [kind, object] of entries) this.put(kind, object);
    this.compact();
  }

  #entries(): readonly Entry[] {
    return [...this.#objects].flatMap(([key, objects]) => {
      const [plural = "", ...group] = key.split(".");
      return Array.from(objects.values(), (object): Entry => [{ plural, group: group.join(".") }, object]);
    });
  }

  #sortedList(key: string): readonly KubeObject[] {
    const known = this.#sorted.get(key);
    if (known !== undefined) return known;
    const entries = [...(this.#objects.get(key) ?? [])].sort(([a], [b]) => (a < b ? -1 : 1));
    const list = entries.map(([, object]) => object);
    this.#sorted.set(key, list);
    return list;
  }

  #stamp(object: KubeObject): KubeObject {
    this.#revision += 1;
    return { ...object, metadata: { ...object.metadata, resourceVersion: String(this.#revision) } };
  }

  #record(change: StoreChange): void {
    this.#sorted.delete(keyOf(change.kind));
    this.#history.push(change);
    if (this.#history.length > historyLength) {
      this.#history = this.#history.slice(-historyLength / 2);
      this.#compacted = (this.#history[0]?.revision ?? this.#revision + 1) - 1;
    }
    for (const listener of this.#listeners) listener(change);
  }
}

export const placeOf = ({ metadata }: KubeObject): ObjectPlace => ({
  namespace: metadata.namespace ?? "",
  name: metadata.name,
});

const keyOf = ({ group, plural }: StoredKind): string => `${plural}.${group}`;

const placeKey = ({ namespace, name }: ObjectPlace): string => (namespace === "" ? name : `${namespace}/${name}`);
