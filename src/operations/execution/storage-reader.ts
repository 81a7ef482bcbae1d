import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import type { MachineProbe } from "../../health/bare-machine.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { readStorage, type StoragePorts } from "../../health/storage/read-storage.ts";
import type { Storage } from "../../health/storage/system-reading.ts";
import { once } from "../../shared/memoize.ts";
import type { Timing } from "./poll.ts";

export interface StorageReader {
  /**
   * Reads the storage. Rejects only if the signal aborts.
   * @param nodes the names of the nodes that may go down
   */
  read(observation: ClusterObservation, nodes?: readonly string[]): Promise<Storage>;
  /** Returns the most recent reading, which is the plan's at first. */
  latest(): Storage;
}

/** Creates the reader for one operation. While Kubernetes is down, it searches each node's folders only once. */
export function createStorageReader(
  planned: Storage,
  checks: readonly HealthCheck[],
  ports: Required<StoragePorts>,
  timing: Timing,
): StorageReader {
  const searches = new Map<string, Promise<readonly string[]>>();
  const folders: MachineProbe["folders"] = (node, abortable) =>
    once(searches, node.name, () => ports.machines.folders(node, abortable)).catch((error: unknown) => {
      searches.delete(node.name);
      throw error;
    });
  let latest = planned;

  return {
    latest: () => latest,
    async read(observation, nodes) {
      if (observation.kubernetes.kind === "read") searches.clear();
      const options = { nodes, checks, earlier: latest, now: timing.clock.now(), signal: timing.signal };
      latest = await readStorage(observation, { ...ports, machines: { folders } }, options);
      return latest;
    },
  };
}
