/** Looks for storage that is down although the nodes work, so that a notice doesn't call such a cluster available. */

import type { Cluster } from "../desired/cluster/cluster.ts";
import { UserError } from "../shared/errors.ts";
import type { Availability } from "./assess-availability.ts";
import { listObjectsOf } from "./gates/run-checks.ts";
import type { ClusterObservation } from "./observation.ts";
import type { StorageRules } from "./operators/operator.ts";
import { storageSystems } from "./operators/table.ts";
import type { Abortable, KubernetesProbe } from "./probes.ts";

interface StorageSource extends Abortable {
  readonly kubernetes: Pick<KubernetesProbe, "resources">;
}

/**
 * Reads each storage system, and returns the first outage. Reads nothing if Kubernetes is unreachable.
 * The result is `unknown` if a storage system that one of the checks covers can't be read.
 */
export async function findStorageOutage(
  observation: ClusterObservation,
  { checks }: Pick<Cluster, "checks">,
  { kubernetes, signal }: StorageSource,
): Promise<Availability | undefined> {
  if (observation.kubernetes.kind !== "read") return undefined;

  const findOutage = async (storage: StorageRules): Promise<Availability | undefined> => {
    try {
      const outage = storage.describeOutage(await listObjectsOf(storage, kubernetes, { signal })(storage.check.kind));
      return outage === undefined ? undefined : { kind: "lacks-storage", outage };
    } catch (error) {
      if (!(error instanceof UserError) && !signal.aborted) throw error;
      return checks.some(storage.isCoveredBy) ? { kind: "unknown" } : undefined;
    }
  };
  const outages = await Promise.all(storageSystems.map(findOutage));
  return outages.find((outage) => outage !== undefined);
}
