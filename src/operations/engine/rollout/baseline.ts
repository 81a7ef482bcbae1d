/** Records a node's *baseline*: its state before a change, which is used to detect regressions and to revert. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { toBaseline } from "../../../health/effects/blocking-mismatches.ts";
import { findMismatches } from "../../../health/effects/find-mismatches.ts";
import type { Mismatch } from "../../../health/effects/mismatch.ts";
import { isCustomUpgrade } from "../../../health/gates/gate-images.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { findSymptoms } from "../../../health/node-conditions.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { factsOf, type NodeContext, type NodeTask, type NodeView } from "../../execution/node-task.ts";
import { apiSeconds, poll, readUntilSure, retry } from "../../execution/poll.ts";
import { keyOf } from "../../rules/classify-failure.ts";
import { acceptsAll } from "../../rules/obstacles.ts";
import type { ChangeAction } from "../../rules/rollout.ts";
import { hasOurCordon } from "../../rules/rollout-scope.ts";
import { bootedSystem } from "../../state/booted-system.ts";
import { type Baseline, baselineOf, shortBootId } from "../../state/operation-record.ts";
import { mismatchSourceOf } from "../../steps/verify-effects.ts";
import { findKeptChange } from "./forecast-revert.ts";
import { readCandidates } from "./read-candidates.ts";
import { readProbeBaseline } from "./read-probe-baseline.ts";

/**
 * Reads a node's current state as its baseline.
 *
 * A revert restores the active config, unless that config is from an unverified change and the node is unhealthy. For
 * example, a bad config has broken m02, and the next sync brings a fix that fails too. A revert would only restore the
 * bad config, so this baseline has no `config`.
 * @returns the baseline, and the active config if the task is revertible. The baseline only has the config's hash,
 * because the config contains secrets.
 */
export async function readBaseline(
  task: NodeTask,
  view: NodeView,
  { passedChecks, isFirst }: ChangeAction,
  execution: Execution,
) {
  const { node, leavesEtcd } = task.intent;
  const facts = factsOf(node, view.reading);
  const live = task.revertible ? await readLive({ ...execution, node }) : undefined;
  const configHash = live && sha256(live.config);
  const system = bootedSystem(facts);

  // The journal only has a baseline already if an earlier change of this node wasn't verified.
  const earlier = baselineOf(execution.journal.entry(node.name));
  const symptoms = findSymptoms({ node, reading: view.reading }, view.observation.kubernetes).map(keyOf);
  const wasDrained = hasOurCordon(view, view.observation);
  const servesApi = await isServingApi(view, execution);
  const [probeTargets, endpoints, effects] = await Promise.all([
    readProbeBaseline(task, view, servesApi, execution),
    readEndpoints(node, facts.hostname, execution),
    readEffects(task, view, execution),
  ]);

  const hasUnverifiedState = earlier !== undefined && (earlier.config !== configHash || earlier.system !== system);
  const hasLostApi = earlier?.servedApi && !servesApi;
  const isHealthy = symptoms.length === 0 && passedChecks && !wasDrained && !hasLostApi;
  const isWorthRestoring = isHealthy || !hasUnverifiedState;

  const { allow = [] } = execution.intent.consents;
  const mustKeepExtensions = isCustomUpgrade(facts, task.intent) && !allow.includes("extensions");
  const leaders = isFirst ? await readCandidates(task, live, execution) : [];
  const before: Baseline = {
    config: isWorthRestoring ? configHash : undefined,
    image: task.previousImage,
    system,
    kubernetesName: earlier?.kubernetesName ?? facts.kubernetesName,
    memberId: leavesEtcd ? undefined : facts.etcd?.memberId,
    extensions: mustKeepExtensions ? facts.extensions.map(({ name }) => name) : undefined,
    symptoms,
    passedChecks,
    // With `--allow control-plane`, the change may cut off the runner from the node's API server.
    servedApi: servesApi && !allow.includes("control-plane"),
    probeTargets,
    mustLead: leaders.length > 0 ? leaders : earlier?.mustLead,
    endpoints,
    effects,
    keptUntilReboot: live && findKeptChange(task, live, shortBootId(facts)),
  };

  return { before, config: live?.config };
}

/**
 * How long to wait for a failed controller to restart. Talos backs off for up to 90 seconds.
 * See cosi-project/runtime v1.14.1, pkg/controller/runtime/internal/rruntime/rruntime.go.
 */
const backOffSeconds = 100;

/** Reads what isn't in effect now: the failing controllers, and the mismatches in the fields that the task changes. */
async function readEffects(task: NodeTask, view: NodeView, execution: Execution): Promise<Baseline["effects"]> {
  if (acceptsAll(["controller_failed", "not_in_effect"], execution.intent.consents)) return undefined;

  const { effects = { names: [], tolerated: [], unverified: [] }, intent } = task;
  const { node, reading, observation } = view;
  const facts = factsOf(node, reading);
  const kubernetesName = findKubernetesNode(view, observation.kubernetes)?.name;
  const source = mismatchSourceOf({ ...execution, node, kubernetesName }, facts);
  const readOnce = () => retry(() => findMismatches(source, effects.names), execution, apiSeconds);
  const isIncomplete = (mismatches: readonly Mismatch[]) => mismatches.some(({ needsBaseline }) => needsBaseline);
  const read = async () => (await readUntilSure(readOnce, isIncomplete, execution)).at(-1) ?? [];

  // A failing controller may keep failing with any error if Talos changes, which can reword its errors, or if no new
  // config is applied.
  const toleratesAnyError = intent.target !== undefined || task.effects === undefined;
  const mismatches = toleratesAnyError ? await read() : await readAfterBackOff(read, execution);
  return toBaseline(effects, mismatches, toleratesAnyError);
}

/**
 * Reads the mismatches once no controller is waiting to restart, or after `backOffSeconds` at the latest.
 * Otherwise, an error from an earlier config would hide the same error when that config is sent again.
 */
async function readAfterBackOff(read: () => Promise<readonly Mismatch[]>, execution: Execution) {
  const readUnlessBackingOff = async () => {
    const mismatches = await read();
    return mismatches.some(({ state }) => state.kind === "backing-off") ? undefined : mismatches;
  };
  return (await poll(readUnlessBackingOff, execution, backOffSeconds)) ?? (await read());
}

/** Lists the endpoints that lead to the node. Only the loss of these endpoints causes a revert. */
async function readEndpoints(node: Node, hostname: string, execution: Execution): Promise<readonly string[]> {
  const read = () => execution.ports.components.endpointsOf(node, hostname, execution);
  const readings = await readUntilSure(read, ({ hasUnreachable }) => hasUnreachable, execution);
  return [...new Set(readings.flatMap(({ own }) => own))];
}

/** Checks whether the node's own API server is reachable. The runner may have no direct route to the node. */
async function isServingApi({ node, observation }: NodeView, execution: Execution) {
  if (node.role !== "controlplane" || observation.kubernetes.kind !== "read") return false;

  const read = () => execution.ports.probes.kubernetes.isServing(node, execution);
  return (await readUntilSure(read, (isServing) => !isServing, execution)).includes(true);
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

/** Reads a node's `shortBootId` and boot time. Returns an empty object if the node is unreachable. */
export async function readBoot(node: Node, { ports, signal }: Execution) {
  const reading = await ports.probes.nodes.observe(node, { signal });
  return reading.kind === "read" ? { id: shortBootId(reading.facts), time: reading.facts.bootTime } : {};
}
