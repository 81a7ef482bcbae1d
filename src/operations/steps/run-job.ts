/** Runs one Kubernetes Job to its end. Checks and hooks both use it. */

import { jobTitle, type KubernetesJob } from "../../desired/config/parse-job.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { managedBy } from "../../shared/managed-by.ts";
import type { Execution } from "../execution/execution.ts";
import { poll, retryKubernetes } from "../execution/poll.ts";
import type { JobName, JobState } from "../ports/job-control.ts";

/** All text is redacted. */
export interface JobResult {
  /** `unknown`: the Job didn't get to run, or its end can't be read. */
  readonly kind: "passed" | "failed" | "unknown";
  /** Continues "The Job rook-ceph/set-noout": `has failed (exit code 1)`. */
  readonly text: string;
  /** Of a Job that has failed: its last lines, or in a public report the command that shows them. */
  readonly log: readonly string[];
  /** The copy, if it has ended and stays for that command. */
  readonly kept?: JobName;
}

export interface RunJobOptions {
  /** Called with the name of the copy, before that is created. */
  readonly onCreate?: (copy: JobName) => Promise<void>;
  /** Ends the Job early. `runJob` then rejects, after it has deleted the Job. */
  readonly cancel?: AbortSignal;
  /** Called with each new reason why the pod doesn't start, and with undefined once there is none. */
  readonly onPending?: (reason: string | undefined) => void;
}

/** On each Job and its pods. The value is `check`, `before` or `after`. */
const whenLabel = "talos-chatops/when";

const logLines = 20;
const maxLineLength = 500;
/** Kubernetes deletes the pod at the deadline, so the deadline leaves time to read the log first. */
const deadlineMarginSeconds = 60;
/** How long a Job stays that nobody deletes. Its owner may be asleep. */
const keepSeconds = 24 * 3600;

/**
 * Creates a copy of the Job, waits for its end or its timeout, and deletes it unless the result keeps it.
 *
 * @throws UserError `lock_held`. Every other problem is a result.
 */
export async function runJob(job: KubernetesJob, execution: Execution, options: RunJobOptions): Promise<JobResult> {
  const { id, clock, journal, ports, signal } = execution;
  const suffix = sha256(JSON.stringify([id, job, clock.now()])).slice(0, 8);
  const copy = { namespace: job.namespace, name: `${job.name}-${suffix}` };
  const running = { ...execution, signal: AbortSignal.any([signal, options.cancel ?? signal]) };

  let result: JobResult | undefined;
  try {
    await journal.hold(execution);
    // This reads the configs, because a node may be down when the Job ends.
    await ports.redactJobText([], { signal });
    await options.onCreate?.(copy);
    // A cancelled request could still arrive after the deletion.
    await retryKubernetes(() => ports.kubernetesControl.createJob(toManifest(job, copy), { signal }), execution);
    result = await toJobResult(await awaitEnd(copy, job, running, options), copy, job, running);
    return result;
  } catch (error) {
    if (!(error instanceof UserError) || error.code === "lock_held") throw error;
    return { kind: "unknown", text: `has no result (${error.message})`, log: [] };
  } finally {
    // If this fails, the Job's deadline stops it.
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

/** Adds our labels, and defaults with which the Job runs once and ends by itself. */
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
      // With a short time, the Job could be gone before its result is read.
      ttlSecondsAfterFinished: keepSeconds,
      template: {
        metadata: { ...template.metadata, labels: { ...template.metadata?.labels, ...labels } },
        spec: { restartPolicy: "Never", ...template.spec },
      },
    },
  };
}

/**
 * Returns the Job's end, or its state at the timeout.
 *
 * @throws UserError if Kubernetes doesn't answer at the timeout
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

/** A Job can print secrets that no config has, so its log is never published. */
async function explainFailure(copy: JobName, execution: Execution): Promise<Pick<JobResult, "log" | "kept">> {
  if (!execution.isPublished) return { log: await readLog(copy, execution) };
  return { log: [`kubectl logs --namespace ${copy.namespace} --all-containers job/${copy.name}`], kept: copy };
}

/** The result doesn't depend on the log, so a log that can't be read only says so. */
async function readLog(copy: JobName, execution: Execution): Promise<readonly string[]> {
  const { ports, signal } = execution;
  const lines = await ports.kubernetesControl.readJobLog(copy, { lines: logLines, signal }).catch(ignoreUserError);
  return lines ? redact(lines, execution) : ["(the log can't be read)"];
}

/** A runtime or a webhook can quote the pod's Secrets, so only the first word is published, such as `ErrImagePull`. */
async function redactReason(reason: string | undefined, execution: Execution): Promise<string | undefined> {
  const shown = execution.isPublished ? reason?.match(/^[A-Za-z]+(?=:|$)/)?.[0] : reason;
  return shown && (await redact([shown], execution)).join(" ");
}

/** Lines are cut afterwards, because half of a secret isn't recognized. */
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
