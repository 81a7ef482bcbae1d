/** Wipes all nodes. Workers come first, because they are reached through the control plane nodes. */

import { etcdSources } from "../../health/etcd-members.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { type Execution, setState } from "../execution/execution.ts";
import type { BasicTurn } from "../execution/node-work.ts";
import { retry } from "../execution/poll.ts";
import { startTurn, stopIfAsked, type Wipe, wipe } from "../steps/recovery-steps.ts";
import { snapshotOnce } from "../steps/take-snapshot.ts";
import { verifyWiped } from "../steps/verify-wiped.ts";

/** Wipes the workers, then the control plane nodes. The snapshot step comes first, if an etcd member answers. */
export async function resetCluster(
  wipes: readonly Wipe[],
  observation: ClusterObservation,
  execution: Execution,
): Promise<void> {
  if (etcdSources(observation.nodes).length > 0) await snapshotOnce(observation, execution);

  const { worker: workers = [], controlplane: controlPlanes = [] } = Object.groupBy(wipes, ({ node }) => node.role);
  const turnOf = ({ node }: Wipe) => startTurn(node, observation, execution);
  for (const worker of workers) {
    stopIfAsked(execution);
    const turn = turnOf(worker);
    await turn.write("reset", () => startWipe(turn, worker));
  }
  await waitUntilWiped(workers.map(turnOf), execution);

  stopIfAsked(execution);
  await execution.journal.hold(execution);
  // The lock is held until it goes down with etcd, so the journal can't record these steps.
  for (const controlPlane of controlPlanes) {
    const turn = turnOf(controlPlane);
    await turn.step("reset", () => startWipe(turn, controlPlane));
  }

  const turns = controlPlanes.map(turnOf);
  await Promise.all([execution.journal.release().catch(ignoreUserError), waitUntilWiped(turns, execution)]);
}

const retrySeconds = 120;

/**
 * Starts a node's wipe unless it has begun, and retries after errors.
 *
 * The endpoint that forwards the call may be going down itself, if the talosconfig has it by another name. Then any
 * error, and even "maintenance mode", can be about the endpoint.
 */
function startWipe(turn: BasicTurn, { partitions }: Wipe): Promise<void> {
  const attempt = async () => {
    if (!(await hasWipeStarted(turn))) await wipe(turn, partitions);
  };
  return retry(attempt, turn, retrySeconds);
}

async function hasWipeStarted(turn: BasicTurn): Promise<boolean> {
  const { node, ports } = turn;
  const reading = await ports.probes.nodes.observe(node, turn);
  if (reading.kind === "read") return reading.facts.stage === "resetting";

  const machine = await ports.machines.inspect(node, turn);
  return machine.kind === "maintenance";
}

function ignoreUserError(error: unknown): void {
  if (!(error instanceof UserError)) throw error;
}

async function waitUntilWiped(turns: readonly BasicTurn[], execution: Execution): Promise<void> {
  const wait = async (turn: BasicTurn) => {
    await verifyWiped(turn, "Then run the command again.");
    setState(turn.node, "done", execution);
  };

  const results = await Promise.allSettled(turns.map(wait));
  const failure = results.find((result) => result.status === "rejected");
  if (failure) throw failure.reason;
}
