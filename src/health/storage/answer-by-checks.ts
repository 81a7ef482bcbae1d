import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { findFailures } from "../gates/run-checks.ts";
import type { StorageFault, Volume } from "../operators/storage-state.ts";
import type { Abortable, KubernetesProbe } from "../probes.ts";
import type { SystemReading } from "./system-reading.ts";

/**
 * Lets the user's checks answer for what can't be read of a storage system. What was read still counts.
 *
 * The checks run here as well, because a repair, a rollback and `--allow failing-checks` don't wait for them otherwise.
 * @param nodes the names of all nodes, as the storage knows them
 */
export async function answerByChecks(
  reading: SystemReading,
  nodes: readonly string[],
  probe: Pick<KubernetesProbe, "resources">,
  { checks, signal }: Abortable & { readonly checks: readonly HealthCheck[] },
): Promise<SystemReading> {
  const { system } = reading;
  const own = checks.filter(({ storage }) => storage === system.name);
  const isUnknown = reading.kind === "unreadable" || reading.state.faults.some(({ isUnreadable }) => isUnreadable);
  if (own.length === 0 || !isUnknown) return reading;

  const failures = await findFailures(own, probe, { signal });
  const faults = failures.map(({ finding: { message: text } }): StorageFault => {
    const hint = `This check answers for ${system.name}, which can't be read.`;
    return { id: text, text, hint, isRecovering: true, isFromCheck: true, holds: nodes };
  });

  const known = reading.kind === "read" ? reading.state : { volumes: [], faults: [] };
  const state = {
    ...known,
    volumes: [...known.volumes, unknownVolume(system.name, nodes)],
    faults: [...known.faults.filter(({ isUnreadable }) => !isUnreadable), ...faults],
  };
  return { system, kind: "read", state };
}

/** A passing check doesn't say where the copies are, so it only lets one node go down at a time. */
function unknownVolume(name: string, nodes: readonly string[]): Volume {
  return {
    id: "unknown",
    summary: `the copies of ${name} may be on any nodes`,
    copies: nodes.map((node) => ({ node, state: "healthy" })),
    neededCopies: nodes.length - 1,
    isSingle: false,
    recoversOn: [],
    staleness: [],
    advice: "Take one node down at a time.",
  };
}
