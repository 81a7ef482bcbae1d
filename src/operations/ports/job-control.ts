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
  /** The name must be unique, because it succeeds if a Job has that name already. */
  createJob(manifest: ManifestObject & { readonly metadata: JobName }, abortable: Abortable): Promise<void>;
  readJob(job: JobName, abortable: Abortable): Promise<JobState>;
  /** The last lines of the newest pod, from the container that has failed, if one has. They can contain secrets. */
  readJobLog(job: JobName, options: Abortable & { readonly lines: number }): Promise<readonly string[]>;
  /** Checks whether a Job is there, or a pod of it still runs after its deletion. */
  hasJob(job: JobName, abortable: Abortable): Promise<boolean>;
  /** Also deletes its pods, but doesn't wait for them. Succeeds if the Job is already gone. */
  deleteJob(job: JobName, abortable: Abortable): Promise<void>;
}
