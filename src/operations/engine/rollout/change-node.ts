/**
 * The steps around every node change: record the baseline, run the task, uncordon the node, and verify it.
 *
 * `status` describes only the task. A node whose task is `done` may still have to be uncordoned and verified.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import { damagedMemberHint } from "../../../health/etcd-repair.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { parseProbeTargets } from "../../../health/node-probes/probe-node.ts";
import type { Symptom } from "../../../health/node-symptoms.ts";
import { admits } from "../../../health/pod-hosts.ts";
import { UserError } from "../../../shared/errors.ts";
import { checkStop, type Execution } from "../../execution/execution.ts";
import type { NodeContext, NodeTask, NodeView, Verification } from "../../execution/node-task.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import { hashFields } from "../../rules/affected-nodes.ts";
import { obstacleOfSymptoms } from "../../rules/classify-failure.ts";
import { meaningOf } from "../../rules/obstacles.ts";
import { needsWatch } from "../../rules/revert-strategy.ts";
import type { ChangeAction } from "../../rules/rollout.ts";
import { isRevertOf } from "../../rules/rollout-scope.ts";
import { hasWindowClosed, isStale } from "../../rules/stale-decision.ts";
import type { Complete } from "../../state/node-lifecycle.ts";
import { baselineOf, bootSecondsLeft, openChangeOf, resumeSeconds } from "../../state/operation-record.ts";
import { describePendingReboot, pendingReboot } from "../../state/pending-reboot.ts";
import { takesEffect } from "../../state/planned-task.ts";
import type { DrainOptions } from "../../steps/cordon-and-drain.ts";
import { uncordonCurrentNode } from "../../steps/disrupt-node.ts";
import { readFailureLog } from "../../steps/verify-node.ts";
import { waitUntilBack } from "../../steps/wait-for-node.ts";
import { readBaseline, readBoot } from "./baseline.ts";
import { createNodeContext, startOf } from "./create-node-context.ts";
import { readRevertible } from "./late-revert.ts";
import { noteStalePods } from "./note-stale-pods.ts";

/** Records the result of an action in the journal. The loop calls it before its next observation. */
export type JournalUpdate = () => void;

export interface NodeChange extends ChangeAction {
  readonly task: NodeTask;
  readonly view: NodeView;
  readonly awaitCordons: DrainOptions["awaitCordons"];
  /** The nodes that were already sent back to `decide` after a slow preparation. `watchPreparation` adds to it. */
  readonly sentBack: Set<string>;
}

/** Thrown to return a node to `decide` before the node is disrupted. See `rules/stale-decision.ts`. */
class StaleDecision extends Error {}

const stillUnhealthyHint =
  "The node had this problem before the change. If other damaged nodes are the cause, run `<command>` to repair them. " +
  "To proceed without this node, run `<command> --allow unhealthy-nodes`.";

/**
 * Does what is left of a node's work, and verifies the node.
 * @returns the update that completes the node. After a `StaleDecision`, it does nothing, so the node stays pending.
 * @throws UserError that includes the node's state, and the log of what failed
 */
export async function changeNode(change: NodeChange, execution: Execution): Promise<JournalUpdate> {
  const { node: name, task, view, status, isFirst, awaitCordons } = change;
  const { journal, progress, observer } = execution;
  const endWork = progress.startWork(name);
  const requireFreshDecision = watchPreparation(change, execution);
  const isWatched = needsWatch(task, isFirst, journal.entry(name));
  const hasWork = status !== "done" || view.entry?.attempt !== undefined;
  let hasCompleted = false;

  try {
    await progress.step(name, "check", () => begin(change, execution));
    // The context reads the baseline from the journal, so `begin` has to come first.
    const first = startOf(task, view, status);
    const context = createNodeContext(task, view, { first, isWatched, awaitCordons, requireFreshDecision }, execution);
    const isVerified = await runAndVerify(context, change, execution).catch((error) =>
      rethrowWithDiagnosis(error, context, execution),
    );
    const isRevert = isRevertOf(name, journal.current());
    if (isRevert && task.config) noteStalePods(context, journal.current().changedValues.since, execution);
    // A failure on a later node must not bring the failed change back to this one.
    const revertible = isVerified && !isRevert ? await readRevertible(context, execution) : undefined;
    const verified = isVerified ? await readVerified(context.node, execution) : undefined;
    hasCompleted = true;
    return () => noteEnd(change, { kind: "complete", hasWorked: hasWork, verified, revertible }, execution);
  } catch (error) {
    if (!(error instanceof StaleDecision)) throw error;
    return () => undefined;
  } finally {
    endWork(hasWork && hasCompleted);
    observer.noteChange(task.intent.node);
  }
}

