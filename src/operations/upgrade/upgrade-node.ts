/**
 * Upgrades one node to another Talos version or schematic.
 *
 * An install is *pending* from the start of the installer until the next boot. Never install while one is pending,
 * because that would delete the running Talos from the disk: see `rebootFirst`. `isStaged` means that the pending
 * install is complete, and is the target.
 */

import type { Node, RebootMode } from "../../desired/cluster/cluster.ts";
import { type InstallRecord, isInstallOf, isStaged, pendingInstall, runsSystem } from "../../diff/install-record.ts";
import type { NodeTarget } from "../../health/intent.ts";
import { hasRebooted, runsTarget } from "../../health/node-state.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { hasFeature } from "../../talos/releases.ts";
import { factsOf, type NodeContext, type NodeTask, type WaitContext } from "../execution/node-task.ts";
import { retryNode } from "../execution/poll.ts";
import type { NodeRecord } from "../state/operation-record.ts";
import type { TaskStatus } from "../state/planned-task.ts";
import {
  adoptInstall,
  installOnce,
  readSameBoot,
  rebootIntoDefault,
  recordStart,
  rewriteRecord,
  switchEntry,
  type UpgradeTarget,
} from "../steps/boot-entries.ts";
import { afterFailure, disruptNode, takeDown, uncordonCurrentNode } from "../steps/disrupt-node.ts";
import { pullWithRetries } from "../steps/pull-image.ts";
import { waitUntilBack } from "../steps/wait-for-node.ts";
import { summarizeUpgrade } from "./summarize-upgrade.ts";

export type { UpgradeTarget };

export interface UpgradeOptions {
  /** Install now, boot into it at the next reboot. */
  readonly stage: boolean;
  readonly mode: RebootMode;
  readonly facts: NodeFacts;
  /** Runs on the drained node. */
  readonly beforeReboot?: (context: NodeContext) => Promise<void>;
}

/** The status of an upgrade that Talos rolled back. It has to be reported, whereas `pending` would repeat it. */
const rolledBack: TaskStatus = "started";

/**
 * Plans the work that brings one node to the target image.
 *
 * From Talos 1.13 on, pull, install and reboot are separate steps. Older versions do all of them in one call.
 * See Talos v1.13.9, api/machine/lifecycle.proto.
 */
export function upgradeNode(node: Node, target: UpgradeTarget, options: UpgradeOptions): NodeTask {
  const { stage, mode, facts } = options;
  // Before Talos 1.13, even a staged upgrade reboots.
  // See Talos v1.11.5, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
  const staysUp = stage && hasInstallApi(facts);
  const isDone = (current: NodeFacts) => {
    if (pendingInstall(current) === undefined) return runsTarget(current, target);
    return staysUp && isStaged(current, target);
  };
  const unchanged = isDone(facts);
  const disrupts = !staysUp && !unchanged;
  const hasImage = runsTarget(facts, target) || isStaged(facts, target);

  return {
    intent: { node, disrupts, drains: disrupts, leavesEtcd: false, target },
    unchanged,
    image: target.image,
    pulls: hasImage ? undefined : target.image,
    revertible: !staysUp,
    rebootMode: mode,
    summary: summarizeUpgrade(facts, target, { staysUp, mode }),
    status: async ({ reading, entry }) => {
      if (reading.kind !== "read") return "pending";
      if (isDone(reading.facts)) return "done";
      return wasRolledBack(reading.facts, entry, target) ? rolledBack : "pending";
    },
    run: async (context, status) => {
      const running = factsOf(node, context.reading);
      if (status === rolledBack) return reportRollback(context, target);
      if (!hasInstallApi(running)) return upgradeAtOnce(context, running, target, options);
      if (stage) return installOnly(context, running, target);
      return bootIntoTarget(context, running, target, options);
    },
  };
}

