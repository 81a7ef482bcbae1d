/** Records how a node was before its change. That shows what the change has broken, and what to go back to. */

import { sha256 } from "../../../diff/digest-plan.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { isCustomUpgrade } from "../../../health/gates/gate-images.ts";
import { findSymptoms, type Symptom } from "../../../health/node-symptoms.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { bootedSystem, factsOf, type NodeContext, type NodeTask, type NodeView } from "../../execution/node-task.ts";
import { apiSeconds, retry } from "../../execution/poll.ts";
import type { Baseline } from "../../state/operation-record.ts";
import { findFailedChecks, isAnyDrained, isDrained } from "./look-again.ts";

/**
 * Notes the baseline in the journal, which stores it with the node's first write.
 *
 * @returns the active config, if the work can be reverted. It has secrets, so the journal gets only its hash.
 */
export async function noteBaseline(
  task: NodeTask,
  view: NodeView,
  execution: Execution,
): Promise<Uint8Array | undefined> {
  const { node, leavesEtcd } = task.intent;
  const facts = factsOf(node, view.reading);
  const live = task.revertible ? await readLive({ ...execution, node }) : undefined;
  const config = live && sha256(live.config);
  const system = bootedSystem(facts);

  const earlier = execution.journal.entry(node.name)?.before;
  const symptoms = findSymptoms({ node, reading: view.reading }, view.observation.kubernetes).map(keyOf);
  const wasDrained = isDrained(node, view.observation);
  const passedChecks = await passedChecksBefore(earlier, view, execution);
  const servesApi = await hasToServeApi(task, view, execution);

  // What an interrupted or failed change has left is something to go back to only if it works.
  const isAsBefore = earlier === undefined || (earlier.config === config && earlier.system === system);
  const isWorking = symptoms.length === 0 && passedChecks && !wasDrained && (servesApi || !earlier?.servedApi);
  const keepsExtensions =
    isCustomUpgrade(facts, task.intent) && !execution.intent.consents.allow?.includes("extensions");
  const before: Baseline = {
    config: isAsBefore || isWorking ? config : undefined,
    system,
    kubernetesName: earlier?.kubernetesName ?? facts.kubernetesName,
    memberId: leavesEtcd ? undefined : facts.etcd?.memberId,
    extensions: keepsExtensions ? facts.extensions.map(({ name }) => name) : undefined,
    symptoms,
    passedChecks,
    servedApi: servesApi,
  };

  execution.journal.note(node.name, { before, revertsAt: undefined });
  return live?.config;
}

/**
 * Checks whether the node's API server answers now, and so has to answer after the change.
 *
 * The runner may have no direct route to the API server. With consent, a change may also close that route.
 */
async function hasToServeApi({ intent: { node } }: NodeTask, { observation }: NodeView, execution: Execution) {
  if (node.role !== "controlplane" || observation.kubernetes.kind !== "read") return false;
  if (execution.intent.consents.allow?.includes("control-plane")) return false;
  return execution.ports.probes.kubernetes.isServing(node, execution);
}

/** Runs the checks once for the batch, before its first drain. While a node is drained, the last result stands. */
async function passedChecksBefore(earlier: Baseline | undefined, { observation }: NodeView, execution: Execution) {
  if (isAnyDrained(observation, execution)) return earlier?.passedChecks === true;
  if (observation.kubernetes.kind !== "read") return false;

  const failed = await execution.batch.once("baseline", () => findFailedChecks(execution, { waits: false }));
  return failed.length === 0;
}

/** Names a symptom in the journal: `service/etcd`. */
export function keyOf({ kind, name }: Symptom): string {
  return name === undefined ? kind : `${kind}/${name}`;
}

/**
 * Reads the node's configs, with retries.
 *
 * @throws UserError `unreachable`
 */
export function readLive(context: Pick<NodeContext, "node" | "ports" | "clock" | "signal">): Promise<LiveNode> {
  const read = async () => {
    const reading = await context.ports.liveNodes.read(context.node, { signal: context.signal });
    if (reading.kind === "read") return reading.live;
    throw new UserError(reading.problem.message, { code: "unreachable", hint: reading.problem.hint });
  };
  return retry(read, context, apiSeconds);
}
