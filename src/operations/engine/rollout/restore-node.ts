/** Restores the config and Talos version that a node had before its change, and verifies the result. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import { runsSystem } from "../../../diff/install-record.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { isApiDown } from "../../../health/api-outage.ts";
import { errorsOf } from "../../../health/gate.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import { type Problem, UserError } from "../../../shared/errors.ts";
import { requirePassed } from "../../execution/await-gates.ts";
import type { Execution } from "../../execution/execution.ts";
import { factsOf, type NodeContext, type NodeTask, viewOf } from "../../execution/node-task.ts";
import { apiSeconds, poll, retry } from "../../execution/poll.ts";
import { toGateResult } from "../../rules/evaluate-gates.ts";
import { isOwnConfig } from "../../rules/own-config.ts";
import { chooseRevertStrategy } from "../../rules/revert-strategy.ts";
import { hasOurCordon } from "../../rules/rollout-scope.ts";
import { parseBootedSystem } from "../../state/booted-system.ts";
import { mayRebootToRevert } from "../../state/node-attempt.ts";
import type { RevertCause } from "../../state/node-lifecycle.ts";
import { openChangeOf, undoesNetwork, waitingCode } from "../../state/operation-record.ts";
import { uncordonCurrentNode } from "../../steps/disrupt-node.ts";
import { gateRollback } from "../../steps/gate-rollback.ts";
import { changedSincePlan } from "../../steps/read-own-config.ts";
import { drainAndReboot } from "../../steps/reboot-node.ts";
import { rollbackNode } from "../../steps/rollback-node.ts";
import { saveTriedConfig } from "../../steps/save-tried-config.ts";
import { verifyNode } from "../../steps/verify-config.ts";
import { requireReachable } from "../../steps/verify-effects.ts";
import { type FindRegressions, watchRegressions } from "../../steps/watch-regressions.ts";
import { awaitEtcdRestart } from "./await-etcd-restart.ts";
import { readLive } from "./baseline.ts";
import { createNodeContext } from "./create-node-context.ts";
import { listRebootFields } from "./forecast-revert.ts";
import { noteStalePods } from "./note-stale-pods.ts";
import { findPreviousConfig, LostConfigError } from "./previous-config.ts";
import { withPreviousNetwork } from "./previous-networks.ts";

export interface Restoration {
  readonly task: NodeTask;
  readonly cause: RevertCause;
  /** The message of the failure. */
  readonly failure: string;
  /** Fails at once if the revert would have to wait for etcd. The caller repeats the revert later. */
  readonly cannotWait?: true;
}

/** Extra time to wait for try mode to expire, because a node can restore its config later than announced. */
const graceSeconds = 30;

/**
 * Restores the node's previous state. If that fails and the config is in try mode, waits for try mode to expire.
 *
 * Talos restores the previous config on a timer, which works even if we can't write to the node.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_runtime.go.
 */
export async function restorePreviousState(revert: Restoration, execution: Execution): Promise<void> {
  const { node } = revert.task.intent;
  try {
    await restore(revert, execution);
  } catch (error) {
    // A revert that waits has staged the previous config, which ends try mode.
    if (!(error instanceof UserError) || error.code === waitingCode || !(await waitForTryModeExpiry(node, execution)))
      throw error;
  }
}

