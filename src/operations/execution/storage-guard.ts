/** Asks the storage inside a node's task. Between tasks, `decide` asks it. */

import type { StorageSystem } from "../../health/operators/operator.ts";
import type { Wait } from "../rules/rollout.ts";
import type { Detail } from "./record-progress.ts";

/** Thrown to return a node to `decide`, which uncordons the node, waits for the storage, and starts the task again. */
export class NodeHeld extends Error {
  readonly wait: Wait;

  constructor(wait: Wait) {
    super(wait.message);
    this.wait = wait;
  }
}

export interface StorageGuard {
  /** Runs `work`, and meanwhile counts the node as down whenever this node or another one asks. */
  whileLeaving(work: () => Promise<void>): Promise<void>;
  /**
   * Waits while the node is only held by storage whose controller is starting. If the drain has evicted that controller,
   * the node would otherwise be uncordoned and drained again.
   */
  awaitControllers(detail: Detail): Promise<void>;
  /**
   * Confirms with a new reading that the storage can spare the node.
   * @returns the systems that only do so because of `--allow last-copy`
   * @throws NodeHeld
   */
  requireSpare(): Promise<readonly StorageSystem[]>;
}
