import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import { isSettled } from "../../health/node-state.ts";
import type { NodeProbe } from "../../health/probes.ts";
import { poll, type Timing } from "../execution/poll.ts";
import { bootSecondsLeft, isFinished, type NodeRecord, openChangeOf } from "../state/operation-record.ts";
import { watchSeconds } from "../steps/verify-node.ts";

interface SettleOptions extends Timing {
  readonly probe: NodeProbe;
  readonly limits: OperationSettings;
}

/** The time to confirm a config in try mode, after the node has been watched. */
const confirmMs = 60_000;
/** The time for Talos to restore the previous config, after try mode has expired. */
const restoreMs = 60_000;

/**
 * Waits for a node to finish booting, and for try mode to expire if too little time is left to verify the config.
 *
 * Otherwise, Talos would restore the old config during verification. The task applies the new config again afterward.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_runtime.go.
 */
export async function awaitSettled(node: Node, entry: NodeRecord | undefined, options: SettleOptions): Promise<void> {
  const { probe, limits, clock, signal } = options;
  // Infinity if no config is in try mode.
  const tryLeftMs = (openChangeOf(entry)?.revertsAt ?? Number.POSITIVE_INFINITY) - clock.now();
  const neededMs = watchSeconds(node, limits) * 1000 + confirmMs;
  if (tryLeftMs < neededMs) await clock.sleep(Math.max(0, tryLeftMs + restoreMs), signal);

  const { start, disruption } = entry?.attempt ?? {};
  if (isFinished(entry) || start === undefined || disruption === undefined) return;

  const hasBooted = async () => isSettled(await probe.observe(node, { signal })) || undefined;
  await poll(hasBooted, options, bootSecondsLeft(disruption, limits, clock.now()));
}
