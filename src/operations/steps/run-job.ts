/** Runs a Kubernetes Job for a check or a hook. Each run creates a copy of the Job with a unique name. */

import { jobTitle, type KubernetesJob } from "../../desired/config/parse-job.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { managedBy } from "../../shared/managed-by.ts";
import type { Execution } from "../execution/execution.ts";
import { poll, retryKubernetes } from "../execution/poll.ts";
import type { JobName, JobState } from "../ports/job-control.ts";

/** The result of a Job. All text is redacted. */
export interface JobResult {
  /** `unknown` means that the Job never started, or that its result can't be read. */
  readonly kind: "passed" | "failed" | "unknown";
  /** Completes a sentence that starts with "The Job storage/prepare", such as `has failed (exit code 1)`. */
  readonly text: string;
  /** The last log lines of a failed Job. For a public report, the `kubectl logs` command instead. */
  readonly log: readonly string[];
  /** The finished copy, if it is kept so that the user can read its log. */
  readonly kept?: JobName;
}

export interface RunJobOptions {
  /** Called with the copy's name before the copy is created. */
  readonly onCreate?: (copy: JobName) => Promise<void>;
  /** Ends the Job early. `runJob` then rejects, after it has deleted the Job. */
  readonly cancel?: AbortSignal;
  /** Called when the reason for a pending pod changes, and with undefined once the reason is gone. */
  readonly onPending?: (reason: string | undefined) => void;
}

/** A label on each Job and its pods. The value is `check`, `before` or `after`. */
const whenLabel = "talos-chatops/when";

const logLines = 20;
const maxLineLength = 500;
/** Added to the Job's deadline, so that the log can be read before Kubernetes deletes the pod. */
const deadlineMarginSeconds = 60;
/** The TTL of a finished Job. The user may not read the log until the next morning. */
const keepSeconds = 24 * 3600;

/**
 * Creates a copy of the Job, waits until it finishes or times out, and deletes it unless `kept` is returned.
 *
 * @throws UserError `lock_held`. Other UserErrors become an `unknown` result.
 */
export async function runJob(job: KubernetesJob, execution: Execution, options: RunJobOptions): Promise<JobResult> {
  const { id, clock, journal, ports, signal } = execution;
  // `isCopyOf` relies on the suffix having eight hexadecimal digits.
  const suffix = sha256(JSON.stringify([id, job, clock.now()])).slice(0, 8);
  const copy = { namespace: job.namespace, name: `${job.name}-${suffix}` };
  const cancellable = { ...execution, signal: AbortSignal.any([signal, options.cancel ?? signal]) };

  let result: JobResult | undefined;
  try {
    await journal.hold(execution);
    // Load the nodes' secrets for redaction now, because a node may be down when the Job ends.
    await ports.redactJobText([], { signal });
    await options.onCreate?.(copy);
    // Ignore `options.cancel` here, because a canceled request could create the Job after the cleanup.
    await retryKubernetes(() => ports.kubernetesControl.createJob(toManifest(job, copy), { signal }), execution);
    result = await toJobResult(await awaitEnd(copy, job, cancellable, options), copy, job, cancellable);
    return result;
  } catch (error) {
    if (!(error instanceof UserError) || error.code === "lock_held") throw error;
    return { kind: "unknown", text: `has no result (${error.message})`, log: [] };
  } finally {
    // If the deletion fails, `activeDeadlineSeconds` stops the Job.
    if (!signal.aborted && !result?.kept) await deleteJob(copy, execution).catch(ignoreUserError);
  }
}

/** Checks whether `runJob` may have created a Job of this name from `job`. */
export function isCopyOf(job: JobName, { namespace, name }: JobName): boolean {
  return namespace === job.namespace && /^(.*)-[\da-f]{8}$/.exec(name)?.[1] === job.name;
}

/** Deletes a Job under the lock. */
export async function deleteJob(job: JobName, { journal, ports, signal }: Execution): Promise<void> {
  journal.check();
  await ports.kubernetesControl.deleteJob(job, { signal });
}

