/**
 * CloudNativePG promotes a replica when the primary's node is cordoned. A replica's pod is ready before it has caught
 * up, so only the instances themselves can tell whether one could take over. Paths refer to cloudnative-pg v1.30.0.
 * See https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/kubernetes_upgrade.md.
 */
import pMap from "p-map";
import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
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
  metadata,
  spec: z.object({ instances: z.number() }),
  status: z._default(z.object({ currentPrimary: text }), {}),
});

const podSchema = z.object({
  metadata: z.extend(metadata, { labels: z.record(z.string(), z.string()) }),
  spec: z.object({ nodeName: text, containers: z.array(z.object({ command: z.optional(z.array(z.string())) })) }),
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
  replicationInfo: z.nullish(z.array(z.object({ applicationName: text, state: text }))),
});

type Database = z.infer<typeof clusterSchema>;
type Pod = z.infer<typeof podSchema>;
type Status = z.infer<typeof statusSchema>;

/** A database with one instance has no replica to wait for, and its volume may be on any storage. */
async function readDatabases(source: StorageSource): Promise<StorageState | undefined> {
  const all = await source.list({ apiVersion, kind: ownerKind }, clusterSchema);
  const databases = all.filter(({ metadata, spec }) => spec.instances > 1 && !metadata.deletionTimestamp);
  if (databases.length === 0) return undefined;

  const pods = await source.list({ apiVersion: "v1", kind: "Pod", labels: "cnpg.io/podRole=instance" }, podSchema);
  const byDatabase = Map.groupBy(pods, ({ metadata }) => `${metadata.namespace}/${metadata.labels["cnpg.io/cluster"]}`);
  const read = (database: Database) => readDatabase(database, byDatabase.get(idOf(database)) ?? [], source);
  const states = await pMap(databases, read, { concurrency: 8 });
  return { volumes: states.flatMap(({ volumes }) => volumes), faults: states.flatMap(({ faults }) => faults) };
}

const idOf = ({ metadata }: Database | Pod) => `${metadata.namespace}/${metadata.name}`;

function isReady({ metadata, status }: Pod): boolean {
  const condition = status.conditions?.find(({ type }) => type === "Ready");
  return condition?.status === "True" && metadata.deletionTimestamp === undefined;
}

interface Instance extends Copy {
  /** Completes a sentence about a ready replica that couldn't take over. */
  readonly problem?: string;
}

async function readDatabase(database: Database, pods: readonly Pod[], source: StorageSource): Promise<StorageState> {
  // A hibernated database has no pods.
  if (pods.length === 0) return { volumes: [], faults: [] };

  const placed = pods.filter(({ spec }) => spec.nodeName);
  try {
    return describeDatabase(database, await readInstances(database, placed, source));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;

    const holds = placed.filter(isReady).flatMap(({ spec }) => spec.nodeName ?? []);
    const { message: text, hint } = error;
    return { volumes: [], faults: [{ id: idOf(database), text, hint, isRecovering: true, isUnreadable: true, holds }] };
  }
}

/** Asks the primary before the replicas, so that the writes in between don't count as lag. */
async function readInstances({ status }: Database, pods: readonly Pod[], source: StorageSource) {
  const primaryPod = pods.find((pod) => pod.metadata.name === status.currentPrimary && isReady(pod));
  const primary = primaryPod && (await readStatus(primaryPod, source));

  const readOne = async (pod: Pod): Promise<Instance> => {
    const node = pod.spec.nodeName ?? "";
    if (!isReady(pod)) return { node, state: "failed" };
    if (pod === primaryPod) return { node, state: "healthy" };
    // Any replica may be the one that takes over.
    if (primary === undefined) return { node, state: "unconfirmed" };

    const problem = whyBehind(pod.metadata.name, await readStatus(pod, source), primary);
    return { node, state: problem === undefined ? "healthy" : "failed", problem };
  };
  return Promise.all(pods.map(readOne));
}

/** See `getInstanceStatusFromPod` in internal/plugin/resources/instance.go. */
function readStatus({ metadata: pod, spec }: Pod, { askPod }: StorageSource): Promise<Status> {
  const usesTls = spec.containers.some(({ command }) => command?.includes("--status-port-tls"));
  return askPod({ pod, port: 8000, usesTls, path: "/pg/status" }, statusSchema);
}

/** Four files of the log. A streaming replica replays that in a moment, and a busy one is rarely further behind. */
const maxLagBytes = 64 * 2 ** 20;

/** Says why a replica couldn't take over. The text has no number, because a new text counts as progress. */
function whyBehind(name: string, replica: Status, primary: Status): string | undefined {
  // The primary of a replica cluster is a standby itself, and doesn't list its replicas.
  const sent = primary.replicationInfo?.find(({ applicationName }) => applicationName === name);
  if (!replica.isWalReceiverActive || (primary.isPrimary && sent === undefined)) return `${name} isn't replicating`;

  const lagBytes = bytesOf(primary.currentLsn ?? primary.replayLsn) - bytesOf(replica.replayLsn);
  const isStreaming = sent === undefined || sent.state === "streaming";
  return isStreaming && lagBytes <= maxLagBytes ? undefined : `${name} is behind the primary`;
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
  const recoversOn = missing > 0 && !hasSpareNode ? [...catchingUp, anyNode] : catchingUp;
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