/** Plans a task that keeps the node's running Talos. Nothing is installed, so the intent has no image to check. */
export function keepRunning(node: Node, options: UpgradeOptions): NodeTask {
  const { version, schematicId } = options.facts;
  const task = upgradeNode(node, { version, schematicId, image: "" }, options);
  return { ...task, intent: { ...task.intent, target: { version, schematicId } } };
}

const hasInstallApi = ({ version }: NodeFacts): boolean => hasFeature(version, "install-api");

/** Checks whether the interrupted operation rebooted the node, and it came back with the old version. */
function wasRolledBack(running: NodeFacts, entry: NodeRecord | undefined, target: UpgradeTarget): boolean {
  const { image, start, disruption } = entry?.attempt ?? {};
  const wasInterrupted = image === target.image && entry?.phase.kind !== "failed";
  if (!wasInterrupted || start === undefined) return false;

  // Unless the target was installed, the reboot may have served to resolve another pending install. See `rebootFirst`.
  const { install } = running;
  const wasInstalled = install !== undefined && install.state !== "started" && isInstallOf(install, target);
  if (!wasInstalled || pendingInstall(running) !== undefined) return false;

  // After a rollback that we requested, the old version is expected.
  const requestedBootIntoTarget = disruption !== undefined && disruption.by !== "rollback";
  return requestedBootIntoTarget && hasRebooted(start.bootTime, running.bootTime);
}

/** Waits for a node that Talos rolled back, so that `waitUntilBack` throws `node_rolled_back`. */
async function reportRollback(context: NodeContext, target: UpgradeTarget): Promise<void> {
  try {
    await context.step("wait", (detail) => waitUntilBack(context, { target, detail }));
    await uncordonCurrentNode(context);
  } catch (error) {
    throw await afterFailure(context, error);
  }
}

/** Installs the target unless it is staged, and reboots into it. */
async function bootIntoTarget(
  context: NodeContext,
  running: NodeFacts,
  target: UpgradeTarget,
  options: UpgradeOptions,
) {
  const pending = pendingInstall(running);
  if (pending !== undefined && !isStaged(running, target)) return rebootFirst(context, pending, target, options);

  const { mode, beforeReboot } = options;
  const pinnedImage = pending ? target.image : await snapshotAndPull(context, target.image);
  await disruptNode(context, {
    afterDrain: async () => {
      if (pending) await adoptInstall(context, running, pending);
      else await installOnce(context, running, target, pinnedImage);
      await beforeReboot?.(context);
    },
    act: (power) => rebootIntoDefault(context, power, mode),
    wait: async () => completeRecord(context, await waitForReboot(context, running, target), target),
  });
}

/** Adds the result to the install record of a node that has booted the target, so that no reading needs Kubernetes. */
async function completeRecord(context: NodeContext, { install }: NodeFacts, target: UpgradeTarget): Promise<void> {
  if (install === undefined || !isInstallOf(install, target)) return;
  // The upgrade has worked even if this write fails.
  await rewriteRecord(context, { ...install, state: "installed" }).catch(ignoreUserError);
}

/**
 * Upgrades a node that has run an installer since its last boot. The node is drained once, but may reboot repeatedly.
 *
 * An installer may keep only the default boot entry. For example, m02 runs v1.13.7 and has v1.13.8 staged, which is now
 * the default. Installing v1.13.9 would delete v1.13.7, the only version known to work. So m02 first reboots into
 * v1.13.7 with a rollback, and then installs v1.13.9.
 *
 * If the earlier install was interrupted, the default entry is unknown. m02 then reboots to find out, and is rolled
 * back if it boots v1.13.8.
 */
