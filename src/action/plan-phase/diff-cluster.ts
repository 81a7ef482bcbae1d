/** Compares one cluster with its nodes if the run can reach them, otherwise with the base commit. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { listJobFiles } from "../../desired/settings/list-job-files.ts";
import { withSecretScope } from "../../diff/redaction/secret-scope.ts";
import { openFactory, openPlanAccess } from "../../open-cluster.ts";
import { planChanges } from "../../plan/plan-changes.ts";
import type { PlanProgress, PlanResult } from "../../plan/plan-request.ts";
import type { Connector } from "../job/connector.ts";
import { talosconfigMissing } from "../job/connector.ts";
import type { JobRepository, Selection } from "../job/repository.ts";
import type { RunLog } from "../job/run-log.ts";

interface DiffRequest extends Omit<Selection, "clusters"> {
  readonly cluster: Cluster;
  /** The diff is a drift check, so it must not fall back to an offline diff. */
  readonly seeksDrift: boolean;
  /** The files that the pull request changes, if it is open. */
  readonly changedPaths: readonly string[];
  /** Called when a node has been read, or rendered in an offline diff. */
  onStarted(): void;
}

/** Builds the part of a `DiffRequest` that selects all nodes at a commit of the default branch. */
export async function selectDefaultBranch(sha: string, repository: JobRepository) {
  const target = { sha, settingsSha: sha, trusted: true, readBase: async () => undefined };
  return { ...(await repository.select(target, ["all"])), changedPaths: [], onStarted: () => undefined };
}

/**
 * Computes a cluster's diff. It is live only with a trusted commit, reviewed settings and a talosconfig.
 *
 * @throws UserError if there is no plan. Problems with single nodes are part of the plan.
 */
export async function diffCluster(
  { cluster, files, selectors, target, isDetected, baseClusters, seeksDrift, changedPaths, onStarted }: DiffRequest,
  { filesAt, limit, settingsPath, signal }: JobRepository,
  connector: Connector,
  log: RunLog,
): Promise<PlanResult> {
  const { sha, settingsSha, trusted } = target;
  log.info(`Planning ${cluster.name} at ${files.revision.slice(0, 12)}, with settings from ${settingsSha.slice(0, 7)}`);

  const isLive = trusted && !isDetected && connector.hasTalosconfig;
  const onProgress = ({ step, node, total }: PlanProgress) => {
    if (!isLive || step === "read") onStarted();
    log.info(`${step} ${node} (of ${total})`);
  };

  const changesSettings = changedPaths.includes(settingsPath);
  const proposedJobs = changesSettings ? await listJobFiles(files, settingsPath, cluster.name, { signal }) : [];
  const request = { cluster, files, selectors, proposedJobs, command: `diff ${selectors.join(" ")}` };
  // Earlier workflow steps may have rendered secrets into the workspace (the input `root`).
  const mayBeRendered = files.revision === "working-tree";
  const ports = { hidesLiveOnlyText: true, mayBeRendered, onProgress, allowNodes: limit.allowNodes };
  if (isLive) {
    const isDefaultHead = sha === settingsSha;
    const before = isDefaultHead ? await target.readBase() : undefined;
    const live = {
      ...request,
      changedPaths,
      beforePush: before === undefined ? undefined : filesAt(before),
      marksPending: target.pullRequest !== undefined,
      defaultBranch: isDefaultHead ? undefined : filesAt(settingsSha),
    };
    return withSecretScope(async (scope) => {
      const openAccess = () =>
        openPlanAccess(cluster, files, { ...connector.optionsFor(cluster), ...scope, readsEffects: seeksDrift });
      return planChanges(live, { ...ports, ...scope, openAccess, factory: await openFactory(cluster) }, { signal });
    });
  }

  if (seeksDrift) throw talosconfigMissing(cluster);

  // Without a base commit, only a live diff would be possible.
  const base = await target.readBase();
  if (base === undefined) throw talosconfigMissing(cluster);

  const missing = isDetected ? "No settings" : "No talosconfig";
  log.info(`${trusted ? missing : "From a fork"}: comparing with the base commit, without access to secrets or nodes`);
  const sides = { committed: filesAt(sha), base: filesAt(base), baseCluster: baseClusters?.get(cluster.name) };
  return planChanges({ ...request, ...sides }, ports, { signal });
}