/** Returns a function that throws StaleDecision if `decide` has to be asked again. */
function watchPreparation({ node: name, sentBack }: NodeChange, execution: Execution): () => void {
  const { clock, cluster, journal } = execution;
  const startedAt = clock.now();
  const earlier = journal.entry(name);

  return () => {
    if (hasWindowClosed(startedAt, clock.now(), cluster)) {
      // By the next window, the baseline is too old to blame anything on the change.
      if (earlier) journal.note(name, { kind: "postpone", earlier });
      throw new StaleDecision();
    }

    if (!isStale(clock.now() - startedAt, cluster)) return;
    // Send a node back only once, or one that is always slow would never start. A request to stop still sends it back.
    if (sentBack.has(name) && checkStop(execution) === undefined) return;
    sentBack.add(name);
    throw new StaleDecision();
  };
}

/** Records the start of the change and the baseline. The journal is stored with the node's first write. */
async function begin(action: NodeChange, execution: Execution) {
  const { node: name, task, view, status, changeKind } = action;
  const { journal, previousStates } = execution;
  if (status === "done") return;

  // A task that has started may have changed the node, so the current state is no baseline.
  const needsBaseline = status !== "started" && takesEffect(task);
  if (!needsBaseline) return journal.note(name, { kind: "begin", changeKind });

  const { before, config } = await readBaseline(task, view, action, execution);
  const kubernetesNode = findKubernetesNode(view, view.observation.kubernetes);
  if (kubernetesNode && admits(kubernetesNode)) {
    const formerPodHosts = [...new Set([...journal.current().carryover.formerPodHosts, name])];
    journal.update({ carryover: { formerPodHosts } });
  }
  journal.note(name, { kind: "begin", changeKind, before, changedFields: hashFields(task) });
  previousStates.set(name, { config, before, task });
}

/** Runs the task, returns the node to service and verifies it. Returns false if verification was skipped or waived. */
async function runAndVerify(context: NodeContext, { status }: NodeChange, execution: Execution): Promise<boolean> {
  const { node, task, before, observation } = context;
  const { journal } = execution;
  // A task may verify the node itself, for example before it confirms a config in try mode.
  let verifying: Promise<void> | undefined;
  const verifyOnce = (options?: Verification) => {
    verifying ??= context.verify(options);
    return verifying;
  };

  try {
    if (status !== "done") await task.run({ ...context, verify: verifyOnce }, status);
    // A repair that has brought the Kubernetes API back acquires the lock.
    if (observation.kubernetes.kind !== "read") await journal.open(execution);
    const hasTaskUncordoned = status !== "done" && journal.entry(node.name)?.attempt?.cordon === "removed";
    const hasTaskVerified = verifying !== undefined;
    if (!hasTaskUncordoned && !hasTaskVerified) await returnToService(context, execution);
    if (before === undefined || !takesEffect(task)) return false;

    await verifyOnce();
    return true;
  } catch (error) {
    // Symptoms can only be tolerated after all writes: the verification has started, and no config is in try mode.
    if (verifying === undefined) throw error;
    const isInTryMode = openChangeOf(journal.entry(node.name))?.revertsAt !== undefined;
    if (isInTryMode) throw error;

    const symptoms = findUnhealthy(error)?.symptoms;
    if (symptoms && mayContinueDespite(symptoms, node.name, execution)) return false;
    throw error;
  }
}

