import { asWarning } from "../health/gate.ts";
import type { Abortable } from "../health/probes.ts";
import { withoutUselessOffers } from "../health/require-consent.ts";
import { summarizeBoot } from "../health/summarize-boot.ts";
import { UserError } from "../shared/errors.ts";
import { isFromSnapshot, nothingToContinue, restoredSince } from "./continue-operation.ts";
import { isOwnCordon } from "./engine/current-findings.ts";
import { blockingErrors } from "./engine/execute-plan.ts";
import { replaceFindings } from "./engine/planning/executable-plan.ts";
import type { OperationPlan } from "./engine/planning/operation-spec.ts";
import { identifyPlan } from "./identify-plan.ts";
import { type ContinueRequest, planRemainingWork, type ResumePorts } from "./plan-remaining-work.ts";
import {
  baselineOf,
  bootSecondsLeft,
  isDone,
  type NodeRecord,
  type OperationRecord,
} from "./state/operation-record.ts";
import { isStopped } from "./state/operation-status.ts";

/**
 * Plans what is left of an operation. Read-only. The digest covers the whole journal too.
 * @throws UserError `plan_changed`, `unreachable`, `nothing_to_continue`, or as `prepareOperation`
 */
export async function prepareResume(
  record: OperationRecord,
  request: ContinueRequest,
  ports: ResumePorts,
  abortable: Abortable,
): Promise<OperationPlan> {
  if (record.cluster !== request.cluster.name) throw nothingToContinue();

  const { spec, plan, resumeDigest, refusal } = await planRemainingWork(record, request, ports, abortable);
  if (isFromSnapshot(record, plan)) throw restoredSince(record);

  const blocking = blockingErrors(plan, record);
  // A plan with blocking errors is returned even if there is a refusal, so that the user sees those errors.
  if (refusal !== undefined && blocking.length === 0) {
    const isUnreachable = refusal.code === "unreachable";
    throw new UserError(refusal.message, {
      code: isUnreachable ? "unreachable" : "plan_changed",
      hint: isUnreachable ? refusal.hint : `Check \`status\`, then run \`${record.command}\`.`,
    });
  }

  const findings = plan.prepared.findings
    .filter((finding) => !isOwnCordon(finding, plan.prepared))
    .map((finding) => (blocking.includes(finding) ? finding : asWarning(finding)));
  const limits = request.cluster.operations;
  const isBooting = ({ phase, attempt }: NodeRecord) =>
    phase.kind === "changing" && bootSecondsLeft(attempt?.disruption, limits, ports.clock.now()) > 0;
  const booting = record.nodes.filter(isBooting).map(({ name }) => name);
  const shownFindings = summarizeBoot(findings, plan.prepared.observation, { booting, absent: plan.intent.absent });
  const { prepared } = replaceFindings(plan, shownFindings);

  for (const hash of [resumeDigest.value, ...Object.values(resumeDigest.parts)]) prepared.redactor.allow(hash);
  const safe = { ...prepared.safe, digest: resumeDigest.value };
  const nodes = prepared.nodes.map((planned) => withProgress(planned, record));
  const allFindings = withoutUselessOffers([...(request.findings ?? []), ...prepared.findings]);
  const remaining = { ...prepared, digest: resumeDigest, safe, nodes, findings: allFindings, resumes: record };
  return identifyPlan(remaining, spec, request.planId);
}

/** Updates a node's plan summary from the journal: the node is already done, or may still be rolled back. */
function withProgress(planned: OperationPlan["nodes"][number], record: OperationRecord) {
  const entry = record.nodes.find(({ name }) => name === planned.node.name);
  const mayReboot = entry?.revertible?.hasRebooted && !isStopped(record);
  const caveat = mayReboot ? "; if the node fails later, the rollback can drain and reboot it" : "";

  // In other work, such as one round of a sync, a node that is done may still have further work ahead.
  if (isDone(entry) && entry?.phase.work === "command") {
    return { ...planned, summary: `already done${caveat}`, disruptive: false, unchanged: true };
  }

  const isUnverified = baselineOf(entry) !== undefined;
  if (!isUnverified || !planned.unchanged) return { ...planned, summary: planned.summary + caveat };

  const state = isDone(entry) ? "already changed, but waits for the health checks" : "was changed, but not verified";
  const summary = `${state}; if the node is unhealthy, the rollback can drain and reboot it`;
  return { ...planned, summary, unchanged: false };
}
