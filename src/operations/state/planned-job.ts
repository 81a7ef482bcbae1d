import type { KubernetesJob } from "../../desired/config/parse-job.ts";

/** What a plan shows of a Kubernetes Job that the operation runs. */
export type PlannedJob = Pick<KubernetesJob, "when" | "namespace" | "name" | "images">;
