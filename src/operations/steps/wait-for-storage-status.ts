import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { findMatchingObjects } from "../../health/gates/run-checks.ts";
import type { Refresh, RefreshRules } from "../../health/operators/operator.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import type { NodeContext } from "../execution/node-task.ts";
import { retry, waitWhile } from "../execution/poll.ts";
import { type AwaitedRefresh, listAwaitedRefreshes } from "../rules/awaited-refreshes.ts";

/**
 * Waits for the storage operator's next status after a node's change, so that the checks don't judge the change by an
 * older status.
 *
 * It never fails. If no new status arrives, the checks report that the old one is outdated or unreadable.
 */
export async function waitForStorageStatus(context: NodeContext, execution: Execution): Promise<void> {
  for (const awaited of listAwaitedRefreshes(context.task, execution.cluster)) {
    await waitForRefresh(context, awaited, execution);
  }
}

async function waitForRefresh(
  context: NodeContext,
  { rules, checks }: AwaitedRefresh,
  execution: Execution,
): Promise<void> {
  const read = () => readRefreshes(checks, rules, execution);
  // After an outage of this length, a status from before the change is normally overdue.
  // With `--without-lock`, the Kubernetes API may be down for the whole operation.
  const retrySeconds = execution.intent.consents.withoutLock ? 0 : rules.defaultMaxAgeSeconds;
  const before = await retry(read, execution, retrySeconds).catch(ignoreUserError);
  if (before === undefined || before.length === 0) return;
  // Unlike a config, a new kubelet can't cut the storage off from another node.
  if (context.task.restartsKubernetes && (await runsElsewhere(before, context))) return;

  // Look for a different timestamp instead of a later one, because the runner's clock may differ from the operator's.
  const isOld = ({ namespace, lastChecked }: Refresh) =>
    before.some((old) => old.namespace === namespace && old.lastChecked === lastChecked);
  const findProblem = async () => {
    const latest = (await read().catch(ignoreUserError)) ?? before;
    return latest.some(isOld) ? rules.awaited : undefined;
  };
  const seconds = Math.min(Math.max(...before.map(({ maxAgeSeconds }) => maxAgeSeconds)), execution.maxWaitSeconds);
  await context.step("storage", (detail) => waitWhile(findProblem, execution, seconds, detail));
}

/** Checks that the storage's pods are all on other nodes, apart from DaemonSet pods. False if that is unknown. */
async function runsElsewhere(refreshes: readonly Refresh[], { kubernetesName, ports, signal }: NodeContext) {
  const namespaces = refreshes.map(({ namespace }) => namespace);
  const pods = (await ports.probes.kubernetes.podsIn(namespaces, { signal }).catch(ignoreUserError)) ?? [];
  const daemons = pods.filter(({ namespace, owner }) => namespaces.includes(namespace) && owner !== "DaemonSet");
  return kubernetesName !== undefined && daemons.length > 0 && daemons.every(({ node }) => node !== kubernetesName);
}

/** Reads the last refresh of each checked object that isn't overdue. @throws UserError if they can't be read */
async function readRefreshes(
  checks: readonly HealthCheck[],
  { lastOf }: RefreshRules,
  { ports, clock, signal }: Execution,
): Promise<readonly Refresh[]> {
  const objects = await Promise.all(checks.map((check) => findMatchingObjects(check, ports.probes.kubernetes, signal)));

  const refreshes = objects.flat().flatMap((object) => lastOf(object, clock.now()) ?? []);
  return refreshes.filter(({ isOverdue }) => !isOverdue);
}
