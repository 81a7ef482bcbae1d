/** Finds the components to test with a leader election. Only those that used elections before the change qualify. */

import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { valuesAt } from "../../../diff/dangers/watched-value.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import type { ElectedComponent } from "../../../health/probes.ts";
import { ignoreKubernetesError } from "../../../shared/errors.ts";
import { componentPlaces } from "../../../talos/images/kubernetes-images.ts";
import { scalarsOf } from "../../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../../talos/tree/machine-config.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeTask } from "../../execution/node-task.ts";
import { sampleMs } from "../../execution/poll.ts";
import { findLeaders, freeAfterSeconds } from "../../rules/leader-election.ts";

/**
 * Lists the components that must become leader after the task. Call this before the node changes.
 *
 * Omits a component whose elections are disabled, or whose Lease isn't being renewed. Its instance becomes active
 * without a forced election, so normal verification would detect a crash.
 */
export async function readCandidates(
  task: NodeTask,
  live: LiveNode | undefined,
  execution: Execution,
): Promise<readonly ElectedComponent[]> {
  const { nodes, cluster, intent } = execution;
  const restarted = findLeaders(task.restarts, nodes, cluster.operations, intent.consents);
  if (restarted.length === 0) return [];

  const config = live && parseLiveConfig(task.intent.node, live).config;
  const electing = restarted.filter((component) => config === undefined || !skipsElections(config, component));
  const areStale = await Promise.all(electing.map((component) => isLeaseStale(component, execution)));
  return electing.filter((_, index) => !areStale[index]);
}

/** Checks for `leader-elect=false`. Go accepts several spellings of false, and the last value of a flag wins. */
function skipsElections(config: MachineConfig, component: ElectedComponent): boolean {
  const values = valuesAt(config, `${componentPlaces[component].section}.extraArgs.leader-elect`).flatMap(({ node }) =>
    scalarsOf(node),
  );
  return /^(false|f|0)$/i.test(values.at(-1)?.text ?? "");
}

/**
 * Checks whether no instance renews the component's Lease. An unreadable Lease isn't stale.
 * Polls for a renewal instead of comparing timestamps, because the time in the Lease comes from another clock.
 */
async function isLeaseStale(component: ElectedComponent, { ports, clock, signal }: Execution): Promise<boolean> {
  const read = () => ports.probes.kubernetes.leaderLease(component, { signal }).catch(ignoreKubernetesError);
  const first = await read();
  if (first === undefined) return false;

  for (let idleMs = 0; idleMs < freeAfterSeconds(first) * 1000; idleMs += sampleMs) {
    await clock.sleep(sampleMs, signal);
    if ((await read())?.renewedAt !== first.renewedAt) return false;
  }
  return true;
}