/** Sends the previous config, then rolls back or reboots the node if that is needed. */
async function restore({ task, cause, failure, cannotWait }: Restoration, execution: Execution): Promise<void> {
  const context = await openRevertContext(task, execution, observerFor(task.intent.node, execution));
  const { node, before, ports, signal } = context;
  const facts = factsOf(node, context.reading);
  const live = await readLive(context);

  // A user may have repaired the node manually while the revert was interrupted.
  const entry = execution.journal.entry(node.name);
  const isOwn = isOwnConfig(live.persistentConfig ?? live.config, entry?.sentConfigs, before?.config);
  if (entry?.phase.kind === "reverting" && !isOwn) throw changedSincePlan(node);

  const { previousConfig, isMixed } = chooseConfig(node, live, execution);
  const config = previousConfig ?? live.config;

  const hasRebooted = context.task.intent.disrupts;
  const strategy = chooseRevertStrategy({
    hasRebooted,
    runsOldSystem: runsSystem(facts, parseBootedSystem(before?.system)),
    needsReboot: hasRebooted && listRebootFields(node, live, config).length > 0,
  });
  const needsTalosRollback = strategy === "rollback";
  // An interrupted revert may already have done the rollback.
  const revertsTalos = needsTalosRollback || entry?.attempt?.disruption?.by === "rollback";
  // Without the previous config, only a rollback of Talos can help. `verifyRevert` then reports the lost config.
  if (previousConfig === undefined && !revertsTalos) throw new LostConfigError(node.name, execution);

  // Update the hash, because a config rebuilt from the previous image may be formatted differently than the original.
  const baseline = before && previousConfig ? { ...before, config: sha256(previousConfig) } : before;
  if (needsTalosRollback) requirePassed(toGateResult(errorsOf(await gateRollback(node, facts, config, baseline))));

  const isAlreadyActive = Buffer.compare(config, live.config) === 0 && !facts.stagedConfig;
  execution.journal.note(node.name, { kind: "revert", cause, failure, before: baseline });
  if (isAlreadyActive && cause === "other-node") return execution.journal.note(node.name, { kind: "revert-saved" });

  const seconds = cannotWait ? 0 : context.limits.rebootSeconds;
  if (strategy === "apply") await awaitEtcdRestart(context, { live, config, seconds }, execution);

  // Send the previous config before the drain, so that an interruption can no longer lose the config.
  await context.write({ step: "revert", config: isAlreadyActive ? undefined : config }, async (detail) => {
    const target = isMixed ? "network settings" : "config";
    detail(`to its previous ${needsTalosRollback ? "Talos" : target}`);
    // With a config in try mode, another try would make Talos restore that one.
    const hasBootedSince = facts.bootTime * 1000 > execution.journal.current().startedAt;
    if (isMixed && hasBootedSince && !hasRebooted && !facts.stagedConfig) return tryAndSave(context, config);

    const mode = strategy === "apply" ? "no-reboot" : "staged";
    if (!isAlreadyActive) await ports.nodeControl.apply(node, { config, mode }, { signal });
  });
  execution.journal.note(node.name, { kind: "revert-saved" });

  if (needsTalosRollback) await rollbackNode(node, facts).run({ ...context, before: baseline }, "pending");
  if (strategy === "reboot") await drainAndReboot(context, task.rebootMode ?? context.limits.rebootMode);
}

/** Returns the config to restore, and whether it combines the previous network settings with later changes. */
function chooseConfig(node: Node, live: LiveNode, execution: Execution) {
  const previousConfig = findPreviousConfig(node.name, live, execution);
  if (!undoesNetwork(execution.journal.entry(node.name))) return { previousConfig, isMixed: false };

  const kept = previousConfig ?? live.config;
  const mixed = withPreviousNetwork(node, kept, execution);
  return { previousConfig: mixed ?? kept, isMixed: mixed !== undefined };
}

/** Tries old network settings that have never run in this boot, which may have renamed the links. */
async function tryAndSave(context: NodeContext, config: Uint8Array): Promise<void> {
  const { node, ports, limits, clock, signal } = context;
  const revertAfterSeconds = limits.stabilizationSeconds + 2 * apiSeconds;
  const revertsAt = clock.now() + revertAfterSeconds * 1000;
  await ports.nodeControl.apply(node, { config, mode: "try", revertAfterSeconds }, { signal });
  await clock.sleep(limits.stabilizationSeconds * 1000, signal);
  await requireReachable(context);
  await context.holdLock();
  await saveTriedConfig(context, config, revertsAt);
}

/**
 * Returns how to observe the cluster before a revert. Without a reboot, only the node itself is read again, because
 * an offline node can delay an observation by half a minute.
 */
function observerFor(node: Node, execution: Execution): typeof observeWithKubernetes {
  const latest = execution.observer.latest();
  if (latest === undefined || mayRebootToRevert(execution.journal.entry(node.name))) return observeWithKubernetes;

  return async () => {
    const reading = await execution.ports.probes.nodes.observe(node, execution);
    return { ...latest, nodes: latest.nodes.map((one) => (one.node.name === node.name ? { node, reading } : one)) };
  };
}

/**
 * Creates the context for a revert, whose gates tolerate the unhealthy node.
 * Its `task.intent.disrupts` says whether the change may have rebooted the node. Only then may the revert reboot it.
 */
