/**
 * OpenEBS Mayastor writes to a volume's replicas through its *target*, which only exists while the volume is published
 * to a node. Only the REST API has their states. Paths refer to mayastor-control-plane v2.12.2, and those in chart/
 * to mayastor-extensions v2.12.2. The API is described in control-plane/rest/openapi-specs/v0_api_spec.yaml.
 */

import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import { plural, shortList } from "../../shared/plain-text.ts";
import type { KubernetesPod } from "../observation.ts";
import {
  askController,
  describeSilentNode,
  isReady,
  isStarting,
  listSystemPods,
  nameSchema,
  offerCheck,
  type SystemPod,
} from "./ask-controller.ts";
import type { Operator, StorageSource } from "./operator.ts";
import type { Copy, Staleness, StorageFault, StorageState, Volume } from "./storage-state.ts";

/** See `etcd.podLabels` in chart/values.yaml. */
const etcdLabels = "app=etcd,openebs.io/logging=true";
const isEtcd = ({ labels }: KubernetesPod) => labels["app"] === "etcd" && labels["openebs.io/logging"] === "true";

export const mayastor: Operator = {
  storage: {
    name: "Mayastor",
    // The chart creates no CSIDriver, and other engines share the API group. See k8s/operators/src/pool/diskpool/crd.
    installedPath: "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/diskpools.openebs.io",
    read: readMayastor,
    // A drain leaves the DaemonSet of the I/O engines alone.
    servesCopies: isEtcd,
    podName: /-io-engine-[a-z\d]{5}$|\/io-engine$/,
    // The replicas are on block devices, but only Mayastor's etcd knows their volumes. See `etcd.localpvScConfig`.
    copyFolder: /\/localpv-hostpath\/etcd\/pvc-[^/]+$/,
    recoverySeconds: 3600,
    restartSeconds: 300,
  },
};

async function readMayastor(source: StorageSource, earlier: StorageState | undefined) {
  const podsOf = (app: string) => listSystemPods(`app=${app},openebs.io/release`, source);
  const [servers, backends, agents] = await Promise.all([
    podsOf("api-rest"),
    podsOf("agent-core"),
    podsOf("io-engine"),
  ]);
  // Uninstalling Mayastor leaves its CRD behind.
  if (servers.length + backends.length + agents.length === 0) return undefined;
  if (servers.length === 0) {
    throw new UserError("Mayastor is installed, but has no api-rest pod", {
      code: "kubernetes_failed",
      hint: `Check its api-rest Deployment. ${offerCheck("Mayastor")}`,
    });
  }

  const read = async (server: SystemPod): Promise<StorageState> => {
    const volumes = (await listVolumes(server, source)).filter(({ spec }) => spec.status === "Created");
    if (volumes.length === 0) return { volumes: [], faults: [] };

    const [engines, etcd] = await Promise.all([readEngines(agents, source), readEtcd(server.namespace, source)]);
    const before = new Map(earlier?.volumes.map((volume) => [volume.id, volume]));
    const described = [...volumes.map((one) => describeVolume(one, engines, before.get(idOf(one)))), ...etcd];
    const faults = described.flatMap(({ fault }) => fault ?? []);
    const faulted = faults.filter(({ isOutage }) => isOutage).length;
    const outage = faulted === 0 ? undefined : `Mayastor has ${plural(faulted, "faulted volume")}`;
    return { volumes: described.map(({ volume }) => volume), faults, outage };
  };
  return askController({ system: "Mayastor", servers, backends, agents, read }, source, earlier);
}

const text = z.optional(z.string());

const replicaSchema = z.object({
  node: z.optional(nameSchema),
  /** Whether the replica's pool has it. This says nothing about its data. */
  state: z.string(),
  /** The target's view: `Online` if the replica is current, and `Degraded` during its rebuild. */
  "child-status": text,
  "child-status-reason": text,
  /** Whether the last target left the replica current. Missing before v2.9, and with `--no-volume-health`. */
  healthy: z.optional(z.boolean()),
});

const volumeSchema = z.object({
  spec: z.object({
    uuid: nameSchema,
    num_replicas: z.number(),
    status: z.enum(["Creating", "Created", "Deleting", "Purging", "Deleted"]),
    policy: z.object({ self_heal: z.boolean() }),
    target: z.optional(z.object({})),
  }),
  state: z.object({
    status: z.string(),
    target: z.optional(z.object({ node: nameSchema, state: z.string() })),
    replica_topology: z.record(z.string(), replicaSchema),
    /** How many replicas are current, and how many of them the next target would start with. Missing like `healthy`. */
    health: z.optional(z.object({ healthyReplicas: z.number(), cleanReplicas: z.number() })),
  }),
});
const pageSchema = z.object({ entries: z.array(volumeSchema), next_token: z.nullish(z.number()) });

