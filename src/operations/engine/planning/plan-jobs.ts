/** Decides which of the user's Kubernetes Jobs an operation runs, and binds the approval to their manifests. */

import type { JobSetting } from "../../../cluster/cluster.ts";
import { type KubernetesJob, parseJob } from "../../../config/parse-job.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { formatLocation, UserError } from "../../../shared/errors.ts";
import type { OperationRecord } from "../../state/operation-record.ts";
import { bindParts } from "./bind-plan.ts";
import { jobsPart } from "./compare-digests.ts";
import { type ExecutablePlan, replaceFindings } from "./executable-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";
import { repairsApi } from "./plan-repair.ts";

/** The consent with which an operation does without these Jobs. */
const consents = { check: "failing-checks", before: "no-hooks", after: "no-hooks" } as const;

/**
 * Adds the Jobs to a plan. A manifest that can't be used is a finding.
 *
 * @param found the journal that a new operation replaces
 */
export function withJobs(
  plan: ExecutablePlan,
  spec: OperationSpec,
  found: OperationRecord | undefined,
): ExecutablePlan {
  const { jobs: settings } = spec.cluster;
  const { traits, consents: given } = plan.intent;
  // The other operations change nothing, or can't rely on Kubernetes.
  if (settings === undefined || traits.lock === "none" || traits.lock === "late") return plan;

  // Without the Kubernetes API, nobody can read whether the Jobs after are due.
  const mayOwe = (spec.previous ?? found)?.owesAfterJobs === true || repairsApi(plan);
  const owesAfterJobs = mayOwe && settings.some(({ when }) => when === "after");
  const due = findDue(plan, { owesAfterJobs, isResumed: spec.previous !== undefined });
  const wanted = settings.filter(({ when }) => due[when]);
  const skipped = wanted.filter(({ when }) => given.allow?.includes(consents[when]));

  const parsed = wanted.filter((setting) => !skipped.includes(setting)).map(tryParse);
  const jobs = parsed.flatMap((one) => ("manifest" in one ? [one] : []));
  const findings = [
    ...parsed.flatMap((one) => ("code" in one ? [one] : [])),
    ...skipped.map((setting) => requireConsent(consents[setting.when], describeSkipped(setting), given)),
  ];

  // All Jobs count, because those that are due change while an operation goes on.
  const prepared = bindParts(plan.prepared, [[jobsPart, JSON.stringify(settings)]]);
  prepared.redactor.addVisible(jobs.flatMap(({ namespace, name, images }) => [namespace, name, ...images]));
  const kubernetesJobs = jobs.map(({ when, namespace, name, images }) => ({ when, namespace, name, images }));
  const planned = { ...plan, jobs, owesAfterJobs, prepared: { ...prepared, kubernetesJobs } };
  return replaceFindings(planned, [...prepared.findings, ...findings]);
}

/** Checks run for every rollout with work, and hooks for one that takes a node down. */
function findDue(
  { passes, prepared }: ExecutablePlan,
  { owesAfterJobs, isResumed }: { readonly owesAfterJobs: boolean; readonly isResumed: boolean },
): Readonly<Record<JobSetting["when"], boolean>> {
  // A resumed operation may still have to judge its last node.
  const hasWork = isResumed || prepared.nodes.some(({ unchanged }) => !unchanged);
  // A Kubernetes upgrade only restarts components.
  const tasks = (passes ?? []).flatMap((pass) => (pass.isKubernetes ? [] : pass.tasks));
  const takesNodeDown = tasks.some(({ intent, unchanged }) => intent.disrupts && !unchanged);
  return {
    check: passes !== undefined && hasWork,
    before: takesNodeDown,
    after: takesNodeDown || owesAfterJobs,
  };
}

function tryParse(setting: JobSetting): KubernetesJob | GateFinding {
  try {
    return parseJob(setting);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;

    const { message, location, hint = "" } = error;
    const evidence = location === undefined ? [] : [formatLocation(location)];
    const skip = `To go on without the Job, run \`<command> --allow ${consents[setting.when]}\`.`;
    return { code: "job_invalid", severity: "error", message, evidence, hint: `${hint} ${skip}`.trim() };
  }
}

function describeSkipped({ file }: JobSetting): Omit<GateFinding, "severity"> {
  return { code: "job_skipped", message: `The operation doesn't run the Job ${file}`, evidence: [] };
}
