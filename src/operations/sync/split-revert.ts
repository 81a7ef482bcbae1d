/** Separates the revert of a failed change from the rest of a commit, so that a sync can apply the revert first. */

import { configChanges, isRevert, revertedConfig, talosChanges, type ValueChange } from "../../diff/changed-values.ts";
import { compareConfigs } from "../../diff/compare-configs.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { pendingInstall } from "../../diff/install-record.ts";
import { runsTarget } from "../../health/node-state.ts";
import { minorsBetween } from "../../talos/images/talos-version.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { atVersion } from "./choose-task.ts";
import type { NodeDrift } from "./node-goal.ts";

/**
 * Limits the drift to the changes that revert a failed change.
 *
 * For example, a sysctl change has failed. Alice reverts its commit, and Renovate has updated Talos in the meantime.
 * The result contains only the sysctl's revert, and has no upgrade target.
 */
export function limitToRevert(drift: NodeDrift): NodeDrift {
  const { current, facts, failedValues = [] } = drift;
  const configWithRevert = revertedConfig(current, drift.config, failedValues);
  const previous = previousTarget(drift);
  // Without a config revert, stay within the minor version. An older Talos may be unable to read the config.
  const mayRevertTalos = configWithRevert !== undefined || minorsBetween(facts.version, previous?.version ?? "") === 0;
  const target = mayRevertTalos ? previous : undefined;

  // Keep the config if an unrelated install is pending, because a reboot for the config would boot that install.
  const hasOtherInstall = target === undefined && pendingInstall(facts) !== undefined;
  const config = hasOtherInstall ? current : (configWithRevert ?? current);
  return { ...drift, config, documents: compareConfigs(config, current), target };
}

/**
 * Returns the image that reverts a failed version or schematic, or undefined if Git's target has no such revert.
 * If that is Git's target, or the target already runs, returns the same object: `predictRevert` compares identities.
 */
function previousTarget({ facts, target, failedValues = [] }: NodeDrift): NodeDrift["target"] {
  if (target === undefined || runsTarget(facts, target)) return target;

  const [version, schematic] = talosChanges(facts, target);
  const revertsVersion = isRevert(version, failedValues);
  const revertsSchematic = isRevert(schematic, failedValues);
  const hasUnrelatedVersion = !revertsVersion && version.from !== version.to;
  const hasUnrelatedSchematic = !revertsSchematic && schematic.from !== schematic.to;
  if (!revertsVersion && !revertsSchematic) return undefined;
  // Git's image always brings its schematic, but an unrelated version can be left to the later rounds.
  if (hasUnrelatedSchematic) return undefined;
  return hasUnrelatedVersion ? atVersion(target, facts.version) : target;
}

/** Returns the drifts of the nodes that have something to revert, limited to that revert. */
export function listRevertDrifts(drifts: readonly NodeDrift[]): readonly NodeDrift[] {
  const hasWork = (drift: NodeDrift) =>
    drift.documents.length > 0 || (drift.target && !runsTarget(drift.facts, drift.target)) || hasUnsavedRevert(drift);
  return drifts
    .filter(({ failedValues }) => failedValues !== undefined)
    .map(limitToRevert)
    .filter(hasWork);
}

/**
 * Checks whether an interrupted revert left the previous config in try mode, so that the failed config would return.
 *
 * A node on which the failed change is only staged looks the same, so Git must contain a revert too.
 */
function hasUnsavedRevert({ desired, live, current: active, complete: inGit, failedValues = [] }: NodeDrift): boolean {
  const { persistent: onDisk } = parseLiveConfig(desired.node, live);
  if (onDisk === undefined) return false;

  const fromDiskTo = (config: MachineConfig) => configChanges(onDisk, config).filter(({ from, to }) => from !== to);
  const revertsFailure = (change: ValueChange) => isRevert(change, failedValues);
  const unsaved = fromDiskTo(active);
  return unsaved.length > 0 && unsaved.every(revertsFailure) && fromDiskTo(inGit).some(revertsFailure);
}
