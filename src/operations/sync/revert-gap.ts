/** Splits the revert of a failed change from the rest of a commit, so that it can have the first rounds of a sync. */

import { isRevert, revertedConfig, talosChange } from "../../diff/changed-values.ts";
import { compareConfigs } from "../../diff/compare-configs.ts";
import { pendingInstall } from "../../diff/install-record.ts";
import { minorsBetween } from "../../health/gates/gate-versions.ts";
import { runsTarget } from "../../health/node-state.ts";
import type { Round } from "../state/operation-record.ts";
import type { NodeGap } from "./node-goal.ts";

/**
 * Limits a gap to the previous values that the node gets back.
 *
 * For example, a sysctl has failed. Alice reverts its commit, and Renovate has raised Talos in the meantime. The
 * result lacks only the previous sysctl, and has no target.
 */
export function revertGap(gap: NodeGap): NodeGap {
  const { current, facts, target, failedValues = [] } = gap;
  const nothing = { ...gap, config: current, documents: [], target: undefined };

  const reverted = revertedConfig(current, gap.config, failedValues);
  // An older minor version may not read the config that stays.
  const canGoBack = reverted !== undefined || minorsBetween(facts.version, target?.version ?? "") === 0;
  const keepsTarget =
    target && (runsTarget(facts, target) || (canGoBack && isRevert(talosChange(facts, target), failedValues)));
  // A reboot for the config would start that install.
  if (!keepsTarget && pendingInstall(facts)) return nothing;

  const config = reverted ?? current;
  return { ...gap, config, documents: compareConfigs(config, current), target: keepsTarget ? target : undefined };
}

/** Lists the `revertGap` of each node that gets a previous value back. */
export function listRevertGaps(gaps: readonly NodeGap[]): readonly NodeGap[] {
  return gaps
    .filter(({ failedValues }) => failedValues !== undefined)
    .map(revertGap)
    .filter(({ documents, facts, target }) => documents.length > 0 || (target && !runsTarget(facts, target)));
}

/** Returns the part of a gap that a round works on. */
export function gapIn(round: Round, gap: NodeGap): NodeGap {
  return round.reverts && round.kind !== "kubernetes" ? revertGap(gap) : gap;
}
