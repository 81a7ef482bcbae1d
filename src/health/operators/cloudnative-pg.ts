/**
 * CloudNativePG promotes a replica when the primary's node is cordoned. A replica's pod is ready before it has caught
 * up, so only the instances themselves can tell whether one could take over. Paths refer to cloudnative-pg v1.30.0.
 * See https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/kubernetes_upgrade.md.
 */
import pMap from "p-map";
import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { parseJson } from "../../shared/untrusted-json.ts";
import { matchesLabels, workloadOf } from "../kubernetes-objects.ts";
import type { DisruptionBudget, KubernetesFacts, KubernetesPod } from "../observation.ts";
import type { Operator, StorageSource } from "./operator.ts";
import type { Copy, StorageFault, StorageState, Volume } from "./storage-state.ts";

const ownerKind = "Cluster";
const apiVersion = "postgresql.cnpg.io/v1";

export const cloudNativePg: Operator = {
  budget: {
    guards: ({ owner, labels }) =>
      owner === ownerKind && (labels["cnpg.io/instanceRole"] ?? labels["role"]) === "primary",
    willLift: canSwitchOver,
    independentOwner: ownerKind,
    // The switchover only starts once no replica shares the node: see v1.30.0, internal/controller/replicas.go.
    waitsForPod: (primary, other) => other.owner === primary.owner && workloadOf(other) === workloadOf(primary),
    advice:
      "Make sure that all instances of the database are ready and that one is on another node, so that CloudNativePG can switch over. If the database is meant to have only one instance, set `enablePDB: false` in its Cluster.",
  },
  storage: {
    name: "CloudNativePG",
    installedPath: `/apis/${apiVersion}`,
    read: readDatabases,
    // The cordon starts the switchover, and the storage is asked before that.
    servesCopies: () => false,
    // Each instance has this init container. See `BootstrapControllerContainerName` in pkg/specs/pods.go.
    podName: /\/bootstrap-controller$/,
    recoverySeconds: 1800,
  },
};

/**
 * Checks whether all replicas of a primary are ready, and one is on another schedulable node.
 * The replicas are found with the budget's selector, changing the role from `primary` to `replica`.
 */
function canSwitchOver(primary: KubernetesPod, { selector }: DisruptionBudget, cluster: KubernetesFacts) {
  const labels = Object.entries(selector.matchLabels).map(([key, value]) => {
    const isRole = key === "cnpg.io/instanceRole" || key === "role";
    return [key, isRole ? "replica" : value];
  });
  const replicaSelector = { ...selector, matchLabels: Object.fromEntries(labels) };
  const replicas = cluster.pods.filter(
    (pod) => pod.namespace === primary.namespace && matchesLabels(replicaSelector, pod.labels),
  );
  const otherNodes = cluster.nodes.filter(({ name, unschedulable }) => name !== primary.node && !unschedulable);

  const areReady = replicas.every(({ ready, deleting }) => ready && !deleting);
  return areReady && replicas.some((pod) => otherNodes.some(({ name }) => name === pod.node));
}

const text = z.optional(z.string());
const metadata = z.object({ namespace: z.string(), name: z.string(), deletionTimestamp: text });

const clusterSchema = z.object({
  // See `HibernationAnnotationName` and `FencedInstanceAnnotation` in pkg/utils/labels_annotations.go.
  metadata: z.extend(metadata, {
    annotations: z.optional(z.object({ "cnpg.io/hibernation": text, "cnpg.io/fencedInstances": text })),
  }),
  spec: z.object({ instances: z.number() }),
  status: z._default(z.object({ currentPrimary: text, targetPrimary: text }), {}),
});

const podSchema = z.object({
  metadata: z.extend(metadata, { labels: z.record(z.string(), z.string()) }),
  spec: z.object({ nodeName: text }),
  status: z._default(z.object({ conditions: z.optional(z.array(z.object({ type: text, status: text }))) }), {}),
});

/** A position in the write-ahead log, such as `1/6B3A0C8`: the upper and the lower 32 bits of a byte offset. */
const position = z.optional(z.string().check(z.regex(/^[\dA-F]{1,8}\/[\dA-F]{1,8}$/i)));

/** See `PostgresqlStatus` in pkg/postgres/status.go. */
const statusSchema = z.object({
  isPrimary: z.boolean(),
  isWalReceiverActive: z.boolean(),
  currentLsn: position,
  replayLsn: position,
  replicationInfo: z.nullish(z.array(z.object({ applicationName: text, state: text, replayLsn: position }))),
});

type Database = z.infer<typeof clusterSchema>;
type Pod = z.infer<typeof podSchema>;
type Status = z.infer<typeof statusSchema>;