/**
 * Checks whether the rollout may continue despite a node's symptoms, either with consent or during a revert.
 * A node with deferred verification may keep its earlier symptoms, because reverting the next node may fix them.
 */
function mayContinueDespite(symptoms: readonly Symptom[], name: string, { journal, intent }: Execution): boolean {
  const entry = journal.entry(name);
  const obstacle = obstacleOfSymptoms(symptoms, entry);
  return (
    meaningOf(obstacle, intent.consents) === "accepted" ||
    (obstacle === "damaged" && entry?.deferredBaseline !== undefined)
  );
}

/** Waits for a node that an interrupted operation has left cordoned or booting, and removes our cordon. */
async function returnToService(context: NodeContext, { owned }: Execution): Promise<void> {
  const { observation, reading, entry, task, limits } = context;
  const { node, staysAway } = task.intent;
  const hasOurCordon =
    owned.has(node.name) && findKubernetesNode({ node, reading }, observation.kubernetes)?.cordon !== undefined;
  const { disruption } = entry?.attempt ?? {};
  if (!hasOurCordon && disruption === undefined) return;

  const isDownOnPurpose = staysAway === true && reading.kind !== "read";
  if (!isDownOnPurpose) {
    // After a takeover, only the inherited baseline shows that the replaced operation rebooted the node.
    const { probeTargets } = context.before ?? {};
    const inherited = probeTargets?.hasRebooted ? ({ by: "reboot", at: probeTargets.at } as const) : undefined;
    const seconds = Math.max(resumeSeconds, bootSecondsLeft(disruption ?? inherited, limits, context.clock.now()));
    await context.step("wait", (detail) => waitUntilBack(context, { seconds, detail }));
  }
  if (hasOurCordon) await uncordonCurrentNode(context);
}

/** Rethrows the error. If the node is unhealthy, adds a hint and the log of the failed component. */
async function rethrowWithDiagnosis(
  error: unknown,
  context: NodeContext,
  { journal, isPublished }: Execution,
): Promise<never> {
  const symptoms = findUnhealthy(error)?.symptoms;
  if (symptoms === undefined || !(error instanceof UserError) || context.signal.aborted) throw error;

  const log = await readFailureLog({ ...context, isPublished }, symptoms);
  const details = { code: error.code, log, cause: error };
  const reboot = await findPendingReboot(context);
  if (reboot !== undefined) {
    throw new UserError(`${error.message}. ${reboot.message}`, { ...details, hint: reboot.hint });
  }

  const isStillUnhealthy = obstacleOfSymptoms(symptoms, journal.entry(context.node.name)) === "damaged";
  const memberHint = context.task.intent.wipes
    ? undefined
    : damagedMemberHint(context.observation.nodes, context.node.name);
  const hint = isStillUnhealthy ? (memberHint ?? stillUnhealthyHint) : error.hint;
  throw new UserError(error.message, { ...details, hint });
}

/** Describes a revert of an earlier operation that isn't in effect yet. */
async function findPendingReboot({ node, task, before, reading, ports, signal }: NodeContext) {
  const pending = task.unchanged && reading.kind === "read" && pendingReboot(before, reading.facts);
  if (!pending) return undefined;

  const now = await ports.liveNodes.read(node, { signal });
  const isReverted = now.kind === "read" && sha256(now.live.config) === pending.config;
  return isReverted ? describePendingReboot(node.name, pending) : undefined;
}

async function readVerified(node: Node, execution: Execution): Promise<Complete["verified"]> {
  const { keys = [] } = baselineOf(execution.journal.entry(node.name))?.probeTargets ?? {};
  const passedPodProbes = parseProbeTargets(keys).flatMap(({ key, probe }) => (probe.podChecks ? key : []));
  return { boot: (await readBoot(node, execution)).id, passedPodProbes };
}

function noteEnd({ node: name, changeKind }: NodeChange, event: Complete, { journal }: Execution): void {
  journal.note(name, event);
  if (changeKind === undefined) return;

  const counts = journal.current().verifiedCountByKind;
  journal.update({ verifiedCountByKind: { ...counts, [changeKind]: (counts[changeKind] ?? 0) + 1 } });
}
