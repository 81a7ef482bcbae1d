/** Runs the controllers for Deployments, ReplicaSets, StatefulSets, DaemonSets and Jobs. */

import type { ApiState } from "../api/api-state.ts";
import { daemonSetKind, deploymentKind, jobKind, replicaSetKind, statefulSetKind } from "../objects/built-in-kinds.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { runDaemonSet } from "./run-daemon-set.ts";
import { runDeployment } from "./run-deployment.ts";
import { runJob } from "./run-job.ts";
import { runReplicaSet } from "./run-replica-set.ts";
import { runStatefulSet } from "./run-stateful-set.ts";

export function runWorkloads(api: ApiState, isDue: (replicaSet: KubeObject) => boolean): void {
  for (const object of api.store.list(deploymentKind)) runDeployment(api, object);
  for (const object of api.store.list(replicaSetKind).filter(isDue)) runReplicaSet(api, object);
  for (const object of api.store.list(statefulSetKind)) runStatefulSet(api, object);
  for (const object of api.store.list(daemonSetKind)) runDaemonSet(api, object);
  for (const object of api.store.list(jobKind)) runJob(api, object);
}