async function openRevertContext(
  task: NodeTask,
  execution: Execution,
  observeCluster = observeWithKubernetes,
): Promise<NodeContext> {
  const { node } = task.intent;
  const observe = async () => {
    const view = viewOf(node.name, await observeCluster(execution), undefined);
    const { stage } = factsOf(node, view.reading);
    if (stage === "running" || stage === "booting") return view;
    throw new UserError("The node is still rebooting", { code: "node_busy" });
  };
  const view = await retry(observe, execution, apiSeconds);

  const disrupts = mayRebootToRevert(execution.journal.entry(node.name));
  const intent = { node, disrupts, drains: disrupts, leavesEtcd: false, isAutomaticRevert: true };
  const repair = { ...execution, intent: { ...execution.intent, nodes: [intent] } };
  // Skip the etcd snapshot. The change already took one, and a new snapshot would capture the broken state.
  return { ...createNodeContext({ ...task, intent }, view, {}, repair), snapshot: async () => undefined };
}

/**
 * Observes the cluster until Kubernetes responds, the nodes confirm an API outage, or the wait times out.
 *
 * Without Kubernetes, the revert skips the drain and the uncordon, so a lost response must not count as an outage.
 */
async function observeWithKubernetes(execution: Execution): Promise<ClusterObservation> {
  const observe = () => execution.observer.all();
  const attempt = async () => {
    const observation = await observe();
    const isConclusive = observation.kubernetes.kind === "read" || isApiDown(observation);
    return isConclusive ? observation : undefined;
  };
  return (await poll(attempt, execution, apiSeconds)) ?? observe();
}

/** Waits for try mode to expire. Returns true if the node was in try mode and now runs its previous config. */
async function waitForTryModeExpiry(node: Node, execution: Execution): Promise<boolean> {
  const { journal, progress, ports, clock, signal } = execution;
  const { revertsAt, before } = openChangeOf(journal.entry(node.name)) ?? {};
  if (revertsAt === undefined) return false;

  const runsPreviousConfig = async () => {
    const reading = await ports.liveNodes.read(node, { signal });
    return reading.kind === "read" && sha256(reading.live.config) === before?.config ? true : undefined;
  };
  return progress.step(node.name, "wait", async (detail) => {
    detail("for Talos to restore the previous config");
    const seconds = (revertsAt - clock.now()) / 1000 + graceSeconds;
    return (await poll(runsPreviousConfig, execution, seconds)) ?? false;
  });
}

/**
 * Waits until the reverted node is stable, and uncordons it.
 *
 * @returns a sentence about the node's state, and a hint if it still has the new config
 */
export async function verifyRevert(task: NodeTask, execution: Execution): Promise<Problem> {
  const reverted = withFewerEffects(await openRevertContext(task, execution));
  noteStalePods(reverted, reverted.before?.probeTargets?.at, execution);

  const findAll = watchRegressions(reverted.node, reverted.before, execution);
  // Other nodes may still have the change, so only what is wrong with this node alone counts.
  const findRegressions: FindRegressions = async (facts) =>
    (await findAll(facts)).filter(({ kind }) => kind !== "elsewhere");
  await verifyNode(reverted, { findRegressions });

  // Observe again, because the cordon wasn't visible if the Kubernetes API has only just recovered.
  const context = await openRevertContext(task, execution);
  const { node, observation, before } = context;
  if (hasOurCordon(context, observation)) await uncordonCurrentNode(context);

  const { version, config } = await readLive(context);
  if (sha256(config) !== before?.config) {
    const { message, hint } = new LostConfigError(node.name, execution);
    return { message: `${node.name} was rolled back to ${version}. ${message}`, hint };
  }
  const hasRebooted = context.task.intent.disrupts;
  const target = hasRebooted ? `${version} and its previous config` : "its previous config";
  return { message: `${node.name} was rolled back to ${target}, and is healthy again` };
}

/**
 * Limits the verification of effects, because the previous config may never have taken effect. What remains is the
 * controllers, and etcd, whose restart has to be over before the next member's.
 */
function withFewerEffects(context: NodeContext): NodeContext {
  const { before } = context;
  if (before?.effects === undefined) return context;

  const names = before.effects.names.filter((name) => name === "etcd");
  return { ...context, before: { ...before, effects: { ...before.effects, names } } };
}
