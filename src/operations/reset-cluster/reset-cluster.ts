/** Wipes all nodes. Workers come first, because they are reached through the control plane nodes. */

import { etcdSources } from "../../health/etcd-members.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import type { StepContext, WaitContext } from "../execution/node-task.ts";
import { retry } from "../execution/poll.ts";
import { openNodeContext, stopIfAsked } from "../steps/recovery-steps.ts";
import { snapshotOnce } from "../steps/take-snapshot.ts";
import { verifyWiped } from "../steps/verify-wiped.ts";
import { type Wipe, wipeWithoutQuorum } from "../steps/wipe-without-quorum.ts";

/** Wipes the workers, then the control plane nodes. Runs the snapshot step first if an etcd member is reachable. */
export async function resetCluster(
  wipes: readonly Wipe[],
  observation: ClusterObservation,
  execution: Execution,
): Promise<void> {
  if (etcdSources(observation.nodes).length > 0) await snapshotOnce(observation, execution);

  const { worker: workers = [], controlplane: controlPlanes = [] } = Object.groupBy(wipes, ({ node }) => node.role);
  const contextFor = ({ node }: Wipe) => openNodeContext(node, observation, execution);
  for (const worker of workers) {
    stopIfAsked(execution);
    const context = contextFor(worker);
    await context.write("reset", () => startWipe(context, worker));
  }
  await waitUntilWiped(workers.map(contextFor), execution);

  // This is the last chance to stop, and the last check of the lock.
  stopIfAsked(execution);
  await execution.journal.hold(execution);
  // The Lease goes down with etcd, so these steps can't be recorded in the journal.
  for (const controlPlane of controlPlanes) {
    const context = contextFor(controlPlane);
    await context.step("reset", () => startWipe(context, controlPlane));
  }

  const contexts = controlPlanes.map(contextFor);
  await Promise.all([execution.journal.release().catch(ignoreUserError), waitUntilWiped(contexts, execution)]);
}

const retrySeconds = 120;

/**
 * Starts a node's wipe unless it is already running, and retries after errors.
 *
 * The endpoint that proxies the call may already be going down, if the talosconfig lists it under another name. Any
 * error, even "maintenance mode", may then refer to the endpoint instead of the node.
 */
function startWipe(context: StepContext, { partitions }: Wipe): Promise<void> {
  const attempt = async () => {
    if (!(await hasWipeStarted(context))) await wipeWithoutQuorum(context, partitions);
  };
  return retry(attempt, context, retrySeconds);
}

async function hasWipeStarted(context: StepContext): Promise<boolean> {
  const { node, ports } = context;
  const reading = await ports.probes.nodes.observe(node, context);
  if (reading.kind === "read") return reading.facts.stage === "resetting";

  const machine = await ports.machines.inspect(node, context);
  return machine.kind === "maintenance";
}

async function waitUntilWiped(contexts: readonly WaitContext[], execution: Execution): Promise<void> {
  const wait = async (context: StepContext) => {
    await verifyWiped(context, "Then run `<command>`.");
    execution.journal.note(context.node.name, { kind: "complete", hasWorked: true });
  };

  const results = await Promise.allSettled(contexts.map(wait));
  const failure = results.find((result) => result.status === "rejected");
  if (failure) throw failure.reason;
}
