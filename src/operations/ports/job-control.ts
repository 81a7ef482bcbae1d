/** The port that runs Kubernetes Jobs. */
import type { Abortable, ManifestObject } from "../../health/probes.ts";

export interface JobName {
  readonly namespace: string;
  readonly name: string;
}

export type JobState =
  | { readonly kind: "running" | "passed" | "gone" }
  // No container runs. The reason is text from the cluster, and is missing while nothing is wrong.
  | { readonly kind: "pending"; readonly reason?: string }
  | { readonly kind: "failed"; readonly reason: string };

/** All methods throw a UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface JobControl {
  /** Creates a Job. The name must be unique, because the call also succeeds if a Job with that name already exists. */
  createJob(manifest: ManifestObject & { readonly metadata: JobName }, abortable: Abortable): Promise<void>;
  readJob(job: JobName, abortable: Abortable): Promise<JobState>;
  /** Reads the last log lines of the newest pod, preferring a failed container. The lines can contain secrets. */
  readJobLog(job: JobName, options: Abortable & { readonly lines: number }): Promise<readonly string[]>;
  /** Checks whether the Job exists, or one of its pods is still running after the Job was deleted. */
  hasJob(job: JobName, abortable: Abortable): Promise<boolean>;
  /** Deletes the Job and its pods, without waiting for the pods. Succeeds if the Job is already gone. */
  deleteJob(job: JobName, abortable: Abortable): Promise<void>;
}
