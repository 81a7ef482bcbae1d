/** Connects the rule for evicted apps, in `rules/await-apps.ts`, to Kubernetes and the journal. */

import { type EvictedApp, listReadyApps, withEvicted } from "../../../health/apps/evicted-apps.ts";
import { type AppStatus, readAppStatuses } from "../../../health/apps/read-app-statuses.ts";
import { isApp } from "../../../health/node-probes/pods.ts";
import type { Execution } from "../../execution/execution.ts";
import type { Journal } from "../../execution/journal.ts";
import type { WaitContext } from "../../execution/node-task.ts";
import { retryKubernetes } from "../../execution/poll.ts";
import { listDueApps } from "../../rules/await-apps.ts";
import type { ClusterAndActions, RolloutScope } from "../../rules/rollout-scope.ts";
import { steadySince } from "../../steps/watch-regressions.ts";

/**
 * Notes the apps that are ready on a node. The journal stores them with the node's cordon.
 * @throws UserError `kubernetes_failed`, `kubernetes_unreachable`
 */
export async function noteReadyApps(
  { node, kubernetesName, observation }: WaitContext,
  execution: Execution,
): Promise<void> {
  const { ports, journal, signal } = execution;
  if (kubernetesName === undefined || endsKubernetes(execution)) return;

  const pods = await retryKubernetes(async () => {
    const own = await ports.kubernetesControl.podsOn(kubernetesName, { signal });
    const namespaces = own.filter(isApp).map(({ namespace }) => namespace);
    return ports.probes.kubernetes.podsIn(namespaces, { signal });
  }, execution);

  const ready = listReadyApps(
    { name: node.name, kubernetesName },
    pods,
    observation.kubernetes,
    steadySince(execution),
  );
  // Restart the timeout of a missing app when its stuck pod is evicted, because the eviction may fix the app.
  const withNewTime = (app: EvictedApp) =>
    app.stuckOn === kubernetesName ? { ...app, isOverdue: undefined, stuckOn: undefined } : app;
  updateApps(journal, (apps) => withEvicted(apps.map(withNewTime), ready));
}

/** Changes the list of apps that the operation waits for. */
export function updateApps(journal: Journal, change: (apps: readonly EvictedApp[]) => readonly EvictedApp[]): void {
  journal.update({ carryover: { evictedApps: change(journal.current().carryover.evictedApps) } });
}

/** Reads the apps that should be back by now. */
export async function readDueApps(
  scope: RolloutScope<ClusterAndActions>,
  execution: Execution,
): Promise<readonly AppStatus[]> {
  const { ports, intent, signal } = execution;
  const observation = scope.state.cluster;
  const doesWithoutKubernetes = intent.consents.withoutLock && observation.kubernetes.kind !== "read";
  if (doesWithoutKubernetes || endsKubernetes(execution)) return [];

  const source = { kubernetes: ports.probes.kubernetes, observation, steadySince: steadySince(execution), signal };
  return readAppStatuses(listDueApps(scope), source);
}

/** Checks whether the operation shuts down the whole control plane, so that no pods can be started or observed. */
function endsKubernetes({ nodes, intent }: Execution): boolean {
  const leaving = intent.nodes.flatMap(({ node, staysAway }) => (staysAway ? node.name : []));
  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  return controlPlane.length > 0 && controlPlane.every(({ name }) => leaving.includes(name));
}
