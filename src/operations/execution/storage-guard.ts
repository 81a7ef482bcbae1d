/** Asks the storage inside a node's task. Between tasks, `decide` asks it. */

import type { StorageSystem } from "../../health/operators/operator.ts";
import { splitHolds } from "../../health/storage/accepted-holds.ts";
import { askStorage } from "../../health/storage/ask-storage.ts";
import { describeHolds } from "../../health/storage/describe-holds.ts";
import { departureOf, toWait } from "../rules/await-storage.ts";
import type { Wait } from "../rules/rollout.ts";
import type { Execution } from "./execution.ts";
import type { NodeTask, NodeView } from "./node-task.ts";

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
   * Confirms with a new reading that the storage can spare the node.
   * @returns the systems that only do so because of `--allow last-copy`
   * @throws NodeHeld
   */
  requireSpare(): Promise<readonly StorageSystem[]>;
}

export function createStorageGuard({ intent }: NodeTask, view: NodeView, execution: Execution): StorageGuard {
  const { leaving, storage, observer, journal } = execution;
  const { name } = view.node;
  const own = departureOf(view, view.observation, intent.wipes);

  return {
    async whileLeaving(work) {
      leaving.set(name, own);
      await work().finally(() => leaving.delete(name));
    },

    async requireSpare() {
      const reading = await storage.read(observer.latest() ?? view.observation, [name]);
      const { holds } = askStorage(reading, [...new Map(leaving).set(name, own).values()]);
      const ownHolds = holds.filter(({ node }) => node === own.node);
      const { accepted, blocking } = splitHolds(ownHolds, journal.current().acceptedHolds);

      const [summary] = describeHolds(new Map([[name, blocking]]));
      if (summary !== undefined) throw new NodeHeld(toWait(summary));
      return accepted.map(({ system }) => system);
    },
  };
}