type MayastorVolume = z.infer<typeof volumeSchema>;
type Replica = z.infer<typeof replicaSchema>;

const pageSize = 500;
const maxPages = 20;

/**
 * A page's token is an offset, so a deletion between two pages can hide another volume. A list of several pages is
 * therefore read twice. See `paginated_volumes` in control-plane/agents/src/bin/core/volume/specs.rs.
 */
async function listVolumes(server: SystemPod, source: StorageSource): Promise<readonly MayastorVolume[]> {
  const first = await readPages(server, source);
  const pages = first.length > 1 ? [...first, ...(await readPages(server, source))] : first;
  return [...new Map(pages.flat().map((volume) => [volume.spec.uuid, volume])).values()];
}

/** With TLS, the pod doesn't declare this port. See chart/templates/mayastor/apis/api-rest-deployment.yaml. */
const plainPort = 8081;
const tlsPort = 8080;

async function readPages(pod: SystemPod, { askPod }: StorageSource) {
  const usesTls = !pod.ports.includes(plainPort);
  const request = { pod, port: usesTls ? tlsPort : plainPort, usesTls, path: "/v0/volumes" };
  const pages: (readonly MayastorVolume[])[] = [];

  for (let token = 0; pages.length < maxPages;) {
    const query = { max_entries: String(pageSize), starting_token: String(token) };
    const { entries, next_token: next } = await askPod({ ...request, query }, pageSchema);
    pages.push(entries);
    if (typeof next !== "number") return pages;
    token = next;
  }
  throw new UserError(`Mayastor's list of volumes doesn't end after ${maxPages} pages`, { code: "kubernetes_failed" });
}

/** What Kubernetes knows about the I/O engine on one node. */
interface Engine {
  readonly isReady: boolean;
  /** Its replicas are expected to return. */
  readonly isStarting: boolean;
  readonly staleness: Staleness | undefined;
}

/** The API's states are refreshed every 30 seconds. See `cache_poll_period` in chart/values.yaml. */
const cacheSeconds = 40;

async function readEngines(pods: readonly SystemPod[], { readNodes, now }: StorageSource) {
  const nodes = pods.every(isReady) ? [] : await readNodes();
  const readyNodes = new Set(nodes.flatMap(({ name, ready }) => (ready ? name : [])));

  const describe = (pod: SystemPod, node: string): Engine => {
    if (!isReady(pod) && !readyNodes.has(node)) return { isReady: false, isStarting: false, staleness: undefined };
    const staleness = isStarting(pod, now, cacheSeconds) ? describeRestart(pod, node) : undefined;
    return { isReady: isReady(pod), isStarting: isStarting(pod, now), staleness };
  };
  return new Map(pods.flatMap((pod) => (pod.node === undefined ? [] : [[pod.node, describe(pod, pod.node)] as const])));
}

function describeRestart({ namespace, name, readyAt }: SystemPod, node: string): Staleness {
  if (readyAt === undefined) {
    return describeSilentNode(node, "I/O engine", `To see why, run \`kubectl -n ${namespace} describe pod ${name}\`.`);
  }

  const text = `the status may be outdated, because the I/O engine has only just started on ${node}, at ${new Date(readyAt).toISOString()}`;
  const hint =
    "Wait for a minute. If this persists, check that the pod doesn't keep restarting, and that the runner's clock is correct.";
  return { id: text, text, hint, isOverdue: false, node };
}

type Engines = ReadonlyMap<string, Engine>;

interface Described {
  readonly volume: Volume;
  readonly fault: StorageFault | undefined;
}

interface PlacedReplica extends Copy {
  readonly reported: Replica;
}

/** The CSI driver takes a volume's UUID from the name of its PersistentVolume. */
const idOf = ({ spec }: MayastorVolume) => `pvc-${spec.uuid}`;

const isServed = ({ state }: MayastorVolume) => state.target?.state === "Online" || state.target?.state === "Degraded";

/**
 * Checks whether a published volume is about to start again with only one of its replicas.
 *
 * A target that has crashed may have written to only some of them. Its successor picks any current one, and rebuilds
 * the others from it. See `healthy_volume_replicas` in control-plane/agents/src/bin/core/volume/scheduling.rs.
 */
function awaitsRebuild(volume: MayastorVolume): boolean {
  const { health } = volume.state;
  const hasLostTarget = volume.spec.target !== undefined && !isServed(volume);
  return hasLostTarget && health !== undefined && health.cleanReplicas < health.healthyReplicas;
}

