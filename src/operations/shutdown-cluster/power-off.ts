/** Shuts one node down, and follows it until it is off. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import type { PowerRoute } from "../ports/node-control.ts";
import type { ShutdownPorts } from "./shutdown-ports.ts";
import { callBriefly, tryBriefly } from "./try-briefly.ts";

export type PowerState =
  /** The node hasn't accepted the shutdown and doesn't answer, so it may be on or off. */
  | { readonly kind: "unreachable" }
  | { readonly kind: "refusing"; readonly reason: string }
  /** `isDirect`: it has answered at its own address. `isSilent`: it has missed one read, which proves nothing yet. */
  | { readonly kind: "stopping"; readonly isDirect: boolean; readonly isSilent: boolean }
  /** It accepted the shutdown, but the endpoints through which we saw it have gone off too. */
  | { readonly kind: "unconfirmed" }
  | { readonly kind: "off" };

interface PowerOptions extends Abortable {
  /** Whether the endpoints still work without this node, or are this node. */
  isSeenByEndpoints(): boolean;
}

/**
 * Reads a node, asks it to shut down unless it is doing so, and returns its next state.
 *
 * Call it repeatedly: Talos refuses a shutdown during a boot, a reboot or an upgrade, and accepts it afterward.
 * See `CanTakeOver` in Talos v1.13.9, internal/app/machined/pkg/runtime/sequencer.go.
 */
export async function advancePowerOff(
  node: Node,
  state: PowerState,
  { direct, forwarded }: ShutdownPorts,
  options: PowerOptions,
): Promise<PowerState> {
  const read = (route: PowerRoute) => tryBriefly((limit) => route.machineStatus(node, limit), options);
  const [own, reported] = await Promise.all([read(direct), read(forwarded)]);
  const status = own ?? reported;
  if (status === undefined) return afterSilence(state, options);

  const isDirect = own !== undefined || (state.kind === "stopping" && state.isDirect);
  const refusal = status.stage === "shutting down" ? undefined : await request(node, own ? direct : forwarded, options);
  return refusal ?? { kind: "stopping", isDirect, isSilent: false };
}

function afterSilence(state: PowerState, { isSeenByEndpoints }: PowerOptions): PowerState {
  if (state.kind !== "stopping") return { kind: "unreachable" };
  if (!state.isSilent) return { ...state, isSilent: true };
  return { kind: state.isDirect || isSeenByEndpoints() ? "off" : "unconfirmed" };
}

/**
 * Skips Talos' drain, which would wait for disruption budgets. The kubelet still stops the pods gracefully.
 * See `Shutdown` in Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
 *
 * @returns undefined if the node has accepted the request
 */
async function request(node: Node, route: PowerRoute, abortable: Abortable): Promise<PowerState | undefined> {
  try {
    await callBriefly((limit) => route.shutdown(node, { force: true }, limit), abortable);
    return undefined;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { kind: "refusing", reason: error.message };
  }
}
