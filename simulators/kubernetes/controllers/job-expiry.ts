import type { Clock } from "../../clock.ts";
import { valueAt } from "../../config-view.ts";
import type { ApiState } from "../api/api-state.ts";
import { deleteObject } from "../api/delete-object.ts";
import { jobKind } from "../objects/built-in-kinds.ts";
import { placeOf } from "../objects/object-store.ts";

/** Deletes each finished Job after its `ttlSecondsAfterFinished`. */
export class JobExpiry {
  readonly #clock: Clock;
  readonly #onExpiry: () => void;
  /** By the uid of the Job. */
  readonly #timers = new Map<string, () => void>();
  readonly #expired = new Set<string>();

  /** @param clock that of the clients. On the faster clock of the machines, a Job would be gone before they read it. */
  constructor(clock: Clock, onExpiry: () => void) {
    this.#clock = clock;
    this.#onExpiry = onExpiry;
  }

  /** Call it only while the API is writable. */
  follow(api: ApiState): void {
    for (const job of api.store.list(jobKind)) {
      const { uid } = job.metadata;
      const seconds = valueAt(job, "spec.ttlSecondsAfterFinished");
      if (typeof seconds !== "number" || valueAt(job, "status.conditions") === undefined) continue;

      if (this.#expired.has(uid)) deleteObject(api, jobKind, placeOf(job), { dryRun: false });
      else if (!this.#timers.has(uid)) this.#expireAfter(uid, seconds * 1000);
    }
  }

  stop(): void {
    for (const cancel of this.#timers.values()) cancel();
  }

  #expireAfter(uid: string, delayMs: number): void {
    const cancel = this.#clock.after(delayMs, () => {
      this.#expired.add(uid);
      this.#onExpiry();
    });
    this.#timers.set(uid, cancel);
  }
}
