import { canDrain } from "../../health/repair.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import type { Wait } from "./rollout.ts";
import type { RolloutNode, RolloutScope } from "./rollout-scope.ts";
import { waitBriefly } from "./wait-or-pause.ts";

/** Long enough for a kubelet or an API server to restart, and for the Node to become Ready again. */
const graceSeconds = 120;

/**
 * Returns a short wait if a node would go down without its drain at the moment, as a repair may.
 * One observation can't tell a dead kubelet from one that restarts.
 */
export function waitsForDrain(node: RolloutNode<PlannedTask>, scope: RolloutScope, now: number): readonly Wait[] {
  const { cluster } = scope.state;
  const { drain, withoutLock } = scope.plan.intent.consents;
  const isApiUp = cluster.kubernetes.kind === "read";
  const needsDrain = node.task.intent.drains && !drain?.skip && (isApiUp || !withoutLock);
  if (!needsDrain || canDrain(cluster, node.name)) return [];

  const message = `Cannot drain ${node.name}, because ${isApiUp ? "its kubelet" : "the Kubernetes API"} is unavailable`;
  return waitBriefly([{ obstacle: "no_answer", subject: "drain", message, seconds: graceSeconds }], scope, now);
}
