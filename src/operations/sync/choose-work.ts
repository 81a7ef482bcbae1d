/** What one round of a sync does to one node. */

import { parseImageReference } from "../../config/images/image-reference.ts";
import { pendingInstall } from "../../diff/install-record.ts";
import { runsTarget } from "../../health/node-state.ts";
import { applyConfig, applyWith, checkLive } from "../apply/apply-config.ts";
import { factsOf, type NodeTurn, type NodeWork } from "../execution/node-work.ts";
import type { Round } from "../state/operation-record.ts";
import type { ConfigChange } from "../steps/verify-config.ts";
import { type UpgradeTarget, upgradeNode } from "../upgrade/upgrade-node.ts";
import { configChangeOf, type NodeGap, timeConfig } from "./node-goal.ts";

export async function chooseWork(round: Round, gap: NodeGap): Promise<NodeWork> {
  const { desired, target, facts, rebootMode } = gap;
  const change = configChangeOf(gap);
  const noChange = { ...change, config: change.live, unchanged: true, unsaved: facts.stagedConfig };
  const isPending = pendingInstall(facts) !== undefined;
  if (round.kind === "talos" && target !== undefined)
    return upgradeWith(gap, atVersion(target, round.version), noChange);
  if (round.kind === "nodes" && target !== undefined && (isPending || !runsTarget(facts, target))) {
    return upgradeWith(gap, target, (await timeConfig(gap)) === "after" ? noChange : change);
  }

  const apply = applyConfig(desired.node, change, {
    mode: "auto",
    rebootMode,
    skipsDrain: gap.skipsDrain,
    revertAfterSeconds: 0,
  });
  const startsPending = isPending && apply.intent.disrupts && target !== undefined;
  return startsPending ? discardWith(gap, change) : apply;
}

/** Reboots for a config, but into the running Talos. Nothing is installed, so there is no image to check. */
function discardWith(gap: NodeGap, change: ConfigChange): NodeWork {
  const running = { version: gap.facts.version, schematicId: gap.facts.schematicId };
  const work = upgradeWith(gap, { ...running, image: "" }, change);
  return { ...work, intent: { ...work.intent, target: running } };
}

function atVersion(target: UpgradeTarget, version: string): UpgradeTarget {
  return { ...target, version, image: `${parseImageReference(target.image)?.repository}:${version}` };
}

/** Stages the config after the drain, so that one reboot activates it together with the image. */
function upgradeWith({ desired, facts, rebootMode }: NodeGap, target: UpgradeTarget, change: ConfigChange): NodeWork {
  const { node } = desired;
  const stages = !change.unchanged || change.unsaved;
  const beforeReboot = (turn: NodeTurn) => applyWith(turn, change, "staged");
  const upgrade = upgradeNode(node, target, { stage: false, mode: rebootMode, facts, ...(stages && { beforeReboot }) });
  const changes = change.changes === 1 ? "1 change" : `${change.changes} changes`;
  const prefix = change.unchanged ? "replaces the config on disk, " : `${changes} and `;
  return {
    ...upgrade,
    summary: `${stages ? prefix : ""}Talos ${upgrade.summary}`,
    run: async (turn) => {
      await checkLive(node, change, turn.ports, turn);
      if (stages) await checkAccepted(turn, change);
      await upgrade.run(turn);
      if (stages) await turn.verify({ config: change.config });
    },
  };
}

/** A rejected config must not leave a drained node with a new image. A dry run would cancel the revert of a try. */
async function checkAccepted(turn: NodeTurn, { config }: ConfigChange): Promise<void> {
  const { node, reading, ports, signal } = turn;
  if (factsOf(node, reading).stagedConfig) return;
  await turn.holdLock();
  await turn.step("check", () => ports.nodeControl.apply(node, { config, mode: "staged", dryRun: true }, { signal }));
}