async function readDatabases(source: StorageSource): Promise<StorageState | undefined> {
  const databases = (await source.list({ apiVersion, kind: ownerKind }, clusterSchema)).filter(isReplicating);
  if (databases.length === 0) return undefined;

  const pods = await source.list({ apiVersion: "v1", kind: "Pod", labels: "cnpg.io/podRole=instance" }, podSchema);
  const placed = pods.filter(({ spec }) => spec.nodeName);
  const byDatabase = Map.groupBy(
    placed,
    ({ metadata }) => `${metadata.namespace}/${metadata.labels["cnpg.io/cluster"]}`,
  );
  const read = (database: Database) => readDatabase(database, byDatabase.get(idOf(database)) ?? [], source);
  const states = await pMap(databases, read, { concurrency: 8 });
  return { volumes: states.flatMap(({ volumes }) => volumes), faults: states.flatMap(({ faults }) => faults) };
}

/**
 * Checks whether a database has replicas to wait for. A single instance has none, and its volume may be on any storage.
 * A database without a primary is still being created, and a user has stopped one that is hibernated or fenced.
 */
function isReplicating(database: Database): boolean {
  const { metadata, spec, status } = database;
  if (spec.instances <= 1 || metadata.deletionTimestamp || !status.currentPrimary) return false;
  return metadata.annotations?.["cnpg.io/hibernation"] !== "on" && !isFenced(database, status.currentPrimary);
}

/** The annotation is a JSON list of names, in which `*` stands for all. See pkg/utils/fencing.go. */
function isFenced({ metadata }: Database, instance: string): boolean {
  const names = parseJson(metadata.annotations?.["cnpg.io/fencedInstances"] ?? "[]");
  return Array.isArray(names) && (names.includes("*") || names.includes(instance));
}

const idOf = ({ metadata }: Database) => `${metadata.namespace}/${metadata.name}`;
const nodeOf = ({ spec }: Pod) => spec.nodeName ?? "";

function hasCondition({ status }: Pod, name: string): boolean {
  return status.conditions?.some(({ type, status }) => type === name && status === "True") === true;
}

const isReady = (pod: Pod) => hasCondition(pod, "Ready") && pod.metadata.deletionTimestamp === undefined;

/**
 * If a kubelet stops reporting, Kubernetes only resets `Ready`, and the instance may still accept writes.
 * See `MarkPodsNotReady` in Kubernetes' pkg/controller/util/node/controller_utils.go.
 */
const mayServe = (pod: Pod) => hasCondition(pod, "Ready") || hasCondition(pod, "ContainersReady");

interface Instance extends Copy {
  readonly name: string;
  /** Completes a sentence about a ready replica that couldn't take over. */
  readonly problem?: string;
}

function toInstance(pod: Pod, state: Copy["state"], problem?: string): Instance {
  const { name } = pod.metadata;
  return { name, node: nodeOf(pod), state, problem: problem && `${name} ${problem}` };
}

async function readDatabase(database: Database, pods: readonly Pod[], source: StorageSource): Promise<StorageState> {
  try {
    return describeDatabase(database, await readInstances(database, pods, source));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    if (await sharesOnlyNode(pods, source)) return describeOnOnlyNode(database, pods);

    const holds = pods.filter(mayServe).map(nodeOf);
    const id = `${idOf(database)} unreadable`;
    const hint = [error.hint, checkAdvice].filter(Boolean).join(" ");
    return { volumes: [], faults: [{ id, text: error.message, hint, isRecovering: true, isUnreadable: true, holds }] };
  }
}

const checkAdvice = "A health check with `storage: CloudNativePG` can also answer for the database.";

async function sharesOnlyNode(pods: readonly Pod[], { readNodes }: StorageSource): Promise<boolean> {
  return new Set(pods.map(nodeOf)).size === 1 && (await readNodes()).length === 1;
}

/** In a cluster with one node, all instances go down together, so their lag doesn't matter. Only a wipe is held. */
function describeOnOnlyNode(database: Database, pods: readonly Pod[]): StorageState {
  const id = idOf(database);
  const volume: Volume = {
    id,
    summary: `the database ${id} has all its instances on the only node`,
    copies: pods.map((pod) => toInstance(pod, "unconfirmed")),
    neededCopies: 1,
    isSingle: true,
    recoversOn: [],
    staleness: [],
    advice: "Back the database up first.",
  };
  return { volumes: [volume], faults: [] };
}