const listHealthy = (copies: readonly Copy[]) => copies.flatMap(({ node, state }) => (state === "healthy" ? node : []));

/** @param before the volume in the operation's previous reading */
function describeVolume(object: MayastorVolume, engines: Engines, before: Volume | undefined): Described {
  const { spec, state } = object;
  const id = idOf(object);
  const reported = Object.values(state.replica_topology);
  const known = before?.isSingle === false ? before.copies : undefined;
  const replicas = reported.flatMap((replica) => toCopy(replica, object, engines, known) ?? []);

  // An unpublished volume has no writes that a node could miss, so if its health is unknown, only a wipe is held.
  const isUnrated = !spec.target && known === undefined && reported.every(({ healthy }) => healthy === undefined);
  const isSingle = spec.num_replicas <= 1 || isUnrated;
  const missing = spec.num_replicas - listHealthy(replicas).length;
  const upcoming = awaitsRebuild(object) ? listHealthy(replicas) : [];
  // Only a whole volume waits for its next target, so that the node of a missing replica can still be repaired.
  const recoversOn = missing > 0 ? findRecoveries(object, replicas, engines) : upcoming;

  // A rebuild runs in the target, and starts again if the target moves.
  const targetNode = isServed(object) && recoversOn.length > 0 ? state.target?.node : undefined;
  const target: readonly Copy[] =
    targetNode === undefined || isSingle ? [] : [{ node: targetNode, state: "unconfirmed" }];
  const volume: Volume = {
    id,
    summary: summarize(object, replicas, isUnrated),
    copies: [...replicas.map(({ node, state }) => ({ node, state })), ...target],
    neededCopies: 1,
    isSingle,
    recoversOn,
    staleness: replicas.flatMap(({ node }) => engines.get(node)?.staleness ?? []),
    advice: chooseAdvice(object),
  };

  const isOutage = state.status === "Faulted" && replicas.every(({ node }) => isSettled(engines.get(node)));
  const fault = { volume: id, text: volume.summary, hint: volume.advice };
  if (isOutage) return { volume, fault: { ...fault, id: `${id} faulted`, isRecovering: false, isOutage } };
  // An unpublished volume is left as it is, so its missing replicas are no fault.
  if (missing <= 0 || !spec.target) return { volume, fault: undefined };
  return { volume, fault: { ...fault, id, count: missing, isRecovering: recoversOn.length > 0 } };
}

const isSettled = (engine: Engine | undefined) => engine?.isReady === true && !engine.isStarting;

/** See `replica_topology` in control-plane/agents/src/bin/core/volume/registry.rs. */
function toCopy(
  reported: Replica,
  volume: MayastorVolume,
  engines: Engines,
  known: readonly Copy[] | undefined,
): PlacedReplica | undefined {
  const { node } = reported;
  if (node === undefined) return undefined;

  const isCurrent = judgeData(reported, volume, known);
  if (isCurrent === false) return { node, state: "failed", reported };

  const isAvailable = reported.state === "Online" && engines.get(node)?.isReady === true;
  return { node, state: isCurrent && isAvailable ? "healthy" : "unconfirmed", reported };
}

/** Checks whether a replica has the volume's latest data. Undefined if that is unknown. */
function judgeData(replica: Replica, volume: MayastorVolume, known: readonly Copy[] | undefined): boolean | undefined {
  const { node, healthy, "child-status": childStatus } = replica;
  if (isServed(volume)) {
    if (childStatus === "Online") return healthy === false ? undefined : true;
    return childStatus === undefined || childStatus === "Degraded" || childStatus === "Faulted" ? false : undefined;
  }
  if (healthy !== undefined || volume.spec.target) return healthy;

  // Our own drain unpublishes volumes. Without `healthy`, their replicas stay as they were last seen.
  const lastSeen = known?.find((copy) => copy.node === node);
  return lastSeen && lastSeen.state !== "failed";
}

/**
 * Lists the nodes on which a missing replica is expected to recover. By default, only a target rebuilds replicas.
 * See control-plane/agents/src/bin/core/controller/reconciler/volume/hot_spare.rs.
 */
