import type { ConfigNode } from "./config-node.ts";

/**
 * Remembers a result for each subtree, as long as the subtree exists.
 *
 * The configs of a cluster share the subtrees that no patch has changed. So work on them is needed only once.
 */
export class SubtreeCache<Result> {
  private readonly entries = new WeakMap<ConfigNode, { readonly inputs: unknown; readonly result: Result }>();

  /**
   * Returns the latest result for this subtree if it had the same inputs, and otherwise computes it.
   *
   * @param inputs everything else that the result depends on, compared by `===`. A JSON patch can put a subtree in
   * another place, so its place may be one of them.
   */
  get(subtree: ConfigNode, inputs: unknown, compute: () => Result): Result {
    if (subtree.kind === "scalar") return compute();

    const known = this.entries.get(subtree);
    if (known !== undefined && known.inputs === inputs) return known.result;

    const result = compute();
    this.entries.set(subtree, { inputs, result });
    return result;
  }

  /** Makes the next `get` compute the result again. */
  forget(subtree: ConfigNode): void {
    this.entries.delete(subtree);
  }
}
