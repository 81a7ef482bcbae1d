/** Observes the cluster before a node is processed. A missing answer tells nothing, so it waits for one. */

import type { OperationSettings } from "../../cluster/cluster.ts";
import { isApiDown } from "../../health/api-outage.ts";
import type { NodeIntent } from "../../health/intent.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { NodeReading } from "../../health/observation.ts";
import { isRepair } from "../../health/repair.ts";
import { UserError } from "../../shared/errors.ts";
import { hasStarted, type NodeRecord } from "../state/operation-record.ts";
import type { Execution } from "./execution.ts";
import { type NodeView, viewOf } from "./node-task.ts";
import { apiSeconds, poll } from "./poll.ts";
import type { Detail } from "./record-progress.ts";

/**
 * Observes the cluster until Kubernetes answers, and a node with interrupted work has booted or is gone.
 *
 * @throws UserError `node_timeout`, `kubernetes_unreachable`
 */
export async function observeSettled(
  intent: NodeIntent,
  started: NodeRecord | undefined,
  execution: Execution,
  detail: Detail,
): Promise<NodeView> {
  const { cluster, observer } = execution;
  const { name } = intent.node;
  const needsKubernetes = started !== undefined || !execution.intent.consents.withoutLock;
  const repairsApi = ({ observation }: NodeView) =>
    isApiDown(observation) && isRepair(observation, name, execution.intent);
  const lacksKubernetes = (view: NodeView) =>
    needsKubernetes && view.observation.kubernetes.kind !== "read" && !repairsApi(view);
  const lacksNode = (view: NodeView) => started !== undefined && !settled(view.reading) && !isGone(intent, view);

  const observe = async () => viewOf(name, await observer.around([intent.node]), started);
  const attempt = async () => {
    const view = await observe();
    if (!lacksKubernetes(view) && !lacksNode(view)) return view;
    detail(`waiting for ${lacksKubernetes(view) ? "the Kubernetes API" : name}`);
    return undefined;
  };

  const seconds = Math.max(apiSeconds, bootSecondsLeft(started, cluster.operations, execution.clock.now()));
  const view = (await poll(attempt, execution, seconds)) ?? (await observe());
  if (lacksKubernetes(view)) throw noKubernetes(name);
  // A node that answers needn't be ready: the operation may be what repairs it.
  if (lacksNode(view) && view.reading.kind !== "read") throw notBack(name, view.reading);
  return view;
}

/**
 * Returns the seconds that a node still has to come back.
 *
 * A node's time to boot counts from when it was taken down. Resuming doesn't start it again.
 */
export function bootSecondsLeft(record: NodeRecord | undefined, limits: OperationSettings, now: number): number {
  if (record?.disruptedAt === undefined) return 0;

  const installSeconds = hasStarted(record, "upgrade") ? limits.installSeconds : 0;
  const passedSeconds = Math.max(0, Math.floor((now - record.disruptedAt) / 1000));
  return Math.max(0, limits.rebootSeconds + installSeconds - passedSeconds);
}

/** Returns the reading if the node is running and ready. While it boots, it can look as if it had no config. */
export function settled(reading: NodeReading): NodeReading | undefined {
  if (reading.kind !== "read") return undefined;
  return reading.facts.stage === "running" && reading.facts.ready ? reading : undefined;
}

/**
 * Checks whether a node that should stay off is off.
 *
 * Silence could be a network problem, so Kubernetes has to agree.
 */
function isGone({ node, staysAway }: NodeIntent, { reading, observation, started }: NodeView): boolean {
  if (staysAway !== true || started?.disruptedAt === undefined || reading.kind === "read") return false;
  return findKubernetesNode({ node, reading }, observation.kubernetes)?.ready !== true;
}

function noKubernetes(name: string): UserError {
  return new UserError(`Cannot check ${name}: the Kubernetes API doesn't answer`, {
    code: "kubernetes_unreachable",
    hint: "Run `continue` when it answers again.",
  });
}

function notBack(name: string, reading: NodeReading): UserError {
  const why = reading.kind === "problem" ? reading.problem.message : "it is in maintenance mode";
  return new UserError(`Cannot resume on ${name}: ${why}`, {
    code: "node_timeout",
    hint: "Check the node's console. Run `continue` when it is up.",
  });
}