function findRecoveries(
  volume: MayastorVolume,
  replicas: readonly PlacedReplica[],
  engines: Engines,
): readonly string[] {
  const canHeal = volume.spec.target !== undefined && volume.spec.policy.self_heal;
  const isRecovering = ({ node, state, reported }: PlacedReplica) => {
    if (state === "healthy" || reported["child-status-reason"] === "OutOfSpace") return false;
    if (reported["child-status"] === "Degraded") return true;
    if (engines.get(node)?.isStarting) return canHeal || state === "unconfirmed";
    return canHeal && reported.state === "Online" && volume.state.status !== "Faulted";
  };
  const recovering = replicas.filter(isRecovering).map(({ node }) => node);

  // Another node may have no pool with enough space, so only a last copy waits for a new replica.
  if (recovering.length > 0 || !canHeal || listHealthy(replicas).length !== 1) return recovering;
  return [...engines].flatMap(([node, { isReady }]) =>
    isReady && replicas.every((one) => one.node !== node) ? node : [],
  );
}

function summarize(volume: MayastorVolume, replicas: readonly Copy[], isUnrated: boolean): string {
  const { spec, state } = volume;
  const id = idOf(volume);
  if (state.status === "Faulted") return `${id} is faulted`;
  if (spec.num_replicas === 1 && replicas.length === 1) return `${id} has its only replica on ${replicas[0]?.node}`;
  if (isUnrated) return `${id} is unpublished, and Mayastor doesn't report which of its replicas are current`;

  const healthy = listHealthy(replicas);
  const places = healthy.length === 0 ? "" : `, on ${shortList(healthy, 5)}`;
  const unconfirmed = replicas.flatMap(({ node, state }) => (state === "unconfirmed" ? node : []));
  const doubt = unconfirmed.length === 0 ? "" : `, and Mayastor can't confirm the data on ${shortList(unconfirmed, 5)}`;
  const title = spec.target ? id : `${id} is unpublished, and`;
  const restart = awaitsRebuild(volume) ? ", but has lost its target, and the next one will only keep one replica" : "";
  return `${title} has ${healthy.length} of ${spec.num_replicas} healthy replicas${places}${doubt}${restart}`;
}

function chooseAdvice({ spec }: MayastorVolume): string {
  if (spec.num_replicas === 1) return "Add a replica on another node first, or back the volume up.";
  if (spec.target) return `To see why, run \`kubectl mayastor get volume-replica-topology ${spec.uuid}\`.`;
  return "Mayastor doesn't rebuild an unpublished volume by default. Start the volume's app, or delete the volume if you no longer need it.";
}

const statefulSetSchema = z.object({
  metadata: z.object({ name: z.string() }),
  spec: z.object({
    replicas: z.number(),
    template: z.object({ metadata: z.object({ labels: z.record(z.string(), z.string()) }) }),
  }),
});

/** Stands for the node of a member that is waiting for one. */
const anyNode = "";

/** Mayastor records the failure of a replica in its own etcd, which therefore has to keep its quorum. */
async function readEtcd(namespace: string, source: StorageSource): Promise<readonly Described[]> {
  const [sets, pods] = await Promise.all([
    source.list({ apiVersion: "apps/v1", kind: "StatefulSet", namespace }, statefulSetSchema),
    listSystemPods(etcdLabels, source),
  ]);

  return sets
    .filter(({ spec }) => spec.template.metadata.labels["app"] === "etcd" && spec.replicas > 0)
    .map(({ metadata: { name }, spec: { replicas: wanted } }) => {
      const members = pods.filter((pod) => pod.namespace === namespace && pod.name.startsWith(`${name}-`));
      const copies = members.map(
        (pod): Copy => ({ node: pod.node ?? anyNode, state: isReady(pod) ? "healthy" : "failed" }),
      );
      return describeEtcd(`${namespace}/${name}`, wanted, copies, namespace);
    });
}

function describeEtcd(id: string, wanted: number, copies: readonly Copy[], namespace: string): Described {
  const healthy = listHealthy(copies);
  const missing = wanted - healthy.length;
  const neededCopies = Math.floor(wanted / 2) + 1;
  const places = healthy.length === 0 ? "" : `, on ${shortList(healthy, 5)}`;
  const summary = `Mayastor's etcd ${id} has ${healthy.length} of ${wanted} ready members${places}`;
  const advice = `To see why, run \`kubectl -n ${namespace} describe pod -l app=etcd\`.`;

  // A member that isn't ready may be broken for good, so a node only waits for it if the quorum depends on it.
  const recoversOn = missing > 0 && healthy.length <= neededCopies ? [anyNode] : [];
  const volume = { id, summary, copies, neededCopies, isSingle: wanted < 3, recoversOn, staleness: [], advice };
  const fault = { id, volume: id, count: missing, text: summary, hint: advice, isRecovering: true };
  return { volume, fault: missing > 0 ? fault : undefined };
}
