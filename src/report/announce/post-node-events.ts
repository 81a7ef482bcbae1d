/** Turns an operation's progress into Kubernetes Events, so that `kubectl describe node` explains cordons. */

import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { OperationPlan, OperationStart } from "../../operations/engine/planning/operation-spec.ts";
import type { NodeEvent } from "../../operations/ports/audit-trail.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { hasGoneWrong, type StepName } from "../../operations/state/operation.ts";
import { shorten } from "../../shared/plain-text.ts";
import { type Announcer, createWriteQueue, type Progress, type ProgressListener } from "./announcer.ts";

type NodeProgress = Progress["nodes"][number];
type EventContent = Pick<NodeEvent, "type" | "reason" | "message">;

/** The steps that change nothing get no Event. */
const readOnlySteps: readonly StepName[] = ["check", "diff", "storage", "verify", "wait"];

/** Returns a listener that posts an Event when a step starts on a node, and when the node is done or has failed. */
export function postNodeEvents(
  { plan }: OperationStart,
  { audit, requester, clock }: Announcer & { readonly clock: Clock },
): ProgressListener {
  const queue = createWriteQueue();
  const names = findNodeNames(plan);

  const post = (node: string, { message, ...content }: EventContent, { command, id }: Progress) => {
    const text = shorten(`${message} (${command}, requested by ${requester}, operation ${id})`, 1_000);
    const event = { ...content, node: names.get(node) ?? node, message: text, at: clock.now() };
    // Events are best effort in Kubernetes too, and the API is often down on purpose.
    void queue.add((abortable) => audit.postEvent(event, abortable));
  };

  return {
    update(before, after) {
      for (const [index, node] of after.nodes.entries()) {
        const previous = before.nodes[index];
        if (previous === node || previous === undefined) continue;
        for (const content of listEvents(previous, node)) post(node.name, content, after);
      }
    },
    end: queue.drain,
  };
}

function findNodeNames({ observation: { nodes, kubernetes } }: OperationPlan): ReadonlyMap<string, string | undefined> {
  return new Map(nodes.map((observed) => [observed.node.name, findKubernetesNode(observed, kubernetes)?.name]));
}

function listEvents(before: NodeProgress, after: NodeProgress): readonly EventContent[] {
  const started = after.steps
    .slice(before.steps.length)
    .filter(({ name, state }) => state !== "skipped" && !readOnlySteps.includes(name))
    .map(({ name }): EventContent => {
      const type = name === "revert" ? "Warning" : "Normal";
      return { type, reason: `Talos${toUpperCamelCase(name)}`, message: `Started the step ${name}` };
    });
  if (before.state === after.state) return started;

  if (after.state === "done") return [...started, { type: "Normal", reason: "TalosChangeDone", message: "Done" }];
  if (after.state === "reverted") {
    return [
      ...started,
      { type: "Warning", reason: "TalosChangeReverted", message: after.reason?.message ?? "Reverted" },
    ];
  }
  if (!hasGoneWrong(after.state)) return started;
  return [...started, { type: "Warning", reason: "TalosChangeFailed", message: after.reason?.message ?? "Failed" }];
}

function toUpperCamelCase(name: string): string {
  return name.replace(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());
}
