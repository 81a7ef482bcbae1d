import { splitHolds } from "../../health/storage/accepted-holds.ts";
import { askStorage, listSingleCopies } from "../../health/storage/ask-storage.ts";
import { describeHolds } from "../../health/storage/describe-holds.ts";
import { departureOf, toWait } from "../rules/await-storage.ts";
import type { Execution } from "./execution.ts";
import type { NodeTask, NodeView } from "./node-task.ts";
import { waitWhile } from "./poll.ts";
import { NodeHeld, type StorageGuard } from "./storage-guard.ts";

/** Creates the guard for one node's task. Its questions include the other nodes of the batch. */
export function createStorageGuard({ intent }: NodeTask, view: NodeView, execution: Execution): StorageGuard {
  const { leaving, storage, observer, journal } = execution;
  const { name } = view.node;
  const own = departureOf(view, view.observation, intent.wipes);

  const ask = async () => {
    const reading = await storage.read(observer.latest() ?? view.observation, [name]);
    const { holds } = askStorage(reading, [...new Map(leaving).set(name, own).values()]);
    const ownHolds = holds.filter(({ node }) => node === own.node);
    const { acceptedHolds } = journal.current();
    return { reading, ownHolds, acceptedHolds, blocking: splitHolds(ownHolds, acceptedHolds).blocking };
  };

  const findRestart = async () => {
    const { reading, blocking } = await ask();
    const restarting = reading.flatMap((one) => (one.kind === "read" && one.state.isRestarting ? one.system : []));
    const [first] = blocking;
    const mayPass = first !== undefined && blocking.every(({ system }) => restarting.includes(system));
    return mayPass && !execution.stop.aborted ? `the controller of ${first.system.name} is starting` : undefined;
  };

  return {
    async awaitControllers(detail) {
      const seconds = Math.max(0, ...storage.latest().map(({ system }) => system.restartSeconds ?? 0));
      if (seconds > 0) await waitWhile(findRestart, execution, seconds, detail);
    },

    async whileLeaving(work) {
      leaving.set(name, own);
      await work().finally(() => leaving.delete(name));
    },

    async requireSpare() {
      const { reading, ownHolds, acceptedHolds, blocking } = await ask();
      const [summary] = describeHolds(new Map([[name, blocking]]));
      if (summary !== undefined) throw new NodeHeld(toWait(summary));

      const { accepted } = splitHolds([...ownHolds, ...listSingleCopies(reading, own.node)], acceptedHolds);
      return accepted.map(({ system }) => system);
    },
  };
}
