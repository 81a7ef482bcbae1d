/**
 * Longhorn only rebuilds a node's replicas after the uncordon, and its budgets only protect a volume's last healthy
 * replica. Paths refer to longhorn-manager v1.12.1, whose types are in k8s/pkg/apis/longhorn/v1beta2.
 */

import * as z from "zod/mini";
import { plural, shortList } from "../../shared/plain-text.ts";
import type { KubernetesPod } from "../observation.ts";
import { offerLastCopy } from "../require-consent.ts";
import { invalidObjectHint, type Operator, type StorageSource } from "./operator.ts";
import type { Copy, Staleness, StorageFault, StorageState, Volume } from "./storage-state.ts";

const singleReplicaAdvice =
  "If a volume is meant to have only one replica, set Longhorn's `node-drain-policy` to `allow-if-replica-is-stopped`. If its app runs on another node than the replica, use `block-for-eviction-if-contains-last-replica` instead.";

const degradedAdvice =
  "Longhorn rebuilds a volume automatically if it has a usable disk on a separate node for each replica. Repair or add a disk, or lower `spec.numberOfReplicas` with `kubectl -n longhorn-system edit volumes.longhorn.io <name>`.";

const detachedAdvice =
  "Longhorn doesn't rebuild a detached volume by default. Enable its `offline-replica-rebuilding` setting, start the volume's app, or delete the volume if you no longer need it.";

const unconfirmedAdvice =
  "Longhorn only confirms a replica while its node, its longhorn-manager and its disk are ready.";

const isInstanceManager = ({ owner }: KubernetesPod) => owner === "InstanceManager";

export const longhorn: Operator = {
  // Longhorn removes the budget of a cordoned node once its volumes are detached, unless it has a last replica.
  // See `canDeleteInstanceManagerPDB` in controller/instance_manager_controller.go.
  budget: {
    guards: isInstanceManager,
    willLift: (_pod, _budget, { nodes }) => nodes.length > 1,
    waitsForVolumes: true,
    advice: `Check in Longhorn that no volume is attached to the node, or has its last healthy replica there. ${singleReplicaAdvice} ${offerLastCopy()}`,
  },
  storage: {
    name: "Longhorn",
    read: readLonghorn,
    servesCopies: isInstanceManager,
    podName: /^instance-manager-/,
    // A replica's folder is named after its volume and a random ID. See `GetReplicaDataPath` in types/types.go.
    copyFolder: /\/replicas\/[^/]+-[0-9a-f]{8}$/,
    recoverySeconds: 3600,
    isCoveredBy: ({ apiVersion, kind, expr }) =>
      apiVersion.startsWith("longhorn.io/") && kind === "Volume" && expr.includes("robustness"),
  },
};

// Longhorn writes an empty string for a field that has no value, and null for an empty list or map.
const text = z.optional(z.string());
const flag = z.optional(z.boolean());
const conditionsSchema = z.nullish(z.array(z.object({ type: text, status: text, reason: text })));
const metadata = z.object({ namespace: z.string(), name: z.string(), deletionTimestamp: text });

const volumeSchema = z.object({
  metadata,
  spec: z.object({
    numberOfReplicas: z.number(),
    dataEngine: text,
    dataLocality: text,
    offlineRebuilding: text,
    dataLayout: z.optional(z.object({ type: text })),
  }),
  status: z._default(
    z.object({
      state: text,
      robustness: text,
      ownerID: text,
      currentNodeID: text,
      kubernetesStatus: z.optional(z.object({ namespace: text, pvcName: text })),
      conditions: conditionsSchema,
    }),
    {},
  ),
});

const replicaSchema = z.object({
  metadata,
  spec: z.object({
    volumeName: z.string(),
    engineName: text,
    nodeID: text,
    diskID: text,
    diskPath: text,
    active: flag,
    healthyAt: text,
    failedAt: text,
    lastHealthyAt: text,
    lastFailedAt: text,
  }),
});

const engineSchema = z.object({
  metadata,
  status: z.optional(z.object({ currentState: text, replicaModeMap: z.nullish(z.record(z.string(), z.string())) })),
});

