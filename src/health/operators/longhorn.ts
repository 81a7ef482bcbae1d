/**
 * Longhorn only rebuilds a node's replicas after the uncordon, and its budgets only protect a volume's last healthy
 * replica. Paths refer to longhorn-manager v1.12.1. For a volume's status, see controller/volume_controller.go.
 */
import * as z from "zod/mini";
import { plural, shortLines } from "../../shared/plain-text.ts";
import { textField } from "../../shared/untrusted-json.ts";
import type { GateFinding } from "../gate.ts";
import type { HiddenFault, ListObjects, Operator, Staleness, StatusSource, StorageProblem } from "./operator.ts";

const singleReplicaAdvice =
  "If a volume is meant to have only one replica, set Longhorn's `node-drain-policy` to `allow-if-replica-is-stopped`. If its app runs on another node than the replica, use `block-for-eviction-if-contains-last-replica` instead. Don't relax the policy for a volume that has lost its other replicas, because that can lose data.";

const degradedAdvice =
  "Longhorn rebuilds degraded volumes automatically. If a volume stays degraded, check that Longhorn has a usable disk on a separate node for each replica. Repair or add a disk, or lower `spec.numberOfReplicas` with `kubectl -n longhorn-system edit volumes.longhorn.io <name>`. Salvage or delete a faulted volume.";

