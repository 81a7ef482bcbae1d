import type { StorageSystem } from "../../health/operators/operator.ts";
import type { StorageState } from "../../health/operators/storage-state.ts";
import type { Execution } from "../execution/execution.ts";
import type { NodeContext } from "../execution/node-task.ts";
import { poll, waitWhile } from "../execution/poll.ts";
import { listAwaitedRefreshes } from "../rules/awaited-refreshes.ts";

/** How long to retry a failed read. After that, a status from before the change is normally overdue. */
const retrySeconds = 180;

/**
 * Waits for the storage operator's next status after a node's change, so that an older status can't hide its effect.
 *
 * It never fails. If no new status arrives, the old one counts as outdated.
 */
export async function waitForStorageStatus(context: NodeContext, execution: Execution): Promise<void> {
  const { observer, storage } = execution;
  if (listAwaitedRefreshes(context.task, storage.latest()).length === 0) return;

  // The change may have been the repair of the Kubernetes API, which may also stay down.
  const isApiUp = context.observation.kubernetes.kind === "read";
  const observation = isApiUp ? context.observation : await observer.around([]);
  if (observation.kubernetes.kind !== "read") return;

  for (const system of listAwaitedRefreshes(context.task, storage.latest())) {
    const read = async () => {
      const reading = (await storage.read(observation)).find((one) => one.system === system);
      if (reading === undefined) return { volumes: [], faults: [] };
      return reading.kind === "read" ? reading.state : undefined;
    };
    await waitForRefresh(system, read, context, execution);
  }
}

/** @param read returns undefined if the storage can't be read */
async function waitForRefresh(
  { refresh }: StorageSystem,
  read: () => Promise<StorageState | undefined>,
  context: NodeContext,
  execution: Execution,
): Promise<void> {
  const { volumes = [], refreshes: before = [] } = (await poll(read, execution, retrySeconds)) ?? {};
  const hasCopies = volumes.some(({ copies }) => copies.some(({ node }) => node === context.kubernetesName));
  // Unlike a config, a new kubelet can't cut the storage off from another node.
  if (before.length === 0 || (context.task.restartsKubernetes && !hasCopies)) return;

  // Look for a different refresh instead of a later one, because the runner's clock may differ from the operator's.
  const findProblem = async () => {
    const latest = await read();
    const isOld = latest === undefined || latest.refreshes?.some(({ id }) => before.some((old) => old.id === id));
    return isOld ? refresh?.awaited : undefined;
  };
  const seconds = Math.min(Math.max(...before.map(({ maxAgeSeconds }) => maxAgeSeconds)), execution.maxWaitSeconds);
  await context.step("storage", (detail) => waitWhile(findProblem, execution, seconds, detail));
}