/** Both maps have the disks' names as their keys. */
const nodeSchema = z.object({
  metadata,
  spec: z.object({
    allowScheduling: flag,
    disks: z.nullish(z.record(z.string(), z.object({ allowScheduling: flag, path: text }))),
  }),
  status: z._default(
    z.object({
      conditions: conditionsSchema,
      diskStatus: z.nullish(z.record(z.string(), z.object({ diskUUID: text, conditions: conditionsSchema }))),
    }),
    {},
  ),
});

const settingSchema = z.object({ metadata, value: text });
const shardGroupSchema = z.object({ metadata, spec: z.object({ volumeName: z.string(), dataChunks: z.number() }) });
const shardSchema = z.object({
  spec: z.object({ shardGroupName: z.string(), nodeID: text, diskUUID: text, diskPath: text }),
  status: z.optional(z.object({ state: text })),
});

type LonghornVolume = z.infer<typeof volumeSchema>;
type Replica = z.infer<typeof replicaSchema>;
type LonghornNode = z.infer<typeof nodeSchema>;
type Longhorn = NonNullable<Awaited<ReturnType<typeof readObjects>>>;

async function readLonghorn(source: StorageSource): Promise<StorageState | undefined> {
  const objects = await readObjects(source);
  if (objects === undefined) return undefined;

  const oddities = objects.volumes.map((volume) => findOddity(volume, objects));
  const odd = oddities.filter((oddity) => oddity !== undefined);
  const understood = objects.volumes.filter((_, index) => oddities[index] === undefined);
  const layouts = understood.map((volume) => ({ volume, layout: layoutOf(volume, objects) }));
  // The Kubernetes Nodes only matter for a rebuild.
  const isWhole = layouts.every(({ volume, layout }) => countMissing(volume, layout) === 0);
  const inService = isWhole ? [] : (await source.readNodes()).filter((node) => node.ready && !node.unschedulable);
  const names = new Set(inService.map(({ name }) => name));
  const usableDisks = objects.disks.filter(({ node, isUsed, problem }) => {
    return isUsed && names.has(node) && (problem === undefined || isStarting(node, objects));
  });
  const hosts = new Set(usableDisks.map(({ node }) => node));

  const described = layouts.map(({ volume, layout }) => describeVolume(volume, layout, hosts, objects));
  const faulted = objects.volumes.filter(({ status }) => status.robustness === "faulted");
  return {
    volumes: described.map(({ volume }) => volume),
    faults: [...odd, ...listUnreadyDisks(objects), ...described.flatMap(({ faults }) => faults)],
    outage: faulted.length === 0 ? undefined : `Longhorn has ${plural(faulted.length, "faulted volume")}`,
  };
}

async function readObjects({ list, podsIn, now }: StorageSource) {
  const allOf = (kind: string) => ({ apiVersion: "longhorn.io/v1beta2", kind });
  const volumes = (await list(allOf("Volume"), volumeSchema)).filter(({ metadata }) => !metadata.deletionTimestamp);
  const namespace = volumes[0]?.metadata.namespace;
  if (namespace === undefined) return undefined;

  const hasShards = volumes.some(isSharded);
  const [replicas, engines, nodes, settings, pods, shardGroups, shards] = await Promise.all([
    list(allOf("Replica"), replicaSchema),
    list(allOf("Engine"), engineSchema),
    list(allOf("Node"), nodeSchema),
    list(allOf("Setting"), settingSchema),
    podsIn(namespace),
    hasShards ? list(allOf("ShardGroup"), shardGroupSchema) : [],
    hasShards ? list(allOf("Shard"), shardSchema) : [],
  ]);

  const disks = nodes.flatMap(listDisks);
  const managers = pods.filter(({ labels, ready }) => labels["app"] === "longhorn-manager" && ready);
  const running = engines.filter(({ status }) => status?.currentState === "running");
  return {
    now,
    namespace,
    volumes,
    disks,
    readyDiskIds: new Set(disks.flatMap(({ id, problem }) => (id && problem === undefined ? id : []))),
    replicasByVolume: Map.groupBy(replicas, ({ spec }) => spec.volumeName),
    modesByEngine: new Map(running.map(({ metadata, status }) => [metadata.name, status?.replicaModeMap])),
    shardGroupsByVolume: new Map(shardGroups.map((group) => [group.spec.volumeName, group])),
    shardsByGroup: Map.groupBy(shards, ({ spec }) => spec.shardGroupName),
    settings: new Map(settings.map(({ metadata, value }) => [metadata.name, value])),
    /** When the manager on each node became ready, in Unix milliseconds. */
    managersReadyAt: new Map(managers.map(({ node, readyChangedAt = 0 }) => [node, readyChangedAt])),
    nodeNames: nodes.map(({ metadata }) => metadata.name),
  };
}

