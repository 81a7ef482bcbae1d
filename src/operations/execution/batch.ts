/** The nodes that change at the same time, and the points at which they wait for each other. */

import type { Node } from "../../cluster/cluster.ts";

/** How far a node's work has come, in this order. `back`: it is in service again, and verified. */
const milestones = ["started", "gated", "cordoned", "back", "ended"] as const;
export type Milestone = (typeof milestones)[number];

export interface BatchMembers {
  readonly nodes: readonly Node[];
  /** The nodes of later batches that an interrupted operation may have left drained. */
  readonly leftovers?: readonly Node[];
  /** No worker has been verified with its change yet. */
  readonly isFirstOfKind?: boolean;
}

/** Ends the work on a node before its first write, because another node of its batch has failed. */
export class HeldBack extends Error {}

/** A node that goes alone is a batch of one, and never waits. Between two batches there is an empty one. */
export class Batch {
  readonly nodes: readonly Node[];
  readonly leftovers: readonly Node[];
  readonly isFirstOfKind: boolean;
  hasFailure = false;
  readonly #reached: Map<string, number>;
  readonly #shared = new Map<string, Promise<unknown>>();
  #changed = Promise.withResolvers<void>();

  constructor({ nodes, leftovers = [], isFirstOfKind = false }: BatchMembers = { nodes: [] }) {
    this.nodes = nodes;
    this.leftovers = leftovers;
    this.isFirstOfKind = isFirstOfKind;
    this.#reached = new Map(nodes.map(({ name }) => [name, 0]));
  }

  has(name: string): boolean {
    return this.#reached.has(name);
  }

  /**
   * Names the nodes that may be out of service beside the given one.
   *
   * The revert of an earlier node ends the operation, so the nodes that still wait for their gates never start.
   */
  underWay({ name }: Node): readonly string[] {
    const waiting = this.has(name) ? [] : this.#before("gated");
    return this.#before("back").filter((other) => !waiting.includes(other));
  }

  /** Tells the other nodes that they needn't wait for this one, here or at an earlier milestone. */
  pass({ name }: Node, milestone: Milestone): void {
    const reached = this.#reached.get(name);
    if (reached === undefined) return;

    this.#reached.set(name, Math.max(reached, milestones.indexOf(milestone)));
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }

  /** Passes a milestone, and waits until all other nodes have passed it too. It has no timeout: their steps have. */
  async meet(node: Node, milestone: Milestone): Promise<void> {
    this.pass(node, milestone);
    // The batch may be waiting for the revert of an earlier node.
    if (!this.has(node.name)) return;
    while (this.#before(milestone).length > 0) await this.#changed.promise;
  }

  /**
   * Waits until all nodes have passed their gates.
   * @throws HeldBack if one of them has failed
   */
  async admit(node: Node): Promise<void> {
    await this.meet(node, "gated");
    if (this.hasFailure) throw new HeldBack();
  }

  /** Runs something for the first node that asks, and gives all others the same answer or error. */
  once<T>(name: string, run: () => Promise<T>): Promise<T> {
    // Each name is used in one place, so it has one type.
    const shared = (this.#shared.get(name) as Promise<T> | undefined) ?? run();
    this.#shared.set(name, shared);
    return shared;
  }

  #before(milestone: Milestone): readonly string[] {
    return [...this.#reached].filter(([, reached]) => reached < milestones.indexOf(milestone)).map(([name]) => name);
  }
}
