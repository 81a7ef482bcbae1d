/** Waits for evicted apps. Each must be ready again, on any node, before the next drain and before the rollout ends. */

import { describeMissingApps } from "../../health/apps/describe-missing-apps.ts";
import { type EvictedApp, keyOfApp } from "../../health/apps/evicted-apps.ts";
import { type AppStatus, listMissing } from "../../health/apps/read-app-statuses.ts";
import { waitingCode } from "../state/operation-record.ts";
import { missingAppsHint } from "../state/revert-hint.ts";
import type { Decision, ObservedState, Wait } from "./rollout.ts";
import { type ClusterAndActions, isRevertOf, type RolloutJournal, type RolloutScope } from "./rollout-scope.ts";

/**
 * Lists the evicted apps that should be ready by now.
 * An app isn't due while its node, which it may need, is drained.
 */
export function listDueApps({ journal, nodes, state }: RolloutScope<ClusterAndActions>): readonly EvictedApp[] {
  const isBackInService = (name: string) => !state.running.has(name) && !nodes.get(name)?.isDrained;
  return journal.carryover.evictedApps
    .map((app) => ({ ...app, nodes: app.nodes.filter(isBackInService) }))
    .filter(({ nodes }) => nodes.length > 0);
}

/**
 * Decides to stop tracking the apps that have recovered, so that a later, unrelated failure isn't blamed on the change.
 *
 * A *tolerated* app isn't ready, but isn't waited for either. It stays tracked while any other app is missing. For
 * example, a database may have no pod only because its operator is missing too.
 */
export function settleApps({ state: { apps = [] } }: RolloutScope): Decision | undefined {
  const settled = listMissing(apps).length === 0 ? apps : apps.filter(({ state }) => state === "ready");
  return settled.length === 0 ? undefined : { kind: "settle-apps", settled };
}

/**
 * Removes the settled apps. An app that was also evicted from a node still in progress stays listed for that node.
 *
 * If such an app is only tolerated, it keeps all its nodes, because any of them may be the reason for tolerating it.
 */
export function withoutSettled(apps: readonly EvictedApp[], settled: readonly AppStatus[]): readonly EvictedApp[] {
  const statuses = new Map(settled.map((status) => [keyOfApp(status.app), status]));
  return apps.flatMap((app) => {
    const status = statuses.get(keyOfApp(app));
    // The status only covers the nodes that are back in service: see `listDueApps`.
    const unsettledNodes = app.nodes.filter((name) => !status?.app.nodes.includes(name));
    if (unsettledNodes.length === 0) return [];
    return status?.state === "ready" ? { ...app, nodes: unsettledNodes } : app;
  });
}

/**
 * Checks whether a decision stops waiting for the missing apps, by pausing or by starting a revert anyway.
 * A pause after a request to stop doesn't count, because the apps may have had no time to start.
 */
export function stopsWaitingForApps(next: Decision, journal: RolloutJournal, { stop }: ObservedState): boolean {
  if (next.kind === "pause") return next.reason.code === waitingCode && stop === undefined;
  return next.kind === "start" && next.actions.some(({ kind, node }) => kind === "change" && isRevertOf(node, journal));
}

/** Marks the missing apps as overdue, and records the node on which each app's pod is stuck. */
export function withOverdue(apps: readonly EvictedApp[], statuses: readonly AppStatus[] = []): readonly EvictedApp[] {
  const missing = new Map(statuses.filter(({ state }) => state === "missing").map((one) => [keyOfApp(one.app), one]));
  return apps.map((app) => {
    const status = missing.get(keyOfApp(app));
    return status ? { ...app, isOverdue: true, stuckOn: status.pod?.node } : app;
  });
}

/** Returns one wait for all missing apps, or none. */
export function waitsForApps(statuses: readonly AppStatus[] | undefined): readonly Wait[] {
  const missing = listMissing(statuses);
  if (missing.length === 0) return [];

  const { message, evidence, hint } = describeMissingApps(missing);
  return [{ obstacle: "apps_missing", message, evidence: evidence.join("; "), hint: `${hint} ${missingAppsHint}` }];
}