async function readInstances({ status }: Database, pods: readonly Pod[], source: StorageSource) {
  const { currentPrimary, targetPrimary = currentPrimary } = status;
  const primaryPod = pods.find((pod) => pod.metadata.name === currentPrimary && isReady(pod));
  const primary = primaryPod && targetPrimary === currentPrimary ? await readStatus(primaryPod, source) : undefined;

  // Any instance may be the one that takes over. A primary that is restarting answers without a position: see
  // `GetStatus` in pkg/management/postgres/probes.go.
  if (primary === undefined || (primary.currentLsn ?? primary.replayLsn) === undefined)
    return pods.map((pod) => toInstance(pod, mayServe(pod) ? "unconfirmed" : "failed"));

  const readOne = async (pod: Pod): Promise<Instance> => {
    if (pod === primaryPod) return toInstance(pod, "healthy");
    if (!isReady(pod)) return toInstance(pod, "failed");
    if (primary.isPrimary) return judgeByPrimary(pod, primary);

    // The primary of a replica cluster is a standby itself, and doesn't list its replicas. It was asked first, so
    // the writes in between don't count as lag.
    return judgeByItself(pod, await readStatus(pod, source), primary);
  };
  return Promise.all(pods.map(readOne));
}

/** See `getInstanceStatusFromPod` in v1.31.0, internal/plugin/resources/instance.go. */
function readStatus({ metadata: pod }: Pod, { askPod }: StorageSource): Promise<Status> {
  return askPod({ pod, port: 8000, usesTls: true, path: "/pg/status" }, statusSchema);
}

// These texts have no number, because a new text counts as progress.
const cutOff = "isn't replicating";
const behind = "is behind the primary";

/**
 * Judges a replica without asking it, so that a node whose pod network is broken can still be rolled back.
 * The primary drops a silent replica after five seconds: see `wal_sender_timeout` in pkg/postgres/configuration.go.
 */
function judgeByPrimary(pod: Pod, { currentLsn, replicationInfo }: Status): Instance {
  const senders = replicationInfo?.filter(({ applicationName }) => applicationName === pod.metadata.name) ?? [];
  if (senders.length === 0) return toInstance(pod, "failed", cutOff);

  const isCurrent = senders.some(({ state, replayLsn }) => state === "streaming" && isClose(replayLsn, currentLsn));
  return isCurrent ? toInstance(pod, "healthy") : toInstance(pod, "failed", behind);
}

function judgeByItself(pod: Pod, replica: Status, primary: Status): Instance {
  // The Cluster's status doesn't show this promotion yet.
  if (replica.isPrimary) return toInstance(pod, "unconfirmed");
  if (!replica.isWalReceiverActive) return toInstance(pod, "failed", cutOff);
  return isClose(replica.replayLsn, primary.replayLsn) ? toInstance(pod, "healthy") : toInstance(pod, "failed", behind);
}

/** Four files of the log. A streaming replica replays that in a moment, and a busy one is rarely further behind. */
const maxLagBytes = 64 * 2 ** 20;

function isClose(replica: string | undefined, primary: string | undefined): boolean {
  return bytesOf(primary) - bytesOf(replica) <= maxLagBytes;
}

/** Returns NaN for a missing position, which is never within the limit. */
function bytesOf(position: string | undefined): number {
  const [upper = "", lower = ""] = position?.split("/") ?? [];
  return Number.parseInt(upper, 16) * 2 ** 32 + Number.parseInt(lower, 16);
}

/** Stands for the node of an instance that is starting or has no node yet. */
const anyNode = "";

function describeDatabase(database: Database, instances: readonly Instance[]): StorageState {
  const { metadata, spec } = database;
  const id = idOf(database);
  const healthy = instances.filter(({ state }) => state === "healthy").map(({ node }) => node);
  const missing = spec.instances - healthy.length;
  const places = healthy.length === 0 ? "" : `, on ${shortList([...new Set(healthy)], 5)}`;
  const problems = instances.flatMap(({ problem }) => (problem ? `, and ${problem}` : [])).join("");
  const summary = `the database ${id} has ${healthy.length} of ${spec.instances} current instances${places}${problems}`;
  const advice = `To see why, run \`kubectl cnpg status -n ${metadata.namespace} ${metadata.name}\`.`;

  // An instance that isn't ready may be broken for good, so only a last copy waits for it.
  const catchingUp = instances.filter(({ problem }) => problem !== undefined).map(({ node }) => node);
  const hasSpareNode = new Set(healthy).size > 1;
  const mayReturn = missing > instances.filter(({ name }) => isFenced(database, name)).length;
  const recoversOn = mayReturn && !hasSpareNode ? [...catchingUp, anyNode] : catchingUp;
  // A drain moves such instances one at a time, or waits for their disruption budget.
  const isSingle = missing <= 0 && !hasSpareNode;

  const volume: Volume = {
    id,
    summary,
    copies: instances,
    neededCopies: 1,
    isSingle,
    recoversOn,
    staleness: [],
    advice,
  };
  const fault: StorageFault = { id, volume: id, count: missing, text: summary, hint: advice, isRecovering: true };
  return { volumes: [volume], faults: missing > 0 ? [fault] : [] };
}
