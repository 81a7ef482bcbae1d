import type { Execution } from "../../execution/execution.ts";
import type { JournalUpdate } from "../../execution/journal.ts";
import type { NodeView } from "../../execution/node-task.ts";
import { UnhealthyNodeError } from "../../execution/unhealthy-node.ts";
import { describeLateFailure } from "../../rules/changed-nodes.ts";
import { baselineOf, isUnplannedBoot, openChangeOf } from "../../state/operation-record.ts";
import { readFailureLog } from "../../steps/read-failure-log.ts";
import { watchLeaders } from "../../steps/verify-leader.ts";
import { waitUntilStable } from "../../steps/verify-node.ts";
import { readBoot } from "./baseline.ts";
import { findTimeOutage } from "./find-time-outage.ts";
import { watchInService } from "./watch-in-service.ts";

/**
 * Verifies a changed node without running its task, after a late problem or an interrupted verification.
 *
 * @param hasTask the rollout still has work for the node
 * @throws UnhealthyNodeError `node_failed`
 */
export async function watchNode(view: NodeView, hasTask: boolean, execution: Execution): Promise<JournalUpdate> {
  const { node, reading, observation } = view;
  const { journal, progress, cluster, intent, observer } = execution;
  const entry = journal.entry(node.name);
  const before = baselineOf(entry);
  const expectsKubernetes = observation.kubernetes.kind === "read" || !intent.consents.withoutLock;
  const expectedName = reading.kind === "read" ? reading.facts.kubernetesName : node.name;
  const kubernetesName = expectsKubernetes ? expectedName : undefined;
  const watch = { ...execution, node, before, kubernetesName, limits: cluster.operations };
  const probes = {
    findRegressions: watchInService(view, before, execution),
    findNonLeaders: watchLeaders(node, openChangeOf(entry)?.before, execution),
  };

  try {
    await progress.step(undefined, "check", (detail) =>
      waitUntilStable(watch, (text, deadline) => detail(`${node.name}: ${text}`, deadline), probes),
    );
  } catch (error) {
    if (!(error instanceof UnhealthyNodeError)) throw error;
    const { symptoms, hint, limit } = (await findTimeOutage(error, execution)) ?? error;
    const log = await readFailureLog(watch, symptoms);
    throw new UnhealthyNodeError(describeLateFailure(node.name, symptoms[0]?.text), {
      code: "node_failed",
      hint,
      limit,
      log,
      node,
      symptoms,
    });
  } finally {
    observer.noteChange(node);
  }

  const { id: boot, time } = await readBoot(node, execution);
  return () => {
    const { firstUnplannedBootAt = time } = journal.current();
    if (entry && isUnplannedBoot(entry, boot)) journal.update({ firstUnplannedBootAt });
    journal.note(node.name, { kind: "watched", boot, hasTask });
  };
}
