/**
 * Keeps each node's network settings from before its network change.
 *
 * Unlike a previous config, they can be put back after later rounds, and are small enough for the journal, so that a
 * resumed run has them too.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { compareConfigs } from "../../../diff/compare-configs.ts";
import { changesNetwork, extractNetwork, withNetworkOf } from "../../../diff/network-changes.ts";
import { encodeMachineConfig, parseSimilarConfig } from "../../../talos/tree/machine-config.ts";
import type { Execution } from "../../execution/execution.ts";
import { risksOnNetwork } from "../../rules/can-revert.ts";
import { sealNetworks, unsealNetworks } from "../../state/sealed-networks.ts";

/** Reads the settings that earlier runs have kept. */
export async function loadPreviousNetworks({ journal, id, previousNetworks, readKey }: Execution): Promise<void> {
  const sealed = journal.current().previousNetworks;
  const hash = sealed && (await readKey());
  for (const [name, text] of hash ? unsealNetworks(sealed, id, hash) : []) previousNetworks.set(name, text);
}

/** Keeps the network settings of a node's active config. The journal stores them with the node's first write. */
export async function keepPreviousNetwork(node: Node, config: Uint8Array, execution: Execution): Promise<void> {
  const { journal, id, previousNetworks, readKey, cluster } = execution;
  if (!cluster.operations.autoRevert || previousNetworks.has(node.name)) return;

  previousNetworks.set(node.name, encodeNetwork(node.name, config));
  const hash = await readKey();
  if (hash) journal.update({ previousNetworks: sealNetworks(previousNetworks, id, hash) });
}

/** Returns the YAML of a config's network settings, with any secrets. */
export function encodeNetwork(name: string, config: Uint8Array): string {
  return encodeMachineConfig(extractNetwork(parse(name, config)), { secrets: "reveal" });
}

/** Returns the config with the node's previous network settings. Undefined if it has them, or if they are unknown. */
export function withPreviousNetwork(node: Node, config: Uint8Array, execution: Execution): Uint8Array | undefined {
  const text = execution.previousNetworks.get(node.name);
  if (text === undefined) return undefined;

  const current = parse(node.name, config);
  const restored = withNetworkOf(parse(node.name, Buffer.from(text)), current);
  if (!changesNetwork(compareConfigs(restored, current))) return undefined;
  return Buffer.from(encodeMachineConfig(restored, { secrets: "reveal" }));
}

/** Checks whether a network change that a node has confirmed can be undone, with or without the rest of its config. */
export function canUndoNetwork(name: string, execution: Execution): boolean {
  const { previousNetworks, intent } = execution;
  const standsAlone = !intent.consents.allow?.some((consent) => risksOnNetwork.includes(consent));
  return previousNetworks.has(name) && (standsAlone || isLatestNetworkChange(name, execution));
}

/** Checks whether this run has the config from before the node's network change, and nothing has built on that change. */
export function isLatestNetworkChange(name: string, { previousStates, journal }: Execution): boolean {
  const isLatest = previousStates.get(name)?.task.networkChange !== undefined;
  return isLatest && journal.entry(name)?.revertible?.hasRebooted === false;
}

function parse(name: string, config: Uint8Array) {
  return parseSimilarConfig(new TextDecoder().decode(config), `active config of ${name}`);
}