/** Builds the copy's manifest with our labels. By default, the Job has a deadline and no retries. */
function toManifest({ manifest, when, timeoutSeconds }: KubernetesJob, copy: JobName) {
  const { metadata, spec } = manifest;
  const { template } = spec;
  const labels = { ...managedBy, [whenLabel]: when };
  return {
    ...manifest,
    metadata: { ...metadata, ...copy, labels: { ...metadata.labels, ...labels } },
    spec: {
      backoffLimit: 0,
      activeDeadlineSeconds: timeoutSeconds + deadlineMarginSeconds,
      ...spec,
      // Override the user's TTL, which could delete the Job before its result is read.
      ttlSecondsAfterFinished: keepSeconds,
      template: {
        metadata: { ...template.metadata, labels: { ...template.metadata?.labels, ...labels } },
        spec: { restartPolicy: "Never", ...template.spec },
      },
    },
  };
}

/**
 * Waits for the Job to finish, and returns its final state or its state at the timeout.
 *
 * @throws UserError if Kubernetes is unreachable at the timeout
 */
async function awaitEnd(copy: JobName, job: KubernetesJob, execution: Execution, { onPending }: RunJobOptions) {
  const read = () => execution.ports.kubernetesControl.readJob(copy, { signal: execution.signal });
  let reported: string | undefined;

  const findEnd = async () => {
    const state = await read().catch(ignoreUserError);
    if (state?.kind !== "pending" && state?.kind !== "running") return state;

    const reason = state.kind === "pending" ? state.reason : undefined;
    if (reason !== reported) onPending?.(await redactReason(reason, execution));
    reported = reason;
    return undefined;
  };
  return (await poll(findEnd, execution, job.timeoutSeconds)) ?? read();
}

async function toJobResult(
  state: JobState,
  copy: JobName,
  job: KubernetesJob,
  execution: Execution,
): Promise<JobResult> {
  const inTime = `within ${job.timeoutSeconds} seconds`;
  switch (state.kind) {
    case "passed":
      return { kind: "passed", text: "has passed", log: [] };
    case "failed":
      return { kind: "failed", text: `has failed (${state.reason})`, ...(await explainFailure(copy, execution)) };
    case "running": {
      // Unlike a failed Job, this one is deleted to stop it, so a public report can't offer `kubectl logs`.
      const log = execution.isPublished ? [] : await readLog(copy, execution);
      return { kind: "failed", text: `hasn't ended ${inTime}`, log };
    }
    case "pending": {
      const reason = await redactReason(state.reason, execution);
      return { kind: "unknown", text: `hasn't started ${inTime}${reason ? ` (${reason})` : ""}`, log: [] };
    }
    case "gone":
      return { kind: "unknown", text: `has no result (something else deleted ${jobTitle(copy)})`, log: [] };
  }
}

/** Returns a failed Job's log. A public report only gets a command, because a Job can print unknown secrets. */
async function explainFailure(copy: JobName, execution: Execution): Promise<Pick<JobResult, "log" | "kept">> {
  if (!execution.isPublished) return { log: await readLog(copy, execution) };
  return { log: [`kubectl logs --namespace ${copy.namespace} --all-containers job/${copy.name}`], kept: copy };
}

/** Returns the Job's last log lines, redacted, or a placeholder if the log can't be read. */
async function readLog(copy: JobName, execution: Execution): Promise<readonly string[]> {
  const { ports, signal } = execution;
  const lines = await ports.kubernetesControl.readJobLog(copy, { lines: logLines, signal }).catch(ignoreUserError);
  return lines ? redact(lines, execution) : ["(the log can't be read)"];
}

/**
 * Redacts the reason why a pod is pending.
 *
 * A public report only gets the first word, such as `ErrImagePull`, because a runtime or webhook can quote Secrets.
 */
async function redactReason(reason: string | undefined, execution: Execution): Promise<string | undefined> {
  const visibleText = execution.isPublished ? reason?.match(/^[A-Za-z]+(?=:|$)/)?.[0] : reason;
  return visibleText && (await redact([visibleText], execution)).join(" ");
}

/** Redacts lines, and then truncates them. In the opposite order, a cut-off secret wouldn't be recognized. */
async function redact(all: readonly string[], { ports, signal }: Execution): Promise<readonly string[]> {
  const lines = all.filter((line) => line.trim() !== "");
  if (lines.length === 0) return [];

  const text = await ports.redactJobText(lines, { signal });
  if (text.kind === "withheld") return [`not shown, because ${text.node} is unreachable and its secrets are unknown`];
  return text.lines.map((line) => line.slice(0, maxLineLength));
}

/** Puts a Job's log below a title, for `Reason.log`. */
export function formatLog(job: KubernetesJob, { log }: JobResult): string | undefined {
  return log.length === 0 ? undefined : [`Log of the Job ${jobTitle(job)}:`, ...log].join("\n");
}
