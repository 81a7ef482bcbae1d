import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { findFailures } from "../gates/run-checks.ts";
import type { StorageFault, Volume } from "../operators/storage-state.ts";
import type { Abortable, KubernetesProbe } from "../probes.ts";
import type { SystemReading } from "./system-reading.ts";

/**
 * Lets the user's checks answer for what can't be read of a storage system. What was read still counts.
 *
 * The checks run here as well, because a repair, a rollback and `--allow failing-checks` don't wait for them otherwise.
 * @param allNodes the names of all nodes, as the storage knows them
 */
export async function answerByChecks(
  reading: SystemReading,
  allNodes: readonly string[],
  probe: Pick<KubernetesProbe, "resources">,
  { checks, signal }: Abortable & { readonly checks: readonly HealthCheck[] },
): Promise<SystemReading> {
  const { system } = reading;
  const own = checks.filter(({ storage }) => storage === system.name);
  if (own.length === 0) return reading;

  const known = reading.kind === "read" ? reading.state : { volumes: [], faults: [] };
  const unreadable = known.faults.filter(({ isUnreadable }) => isUnreadable);
  if (reading.kind === "read" && unreadable.length === 0) return reading;

  // A drain can fail the check, for example by evicting a database's replica. That must not hold the drained node.
  const nodes = reading.kind === "read" ? [...new Set(unreadable.flatMap(({ holds = [] }) => holds))] : allNodes;
  const failures = await findFailures(own, probe, { signal });
  const faults = failures.map(({ finding: { message: text } }): StorageFault => {
    const hint = `This check answers for ${system.name}, which can't be read.`;
    return { id: text, text, hint, isRecovering: true, isFromCheck: true, holds: nodes };
  });

  const state = {
    ...known,
    volumes: [...known.volumes, unknownVolume(system.name, nodes), unknownOnlyCopy(system.name, nodes)],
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

/** A check also passes for a volume with one replica, so it can't allow a wipe. Failed copies hold nothing else. */
function unknownOnlyCopy(name: string, nodes: readonly string[]): Volume {
  return {
    ...unknownVolume(name, nodes),
    id: "unknown only copy",
    summary: `a check can't tell whether ${name} has a volume's only copy on the node`,
    copies: nodes.map((node) => ({ node, state: "failed" })),
    neededCopies: 1,
    advice: "Make sure that each of the node's volumes has a copy on another node.",
  };
}
