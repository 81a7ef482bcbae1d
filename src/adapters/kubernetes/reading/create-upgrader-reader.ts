/** Finds the other tools that upgrade the nodes, from their objects, their controllers and their Jobs. */

import type { V1Deployment, V1Job } from "@kubernetes/client-node";
import type { Upgrader, UpgradersReading } from "../../../health/observation.ts";
import type { Abortable } from "../../../health/probes.ts";
import { ApiFailure, expectPresent, ignoreNotFound } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { listAll } from "../connection/rest.ts";
import { type UpgraderKind, type UpgraderObject, upgraderKinds } from "./upgrader-kinds.ts";

/**
 * Finds other upgrade tools. Returns a failure instead of throwing, so that a repair still sees the rest of Kubernetes.
 */
export type ReadUpgraders = (abortable: Abortable) => Promise<UpgradersReading>;

/**
 * How long to remember that a kind is missing.
 * Most clusters lack these kinds, and a rollout polls every few seconds.
 */
const absenceMs = 60_000;

/** Creates the reader for one connection. It asks for a kind that the cluster lacks only once a minute. */
export function createUpgraderReader(call: CallApi, elapsedMs: () => number): ReadUpgraders {
  const absentUntil = new Map<UpgraderKind, number>();

  const listObjects = async (kind: UpgraderKind, abortable: Abortable) => {
    const isKnownAbsent = elapsedMs() < (absentUntil.get(kind) ?? Number.NEGATIVE_INFINITY);
    if (isKnownAbsent) return [];

    const read = (object: UpgraderObject) => readObject(object, kind);
    const objects = await listAll(call, { path: kind.path }, read, abortable).catch(ignoreNotFound);
    if (objects === undefined) absentUntil.set(kind, elapsedMs() + absenceMs);
    return objects ?? [];
  };

  return async (abortable) => {
    try {
      const objects = (await Promise.all(upgraderKinds.map((kind) => listObjects(kind, abortable)))).flat();
      if (objects.length === 0) return { kind: "read", found: [] };

      const [deployments, jobs] = await Promise.all([
        listAll(call, { path: "/apis/apps/v1/deployments" }, readDeployment, abortable),
        listUnfinishedJobs(call, objects, abortable),
      ]);
      return { kind: "read", found: objects.map((object) => toUpgrader(object, { deployments, jobs })) };
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error;
      return { kind: "problem", problem: error.problem };
    }
  };
}

type LiveObject = ReturnType<typeof readObject>;
type Labels = Readonly<Record<string, string>>;

function readObject(object: UpgraderObject, kind: UpgraderKind) {
  const { name, namespace, deletionTimestamp } = object.metadata ?? {};
  return { ...kind.read(object), kind, name: expectPresent(name), namespace, isDeleted: Boolean(deletionTimestamp) };
}

/**
 * Reads a Deployment's replicas, and the name and images that identify a controller.
 * Labels won't do because they differ between charts, nor will pods because a drain evicts them.
 */
function readDeployment({ metadata, spec }: V1Deployment) {
  const images = spec?.template.spec?.containers.map(({ image = "" }) => image) ?? [];
  return { names: [metadata?.name ?? "", ...images], replicas: spec?.replicas ?? 1 };
}

/** Lists the labels of unfinished Jobs. A Job keeps running even if its controller is suspended or removed. */
async function listUnfinishedJobs(call: CallApi, objects: readonly LiveObject[], abortable: Abortable) {
  const labelsIfUnfinished = ({ metadata, status }: V1Job): readonly Labels[] => {
    const hasEnded = status?.conditions?.some(
      (condition) => ["Complete", "Failed"].includes(condition.type) && condition.status === "True",
    );
    return hasEnded ? [] : [metadata?.labels ?? {}];
  };
  const list = (labelSelector: string) =>
    listAll(call, { path: "/apis/batch/v1/jobs", query: { labelSelector } }, labelsIfUnfinished, abortable);

  const nodeLabelKeys = new Set(objects.map(({ kind }) => kind.jobLabels.node));
  return (await Promise.all([...nodeLabelKeys].map(list))).flat(2);
}

interface Workloads {
  readonly deployments: readonly ReturnType<typeof readDeployment>[];
  readonly jobs: readonly Labels[];
}

/** Matches `v1.11.5`, `1.34.0` and `v1.12.0-beta.1`. */
const versionPattern = /^v?\d+\.\d+\.\d+(-[a-z]+\.\d+)?$/;

function toUpgrader(object: LiveObject, { deployments, jobs }: Workloads): Upgrader {
  const { name, namespace, product, selector, version = "" } = object;
  const { tool, kind, jobLabels } = object.kind;
  const hasController = deployments.some(
    ({ names, replicas }) => replicas > 0 && names.some((text) => text.includes(tool)),
  );
  const isActive = hasController && !object.isSuspended && !object.isDeleted;

  // Without an active controller, the object's status may be stale.
  const nodesInStatus = isActive ? object.work : undefined;
  const ownJobs = jobs.filter((labels) => labels[jobLabels.object] === name);
  const nodesWithJobs = ownJobs.flatMap((labels) => labels[jobLabels.node] ?? []);
  const isUpgrading = nodesInStatus !== undefined || nodesWithJobs.length > 0;

  return {
    tool,
    kind,
    name,
    namespace,
    product,
    version: versionPattern.test(version) ? version : undefined,
    selector,
    isActive,
    work: isUpgrading ? [...new Set([...(nodesInStatus ?? []), ...nodesWithJobs])] : undefined,
  };
}
