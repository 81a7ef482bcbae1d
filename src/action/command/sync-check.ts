/** The check run that shows whether a commit was synced to the nodes. GitHub shows only the newest check of a name. */

import { listCheckRuns, recordCheckRun } from "../../adapters/github/check-run.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import type { OperationCommand } from "../../chatops/command.ts";
import { syncsAll } from "../../chatops/command-table.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { OperationPlan } from "../../operations/engine/planning/operation-spec.ts";
import { checkedSha, type MergeOutcome } from "../../operations/on-merge/merge-ports.ts";
import type { Push } from "../../operations/state/merge-schema.ts";
import { aboutCluster } from "../../report/complete-hint.ts";
import { failedChangeLine, isFailedChange } from "../../report/render-failed-changes.ts";

/** Returns the name of the cluster's sync check. */
export const syncCheckOf = ({ name }: Pick<Cluster, "name">): string => `talos sync / ${name}`;

/** Returns the check name for an operation. A partial sync has its own name, so it can't hide a failed full sync. */
export function operationCheckOf(command: OperationCommand, cluster: string): string {
  const isPartial = command.name === "sync" && !syncsAll(command);
  return `talos ${isPartial ? "sync of some nodes" : command.name} / ${cluster}`;
}

const outcomes = {
  succeeded: { conclusion: "success", title: "The nodes match the default branch" },
  "not-active": { conclusion: "neutral", title: "Applied, but not all changes are active yet" },
  partial: { conclusion: "neutral", title: "Some workers were skipped" },
  waiting: { conclusion: "neutral", title: "Waiting for offline workers" },
  asked: { conclusion: "neutral", title: "The sync requires approval" },
  suspended: { conclusion: "neutral", title: "Automatic sync is suspended after an abort" },
  failed: { conclusion: "failure", title: "The sync failed" },
  cancelled: { conclusion: "cancelled", title: "The sync was stopped" },
  superseded: { conclusion: "neutral", title: "Superseded by a later sync" },
  outage: { conclusion: "neutral", title: "The Kubernetes API was down, so the soak time for later clusters restarts" },
} as const satisfies Record<MergeOutcome, unknown>;

/** Informational states. Unlike outcomes, they never affect a sync. */
const remarks = {
  blocked: { conclusion: "neutral", title: "The sync is blocked" },
  delayed: { conclusion: "neutral", title: "The sync is waiting" },
  resolved: { conclusion: "success", title: "The nodes match the default branch now" },
} as const;

/** Checks whether a check's external id is an outcome. */
export const isOutcome = (id: string): id is MergeOutcome => Object.hasOwn(outcomes, id);

interface SyncCheck<State> {
  readonly cluster: Cluster;
  readonly sha: string;
  readonly state: State;
  /** Markdown. */
  readonly summary: string;
}

/** Puts the failed changes that a plan would retry before a check's summary. */
export function withFailedChanges(summary: string, plan: OperationPlan | undefined, cluster: Cluster): string {
  const findings = plan?.redactor.data(plan.findings.filter(isFailedChange)) ?? [];
  return [...findings.map((finding) => `⚠️ ${failedChangeLine(finding, aboutCluster(cluster))}`), summary].join("\n\n");
}

/** Shows how the sync of a commit has ended. */
export function showOutcome(github: GitHub, check: SyncCheck<MergeOutcome>, abortable: Abortable): Promise<void> {
  const { cluster, sha, state, summary } = check;
  return recordCheckRun(
    github,
    { name: syncCheckOf(cluster), sha, externalId: state, summary, ...outcomes[state] },
    abortable,
  );
}

/** Shows a state before or after the outcome. Returns false if the check has shown it already. */
export async function showRemark(github: GitHub, check: SyncCheck<keyof typeof remarks>, abortable: Abortable) {
  const { cluster, sha, state, summary } = check;
  const place = { name: syncCheckOf(cluster), sha };
  const [newest] = await listCheckRuns(github, place, abortable);
  if (newest?.externalId === state) return false;

  await recordCheckRun(github, { ...place, externalId: state, summary, ...remarks[state] }, abortable);
  return true;
}

/** Reads the state of a push's check. Anyone with write access can forge a check, so use this only for display. */
export async function readShownState(github: GitHub, cluster: Cluster, push: Push, abortable: Abortable) {
  const checks = await listCheckRuns(github, { name: syncCheckOf(cluster), sha: checkedSha(push) }, abortable);
  // An `outage` check only restarts the soak time, and says nothing about the push's sync.
  const shown = checks.find(({ at, externalId }) => at >= push.at && externalId !== "outage");
  return shown && { state: shown.externalId, at: shown.at };
}
