/**
 * Chooses what one round of a sync does to one node. A round is one pass over the nodes: `talos` installs an
 * intermediate version, `config` applies only the config, and `nodes` installs the desired version with its config.
 */

import { valuesAt } from "../../diff/dangers/watched-value.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import { pendingInstall } from "../../diff/install-record.ts";
import { runsTarget } from "../../health/node-state.ts";
import { plural } from "../../shared/plain-text.ts";
import { parseImageReference } from "../../talos/images/image-reference.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { applyConfig, applyWith } from "../apply/apply-config.ts";
import { factsOf, type NodeContext, type NodeTask } from "../execution/node-task.ts";
import { retryNode } from "../execution/poll.ts";
import type { Round } from "../state/operation-record.ts";
import { readOwnConfig } from "../steps/read-own-config.ts";
import type { ConfigChange } from "../steps/verify-config.ts";
import { type UpgradeTarget, upgradeNode } from "../upgrade/upgrade-node.ts";
import { chooseConfigTiming } from "./choose-config-timing.ts";
import { configChangeOf, type NodeDrift } from "./node-goal.ts";

/** Chooses a node's work in a round: a Talos upgrade, a config change, or both. `predictDrift` has to agree with it. */
export async function chooseSyncTask(round: Round, drift: NodeDrift): Promise<NodeTask> {
  const { desired, target, facts, rebootMode } = drift;
  const awaitsImage = round.kind !== "nodes" && target !== undefined && !runsTarget(facts, target);
  const configComesLater =
    round.kind === "talos" || (round.kind === "nodes" && (await chooseConfigTiming(drift)) === "after");
  const change = configComesLater ? keepConfig(drift) : configChangeOf(drift, awaitsImage);
  // An install is pending until the next reboot, which would boot its image.
  const hasPendingInstall = pendingInstall(facts) !== undefined;

  if (round.kind === "talos" && target !== undefined) {
    return upgradeWithConfig(drift, atVersion(target, round.version), change);
  }
  if (round.kind === "nodes" && target !== undefined && (hasPendingInstall || !runsTarget(facts, target))) {
    return upgradeWithConfig(drift, target, change);
  }

  const apply = applyConfig(desired.node, change, {
    mode: "auto",
    rebootMode,
    skipsDrain: drift.skipsDrain,
    revertAfterSeconds: 0, // Only used in mode `try`.
  });
  const wouldBootPending = hasPendingInstall && apply.intent.disrupts && target !== undefined;
  return wouldBootPending ? discardInstallWithConfig(drift, change) : apply;
}

function keepConfig(drift: NodeDrift): ConfigChange {
  return { ...configChangeOf({ ...drift, documents: [] }, false), config: drift.live.config };
}

/** Plans a config change whose reboot discards a pending install, by "upgrading" to the Talos that already runs. */
function discardInstallWithConfig(drift: NodeDrift, change: ConfigChange): NodeTask {
  const running = { version: drift.facts.version, schematicId: drift.facts.schematicId };
  // Nothing is installed, so the image is never pulled, and the intent has none for the gates to check.
  const task = upgradeWithConfig(drift, { ...running, image: "" }, change);
  return { ...task, intent: { ...task.intent, target: running } };
}

/** Returns the same installer and schematic with another Talos version. */
export function atVersion(target: UpgradeTarget, version: string): UpgradeTarget {
  return { ...target, version, image: `${parseImageReference(target.image)?.repository}:${version}` };
}

/**
 * Plans an upgrade with a config change.
 *
 * Stages the config after the drain, so that one reboot activates it together with the image.
 */
function upgradeWithConfig(
  { desired, current, facts, rebootMode }: NodeDrift,
  target: UpgradeTarget,
  change: ConfigChange,
): NodeTask {
  const { node } = desired;
  // `unsaved`: the node runs the desired config, but would boot with another one.
  const stagesConfig = !change.unchanged || change.unsaved;
  const beforeReboot = stagesConfig ? (context: NodeContext) => applyWith(context, change, "staged") : undefined;
  const upgrade = upgradeNode(node, target, { stage: false, mode: rebootMode, facts, beforeReboot });

  const prefix = change.unchanged ? "replaces the config on disk, " : `${plural(change.changes.length, "change")} and `;
  return {
    ...upgrade,
    changes: change.changes,
    // If only the installer's settings change, a rollback can try to rebuild the old config from the old image.
    previousImage: change.isInert && !change.unchanged ? installerOf(current) : undefined,
    networkChange: change.changesNetwork ? "untried" : undefined,
    effects: change.unchanged ? undefined : change.effects,
    restarts: change.unchanged ? undefined : change.restarts,
    summary: `${stagesConfig ? prefix : ""}Talos ${upgrade.summary}`,
    status: async (view, ports, abortable) => {
      const status = await upgrade.status(view, ports, abortable);
      const wasInterrupted = view.entry?.attempt !== undefined;
      if (status === "done" && stagesConfig && wasInterrupted) {
        // The node may have booted the new image before the config was staged, so throw unless it runs the new config.
        // With the journal's `entry`, the configs that this operation sent earlier would pass too.
        await readOwnConfig({ node, entry: undefined, ports, ...abortable }, sha256(change.config));
      }
      return status;
    },
    run: async (context, status) => {
      // Throws if someone else has changed the config since the plan.
      await retryNode(() => readOwnConfig(context, sha256(change.live)), context);
      if (stagesConfig) await checkAccepted(context, change);
      await upgrade.run(context, status);
      if (stagesConfig) await context.verify({ config: change.config });
    },
  };
}

function installerOf(config: MachineConfig): NodeTask["previousImage"] {
  const reference = valuesAt(config, "machine.install.image")[0]?.text;
  return reference ? { field: "installer", reference } : undefined;
}

/**
 * Validates the config on the node in a dry run, so that a rejection can't leave a drained node with a new image.
 *
 * Skips a node with another config on disk, because up to Talos 1.14.0, even a dry run cancels the timer of try mode.
 * See Talos v1.14.0 and v1.14.1, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
async function checkAccepted(context: NodeContext, { config }: ConfigChange): Promise<void> {
  const { node, reading, ports, signal } = context;
  if (factsOf(node, reading).stagedConfig) return;

  await context.holdLock();
  const dryRun = () => ports.nodeControl.apply(node, { config, mode: "staged", dryRun: true }, { signal });
  await context.step("check", (detail) => retryNode(dryRun, { ...context, detail }));
}
