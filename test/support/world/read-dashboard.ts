import { readBranchState } from "../../../src/action/command/read-sync-state.ts";
import { compareWithRecord, explainDifferences } from "../../../src/action/plan-phase/judge-drift.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { planSync } from "../../../src/operations/on-merge/plan-sync.ts";
import { composeNodes } from "../../../src/report/dashboard/compose-nodes.ts";
import { describeDifferences } from "../../../src/report/dashboard/compose-sections.ts";
import { readStatusLines } from "../../../src/report/dashboard/status-line.ts";
import { inspectCluster } from "../../../src/report/inspect/inspect-cluster.ts";
import { hasDrifted } from "../../../src/report/plan/plan-facts.ts";
import { judgeCluster } from "../../../src/report/status.ts";
import { resolvesWhenInSync } from "../../../src/report/sync-state.ts";
import type { MergeScene } from "./merge-scene.ts";

/** Writes the dashboard's sections on the nodes and on Git as the nightly run does, and judges them. */
export async function readDashboard(scene: MergeScene, pull: "trial" | "abandoned" = "trial") {
  const branch = scene.contextOf(scene.process());
  const { cluster, history, ports, sha } = branch;
  const context = { cluster, now: scene.world.time.now(), redactor: createRedactor(), isPublished: false };
  const request = { cluster, files: history.filesAt(sha), selectors: ["all"], runsChecks: false };
  const report = await inspectCluster(request, { ...context, openAccess: async () => ports.access }, branch);

  const { configs, safe } = await planSync(branch);
  const differing = safe.nodes.filter(hasDrifted).map(({ name }) => name);
  const read = await readBranchState(branch, context.now);
  const state = differing.length === 0 && resolvesWhenInSync(read) ? { ...read, push: undefined } : read;
  const known = { ...compareWithRecord(configs, state, context), pulls: new Map([[scene.trialNumber, pull]]) };
  const differences = explainDifferences(differing, known);

  const sections = [composeNodes(report, state, context), ...describeDifferences(differences, "Git")];
  const verdict = judgeCluster(sections.flatMap(readStatusLines));
  return {
    needsYou: verdict.kind === "needs-you",
    reason: "reason" in verdict ? verdict.reason : undefined,
    differences,
  };
}