function listDisks({ metadata: { name: node }, spec, status }: LonghornNode) {
  // See `setReadyConditionForKubeNode` in controller/node_controller.go.
  const nodeProblem = whyFalse("Ready", status.conditions);
  const isNodeDown = nodeProblem === "KubernetesNodeNotReady" || nodeProblem === "KubernetesNodeGone";

  return Object.entries(spec.disks ?? {}).map(([name, { allowScheduling, path = name }]) => {
    const { diskUUID: id, conditions } = status.diskStatus?.[name] ?? {};
    const problem = nodeProblem ?? whyFalse("Ready", conditions);
    return { id, node, path, problem, isNodeDown, isUsed: Boolean(spec.allowScheduling && allowScheduling) };
  });
}

/** Returns the reason of a condition that is false, and otherwise undefined. The result never has free text. */
function whyFalse(type: string, conditions: z.infer<typeof conditionsSchema>): string | undefined {
  const { status, reason = "" } = conditions?.find((condition) => condition.type === type) ?? {};
  if (status !== "False") return undefined;
  return /^\w{1,60}$/.test(reason) ? reason : `Not${type}`;
}

/** How long after its start a manager may need to check its node's disks. */
const diskCheckSeconds = 120;

/** Checks whether the state of a node's disks may only mean that Longhorn hasn't finished starting there. */
function isStarting(node: string, { managersReadyAt, now }: Longhorn): boolean {
  const readyAt = managersReadyAt.get(node);
  return readyAt === undefined || (now !== undefined && now - readyAt < diskCheckSeconds * 1000);
}

/**
 * Lists the disks that Longhorn should use, but can't. Each one holds the nodes that still have all their disks.
 *
 * For example, m02 loses its disk in an upgrade, and after ten minutes, Longhorn rebuilds its replicas on other nodes.
 * All volumes are healthy again, but m03 would lose its disk in the same way.
 */
function listUnreadyDisks(objects: Longhorn): readonly StorageFault[] {
  const used = objects.disks.filter(({ isUsed }) => isUsed);
  const unready = used.filter(({ problem }) => problem !== undefined);
  const intactNodes = new Set(used.map(({ node }) => node));
  for (const { node } of unready) intactNodes.delete(node);
  const holds = [...intactNodes];

  // Other gates decide whether a node may be down.
  return unready
    .filter(({ isNodeDown }) => !isNodeDown)
    .map(({ node, path, problem }) => {
      const id = `the disk ${path} on ${node}`;
      const hint = `To see why, run \`kubectl -n ${objects.namespace} describe nodes.longhorn.io ${node}\`. If you no longer use the disk, disable its scheduling in Longhorn.`;
      return { id, text: `${id} isn't ready (${problem})`, hint, isRecovering: isStarting(node, objects), holds };
    });
}

/** An erasure-coded volume has shards instead of replicas. See webhook/resources/volume/validator.go. */
function isSharded({ spec }: LonghornVolume): boolean {
  return spec.dataLayout?.type === "sharded";
}

interface Layout extends Pick<Volume, "copies" | "neededCopies"> {
  readonly wanted: number;
}

const knownValues = {
  state: ["", "creating", "attached", "detached", "attaching", "detaching", "deleting"],
  robustness: ["", "healthy", "degraded", "faulted", "unknown"],
};

/** Describes a volume that we can't understand, without quoting its values. It may have a last copy on any node. */
function findOddity({ metadata: { name }, status }: LonghornVolume, objects: Longhorn): StorageFault | undefined {
  const field = (["state", "robustness"] as const).find((key) => !knownValues[key].includes(status[key] ?? ""));
  const hasData = objects.replicasByVolume.has(name) || objects.shardGroupsByVolume.has(name);
  if (field === undefined && (hasData || status.state !== "attached")) return undefined;

  const text = `The Volume ${name} ${field ? `has an unexpected value in status.${field}` : "is attached, but has no replicas"}`;
  return { id: text, text, hint: invalidObjectHint, isRecovering: true, isUnreadable: true, holds: objects.nodeNames };
}