export const longhorn: Operator = {
  // Longhorn removes the budget of a cordoned node once its volumes are detached, unless it has a last replica.
  // See `canDeleteInstanceManagerPDB` in controller/instance_manager_controller.go.
  budget: {
    guards: ({ owner }) => owner === "InstanceManager",
    willLift: (_pod, _budget, { nodes }) => nodes.length > 1,
    waitsForVolumes: true,
    advice: `Check in Longhorn that no volume is attached to the node, or has its last healthy replica there. ${singleReplicaAdvice}`,
  },
  storage: {
    name: "Longhorn",
    installPattern: new RegExp(
      [
        // The chart in Flux, Argo CD or helmfile. A HelmRepository alone doesn't count, because it installs nothing.
        /^[ -]*(chart: *["']?(\S*\/)?|url: *["']?oci:\S*\/)longhorn["']? *(#.*)?$/,
        // The chart in a kustomization, or as the dependency of another chart.
        /^[ -]*(repo|repository): *["']?https:\/\/charts\.longhorn\.io/,
        /\/longhorn\/longhorn\/\S+\/longhorn\.yaml/,
        /^provisioner: *["']?driver\.longhorn\.io/,
      ]
        .map(({ source }) => source)
        .join("|"),
      "m",
    ),
    // A detached volume isn't rebuilt, and its robustness is `unknown`. So is that of a volume that is still attaching,
    // which has to wait because it may turn out to be degraded. A volume without any healthy replica is detached too.
    check: {
      description: "Longhorn's volumes are healthy",
      apiVersion: "longhorn.io/v1beta2",
      kind: "Volume",
      expr: 'status.robustness == "healthy" || (status.state == "detached" && status.robustness != "faulted")',
      timeout: "1h",
      allowEmpty: true,
    },
    isCoveredBy: ({ apiVersion, kind, expr }) =>
      apiVersion.startsWith("longhorn.io/") && kind === "Volume" && expr.includes("robustness"),
    recoversSlowly: (volume) => parseVolume(volume)?.status.robustness !== "faulted",
    usesNodes: (volume) => parseVolume(volume) !== undefined,
    aliasOf: (volume) => claimOf(parseVolume(volume)),
    listProblems: listSchedulingFailures,
    describeOutage,
    advice: degradedAdvice,
    findHiddenFaults,
    findStaleness,
    gateDrains: gateSingleReplicas,
  },
};

const text = z.optional(z.string());
const conditionsSchema = z.nullish(z.array(z.object({ type: text, status: text, reason: text })));

/** See k8s/pkg/apis/longhorn/v1beta2/volume.go. Longhorn writes an empty string for a field that has no value. */
const volumeSchema = z.object({
  metadata: z.object({ namespace: z.string(), name: z.string() }),
  spec: z.object({
    numberOfReplicas: z.number(),
    dataLocality: text,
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

type Volume = z.infer<typeof volumeSchema>;

function parseVolume(object: unknown): Volume | undefined {
  return volumeSchema.safeParse(object).data;
}

function parseVolumes(objects: readonly unknown[]): readonly Volume[] {
  return objects.flatMap((one) => parseVolume(one) ?? []);
}

function titleOf(volume: Volume): string {
  const claim = claimOf(volume);
  return claim ? `${volume.metadata.name} (${claim})` : volume.metadata.name;
}

function claimOf(volume: Volume | undefined): string | undefined {
  const { namespace, pvcName } = volume?.status.kubernetesStatus ?? {};
  return pvcName ? `claim ${namespace}/${pvcName}` : undefined;
}

function describeOutage(objects: readonly unknown[]): string | undefined {
  const faulted = parseVolumes(objects).filter(({ status }) => status.robustness === "faulted");
  return faulted.length === 0 ? undefined : `Longhorn has ${plural(faulted.length, "faulted volume")}`;
}

/** Lists the reason why Longhorn can't place a missing replica, such as `ReplicaSchedulingFailure`. */
function listSchedulingFailures(object: unknown): readonly StorageProblem[] {
  const code = whyFalse("Scheduled", parseVolume(object)?.status.conditions);
  return code === undefined ? [] : [{ code, count: 1 }];
}

/** Returns the reason of a condition that is false, and otherwise undefined. The result never has free text. */
function whyFalse(type: string, conditions: z.infer<typeof conditionsSchema>): string | undefined {
  const { status, reason = "" } = conditions?.find((condition) => condition.type === type) ?? {};
  if (status !== "False") return undefined;
  return /^\w{1,60}$/.test(reason) ? reason : `Not${type}`;
}

/** See k8s/pkg/apis/longhorn/v1beta2/node.go. Both maps have the disks' names as their keys. */
const nodeSchema = z.object({
  metadata: z.object({ namespace: z.string(), name: z.string() }),
  spec: z.object({
    allowScheduling: z.optional(z.boolean()),
    disks: z.record(z.string(), z.object({ allowScheduling: z.optional(z.boolean()), path: text })),
  }),
  status: z.object({
    conditions: conditionsSchema,
    diskStatus: z.record(z.string(), z.object({ diskUUID: text, conditions: conditionsSchema })),
  }),
});

type LonghornNode = z.infer<typeof nodeSchema>;

/** The reason of a disk's `Ready` condition until Longhorn has started on its node. It says nothing about the disk. */
const nodeNotReady = "NodeNotReady";

async function findHiddenFaults(objects: readonly unknown[], list: ListObjects): Promise<readonly HiddenFault[]> {
  const nodes = (await list("Node")).flatMap((one) => nodeSchema.safeParse(one).data ?? []);
  return [...nodes.flatMap(listUnreadyDisks), ...(await findLastReplicas(parseVolumes(objects), nodes, list))];
}

/**
 * Lists the disks of a node that Longhorn should use, but can't.
 *
 * For example, m02 loses its disk in an upgrade, and after ten minutes, Longhorn rebuilds its replicas on other nodes.
 * All volumes are healthy again, but m03 would lose its disk in the same way.
 */
function listUnreadyDisks({ metadata, spec, status }: LonghornNode): readonly HiddenFault[] {
  // Other gates decide whether a node may be down. See `setReadyConditionForKubeNode` in controller/node_controller.go.
  const nodeReason = whyFalse("Ready", status.conditions);
  const isDown = nodeReason === "KubernetesNodeNotReady" || nodeReason === "KubernetesNodeGone";
  if (isDown || !spec.allowScheduling) return [];

  return Object.entries(spec.disks).flatMap(([name, { allowScheduling, path = name }]) => {
    const reason = whyFalse("Ready", status.diskStatus[name]?.conditions);
    if (!allowScheduling || reason === undefined) return [];

    const key = `the disk ${path} on ${metadata.name}`;
    const text = `${key} isn't ready (${nodeReason ?? reason})`;
    const hint = `To see why, run \`kubectl -n ${metadata.namespace} describe nodes.longhorn.io ${metadata.name}\`. If you no longer use the disk, disable its scheduling in Longhorn.`;
    return [{ key, text, hint, recoversSlowly: reason === nodeNotReady }];
  });
}

const detachedAdvice =
  "Longhorn doesn't rebuild a detached volume by default. Enable its `offline-replica-rebuilding` setting, start the volume's app, or delete the volume if you no longer need it. If no other node has a usable disk, lower the volume's `spec.numberOfReplicas` instead.";

/**
 * Finds the volumes that are down to their last healthy replica. Each one only blocks the node that has the replica.
 *
 * For example, a Job writes to a volume while m02 reboots, and ends before the replica on m02 is rebuilt. If the Job
 * starts again while m03 is down with the other replica, Longhorn salvages the outdated one, and the writes are lost.
 * A degraded volume fails the check anyway, but a user may have accepted that while it had more replicas.
 */
async function findLastReplicas(
  volumes: readonly Volume[],
  nodes: readonly LonghornNode[],
  list: ListObjects,
): Promise<readonly HiddenFault[]> {
  const mayLackReplicas = ({ status }: Volume) => status.state === "detached" || status.robustness === "degraded";
  const candidates = volumes.filter((volume) => volume.spec.numberOfReplicas > 1 && mayLackReplicas(volume));
  if (candidates.length === 0) return [];

  // Longhorn doesn't mark a stopped replica as failed when its disk breaks or is removed.
  const intactDisks = nodes.flatMap(listIntactDiskIds);
  const healthy = (await listReplicas(list)).filter(
    ({ healthyAt, failedAt, diskID }) => healthyAt && !failedAt && intactDisks.includes(diskID),
  );
  return candidates.flatMap((volume) => {
    const [last, ...others] = healthy.filter(({ volumeName }) => volumeName === volume.metadata.name);
    if (last === undefined || others.length > 0) return [];

    const isDetached = volume.status.state === "detached";
    const text = `${titleOf(volume)} is ${isDetached ? "detached" : "degraded"}, and has its last healthy replica on ${last.nodeID}`;
    const hint = isDetached ? detachedAdvice : degradedAdvice;
    return [{ text, hint, node: last.nodeID, recoversSlowly: true }];
  });
}

function listIntactDiskIds({ status }: LonghornNode) {
  return Object.values(status.diskStatus)
    .filter(({ conditions }) => [undefined, nodeNotReady].includes(whyFalse("Ready", conditions)))
    .map(({ diskUUID }) => diskUUID);
}

/** A manager is ready as soon as its webhook runs. In our trial, it corrected a volume's status eight seconds later. */
const managerStartSeconds = 60;

/**
 * Explains why the status of a volume in use is outdated.
 *
 * Only the manager on the owner's node updates a volume, and no other manager takes over from a pod that exists but
 * isn't ready. See `isControllerResponsibleFor` in controller/controller_manager.go.
 */
async function findStaleness(object: unknown, { now, podsIn }: StatusSource): Promise<Staleness | undefined> {
  const volume = parseVolume(object);
  if (!volume?.status.ownerID || volume.status.state === "detached") return undefined;

  const { namespace } = volume.metadata;
  const { ownerID } = volume.status;
  const managers = (await podsIn(namespace)).filter(({ labels }) => labels["app"] === "longhorn-manager");
  const manager = managers.find(({ node, ready }) => node === ownerID && ready);
  if (manager === undefined) {
    return {
      source: ownerID,
      reason: `the status may be outdated, because longhorn-manager isn't ready on ${ownerID}`,
      hint: `To see why, run \`kubectl -n ${namespace} describe pod -l app=longhorn-manager\`.`,
      isOverdue: true,
    };
  }

  const { readyChangedAt: readyAt = 0 } = manager;
  if (now === undefined || now - readyAt >= managerStartSeconds * 1000) return undefined;

  return {
    source: ownerID,
    reason: `the status may be outdated, because longhorn-manager has only just started on ${ownerID}, at ${new Date(readyAt).toISOString()}`,
    hint: "Wait for a minute. If this persists, check that the pod doesn't keep restarting, and that the runner's clock is correct.",
    isOverdue: false,
  };
}

/** See k8s/pkg/apis/longhorn/v1beta2/replica.go. */
const replicaSchema = z.object({
  spec: z.object({ volumeName: z.string(), nodeID: text, diskID: text, healthyAt: text, failedAt: text }),
});

type Replica = z.infer<typeof replicaSchema>["spec"];

async function listReplicas(list: ListObjects): Promise<readonly Replica[]> {
  return (await list("Replica")).flatMap((one) => replicaSchema.safeParse(one).data?.spec ?? []);
}

const defaultDrainPolicy = "block-if-contains-last-replica";
const maxVolumes = 7;

/** Warns of the volumes whose only replica keeps Longhorn from allowing the drain of one of these nodes. */
async function gateSingleReplicas(
  objects: readonly unknown[],
  nodeNames: readonly string[],
  list: ListObjects,
): Promise<readonly GateFinding[]> {
  const volumes = parseVolumes(objects).filter(hasSingleCopy);
  if (volumes.length === 0) return [];

  const [[setting], replicas] = await Promise.all([list("Setting", "node-drain-policy"), listReplicas(list)]);
  const policy = textField(setting, "value") || defaultDrainPolicy;

  const evidence = volumes.flatMap((volume) => {
    const replica = replicas.find(({ volumeName }) => volumeName === volume.metadata.name);
    const isOnOtherNode = replica !== undefined && !nodeNames.includes(replica.nodeID ?? "");
    return isOnOtherNode || !blocksDrain(volume, replica, policy) ? [] : [describeSingleReplica(volume, replica)];
  });
  if (evidence.length === 0) return [];

  return [
    {
      code: "storage_blocks_drain",
      severity: "warning",
      message: `Longhorn will block a drain to protect the only replica of ${plural(evidence.length, "volume")}`,
      evidence: shortLines(evidence, maxVolumes),
      hint: singleReplicaAdvice,
      isAwaited: true,
    },
  ];
}

/** An erasure-coded volume has shards instead of replicas. See webhook/resources/volume/validator.go. */
function hasSingleCopy({ spec }: Volume): boolean {
  return spec.numberOfReplicas === 1 && spec.dataLayout?.type !== "sharded";
}

/** Checks whether a volume's only replica blocks the drain of its node. See `canDeleteInstanceManagerPDB`. */
function blocksDrain({ spec, status }: Volume, replica: Replica | undefined, policy: string): boolean {
  const hasNoData = replica !== undefined && !replica.healthyAt;
  if (hasNoData) return false;

  // A strict-local replica can't be moved.
  if (policy.startsWith("block-for-eviction")) return spec.dataLocality === "strict-local";
  if (policy !== "allow-if-replica-is-stopped") return policy === defaultDrainPolicy;

  // The drain only stops the replica if it evicts the volume's app.
  return replica !== undefined && Boolean(status.currentNodeID) && status.currentNodeID !== replica.nodeID;
}

function describeSingleReplica(volume: Volume, replica: Replica | undefined): string {
  const name = titleOf(volume);
  return replica ? `${name} has its only replica on ${replica.nodeID}` : `${name} has only one replica`;
}
