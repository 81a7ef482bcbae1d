import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { Symptom } from "../../../health/node-symptoms.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeContext, Verification } from "../../execution/node-task.ts";
import { findUnhealthy } from "../../execution/unhealthy-node.ts";
import { obstacleOfSymptoms } from "../../rules/classify-failure.ts";
import { meaningOf } from "../../rules/obstacles.ts";
import type { ChangeAction } from "../../rules/rollout.ts";
import { bootSecondsLeft, openChangeOf, resumeSeconds } from "../../state/operation-record.ts";
import { takesEffect } from "../../state/planned-task.ts";
import { uncordonCurrentNode } from "../../steps/disrupt-node.ts";
import { waitUntilBack } from "../../steps/wait-for-node.ts";

/**
 * Runs the task, returns the node to service and verifies it. Returns false if verification was skipped or waived.
 *
 * A task may call `verify` itself, for example before it confirms a config in try mode. Such a task must first uncordon
 * a node that it has drained. If an earlier run left a cordon, `decide` removes it after the node is complete.
 */
export async function runAndVerify(
  context: NodeContext,
  status: ChangeAction["status"],
  execution: Execution,
): Promise<boolean> {
  const { node, task, before, observation } = context;
  const { journal } = execution;
  const verification = verifyAtMostOnce(context);
  const runsTask = status !== "done";

  try {
    if (runsTask) await task.run({ ...context, verify: verification.run }, status);
    // A repair that has brought the Kubernetes API back acquires the lock.
    if (observation.kubernetes.kind !== "read") await journal.open(execution);

    const hasTaskUncordoned = runsTask && journal.entry(node.name)?.attempt?.cordon === "removed";
    if (!hasTaskUncordoned && !verification.hasStarted()) await returnToService(context, execution);
    if (before === undefined || !takesEffect(task)) return false;

    await verification.run();
    return true;
  } catch (error) {
    // Symptoms can only be tolerated after all writes. A config in try mode still needs the write that confirms it.
    const isInTryMode = openChangeOf(journal.entry(node.name))?.revertsAt !== undefined;
    const hasWritesLeft = !verification.hasStarted() || isInTryMode;
    if (hasWritesLeft) throw error;

    const symptoms = findUnhealthy(error)?.symptoms;
    if (symptoms && mayContinueDespite(symptoms, node.name, execution)) return false;
    throw error;
  }
}

/** Wraps the verification, so that later calls get the result of the first. */
function verifyAtMostOnce(context: NodeContext) {
  let result: Promise<void> | undefined;
  return {
    hasStarted: () => result !== undefined,
    run(options?: Verification) {
      result ??= context.verify(options);
      return result;
    },
  };
}

/**
 * Checks whether the rollout may continue despite a node's symptoms, either with consent or during a revert.
 * A node with deferred verification may keep its earlier symptoms, because reverting the next node may fix them.
 */
function mayContinueDespite(symptoms: readonly Symptom[], name: string, { journal, intent }: Execution): boolean {
  const entry = journal.entry(name);
  const obstacle = obstacleOfSymptoms(symptoms, entry);
  return (
    meaningOf(obstacle, intent.consents) === "accepted" ||
    (obstacle === "damaged" && entry?.deferredBaseline !== undefined)
  );
}

/** Waits for a node that an interrupted operation has left cordoned or booting, and removes our cordon. */
async function returnToService(context: NodeContext, { owned }: Execution): Promise<void> {
  // The context shows the node as it was before this run of the task.
  const { observation, reading, entry, task, limits } = context;
  const { node, staysAway } = task.intent;
  const hasOurCordon =
    owned.has(node.name) && findKubernetesNode({ node, reading }, observation.kubernetes)?.cordon !== undefined;
  const { disruption } = entry?.attempt ?? {};
  if (!hasOurCordon && disruption === undefined) return;

  const isDownOnPurpose = staysAway === true && reading.kind !== "read";
  if (!isDownOnPurpose) {
    // After a takeover, only the inherited baseline shows that the replaced operation rebooted the node.
    const { probeTargets } = context.before ?? {};
    const inherited = probeTargets?.hasRebooted ? ({ by: "reboot", at: probeTargets.at } as const) : undefined;
    const seconds = Math.max(resumeSeconds, bootSecondsLeft(disruption ?? inherited, limits, context.clock.now()));
    await context.step("wait", (detail) => waitUntilBack(context, { seconds, detail }));
  }
  if (hasOurCordon) await uncordonCurrentNode(context);
}
