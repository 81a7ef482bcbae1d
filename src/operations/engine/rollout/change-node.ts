/**
 * The steps around every node change: record the baseline, run the task, uncordon the node, and verify it.
 *
 * The task's `status` says how far an earlier run got:
 * - `pending`: the task runs from its start, after a new baseline is recorded.
 * - `started`: the task finishes its work, and the node is verified against the earlier baseline.
 * - `done`: the task is skipped, but the node may still have to be uncordoned and verified.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { parseProbeTargets } from "../../../health/node-probes/probe-node.ts";
import { normallyAdmits } from "../../../health/pod-hosts.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import { checkStop, type Execution } from "../../execution/execution.ts";
import type { JournalUpdate } from "../../execution/journal.ts";
import type { NodeContext, NodeTask, NodeView } from "../../execution/node-task.ts";
import { hashFields } from "../../rules/affected-nodes.ts";
import { needsWatch } from "../../rules/revert-strategy.ts";
import type { ChangeAction } from "../../rules/rollout.ts";
import { isRevertOf } from "../../rules/rollout-scope.ts";
import { hasWindowClosed, isStale } from "../../rules/stale-decision.ts";
import { hasSentConfig } from "../../state/node-attempt.ts";
import type { Complete } from "../../state/node-lifecycle.ts";
import { baselineOf } from "../../state/operation-record.ts";
import { takesEffect } from "../../state/planned-task.ts";
import { waitForStorageStatus } from "../../steps/wait-for-storage-status.ts";
import { readBaseline, readBoot, readLive } from "./baseline.ts";
import { createNodeContext, startOf } from "./create-node-context.ts";
import { readRevertible } from "./late-revert.ts";
import { noteStalePods } from "./note-stale-pods.ts";
import { keepPreviousNetwork, withPreviousNetwork } from "./previous-networks.ts";
import { rethrowWithDiagnosis } from "./rethrow-with-diagnosis.ts";
import { runAndVerify } from "./run-and-verify.ts";

export interface NodeChange extends ChangeAction {
  readonly task: NodeTask;
  readonly view: NodeView;
  readonly awaitCordons: () => Promise<void>;
  /** The nodes that were already sent back to `decide` after a slow preparation. `watchPreparation` adds to it. */
  readonly sentBack: Set<string>;
}

/** Thrown to return a node to `decide` before the node is disrupted. See `rules/stale-decision.ts`. */
class StaleDecision extends Error {}

/**
 * Does what is left of a node's work, and verifies the node.
 * @returns the update that completes the node. After a `StaleDecision`, it does nothing, and `decide` runs again.
 * @throws UserError that includes the node's state, and the log of what failed
 */
export async function changeNode(change: NodeChange, execution: Execution): Promise<JournalUpdate> {
  const { node: name, task, view, status, isFirst: isCanary, awaitCordons } = change;
  const { journal, progress, observer } = execution;
  const endWork = progress.startWork(name);
  // These two need the journal entry from before `begin`.
  const requireFreshDecision = watchPreparation(change, execution);
  const isWatched = needsWatch(task, isCanary, journal.entry(name));
  const wasStartedEarlier = view.entry?.attempt !== undefined;
  const hasWork = status !== "done" || wasStartedEarlier;
  let hasCompleted = false;

  try {
    await progress.step(name, "check", () => begin(change, execution));
    // The context reads the baseline from the journal, so `begin` has to come first.
    const first = startOf(task, view, status);
    const options = { first, isWatched, awaitCordons, requireFreshDecision };
    const context = createNodeContext(task, view, options, execution);
    const isVerified = await runAndVerify(context, status, execution).catch((error) =>
      rethrowWithDiagnosis(error, context, execution),
    );
    const isRevert = isRevertOf(name, journal.current());
    if (isRevert && task.config) noteStalePods(context, journal.current().changedValues.since, execution);
    // A failure on a later node must not bring the failed change back to this one.
    const revertible = isVerified && !isRevert ? await readRevertible(context, execution) : undefined;
    const verified = isVerified ? await readVerified(context.node, execution) : undefined;
    if (isVerified) await waitForStorageStatus(context, execution);
    const changesNetwork = isVerified && !isRevert && (await hasNetworkChange(context, execution));
    hasCompleted = true;
    return () => {
      journal.note(name, { kind: "complete", hasWorked: hasWork, verified, revertible });
      countChange(change, changesNetwork, execution);
    };
  } catch (error) {
    if (!(error instanceof StaleDecision)) throw error;
    return () => undefined;
  } finally {
    endWork(hasWork && hasCompleted);
    observer.noteChange(task.intent.node);
  }
}

