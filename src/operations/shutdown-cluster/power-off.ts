/** Shuts one node down, and follows it until it is off. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import type { ShutdownPorts } from "./shutdown-ports.ts";
import { callBriefly, tryBriefly } from "./try-briefly.ts";

export type PowerState =
  /** The node hasn't accepted the shutdown and doesn't answer, so it may be on or off. */
  | { readonly kind: "unreachable" }
  | { readonly kind: "refusing"; readonly reason: string }
  /** Talos can't shut down a machine without a config. */
  | { readonly kind: "maintenance" }
  /** `isSilent`: it didn't answer the last time. One lost answer doesn't prove that it is off. */
  | { readonly kind: "stopping"; readonly isSilent: boolean }
  | { readonly kind: "off" };

/**
 * Reads a node, asks it to shut down unless it is doing so, and returns its next state.
 *
 * Call it repeatedly: Talos refuses a shutdown during a boot, a reboot or an upgrade, and accepts it afterward.
 * See `CanTakeOver` in Talos v1.13.9, internal/app/machined/pkg/runtime/sequencer.go.
 */
export async function advancePowerOff(
  node: Node,
  state: PowerState,
  ports: ShutdownPorts,
  abortable: Abortable,
): Promise<PowerState> {
  // The direct read still reaches a node after the endpoints that forward calls to it have gone off.
  const [status, machine] = await Promise.all([
    tryBriefly((limit) => ports.nodes.machineStatus(node, limit), abortable),
    tryBriefly((limit) => ports.machines.inspect(node, limit), abortable),
  ]);

  const isSilent = status === undefined && (machine === undefined || machine.kind === "unreachable");
  if (isSilent && state.kind !== "stopping") return { kind: "unreachable" };
  if (isSilent && state.kind === "stopping") return state.isSilent ? { kind: "off" } : { kind: "stopping", isSilent };
  if (status === undefined && machine?.kind === "maintenance") return { kind: "maintenance" };

  const isStopping = status === undefined ? state.kind === "stopping" : status.stage === "shutting down";
  return isStopping ? { kind: "stopping", isSilent } : requestShutdown(node, ports, abortable);
}

/**
 * Skips Talos' drain, which would wait for disruption budgets. The kubelet still stops the pods gracefully.
 * See `Shutdown` in Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
 */
async function requestShutdown(node: Node, { power }: ShutdownPorts, abortable: Abortable): Promise<PowerState> {
  try {
    await callBriefly((limit) => power.shutdown(node, { force: true }, limit), abortable);
    return { kind: "stopping", isSilent: false };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { kind: "refusing", reason: error.message };
  }
}
