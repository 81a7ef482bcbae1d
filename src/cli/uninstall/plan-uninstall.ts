/** Combines the removal steps for GitHub and all clusters, in an order that is safe to interrupt. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasBackups } from "../../desired/cluster/runner-needs.ts";
import { hasRunner } from "../setup/choose.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { OpenedClusters } from "./open-clusters.ts";
import { planApps } from "./plan-apps.ts";
import { type ClusterRemoval, planCluster } from "./plan-cluster.ts";
import { planGitHub } from "./plan-github.ts";
import { planWorkflows, refuseActiveRuns } from "./plan-workflows.ts";
import { refuseBusy } from "./refuse-busy.ts";
import { joinRemovals, type Removal } from "./removal.ts";
import { type UninstallState, validSettings } from "./uninstall-state.ts";

export interface UninstallPlan extends Required<Removal> {
  /** Locks the clusters, checks again that no operation or workflow is running, and then calls `work`. */
  underLocks(work: () => Promise<void>): Promise<void>;
}

/** Plans the whole removal. @throws UserError `lock_held` or `operation_refused` during an operation */
export async function planUninstall(
  call: CommandCall,
  state: UninstallState,
  opened: OpenedClusters,
): Promise<UninstallPlan> {
  for (const cluster of opened.clusters) refuseBusy(call, cluster);
  await refuseActiveRuns(call, state);

  const clusters = opened.clusters.map((cluster) => planCluster(call, cluster));
  // Disable the workflows first, so that no new run starts. Keep the locks until the secrets on GitHub are deleted.
  const removal = joinRemovals([
    await planWorkflows(call, state),
    ...clusters.map(({ contents }) => contents),
    await planGitHub(call, state),
    ...clusters.map(({ lock }) => lock),
    await planApps(call, state),
    planUpgraders(state),
    ...(validSettings(state)?.clusters ?? []).flatMap((cluster) => [planAlerts(cluster), planBackups(cluster)]),
    { unread: opened.unread },
  ]);
  return { ...removal, underLocks: (work) => underLocks(clusters, () => refuseActiveRuns(call, state).then(work)) };
}

/** Reminds the user to re-enable other upgrade controllers. We can't detect which ones were disabled or removed. */
function planUpgraders(state: UninstallState): Removal {
  if (!hasRunner(state)) return {};

  const title = "Re-enable tuppr or any other upgrade controller that you disabled for talos-chatops";
  return { steps: [{ title, manual: "First set its versions to those that your nodes run now." }] };
}

/** Reminds the user to clear our alerts manually, because often only the workflows have Alertmanager's URL. */
function planAlerts({ name, notifications = [] }: Cluster): Removal {
  if (!notifications.some(({ type }) => type === "alertmanager")) return {};

  const title = `Any talos-chatops alerts that are firing in the Alertmanager of ${name}`;
  const details = ["They are TalosOperationFailed, TalosOperationPaused and TalosTaskFailed, and last 30 days."];
  return { kept: [{ title, details, manual: "Silence them, or restart Alertmanager to clear them." }] };
}

function planBackups(cluster: Cluster): Removal {
  const { artifact, directory, s3, recipients } = cluster.snapshots;
  if (!hasBackups(cluster)) return {};

  const places = [s3?.url, directory, artifact && "the workflow artifacts"].filter(Boolean).join(" and ");
  const details = [
    ...(recipients.length > 0 ? ["Keep their key. If setup created it, it is in ~/.talos."] : []),
    ...(artifact ? ["Artifacts expire, so download those that you need."] : []),
  ];
  return {
    kept: [
      {
        title: `The etcd backups of the cluster ${cluster.name} in ${places}`,
        details,
        manual: "talos-chatops will no longer create backups.",
      },
    ],
  };
}

async function underLocks(clusters: readonly ClusterRemoval[], work: () => Promise<void>): Promise<void> {
  try {
    for (const cluster of clusters) await cluster.acquire();
    await work();
  } finally {
    // Ignore release errors, which would hide the original error. An unreleased lock expires automatically.
    await Promise.allSettled(clusters.map((cluster) => cluster.release()));
  }
}