function layoutOf({ metadata, spec }: LonghornVolume, objects: Longhorn): Layout {
  const group = objects.shardGroupsByVolume.get(metadata.name);
  if (group === undefined) {
    const replicas = objects.replicasByVolume.get(metadata.name) ?? [];
    const copies = replicas.flatMap((replica) => toCopy(replica, objects) ?? []);
    return { copies, neededCopies: 1, wanted: spec.numberOfReplicas };
  }

  const shards = objects.shardsByGroup.get(group.metadata.name) ?? [];
  const copies = shards.map(({ spec: { nodeID = "", diskUUID = "", diskPath }, status }): Copy => {
    const stateIfNormal = objects.readyDiskIds.has(diskUUID) ? "healthy" : "unconfirmed";
    return { node: nodeID, state: status?.state === "normal" ? stateIfNormal : "failed", folder: diskPath };
  });
  return { copies, neededCopies: group.spec.dataChunks, wanted: shards.length };
}

/** Returns undefined for a replica that has never had data. See `isSafeAsLastReplica` in volume_controller.go. */
function toCopy({ metadata, spec }: Replica, { modesByEngine, readyDiskIds }: Longhorn): Copy | undefined {
  const { nodeID: node, diskID = "", diskPath: folder, healthyAt, failedAt, lastHealthyAt = "", lastFailedAt } = spec;
  if (!node || !(healthyAt || lastHealthyAt || failedAt)) return undefined;

  // The engine notices a failure before the Replica shows it. RW means that the replica is in use and current.
  const modes = modesByEngine.get(spec.engineName ?? "");
  const mode = modes ? modes[metadata.name] : "RW";
  if (!healthyAt || failedAt || mode === "ERR" || mode === "WO") return { node, state: "failed", folder };

  const wasSalvaged = Boolean(lastFailedAt) && lastHealthyAt <= (lastFailedAt ?? "");
  const isLeaving = spec.active === false || metadata.deletionTimestamp !== undefined;
  // Longhorn doesn't mark a stopped replica as failed when its disk breaks, or its node goes down.
  const isConfirmed = mode === "RW" && !wasSalvaged && !isLeaving && readyDiskIds.has(diskID);
  return { node, state: isConfirmed ? "healthy" : "unconfirmed", folder };
}

function listHealthy({ copies }: Pick<Layout, "copies">): readonly string[] {
  return copies.filter(({ state }) => state === "healthy").map(({ node }) => node);
}

/** Counts the copies that a volume lacks. A volume that has never had data lacks none. */
function countMissing({ status }: LonghornVolume, layout: Layout): number {
  const missing = layout.copies.length === 0 ? 0 : layout.wanted - listHealthy(layout).length;
  return Math.max(missing, status.robustness === "degraded" ? 1 : 0);
}

/** @param hosts the nodes on which Longhorn can rebuild a replica */
function describeVolume(object: LonghornVolume, reported: Layout, hosts: ReadonlySet<string>, objects: Longhorn) {
  const layout = withoutContradiction(object, reported);
  const { neededCopies, wanted } = layout;
  const isSingle = wanted <= neededCopies || (objects.nodeNames.length === 1 && listHealthy(layout).length >= wanted);
  const isDetached = object.status.state === "detached";
  const staleness = isDetached ? findFrozenCopies(layout, objects) : findStaleness(object, objects);
  const isFrozen = staleness.some(({ isOverdue }) => isOverdue);
  const copies = isFrozen ? [...layout.copies, ...listRebuilding(object, objects)] : layout.copies;
  const missing = countMissing(object, layout);
  const recoversOn = missing === 0 ? [] : findRebuildTargets(object, layout, hosts, objects);

  const volume: Volume = {
    id: object.metadata.name,
    summary: summarize(object, reported),
    copies,
    neededCopies,
    isSingle,
    recoversOn,
    staleness,
    advice: chooseAdvice(object, { copies, isSingle, recoversOn }),
    drainAdvice: isSingle && blocksDrain(object, copies, objects) ? singleReplicaAdvice : undefined,
  };
  return { volume, faults: listVolumeFaults(object, volume, missing) };
}

