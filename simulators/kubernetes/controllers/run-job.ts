import type { ApiState } from "../api/api-state.ts";
import { jobKind } from "../objects/built-in-kinds.ts";
import { asObject } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { createPod, isActive, podsOwnedBy } from "./owned-pods.ts";
import { recordWarning } from "./record-warning.ts";
import { type ConditionState, setStatus, withCondition } from "./write-objects.ts";

const complete: ConditionState = { type: "Complete", status: "True", reason: "CompletionsReached", message: "" };
const failure: ConditionState = {
  type: "Failed",
  status: "True",
  reason: "BackoffLimitExceeded",
  message: "Job has reached the specified backoff limit",
};

/** Runs one pod at a time, until one succeeds or too many have failed. Deadlines and backoff delays aren't simulated. */
export function runJob(api: ApiState, object: KubeObject): void {
  const hasEnded = asObject(object["status"])["conditions"] !== undefined;
  if (hasEnded || object.metadata.deletionTimestamp !== undefined) return;

  const pods = podsOwnedBy(api, object);
  const count = (phase: string) => pods.filter(({ pod }) => pod.status.phase === phase).length;
  const end = (condition: ConditionState) =>
    setStatus(api, jobKind, object, { conditions: withCondition(api, [], condition) }, "kube-controller-manager");

  if (count("Succeeded") > 0 || asObject(object["spec"])["completions"] === 0) end(complete);
  else if (count("Failed") > Number(asObject(object["spec"])["backoffLimit"] ?? 6)) end(failure);
  else if (!pods.some(isActive)) startPod(api, object);
}

/** If the pod is refused, only an Event says so. */
function startPod(api: ApiState, object: KubeObject): void {
  const { name } = object.metadata;
  createPod(api, object, { labels: { "job-name": name } });

  if (podsOwnedBy(api, object).some(isActive)) return;

  const message = `Error creating: pods "${name}" is forbidden: exceeded quota`;
  recordWarning(api, object, { manager: "kube-controller-manager", reason: "FailedCreate", message });
}