/**
 * Returns the guard that a task calls after its preparation, such as an image pull, and before it disrupts the node.
 * If the decision to start is outdated by then, the guard records that and throws `StaleDecision`.
 */
function watchPreparation({ node: name, isFirst, sentBack }: NodeChange, execution: Execution): () => void {
  const { clock, cluster, journal } = execution;
  const startedAt = clock.now();
  const earlier = journal.entry(name);
  const { acceptedFailures } = journal.current();
  const sendBack = () => {
    // Undo `begin`, or a failure whose number keeps changing could never be accepted. No other node has started since.
    if (isFirst) journal.update({ acceptedFailures });
    return new StaleDecision();
  };

  return () => {
    if (hasWindowClosed(startedAt, clock.now(), cluster)) {
      // By the next window, the baseline is too old to blame anything on the change.
      if (earlier) journal.note(name, { kind: "postpone", earlier });
      throw sendBack();
    }

    if (!isStale(clock.now() - startedAt, cluster)) return;
    // Send a node back only once, or one that is always slow would never start. A request to stop still sends it back.
    if (sentBack.has(name) && checkStop(execution) === undefined) return;
    sentBack.add(name);
    throw sendBack();
  };
}

/** Records the start of the change and the baseline. The journal is stored with the node's first write. */
async function begin(action: NodeChange, execution: Execution) {
  const { node: name, task, view, status, changeKind, acceptedFailures } = action;
  const { journal, previousStates } = execution;
  if (status === "done") return;
  if (acceptedFailures !== undefined) journal.update({ acceptedFailures });

  // A task that has started may have changed the node, so the current state is no baseline.
  const needsBaseline = status !== "started" && takesEffect(task);
  if (!needsBaseline) return journal.note(name, { kind: "begin", changeKind });

  const { before, config } = await readBaseline(task, view, action, execution);
  const kubernetesNode = findKubernetesNode(view, view.observation.kubernetes);
  const isUntainted = kubernetesNode !== undefined && normallyAdmits(kubernetesNode);
  if (isUntainted) {
    // If the change taints this node, later drains must not mistake it for a node that never ran apps.
    const formerPodHosts = [...new Set([...journal.current().carryover.formerPodHosts, name])];
    journal.update({ carryover: { formerPodHosts } });
  }
  // A repair or a revert replaces settings that may be the faulty ones.
  const wasHealthy =
    before.config !== undefined && before.symptoms.length === 0 && !isRevertOf(name, journal.current());
  if (task.networkChange && config && wasHealthy) await keepPreviousNetwork(view.node, config, execution);

  journal.note(name, { kind: "begin", changeKind, before, changedFields: hashFields(task) });
  previousStates.set(name, { config, before, task });
}

async function readVerified(node: Node, execution: Execution): Promise<Complete["verified"]> {
  const { keys = [] } = baselineOf(execution.journal.entry(node.name))?.probeTargets ?? {};
  const passedPodProbes = parseProbeTargets(keys).flatMap(({ key, probe }) => (probe.podChecks ? key : []));
  return { boot: (await readBoot(node, execution)).id, passedPodProbes };
}

/** A resumed task finds its config on the node, and so doesn't know that it has changed the network. */
async function hasNetworkChange(context: NodeContext, execution: Execution): Promise<boolean> {
  const { node, task, entry } = context;
  if (task.networkChange) return true;
  if (!hasSentConfig(entry) || !execution.previousNetworks.has(node.name)) return false;

  const live = await readLive(context).catch(ignoreUserError);
  return live === undefined || withPreviousNetwork(node, live.config, execution) !== undefined;
}

/** Lists a node with a network change, and counts it toward the size of later batches, even if it wasn't verified. */
function countChange({ node: name, changeKind }: NodeChange, changesNetwork: boolean, { journal }: Execution): void {
  if (changesNetwork) {
    const { networkChangedNodes = [] } = journal.current();
    journal.update({ networkChangedNodes: [...new Set([...networkChangedNodes, name])] });
  }
  if (changeKind === undefined) return;

  const counts = journal.current().verifiedCountByKind;
  journal.update({ verifiedCountByKind: { ...counts, [changeKind]: (counts[changeKind] ?? 0) + 1 } });
}