/** The engine finishes a rebuild without the managers, so such a replica may be current although no object says so. */
function listRebuilding({ metadata }: LonghornVolume, { replicasByVolume }: Longhorn): readonly Copy[] {
  return (replicasByVolume.get(metadata.name) ?? []).flatMap(({ spec: { nodeID, healthyAt, failedAt, diskPath } }) =>
    nodeID && !healthyAt && !failedAt ? { node: nodeID, state: "unconfirmed", folder: diskPath } : [],
  );
}

function chooseAdvice({ status }: LonghornVolume, volume: Pick<Volume, "copies" | "isSingle" | "recoversOn">): string {
  if (status.robustness === "faulted") return "Salvage the volume in Longhorn, restore it from a backup, or delete it.";
  if (volume.isSingle) return "Add a replica on another node first, or back the volume up.";
  if (volume.recoversOn.length > 0)
    return `Longhorn is expected to recover a replica on ${shortList([...new Set(volume.recoversOn)], 5)}.`;
  if (volume.copies.some(({ state }) => state === "unconfirmed")) return unconfirmedAdvice;
  return status.state === "detached" ? detachedAdvice : degradedAdvice;
}

/** A volume's status lags behind its replicas, so this is briefly true at the end of a rebuild. */
function isContradicted({ status }: LonghornVolume, layout: Layout): boolean {
  return status.robustness === "degraded" && listHealthy(layout).length >= layout.wanted;
}

/** Trusts no replica of a volume that is degraded although they all look healthy, because one of them may not be. */
function withoutContradiction(volume: LonghornVolume, layout: Layout): Layout {
  if (!isContradicted(volume, layout)) return layout;
  return { ...layout, copies: layout.copies.map((copy) => ({ ...copy, state: "unconfirmed" })) };
}

function summarize(volume: LonghornVolume, layout: Layout): string {
  const { metadata, status } = volume;
  const { namespace, pvcName } = status.kubernetesStatus ?? {};
  const title = pvcName ? `${metadata.name} (claim ${namespace}/${pvcName})` : metadata.name;
  if (status.robustness === "faulted") return `${title} is faulted`;
  if (isContradicted(volume, layout)) return `${title} is degraded, although its replicas look healthy`;

  const [first, second] = layout.copies;
  if (layout.wanted === 1 && first && !second) return `${title} has its only replica on ${first.node}`;

  const healthy = listHealthy(layout);
  const state = status.state && status.state !== "attached" ? ` is ${status.state}, and` : "";
  const places = healthy.length === 0 ? "" : `, on ${shortList(healthy, 5)}`;
  const unconfirmed = layout.copies.filter((copy) => copy.state === "unconfirmed").map(({ node }) => node);
  const doubt = unconfirmed.length === 0 ? "" : `, and Longhorn can't confirm the data on ${shortList(unconfirmed, 5)}`;
  const unscheduled = whyFalse("Scheduled", status.conditions);
  const reason = unscheduled === undefined ? "" : ` (${unscheduled})`;
  return `${title}${state} has ${healthy.length} of ${layout.wanted} healthy replicas${places}${doubt}${reason}`;
}

/**
 * Lists the nodes on which Longhorn rebuilds a volume's missing replicas, now or after its own delays.
 *
 * Longhorn only rebuilds an attached volume, and prefers to reuse a failed replica. See `replenishReplicas`.
 */
