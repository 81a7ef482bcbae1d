/** Predicts whether the revert of a config needs a reboot. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { compareConfigs } from "../../../diff/compare-configs.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import { explainReboot, forecastReboot } from "../../../diff/forecast-reboot.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { shortList } from "../../../shared/plain-text.ts";
import type { NodeTask } from "../../execution/node-task.ts";
import type { PendingReboot } from "../../state/pending-reboot.ts";

/** Finds the part of a task's config that applies without a reboot, but can only be reverted with a reboot. */
export function findKeptChange(task: NodeTask, live: LiveNode, boot: string | undefined): PendingReboot | undefined {
  const { config, intent } = task;
  if (config === undefined) return undefined;

  const changed = { ...live, config };
  const rebootsToRevert = listRebootFields(intent.node, changed, live.config);
  const rebootsToApply = rebootsToRevert.length > 0 ? listRebootFields(intent.node, live, config) : [];
  const fields = rebootsToRevert.filter((field) => !rebootsToApply.includes(field));
  if (fields.length === 0) return undefined;

  const [note] = explainReboot(compareWithLive(intent.node, changed, live.config).documents, live.version);
  const reason = note?.message ?? `Talos keeps the change to ${shortList(fields, 4)} until the node reboots`;
  return { reason, config: sha256(live.config), boot };
}

/** Lists the fields for which the node has to reboot if it gets this config. */
export function listRebootFields(node: Node, live: LiveNode, config: Uint8Array): readonly string[] {
  const forecast = forecastReboot(compareWithLive(node, live, config).documents, live.version, live.etcdAddresses);
  return forecast.kind === "none" ? [] : forecast.paths;
}

/** Parses a config that the node is to get, and compares it with the node's active config. */
export function compareWithLive(node: Node, live: LiveNode, config: Uint8Array) {
  const desired = parseLiveConfig(node, { ...live, config }).config;
  return { desired, documents: compareConfigs(desired, parseLiveConfig(node, live).config) };
}
