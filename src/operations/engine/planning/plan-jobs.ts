/** Decides which of the user's Kubernetes Jobs an operation runs, and binds the approval to their manifests. */

import { guardsAll, type JobSetting } from "../../../desired/cluster/cluster.ts";
import { type KubernetesJob, parseJob } from "../../../desired/config/parse-job.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { formatLocation, UserError } from "../../../shared/errors.ts";
import { offerToAccept } from "../../rules/describe-checks.ts";
import { offerToSkipHooks } from "../../steps/run-hooks.ts";
import { bindParts } from "./bind-plan.ts";
import { jobsPart, owedJobsPart } from "./compare-digests.ts";
import { type ExecutablePlan, hasDisruptiveWork, listDisruptions, replaceFindings } from "./executable-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";
import { repairsApi } from "./plan-repair.ts";

/** The `--allow` value that skips each kind of Job. */
const consentToSkip = { check: "failing-checks", before: "no-hooks", after: "no-hooks" } as const;

const droppedJobs: GateFinding = {
  code: "job_skipped",
  severity: "warning",
  message:
    "An earlier operation hasn't run its Jobs with `when: after`. If you start this operation, those Jobs won't run",
  evidence: [],
  hint: "If you still need those Jobs, run them manually.",
};

/** Adds the Jobs to a plan. An invalid manifest is reported as a finding. */
export function withJobs(plan: ExecutablePlan, spec: OperationSpec): ExecutablePlan {
  const { jobs: settings = [] } = spec.cluster;
  const { traits, consents } = plan.intent;
  // An operation without the lock doesn't replace the journal, so pending Jobs aren't affected.
  if (traits.lock === "none") return plan;

  const inheritsAfterJobs = plan.carryover?.afterJobsDue === true;
  // An operation that acquires the lock late can't rely on Kubernetes.
  const canRunJobs = traits.lock !== "late" && settings.length > 0;
  const canRunAfterJobs = canRunJobs && settings.some(({ when }) => when === "after");
  const baseFindings = [...plan.prepared.findings, ...(inheritsAfterJobs && !canRunAfterJobs ? [droppedJobs] : [])];
  if (!canRunJobs) return replaceFindings(plan, baseFindings);

  // While the Kubernetes API is down, the journal is unreadable, so assume that the `when: after` Jobs are due.
  const afterJobsDue = canRunAfterJobs && (inheritsAfterJobs || repairsApi(plan));
  const hooksDue = listDisruptions(plan).length > 0;
  const due = { check: needsChecks(plan, spec), before: hooksDue, after: hooksDue || afterJobsDue };
  // A check Job with `guards: reboots` only runs if a node goes down or Kubernetes is upgraded.
  const wanted = settings.filter((job) => due[job.when] && (guardsAll(job) || hasDisruptiveWork(plan)));
  const skipped = wanted.filter(({ when }) => consents.allow?.includes(consentToSkip[when]));

  const { jobs, errors } = parseJobs(wanted.filter((setting) => !skipped.includes(setting)));
  const skipFindings = skipped.map((job) => requireConsent(consentToSkip[job.when], describeSkipped(job), consents));

  // The digest covers all Jobs, because the set of due Jobs changes as the operation progresses.
  const parts: [string, string][] = [[jobsPart, JSON.stringify(settings)]];
  if (!hooksDue && jobs.some(({ when }) => when === "after")) parts.push([owedJobsPart, "after"]);

  const prepared = bindParts(plan.prepared, parts);
  prepared.redactor.addVisible(jobs.flatMap(({ namespace, name, images }) => [namespace, name, ...images]));
  const kubernetesJobs = jobs.map(({ when, namespace, name, images }) => ({ when, namespace, name, images }));
  const planned = { ...plan, jobs, afterJobsDue, prepared: { ...prepared, kubernetesJobs } };
  return replaceFindings(planned, [...baseFindings, ...errors, ...skipFindings]);
}

/** Checks whether the check Jobs run: a rollout has work, or is resumed and may still have to check its last node. */
function needsChecks({ rollouts, prepared }: ExecutablePlan, { previous }: OperationSpec): boolean {
  const hasWork = previous !== undefined || prepared.nodes.some(({ unchanged }) => !unchanged);
  return rollouts !== undefined && hasWork;
}

function parseJobs(settings: readonly JobSetting[]) {
  const jobs: KubernetesJob[] = [];
  const errors: GateFinding[] = [];
  for (const setting of settings) {
    try {
      jobs.push(parseJob(setting));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;

      const { message, location, hint = "" } = error;
      const evidence = location === undefined ? [] : [formatLocation(location)];
      const skip = setting.when === "check" ? offerToAccept : offerToSkipHooks;
      errors.push({ code: "job_invalid", severity: "error", message, evidence, hint: `${hint} ${skip}`.trim() });
    }
  }
  return { jobs, errors };
}

function describeSkipped({ file }: JobSetting): Omit<GateFinding, "severity"> {
  return { code: "job_skipped", message: `The operation doesn't run the Job ${file}`, evidence: [] };
}
