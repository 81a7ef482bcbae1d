/** Compares one cluster with its nodes if the run can reach them, otherwise with the base commit. */

import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { clusterNamed, findChangedSources } from "../../desired/settings/read-settings-change.ts";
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
 * If a branch's settings render the configs differently, both commits are rendered offline with their own settings.
 * A live plan would lack that change. An offline plan gets no ports that reach anything, and no receipt.
 *
 * @throws UserError if there is no plan. Problems with single nodes are part of the plan.
 */
export async function diffCluster(
  { cluster, files, selectors, target, seeksDrift, changedPaths, onStarted, ...selection }: DiffRequest,
  { filesAt, limit, signal }: JobRepository,
  connector: Connector,
  log: RunLog,
): Promise<PlanResult> {
  const { isDetected, baseClusters, settingsChange } = selection;
  const { sha, settingsSha, trusted } = target;
  log.info(`Planning ${cluster.name} at ${files.revision.slice(0, 12)}, with settings from ${settingsSha.slice(0, 7)}`);

  const changedSources = findChangedSources(settingsChange, cluster.name);
  const isLive = trusted && !isDetected && !changedSources && connector.hasTalosconfig;
  const onProgress = ({ step, node, total }: PlanProgress) => {
    if (!isLive || step === "read") onStarted();
    log.info(`${step} ${node} (of ${total})`);
  };

  const proposed = settingsChange?.kind === "edited" ? clusterNamed(cluster.name, settingsChange.head) : undefined;
  const proposedJobs = proposed?.jobs?.map(({ file }) => file);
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
      const openAccess = (nodes: readonly Node[]) =>
        openPlanAccess(cluster, files, nodes, { ...connector.optionsFor(cluster), ...scope, readsEffects: seeksDrift });
      return planChanges(live, { ...ports, ...scope, openAccess, factory: await openFactory(cluster) }, { signal });
    });
  }

  if (seeksDrift) throw talosconfigMissing(cluster);

  // Without a base commit, only a live diff would be possible.
  const base = await target.readBase();
  if (base === undefined) throw talosconfigMissing(cluster);

  if (changedSources) {
    log.info("Changed settings: comparing with the base commit, without access to secrets or nodes");
    const sides = { cluster: changedSources.head, baseCluster: changedSources.base };
    return planChanges({ ...request, ...sides, files: filesAt(sha), base: filesAt(base) }, ports, { signal });
  }

  const missing = isDetected ? "No settings" : "No talosconfig";
  log.info(`${trusted ? missing : "From a fork"}: comparing with the base commit, without access to secrets or nodes`);
  const sides = { committed: filesAt(sha), base: filesAt(base), baseCluster: baseClusters?.get(cluster.name) };
  return planChanges({ ...request, ...sides }, ports, { signal });
}
