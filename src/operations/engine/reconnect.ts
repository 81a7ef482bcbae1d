/**
 * Resumes interrupted work: hold the lock, wait for the nodes to settle, then read the journal, observe and decide.
 *
 * A step never resumes halfway, because its request may have reached the node, and another node may have failed since.
 * There are two ways to get the lock and the plan:
 * - After a pause or an interrupted run, `continueOperation` acquires the lock, and plans the journal's command again.
 * - After a lost connection, the process still has the plan, and `reconnect` reacquires the lock.
 *
 * For example, a run is interrupted while m02 reboots. The journal has m02 as `changing`, with its old boot time. The
 * next run waits for the boot, and `decide` starts m02 first, because m02 is drained. The task's `status` finds the
 * work done: a new boot for `reboot`, the target version for `upgrade`. So `changeNode` only uncordons and verifies
 * m02. If the reboot request never arrived, the task starts over.
 */

import type { Node } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { retry } from "../execution/poll.ts";
import { wasReplacedManually } from "../rules/interrupted-change.ts";
import { limitOf } from "../rules/obstacles.ts";
import { hasSentConfig } from "../state/node-attempt.ts";
import { changedSincePlan } from "../steps/read-own-config.ts";
import { awaitSettled } from "./await-settled.ts";
import { isLostConnection, isUnanswered } from "./is-lost-connection.ts";

/**
 * Waits until this process holds the lock again, and the node whose work was interrupted has settled.
 *
 * @throws UserError `kubernetes_unreachable`, `unreachable`, `plan_changed`, or `lock_held` if another process has held
 * the lock since
 */
export function reconnect(execution: Execution, node?: Node): Promise<void> {
  const { journal, progress, cluster, ports } = execution;
  const limits = cluster.operations;
  // If the lock expires during the first write, the second write reacquires it.
  const store = () => journal.open(execution).catch(() => journal.open(execution));

  return progress.step(node?.name, "wait", async (detail) => {
    detail("for the connection to the cluster");
    await retry(store, { ...execution, detail }, limitOf("no_answer", limits), isUnanswered);
    if (node === undefined) return;

    await awaitSettled(node, journal.entry(node.name), { ...execution, limits, probe: ports.probes.nodes });
    await requireNoManualChange(node, execution);
  });
}

/**
 * Throws `plan_changed` if a user replaced the node's config during the outage. Planning applies the same rule.
 *
 * Waits for a node that becomes reachable later than the Kubernetes API. `readOwnConfig` can't replace this check,
 * because it accepts the config from before the change, which is what a manual revert restores.
 */
async function requireNoManualChange(node: Node, execution: Execution): Promise<void> {
  const { journal, cluster } = execution;
  const entry = journal.entry(node.name);
  if (entry === undefined || !hasSentConfig(entry)) return;

  const live = await retry(() => readSavedState(node, execution), execution, limitOf("no_answer", cluster.operations));
  if (wasReplacedManually(entry, live, journal.current())) throw changedSincePlan(node);
}

/** Reads a node's configs, and the marker of its last save. @throws UserError `unreachable` */
async function readSavedState(node: Node, { ports, signal }: Execution) {
  const [configs, reading] = await Promise.all([
    ports.liveNodes.read(node, { signal }),
    ports.probes.nodes.observe(node, { signal }),
  ]);
  if (configs.kind === "read" && reading.kind === "read") return { ...configs.live, lastSave: reading.facts.lastSave };

  const hint = "Run `continue` when the node is reachable again.";
  throw new UserError(`Cannot resume: ${node.name} is unreachable`, { code: "unreachable", hint });
}

/** Runs cluster-wide work, and retries once after a lost connection. `work` must observe before it writes. */
export async function withReconnect<T>(work: () => Promise<T>, execution: Execution): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(await isLostConnection(error, execution))) throw error;
  }
  await reconnect(execution);
  return work();
}
