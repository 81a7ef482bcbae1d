import { z } from "zod";
import type { ApiState } from "../api/api-state.ts";
import { deleteObject } from "../api/delete-object.ts";
import { daemonSetKind, nodeKind, podKind } from "../objects/built-in-kinds.ts";
import { asObject } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { placeOf } from "../objects/object-store.ts";
import { matchSelector } from "../objects/select-labels.ts";
import { isReady, nodeSchema, type Toleration, viewAs, workloadSchema } from "../objects/shapes.ts";
import { scaled } from "./count-budgets.ts";
import { createPod, isActive, type OwnedPod, podsOwnedBy, templateHash } from "./owned-pods.ts";
import { repellingTaints } from "./tolerate.ts";
import { setStatus } from "./write-objects.ts";

/** The taints that every DaemonSet tolerates, including cordons. */
const ownTolerations: readonly Toleration[] = [
  { key: "node.kubernetes.io/not-ready", operator: "Exists", effect: "NoExecute" },
  { key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute" },
  { key: "node.kubernetes.io/disk-pressure", operator: "Exists", effect: "NoSchedule" },
  { key: "node.kubernetes.io/memory-pressure", operator: "Exists", effect: "NoSchedule" },
  { key: "node.kubernetes.io/pid-pressure", operator: "Exists", effect: "NoSchedule" },
  { key: "node.kubernetes.io/unschedulable", operator: "Exists", effect: "NoSchedule" },
];

const revisionLabel = "controller-revision-hash";

const limit = z.union([z.number(), z.string()]);
const strategySchema = z.object({
  type: z.string().default("RollingUpdate"),
  rollingUpdate: z.object({ maxUnavailable: limit.default(1), maxSurge: limit.default(0) }).prefault({}),
});

/** A node that should have a pod, or still has one. */
interface Place {
  readonly nodeName: string;
  /** False if a taint keeps new pods away. A pod that is there may stay. */
  readonly isWanted: boolean;
  /** Includes terminating pods. */
  readonly pods: readonly OwnedPod[];
  readonly old: OwnedPod | undefined;
  readonly updated: OwnedPod | undefined;
}

/** Runs one pod on every eligible node. A new template replaces them as the update strategy allows. */
export function runDaemonSet(api: ApiState, object: KubeObject): void {
  if (object.metadata.deletionTimestamp !== undefined) return;

  const places = findPlaces(api, object);
  const { start, stop } = chooseUpdates(object, places);
  const empty = places.filter(({ isWanted, pods }) => isWanted && pods.length === 0);
  const labels = { [revisionLabel]: templateHash(object) };
  for (const { nodeName } of [...empty, ...start]) createPod(api, withTolerations(object), { nodeName, labels });

  const names = new Set(places.map(({ nodeName }) => nodeName));
  const surplus = podsOwnedBy(api, object).filter((one) => isActive(one) && !names.has(one.pod.spec.nodeName ?? ""));
  for (const { object: pod } of [...surplus, ...stop.flatMap(({ old }) => old ?? [])]) {
    deleteObject(api, podKind, placeOf(pod), { dryRun: false });
  }
  tell(api, object);
}

function findPlaces(api: ApiState, object: KubeObject): readonly Place[] {
  const { spec } = viewAs(workloadSchema, object).spec.template;
  const revision = templateHash(object);
  const isUpdated = ({ pod }: OwnedPod) => pod.metadata.labels[revisionLabel] === revision;
  const byNode = Map.groupBy(podsOwnedBy(api, object), ({ pod }) => pod.spec.nodeName);

  return api.store
    .list(nodeKind)
    .map((node) => viewAs(nodeSchema, node))
    .filter((node) => matchSelector({ matchLabels: spec.nodeSelector })(node.metadata.labels))
    .flatMap((node) => {
      const repelling = repellingTaints(node, [...spec.tolerations, ...ownTolerations]);
      const pods = byNode.get(node.metadata.name) ?? [];
      const isWanted = repelling.length === 0;
      const keepsPod = pods.length > 0 && repelling.every(({ effect }) => effect !== "NoExecute");
      if (!isWanted && !keepsPod) return [];

      const active = pods.filter(isActive);
      const [old, updated] = [active.find((one) => !isUpdated(one)), active.find(isUpdated)];
      return { nodeName: node.metadata.name, isWanted, pods, old, updated };
    });
}

const serves = (one: OwnedPod | undefined): boolean => one !== undefined && isReady(one.pod);

/** Chooses where a new pod starts beside the old one, and where the old one stops. */
function chooseUpdates(object: KubeObject, places: readonly Place[]): Record<"start" | "stop", readonly Place[]> {
  const { type, rollingUpdate } = strategySchema.parse(asObject(object["spec"])["updateStrategy"] ?? {});
  if (type === "OnDelete") return { start: [], stop: [] };

  const wanted = places.filter(({ isWanted }) => isWanted);
  const surge = scaled(rollingUpdate.maxSurge, wanted.length);
  const broken = places.filter(({ old }) => old !== undefined && !serves(old));
  const outdated = places.filter(({ old, updated }) => serves(old) && updated === undefined);
  if (surge > 0) {
    const surging = places.filter(({ old, updated }) => old && updated && !serves(updated));
    const start = outdated.filter(({ isWanted }) => isWanted).slice(0, Math.max(0, surge - surging.length));
    return { start, stop: [...broken, ...places.filter(({ updated }) => serves(updated))] };
  }

  // A pod on a dead node never ends, so it uses up the quota even if the node is no longer wanted.
  const unavailable = places.filter(({ old, updated }) => !serves(old) && !serves(updated));
  const room = scaled(rollingUpdate.maxUnavailable, wanted.length) - unavailable.length;
  return { start: [], stop: [...broken, ...outdated.slice(0, Math.max(0, room))] };
}

/** Adds the default tolerations to the pod template. */
function withTolerations(object: KubeObject): KubeObject {
  const { spec } = viewAs(workloadSchema, object);
  const tolerations = [...spec.template.spec.tolerations, ...ownTolerations];
  const template = { ...spec.template, spec: { ...spec.template.spec, tolerations } };
  return { ...object, spec: JSON.parse(JSON.stringify({ ...spec, template })) };
}

function tell(api: ApiState, object: KubeObject): void {
  const places = findPlaces(api, object);
  const wanted = places.filter(({ isWanted }) => isWanted);
  const ready = wanted.filter(({ old, updated }) => serves(old ?? updated)).length;
  const status = {
    observedGeneration: object.metadata.generation ?? 0,
    desiredNumberScheduled: wanted.length,
    currentNumberScheduled: wanted.filter(({ pods }) => pods.length > 0).length,
    // The oldest pod of a node counts.
    updatedNumberScheduled: wanted.filter(({ updated, pods }) => updated && pods.length === 1).length,
    numberMisscheduled: places.length - wanted.length,
    numberReady: ready,
    numberAvailable: ready,
    ...(wanted.length > ready && { numberUnavailable: wanted.length - ready }),
  };
  setStatus(api, daemonSetKind, object, status, "kube-controller-manager");
}