function findRebuildTargets(volume: LonghornVolume, layout: Layout, hosts: ReadonlySet<string>, objects: Longhorn) {
  const { spec, status } = volume;
  // The setting is `true`, or a JSON object with a value for each data engine.
  const isEnabled = spec.dataEngine === "v2" ? /^true$|"v2":\s*"true"/ : /^true$|"v1":\s*"true"/;
  const isOfflineDefault = isEnabled.test(objects.settings.get("offline-replica-rebuilding") ?? "");
  const rebuildsOffline =
    spec.offlineRebuilding === "enabled" || (spec.offlineRebuilding !== "disabled" && isOfflineDefault);
  const canAttach = status.state !== "detached" || rebuildsOffline;

  const healthy = listHealthy(layout);
  const replicas = objects.replicasByVolume.get(volume.metadata.name) ?? [];
  const placed = [...layout.copies.map(({ node }) => node), ...replicas.map(({ spec }) => spec.nodeID ?? "")];
  // An unconfirmed copy needs no rebuild, and is healthy again once Longhorn has started on its node.
  const returning = layout.copies.filter(({ state }) => state === "unconfirmed").map(({ node }) => node);

  const canAddReplica = whyFalse("Scheduled", status.conditions) === undefined;
  const rebuilt = canAddReplica ? [...hosts] : placed;
  const lacksReplica = healthy.length + returning.length < layout.wanted;
  const candidates = lacksReplica && canAttach && status.robustness !== "faulted" ? rebuilt : returning;
  return candidates.filter((node) => hosts.has(node) && !healthy.includes(node));
}

/** A detached volume is left as it is, so its missing replicas are no fault. */
function listVolumeFaults({ status }: LonghornVolume, volume: Volume, missing: number): readonly StorageFault[] {
  const { id, summary: text, advice: hint } = volume;
  if (status.robustness === "faulted")
    return [{ id: `${id} faulted`, volume: id, text, hint, isRecovering: false, isOutage: true }];
  if (status.state === "detached" || missing === 0) return [];
  return [{ id, volume: id, count: missing, text, hint, isRecovering: volume.recoversOn.length > 0 }];
}

/** A manager is ready as soon as its webhook runs, which is several seconds before it corrects a volume's status. */
const managerStartSeconds = 60;

/**
 * Explains why the status of a volume in use is outdated.
 *
 * Only the manager on the owner's node updates a volume, and no other manager takes over from a pod that exists but
 * isn't ready. See `isControllerResponsibleFor` in controller/controller_manager.go.
 */
function findStaleness({ status: { ownerID } }: LonghornVolume, objects: Longhorn): readonly Staleness[] {
  if (!ownerID) return [];

  const { now, managersReadyAt } = objects;
  const readyAt = managersReadyAt.get(ownerID);
  if (readyAt === undefined) return [describeMissingManager(ownerID, objects)];
  if (now === undefined || now - readyAt >= managerStartSeconds * 1000) return [];

  const text = `the status may be outdated, because longhorn-manager has only just started on ${ownerID}, at ${new Date(readyAt).toISOString()}`;
  const hint =
    "Wait for a minute. If this persists, check that the pod doesn't keep restarting, and that the runner's clock is correct.";
  return [{ id: text, text, hint, isOverdue: false }];
}

/** No engine watches the replicas of a detached volume, and only a node's own manager notices that its disk is gone. */
function findFrozenCopies(layout: Layout, objects: Longhorn): readonly Staleness[] {
  const frozen = listHealthy(layout).filter((node) => !objects.managersReadyAt.has(node));
  return frozen.map((node) => ({ ...describeMissingManager(node, objects), node }));
}

function describeMissingManager(node: string, { namespace }: Longhorn): Staleness {
  const text = `the status may be outdated, because longhorn-manager isn't ready on ${node}`;
  const hint = `To see why, run \`kubectl -n ${namespace} describe pod -l app=longhorn-manager\`.`;
  return { id: text, text, hint, isOverdue: true };
}

const defaultDrainPolicy = "block-if-contains-last-replica";

/** Checks whether a volume's only replica blocks the drain of its node. See `canDeleteInstanceManagerPDB`. */
function blocksDrain({ spec, status }: LonghornVolume, [copy]: readonly Copy[], { settings }: Longhorn): boolean {
  const policy = settings.get("node-drain-policy") || defaultDrainPolicy;
  // A strict-local replica can't be moved.
  if (policy.startsWith("block-for-eviction")) return spec.dataLocality === "strict-local";
  if (policy !== "allow-if-replica-is-stopped") return policy === defaultDrainPolicy;

  // The drain only stops the replica if it evicts the volume's app.
  return Boolean(status.currentNodeID) && status.currentNodeID !== copy?.node;
}
