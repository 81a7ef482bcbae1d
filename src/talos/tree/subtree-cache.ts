import type { ConfigNode } from "./config-node.ts";

/**
 * Caches one result per subtree, until the subtree is garbage-collected.
 *
 * The configs of a cluster share the subtrees that no patch has changed, so those are processed only once.
 */
export class SubtreeCache<Result> {
  private readonly entries = new WeakMap<ConfigNode, { readonly inputs: unknown; readonly result: Result }>();

  /**
   * Returns the cached result if the inputs are unchanged, and otherwise computes it. Scalars are never cached.
   *
   * @param inputs everything else that the result depends on, compared with `===`. Include the subtree's path if it
   * matters, because a JSON patch can move a subtree.
   */
  get(subtree: ConfigNode, inputs: unknown, compute: () => Result): Result {
    if (subtree.kind === "scalar") return compute();

    const cached = this.entries.get(subtree);
    if (cached !== undefined && cached.inputs === inputs) return cached.result;

    const result = compute();
    this.entries.set(subtree, { inputs, result });
    return result;
  }

  /** Makes the next `get` compute the result again. */
  forget(subtree: ConfigNode): void {
    this.entries.delete(subtree);
  }
}
