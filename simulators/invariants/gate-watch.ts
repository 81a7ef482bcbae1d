/** Tracks which observations of a cluster are out of date. */

/** `taken-down`: a node or etcd member was taken down. `changed`: that, any write, or a machine going up or down. */
export type ChangeKind = "changed" | "taken-down";

/**
 * The simulator sees a gate's reads, but not its reasoning. So it checks that each input was read since the last
 * change.
 */
export class GateWatch {
  readonly #looks = new Map<string, number>();
  /** The last change of each kind, by the worker that it concerned. All others are under "". */
  readonly #last: Record<ChangeKind, Map<string, number>> = { changed: new Map(), "taken-down": new Map() };
  #step = 0;

  lookedAt(what: string): void {
    this.#looks.set(what, ++this.#step);
  }

  /** @param worker set if the change concerns only this worker */
  change(worker = ""): void {
    this.#last.changed.set(worker, ++this.#step);
  }

  takeDown(worker = ""): void {
    this.change(worker);
    this.#last["taken-down"].set(worker, this.#step);
  }

  /**
   * The inputs that haven't been read since then.
   * @param inBatch a worker that may change beside others. Their changes don't count then: no look could be newer.
   */
  unseen(needed: readonly string[], since: ChangeKind, inBatch?: string): readonly string[] {
    const changes = [...this.#last[since]].filter(([worker]) => !inBatch || worker === "" || worker === inBatch);
    const last = Math.max(0, ...changes.map(([, step]) => step));
    return needed.filter((what) => (this.#looks.get(what) ?? -1) < last);
  }
}
