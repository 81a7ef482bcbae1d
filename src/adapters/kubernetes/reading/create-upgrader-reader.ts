/** Finds the other tools that upgrade the nodes, from their objects, their controllers and their Jobs. */

import type { V1Deployment, V1Job } from "@kubernetes/client-node";
import type { Upgrader, UpgradersReading } from "../../../health/observation.ts";
import type { Abortable } from "../../../health/probes.ts";
import { ApiFailure, expectPresent, ignoreNotFound } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { listAll } from "../connection/rest.ts";
import { type UpgraderCrd, type UpgraderObject, upgraderKinds } from "./upgrader-kinds.ts";

/**
 * Finds other upgrade tools. Returns a failure instead of throwing, so that a repair still sees the rest of Kubernetes.
 */
export type ReadUpgraders = (abortable: Abortable) => Promise<UpgradersReading>;

/**
 * How long to remember that a CRD is missing.
 * Most clusters lack these CRDs, and a rollout polls every few seconds.
 */
const absenceMs = 60_000;

/** Creates the reader for one connection. It asks for a CRD that the cluster lacks only once a minute. */
export function createUpgraderReader(call: CallApi, elapsedMs: () => number): ReadUpgraders {
  const absentUntil = new Map<UpgraderCrd, number>();

  const listObjects = async (crd: UpgraderCrd, abortable: Abortable) => {
    const isKnownAbsent = elapsedMs() < (absentUntil.get(crd) ?? Number.NEGATIVE_INFINITY);
    if (isKnownAbsent) return [];

    const read = (object: UpgraderObject) => readObject(object, crd);
    const objects = await listAll(call, { path: crd.path }, read, abortable).catch(ignoreNotFound);
    if (objects === undefined) absentUntil.set(crd, elapsedMs() + absenceMs);
    return objects ?? [];
  };

  return async (abortable) => {
    try {
      const objects = (await Promise.all(upgraderKinds.map((crd) => listObjects(crd, abortable)))).flat();
      if (objects.length === 0) return { kind: "read", found: [] };

      const [deployments, unfinishedJobs] = await Promise.all([
        listAll(call, { path: "/apis/apps/v1/deployments" }, readDeployment, abortable),
        listUnfinishedJobs(call, objects, abortable),
      ]);
      return { kind: "read", found: objects.map((object) => toUpgrader(object, { deployments, unfinishedJobs })) };
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error;
      return { kind: "problem", problem: error.problem };
    }
  };
}

type LiveObject = ReturnType<typeof readObject>;

function readObject(object: UpgraderObject, crd: UpgraderCrd) {
  const { name, namespace, deletionTimestamp } = object.metadata ?? {};
  return { ...crd.read(object), crd, name: expectPresent(name), namespace, isDeleted: Boolean(deletionTimestamp) };
}

/**
 * Reads a Deployment's replicas, and the name and images that identify a controller.
 * Labels won't do because they differ between charts, nor will pods because a drain evicts them.
 */
function readDeployment({ metadata, spec }: V1Deployment) {
  const images = spec?.template.spec?.containers.map(({ image = "" }) => image) ?? [];
  return { names: [metadata?.name ?? "", ...images], replicas: spec?.replicas ?? 1 };
}

/** Lists the unfinished Jobs. A Job keeps running even if its controller is suspended or removed. */
async function listUnfinishedJobs(call: CallApi, objects: readonly LiveObject[], abortable: Abortable) {
  const list = (labelSelector: string) =>
    listAll(call, { path: "/apis/batch/v1/jobs", query: { labelSelector } }, readJob, abortable);

  const nodeLabelKeys = new Set(objects.map(({ crd }) => crd.jobLabels.node));
  const jobs = (await Promise.all([...nodeLabelKeys].map(list))).flat();
  return jobs.filter(({ hasEnded }) => !hasEnded);
}

function readJob({ metadata, status }: V1Job) {
  const hasEnded = status?.conditions?.some(
    (condition) => ["Complete", "Failed"].includes(condition.type) && condition.status === "True",
  );
  return { labels: metadata?.labels ?? {}, hasEnded };
}

interface Workloads {
  readonly deployments: readonly ReturnType<typeof readDeployment>[];
  readonly unfinishedJobs: readonly ReturnType<typeof readJob>[];
}

/** Matches `v1.11.5`, `1.34.0` and `v1.12.0-beta.1`. */
const versionPattern = /^v?\d+\.\d+\.\d+(-[a-z]+\.\d+)?$/;

function toUpgrader(object: LiveObject, { deployments, unfinishedJobs }: Workloads): Upgrader {
  const { name, namespace, product, selector, version = "" } = object;
  const { tool, kind, jobLabels } = object.crd;
  const hasController = deployments.some(
    ({ names, replicas }) => replicas > 0 && names.some((text) => text.includes(tool)),
  );
  const isActive = hasController && !object.isSuspended && !object.isDeleted;

  // Without an active controller, the object's status may be stale.
  const nodesInStatus = isActive ? object.upgradingNodes : [];
  const ownJobs = unfinishedJobs.filter(({ labels }) => labels[jobLabels.object] === name);
  const nodesWithJobs = ownJobs.flatMap(({ labels }) => labels[jobLabels.node] ?? []);
  const isUpgrading = (isActive && object.isUpgrading) || nodesWithJobs.length > 0;

  return {
    tool,
    kind,
    name,
    namespace,
    product,
    version: versionPattern.test(version) ? version : undefined,
    selector,
    isActive,
    isUpgrading,
    upgradingNodes: [...new Set([...nodesInStatus, ...nodesWithJobs])],
  };
}
