/** Creates, follows and deletes Jobs. */

import type { V1ContainerStatus, V1Job, V1Pod } from "@kubernetes/client-node";
import type { Abortable } from "../../../health/probes.ts";
import type { JobControl, JobName, JobState } from "../../../operations/ports/job-control.ts";
import { ApiRefusal, attempt, expectPresent, ignoreNotFound, onRefusal } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { fieldManager, listAll, requestJson } from "../connection/rest.ts";
import { readWarning } from "./read-warning.ts";

/** The label that the Job controller sets on each pod. */
const jobLabel = "job-name";
/** The timeout for reading a log. The API server would wait 30 seconds for an unreachable kubelet. */
const logMs = 10_000;

/** Creates the calls for Jobs. */
export function createJobControl(call: CallApi): JobControl {
  const attemptOnJob = <Result>(verb: string, { namespace, name }: JobName, work: () => Promise<Result>) =>
    attempt(`${verb} the Job ${namespace}/${name}`, work);

  return {
    createJob: (body, abortable) =>
      attemptOnJob("create", body.metadata, async () => {
        // Without strict validation, a misspelled `command` would run the image's default one, and might pass.
        const query = { fieldManager, fieldValidation: "Strict" };
        const request = { method: "POST", path: jobsIn(body.metadata), query, body } as const;
        // 409: the Job exists already, for example because this request was retried.
        await requestJson(call, request, abortable).catch(onRefusal([409], () => undefined));
      }),
    readJob: (job, abortable) => attemptOnJob("read", job, () => readJob(call, job, abortable)),
    readJobLog: (job, options) => attemptOnJob("read the log of", job, () => readLog(call, job, options)),
    hasJob: (job, abortable) => attemptOnJob("look for", job, () => hasJob(call, job, abortable)),
    deleteJob: (job, abortable) => attemptOnJob("delete", job, () => deleteJob(call, job, abortable)),
  };
}

/** Deletes a Job with its pods, if it exists. @throws ApiRefusal */
export async function deleteJob(call: CallApi, job: JobName, abortable: Abortable): Promise<void> {
  // By default, the pods of a deleted Job keep running.
  const body = { propagationPolicy: "Background" };
  await requestJson(call, { method: "DELETE", path: pathOf(job), body }, abortable).catch(ignoreNotFound);
}

/** Returns the API's path for the Jobs in this Job's namespace. */
export const jobsIn = ({ namespace }: JobName) => `/apis/batch/v1/namespaces/${encodeURIComponent(namespace)}/jobs`;
const pathOf = (job: JobName) => `${jobsIn(job)}/${encodeURIComponent(job.name)}`;
const namespacePath = ({ namespace }: JobName) => `/api/v1/namespaces/${encodeURIComponent(namespace)}`;

async function readJob(call: CallApi, job: JobName, abortable: Abortable): Promise<JobState> {
  const found = await requestJson<V1Job>(call, { path: pathOf(job) }, abortable).catch(ignoreNotFound);
  if (found === undefined) return { kind: "gone" };

  const finalCondition = found.status?.conditions?.find(
    ({ type, status }) => status === "True" && (type === "Complete" || type === "Failed"),
  );
  if (finalCondition?.type === "Complete") return { kind: "passed" };

  const pod = await findNewestPod(call, job, abortable);
  if (finalCondition !== undefined) {
    const code = findFailedContainer(pod)?.state?.terminated?.exitCode;
    return {
      kind: "failed",
      reason: code === undefined ? (finalCondition.reason ?? "no reason given") : `exit code ${code}`,
    };
  }

  const isInitRunning = pod?.status?.initContainerStatuses?.some(({ state }) => state?.running);
  if (isInitRunning || (pod?.status?.phase ?? "Pending") !== "Pending") return { kind: "running" };
  // Only Events report Pod Security rejections and failed mounts.
  const subject = { ...job, name: pod?.metadata?.name ?? job.name };
  return { kind: "pending", reason: whyPending(pod) ?? (await readWarning(call, subject, abortable)) };
}

/**
 * Lists a Job's pods by label and owner.
 * Anyone can set the label, but Kubernetes deletes a pod with a missing owner.
 */
async function listPods(call: CallApi, job: JobName, abortable: Abortable): Promise<readonly V1Pod[]> {
  const request = { path: `${namespacePath(job)}/pods`, query: { labelSelector: `${jobLabel}=${job.name}` } };
  const pods = await listAll(call, request, (pod: V1Pod) => pod, abortable);
  return pods.filter(({ metadata }) =>
    metadata?.ownerReferences?.some(({ kind, name }) => kind === "Job" && name === job.name),
  );
}

async function findNewestPod(call: CallApi, job: JobName, abortable: Abortable): Promise<V1Pod | undefined> {
  const pods = await listPods(call, job, abortable);
  const createdAt = ({ metadata }: V1Pod) => new Date(metadata?.creationTimestamp ?? 0).getTime();
  return pods.toSorted((a, b) => createdAt(a) - createdAt(b)).at(-1);
}

function containersOf(pod: V1Pod | undefined): readonly V1ContainerStatus[] {
  return [...(pod?.status?.initContainerStatuses ?? []), ...(pod?.status?.containerStatuses ?? [])];
}

function findFailedContainer(pod: V1Pod | undefined): V1ContainerStatus | undefined {
  return containersOf(pod).find(({ state }) => state?.terminated?.exitCode);
}

/** Explains why a pod is pending. A container that only waits for its turn has no message, and is skipped. */
function whyPending(pod: V1Pod | undefined): string | undefined {
  const unscheduled = pod?.status?.conditions?.find(({ type, status }) => type === "PodScheduled" && status !== "True");
  const causes = [unscheduled, ...containersOf(pod).map(({ state }) => state?.waiting)];
  const cause = causes.find((candidate) => candidate?.message);
  return cause && `${cause.reason}: ${cause.message}`;
}

async function readLog(call: CallApi, job: JobName, { lines, signal }: Abortable & { readonly lines: number }) {
  const pod = await findNewestPod(call, job, { signal });
  if (pod === undefined) return [];

  const container = expectPresent((findFailedContainer(pod) ?? pod.spec?.containers[0])?.name);
  const path = `${namespacePath(job)}/pods/${encodeURIComponent(expectPresent(pod.metadata?.name))}/log`;
  const query = { container, tailLines: String(lines) };
  const response = await call({ path, query }, { signal, isFinal: () => true, withinMs: logMs });
  if (response.status >= 300) throw new ApiRefusal(response);
  return response.text.split(/\r?\n/).filter((line) => line !== "");
}

/** Checks whether the Job still exists, or has left a pod that hasn't finished. */
async function hasJob(call: CallApi, job: JobName, abortable: Abortable): Promise<boolean> {
  if (await requestJson<V1Job>(call, { path: pathOf(job) }, abortable).catch(ignoreNotFound)) return true;

  const pods = await listPods(call, job, abortable);
  return pods.some(({ status }) => status?.phase !== "Succeeded" && status?.phase !== "Failed");
}
