import type { Node } from "../../desired/cluster/cluster.ts";
import { etcdSources, hasLeader } from "../../health/etcd-members.ts";
import type { ClusterObservation, EtcdFacts } from "../../health/observation.ts";
import { isOutage, NameTakenError, UserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { retryOutage, withTransferTimeout } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { Retry } from "../ports/clock.ts";

/** The pause between new snapshots during an outage. Each snapshot puts load on etcd. */
const retakeMs = 60_000;

const needsNewName = (error: unknown) => error instanceof NameTakenError;

/** Takes the snapshot that is due before the first control plane node changes. */
export async function snapshotOnce(observation: ClusterObservation, execution: Execution): Promise<void> {
  if (execution.cluster.snapshots.beforeControlPlanes && execution.snapshots.length === 0) {
    await takeSnapshot(observation, execution);
  }
}

/**
 * Saves a snapshot from the best available etcd member. This works without a quorum.
 *
 * The store retries its upload during an outage. If a failed upload leaves the name taken, a new snapshot is made.
 */
export async function takeSnapshot(observation: ClusterObservation, execution: Execution): Promise<void> {
  const kept = await execution.progress.step(undefined, "snapshot", (detail) =>
    withTransferTimeout("The snapshot", execution, execution.cluster.operations.installSeconds, (signal) => {
      const save = () => saveFromFirst(rankMembers(observation), { ...execution, signal }, detail);
      return retryOutage(save, { clock: execution.clock, signal, intervalMs: retakeMs, detail }, needsNewName);
    }),
  );
  execution.snapshots.unshift(kept);
}

/** Tries the nodes in order until a snapshot has been saved. */
async function saveFromFirst(
  nodes: readonly Node[],
  { cluster, intent, ports, clock, signal }: Execution,
  detail: Detail,
) {
  const retry: Retry = (call) =>
    retryOutage(call, { clock, signal, detail }, (error) => isOutage(error) && !needsNewName(error));
  let failure = new UserError("Cannot take a snapshot: no etcd member is reachable", {
    code: "operation_refused",
    hint: "Run `etcd status`.",
  });

  for (const node of nodes) {
    const name = `${cluster.name}-${compactTime(clock.now())}${intent.traits.snapshotSuffix ?? ""}`;
    detail(`from ${node.name}`);
    try {
      const chunks = ports.nodeControl.snapshot(node, { signal });
      const kept = await ports.snapshots.keep(
        { name, chunks, retry, keepsOld: intent.traits.keepsOldSnapshots === true },
        { signal },
      );
      detail(`${name} from ${node.name}${kept.temporary ? ", temporary" : ""}`);
      return kept;
    } catch (error) {
      if (signal.aborted || !(error instanceof UserError)) throw error;
      // Another member wouldn't help.
      if (error.isOutage || error.code === "snapshot_store_failed" || error.code === "snapshot_refused") throw error;
      failure = error;
    }
  }
  throw failure;
}

/** Sorts the reachable etcd members, with the best snapshot source first. */
function rankMembers({ nodes }: ClusterObservation): readonly Node[] {
  const sources = etcdSources(nodes);
  const alarms = sources.flatMap(({ facts }) => facts.alarms ?? []);

  // Most important first; lower is better.
  const criteria: readonly ((facts: EtcdFacts) => number | boolean)[] = [
    (facts) => alarms.some(({ kind, memberId }) => kind === "CORRUPT" && memberId === facts.memberId),
    (facts) => facts.isLearner,
    (facts) => !hasLeader(facts),
    // Without a leader, members no longer catch up with each other.
    (facts) => (hasLeader(facts) ? 0 : -Number(facts.raftAppliedIndex)),
    // If etcd has split into two clusters, the smaller cluster is more likely to be accidental.
    (facts) => -(facts.members?.length ?? 0),
    // Avoid extra load on the leader.
    (facts) => facts.leaderId === facts.memberId,
  ];

  const compare = (a: EtcdFacts, b: EtcdFacts) => {
    for (const criterion of criteria) {
      const order = Number(criterion(a)) - Number(criterion(b));
      if (order) return order;
    }
    return 0;
  };
  return sources.toSorted((a, b) => compare(a.facts, b.facts)).map(({ node }) => node);
}

/** Formats Unix milliseconds as `20261123T084026Z`. */
export function compactTime(now: number): string {
  return new Date(now).toISOString().replaceAll(/[-:]|\.\d+/g, "");
}
