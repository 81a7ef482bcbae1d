/**
 * Separates a network change from the work that reboots a node, so that a sync can apply the change in try mode first.
 *
 * A staged config that cuts the node off can only be removed at the node's console.
 */

import { compareConfigs } from "../../diff/compare-configs.ts";
import { forecastReboot } from "../../diff/forecast-reboot.ts";
import { withNetworkOf } from "../../diff/network-changes.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { validateConfig } from "../../talos/validation/validate-config.ts";
import type { NodeDrift } from "./node-goal.ts";

/** Limits the drift to the network settings. */
export function limitToNetwork(drift: NodeDrift): NodeDrift {
  const config = withNetworkOf(drift.config, drift.current);
  return { ...drift, config, documents: compareConfigs(config, drift.current) };
}

/**
 * Checks that the running Talos can try the node's network change on its own.
 *
 * An unhealthy node is left out, because it can't pass verification before the rest of the sync has repaired it.
 */
export async function canTryNetworkFirst(drift: NodeDrift): Promise<boolean> {
  const { current, facts, live, needsRepair } = drift;
  if (needsRepair || facts.stagedConfig) return false;

  const { config, documents } = limitToNetwork(drift);
  if (forecastReboot(documents, facts.version, live.etcdAddresses).kind !== "none") return false;

  const listErrors = async (one: MachineConfig) =>
    (await validateConfig(one, { talosVersion: facts.version })).flatMap(({ severity, message }) =>
      severity === "error" ? message : [],
    );
  const accepted = await listErrors(current);
  return (await listErrors(config)).every((message) => accepted.includes(message));
}