async function rebootFirst(
  context: NodeContext,
  pending: InstallRecord,
  target: UpgradeTarget,
  options: UpgradeOptions,
) {
  const { mode, beforeReboot } = options;
  const before = factsOf(context.node, context.reading);
  // A missing image must be noticed before the drain.
  if (!runsTarget(before, target)) await snapshotAndPull(context, target.image);
  const isPendingTheDefault = pending.state === "installed";

  await disruptNode(context, {
    afterDrain: async () => {
      // `switchEntry` toggles the default entry, so first make sure that the node hasn't rebooted during the drain.
      if (isPendingTheDefault) await readSameBoot(context, before);
      else await adoptInstall(context, before, pending);
      await beforeReboot?.(context);
    },
    act: (power) => (isPendingTheDefault ? switchEntry(context, power) : rebootIntoDefault(context, power, mode)),
    wait: async () => {
      const booted = await waitForReboot(context, before);
      // A damaged record would look like a pending install in every boot.
      if (pending.isDamaged) await rewriteRecord(context, pending);

      const afterReboot = await rollBackIfUnwanted(context, booted, before, target);
      if (runsTarget(afterReboot, target)) return completeRecord(context, afterReboot, target);

      const pinnedImage = await snapshotAndPull(context, target.image);
      await context.gate();
      await installOnce(context, afterReboot, target, pinnedImage);
      await takeDown(context, (power) => rebootIntoDefault(context, power, mode));
      await completeRecord(context, await waitForReboot(context, afterReboot, target), target);
    },
  });
}

/** Rolls back if the node booted neither the target nor `before`. The gates only checked the path from `before`. */
async function rollBackIfUnwanted(context: NodeContext, booted: NodeFacts, before: NodeFacts, target: UpgradeTarget) {
  if (runsTarget(booted, target) || runsSystem(booted, before)) return booted;

  await takeDown(context, (power) => switchEntry(context, power));
  return waitForReboot(context, booted, { version: before.version, schematicId: before.schematicId });
}

async function installOnly(context: NodeContext, running: NodeFacts, target: UpgradeTarget): Promise<void> {
  await installOnce(context, running, target, await snapshotAndPull(context, target.image));
  await context.step("verify", async (detail) => detail(`${target.version} starts at the next reboot`));
}

/** Takes the etcd snapshot if one is due, pulls the installer, and returns the image reference to install. */
async function snapshotAndPull(context: NodeContext, image: string): Promise<string> {
  const { node, ports, limits } = context;
  await context.snapshot();
  return context.write("pull", (detail) => {
    const onProgress = (percent: number) => detail(`${Math.floor(percent)} %`);
    return pullWithRetries({ node, image, seconds: limits.installSeconds }, { ...context, detail }, (signal) => {
      const pullOnce = () =>
        context.holdLock().then(() => ports.nodeControl.pullImage(node, image, { signal, onProgress }));
      return retryNode(pullOnce, { ...context, signal, detail });
    });
  });
}

/** Upgrades a node before Talos 1.13, where one call installs and reboots. */
async function upgradeAtOnce(
  context: NodeContext,
  running: NodeFacts,
  target: UpgradeTarget,
  { stage, mode, beforeReboot }: UpgradeOptions,
): Promise<void> {
  const { node, limits, signal } = context;
  // An unstaged upgrade makes Talos drain the node, which fails without the Kubernetes API. Staging skips the drain.
  // See Talos v1.11.5, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go and
  // pkg/kubernetes/kubernetes.go.
  const isStaging = stage || !context.task.intent.drains || context.observation.kubernetes.kind !== "read";

  await context.pullAhead(target.image);
  await disruptNode(context, {
    afterDrain: async () => beforeReboot?.(context),
    act: (power) =>
      context.write("upgrade", async () => {
        await recordStart(context, running, target, "at-once");
        await power.upgradeAtOnce(node, target.image, { stage: isStaging, mode, signal });
      }),
    wait: () => waitForReboot(context, running, target, limits.installSeconds + limits.rebootSeconds),
  });
}

function waitForReboot(
  context: WaitContext,
  before: NodeFacts,
  target: NodeTarget = {},
  seconds?: number,
): Promise<NodeFacts> {
  return context.step("wait", async (detail) => {
    const facts = await waitUntilBack(context, { bootTimeBefore: before.bootTime, target, detail, seconds });
    detail(facts.version);
    return facts;
  });
}
