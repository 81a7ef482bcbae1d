/**
 * LINSTOR replicates with DRBD, which resyncs a node's copies after the node is Ready. Only the controller's REST API
 * has their states. Java classes and docs/rest_v1_openapi.yaml refer to linstor-server v1.36.0, and other paths to
 * piraeus-operator v2.12.1.
 */

import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import { plural, shortList } from "../../shared/plain-text.ts";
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
import type { Copy, StorageFault, StorageState, Volume } from "./storage-state.ts";

export const linstor: Operator = {
  storage: {
    name: "LINSTOR",
    // See pkg/resources/cluster/csi-controller/csi-driver.yaml.
    installedPath: "/apis/storage.k8s.io/v1/csidrivers/linstor.csi.linbit.com",
    read: readLinstor,
    // DRBD runs in the kernel, and a drain leaves the satellites' DaemonSets alone.
    servesCopies: () => false,
    // A dot or a dash precedes the node's name. See api/v1/linstorsatellite_types.go.
    podName: /^linstor-satellite[.-]|\/linstor-satellite$/,
    // The default folder of a file pool. Other pools are on block devices. See api/v1/storagepool.go.
    copyFolder: /^\/var\/lib\/linstor-pools\/[^/]+$/,
    recoverySeconds: 3600,
    restartSeconds: 300,
  },
};

async function readLinstor(source: StorageSource, earlier: StorageState | undefined): Promise<StorageState> {
  const podsOf = (component: string) => listSystemPods(`app.kubernetes.io/component=${component}`, source);
  const [servers, agents] = await Promise.all([podsOf("linstor-controller"), podsOf("linstor-satellite")]);
  if (servers.length === 0) {
    // The API server only proxies requests to pods.
    throw new UserError("LINSTOR's CSI driver is installed, but its controller doesn't run in this cluster", {
      code: "kubernetes_failed",
      hint: `An external controller can't be reached through Kubernetes. ${offerCheck("LINSTOR")}`,
    });
  }

  const read = async (server: SystemPod) => describeResources(await listResources(server, source), agents, source);
  return askController({ system: "LINSTOR", servers, agents, read }, source, earlier);
}

const text = z.nullish(z.string());

/** One node's part of a volume. The answer also has DRBD's shared secret, which parsing drops. */
const resourceSchema = z.object({
  name: nameSchema,
  node_name: nameSchema,
  flags: z.nullish(z.array(z.string())),
  state: z.nullish(z.object({ in_use: z.nullish(z.boolean()) })),
  layer_object: z.object({
    type: z.string(),
    drbd: z.nullish(
      z.object({
        flags: z.nullish(z.array(z.string())),
        connections: z.nullish(z.record(z.string(), z.object({ connected: z.boolean(), message: text }))),
      }),
    ),
  }),
  volumes: z.nullish(
    z.array(
      z.object({
        state: z.nullish(
          z.object({
            disk_state: text,
            replication_states: z.nullish(z.record(z.string(), z.object({ replication_state: text }))),
          }),
        ),
      }),
    ),
  ),
});
const resourcesSchema = z.array(resourceSchema);

type Resource = z.infer<typeof resourceSchema>;

const plainPort = 3370;
/** With this port, the plain one only redirects. See pkg/resources/cluster/patches/api-tls.yaml. */
const tlsPort = 3371;

async function listResources(pod: SystemPod, { askPod }: StorageSource): Promise<readonly Resource[]> {
  const usesTls = pod.ports.includes(tlsPort);
  const request = { pod, port: usesTls ? tlsPort : plainPort, usesTls, path: "/v1/view/resources" };
  try {
    return await askPod(request, resourcesSchema);
  } catch (error) {
    if (!usesTls || !(error instanceof UserError)) throw error;

    const hint = "With `apiTLS`, LINSTOR requires a client certificate, which the API server's proxy can't present.";
    const message = `${error.message} (LINSTOR's API uses TLS, and we have no client certificate)`;
    throw new UserError(message, { code: error.code, hint, cause: error });
  }
}

/** A resource, with what Kubernetes knows about its node. */
interface Member {
  readonly node: string;
  readonly resource: Resource;
  /** False for a client or a tie-breaker, but not for a copy whose disk has failed. */
  readonly hasDisk: boolean;
  /** The resource's states are present and current. */
  readonly isReported: boolean;
  /** Its node is Ready, or isn't part of the cluster but reports. */
  readonly isNodeUp: boolean;
  readonly isStarting: boolean;
}

const hasFlag = ({ flags }: Resource, flag: string) => flags?.includes(flag) === true;
const diskStatesOf = ({ volumes }: Resource) => (volumes ?? []).map(({ state }) => state?.disk_state);

async function describeResources(all: readonly Resource[], agents: readonly SystemPod[], source: StorageSource) {
  const satellites = new Map(agents.map((pod) => [pod.node, pod]));
  // The controller drops a satellite's states once it has noticed the lost connection, which can take a while. See
  // `EventProcessor.connectionClosed`.
  const isReported = (resource: Resource) => {
    const satellite = satellites.get(resource.node_name);
    return diskStatesOf(resource).every(Boolean) && (satellite === undefined || isReady(satellite));
  };

  // See `Resource.Flags`. A resource without volumes has no data.
  const resources = all.filter((resource) => resource.volumes?.length && !hasFlag(resource, "DELETE"));
  const nodes = resources.filter(usesDrbd).every(isReported) ? [] : await source.readNodes();
  const readyNodes = new Set(nodes.flatMap(({ name, ready }) => (ready ? name : [])));
  const members = resources.map((resource): Member => {
    const { node_name: node } = resource;
    const satellite = satellites.get(node);
    return {
      node,
      resource,
      hasDisk: !hasFlag(resource, "DISKLESS"),
      isReported: isReported(resource),
      isNodeUp: !hasFlag(resource, "INACTIVE") && (isReported(resource) || readyNodes.has(node)),
      isStarting: satellite !== undefined && isStarting(satellite, source.now),
    };
  });

  const described = [...Map.groupBy(members, ({ resource }) => resource.name)].map(([name, own]) =>
    own.some(({ resource }) => usesDrbd(resource)) ? describeReplicated(name, own) : describeLocal(name, own),
  );
  const faults = described.flatMap((one) => one.faults);
  const lost = faults.filter(({ isOutage }) => isOutage).length;
  const outage = lost === 0 ? undefined : `LINSTOR has ${plural(lost, "volume")} without an up-to-date copy`;
  return { volumes: described.flatMap((one) => one.volumes), faults, outage };
}

/** DRBD is always the top layer. */
const usesDrbd = ({ layer_object }: Resource) => layer_object.type === "DRBD";

const singleAdvice = "Add a replica on another node first, or back the volume up.";

/** Without DRBD, nothing is replicated, so no disk can stand in for another. */
function describeLocal(id: string, members: readonly Member[]): StorageState {
  const nodes = members.filter(({ hasDisk }) => hasDisk).map(({ node }) => node);
  const volume: Volume = {
    id,
    summary: `${id} isn't replicated, and has its data on ${shortList(nodes, 5)}`,
    copies: nodes.map((node) => ({ node, state: "unconfirmed" })),
    neededCopies: 1,
    isSingle: true,
    recoversOn: [],
    staleness: [],
    advice: "Back the volume up first.",
  };
  return { volumes: [volume], faults: [] };
}

function describeReplicated(id: string, members: readonly Member[]): StorageState {
  const disks = members.filter(({ hasDisk }) => hasDisk);
  const quorums = listQuorums(members);
  const healthy = disks.filter((disk) => isUpToDate(disk) && hasLatestWrites(disk, members));
  const missing = disks.filter((disk) => !healthy.includes(disk));
  const stateOf = (disk: Member): Copy["state"] => {
    if (healthy.includes(disk)) return "healthy";
    return mayBeCurrent(disk) ? "unconfirmed" : "failed";
  };

  const voters = quorums.flatMap((quorum) => quorum.voters);
  const silent = [...new Set([...disks, ...voters])].filter(({ isReported, isNodeUp }) => isNodeUp && !isReported);
  const hint = "To see why, run `kubectl linstor node list`.";
  const isSingle = disks.length === 1;
  const listAdvice = `To see why, run \`kubectl linstor resource list -r ${id}\`.`;
  const volume: Volume = {
    id,
    summary: summarize(id, disks, healthy),
    copies: disks.map((disk) => ({ node: disk.node, state: stateOf(disk) })),
    neededCopies: 1,
    isSingle,
    recoversOn: listRecovering(missing, members),
    staleness: silent.map(({ node }) => describeSilentNode(node, "satellite", hint)),
    advice: isSingle && missing.length === 0 ? singleAdvice : listAdvice,
  };

  const isOutage = disks.length > 0 && !disks.some(mayBeCurrent) && !disks.some(({ isStarting }) => isStarting);
  const faults = listFaults(volume, missing.length, isOutage);
  const votes = quorums.map((quorum) => describeQuorum(volume, quorum, healthy));
  const [allVotes] = votes;
  if (allVotes === undefined) return { volumes: [volume], faults };

  const absent = allVotes.copies.filter(({ state }) => state !== "healthy").length;
  // A lost copy already explains its lost vote.
  return { volumes: [volume, ...votes], faults: missing.length > 0 ? faults : listFaults(allVotes, absent, false) };
}

function listFaults(volume: Volume, count: number, isOutage: boolean): readonly StorageFault[] {
  if (count === 0) return [];

  const { id, summary: text, advice: hint, recoversOn } = volume;
  const isRecovering = !isOutage && recoversOn.length > 0;
  return [{ id: isOutage ? `${id} lost` : id, volume: id, count, text, hint, isRecovering, isOutage }];
}

/** The states in which a disk receives a resync, or is about to. See `ReplState`. */
const receivingStates = new Set(["StartingSyncT", "WFBitMapT", "SyncTarget", "PausedSyncT", "Behind"]);

function isUpToDate({ resource, isReported }: Member): boolean {
  const replication = (resource.volumes ?? []).flatMap(({ state }) => Object.values(state?.replication_states ?? {}));
  const isReceiving = replication.some(({ replication_state }) => receivingStates.has(replication_state ?? ""));
  return isReported && !isReceiving && diskStatesOf(resource).every((state) => state === "UpToDate");
}

/** The states of a disk that is known to lack data. A resync may add its progress: see `DrbdVolume.diskStateInfo`. */
const lackingState = /^(Inconsistent|Outdated|Diskless|Failed|Detaching|SyncTarget)/;

function mayBeCurrent({ resource, isReported }: Member): boolean {
  if (hasFlag(resource, "EVICTED")) return false;
  return !isReported || !diskStatesOf(resource).some((state) => lackingState.test(state ?? ""));
}

/**
 * Checks that no write can have missed an up-to-date disk.
 *
 * For example, m03 loses its connection while an app writes on m02. Its disk stays `UpToDate` until it connects again.
 */
function hasLatestWrites(disk: Member, members: readonly Member[]): boolean {
  const reaches = (other: Member) => areConnected(disk, other);
  const writers = members.filter(({ resource, isReported }) => isReported && resource.state?.in_use);
  if (writers.length > 0) return writers.every(reaches);

  const quorums = listQuorums(members);
  const hasQuorum =
    quorums.length > 0 && quorums.every(({ voters }) => voters.filter(reaches).length > voters.length / 2);
  return hasQuorum || members.filter((other) => other.hasDisk && mayBeCurrent(other)).every(reaches);
}

const connectionOf = ({ resource }: Member, { node }: Member) => resource.layer_object.drbd?.connections?.[node];

/** Both ends have to agree, unless only one of them reports. */
function areConnected(one: Member, other: Member): boolean {
  if (one === other) return true;

  const ends = [
    ...(one.isReported ? [connectionOf(one, other)] : []),
    ...(other.isReported ? [connectionOf(other, one)] : []),
  ];
  return ends.length > 0 && ends.every((connection) => connection?.connected);
}

/** DRBD reconnects and resyncs automatically, except after a disk failure or a split brain (`StandAlone`). */
function listRecovering(missing: readonly Member[], members: readonly Member[]): readonly string[] {
  const isStuck = (one: Member) => {
    const hasLostDisk =
      one.hasDisk && diskStatesOf(one.resource).some((state) => /^(Diskless|Failed)$/.test(state ?? ""));
    const connections = members.flatMap((other) => [connectionOf(one, other), connectionOf(other, one)]);
    return hasLostDisk || connections.some((connection) => connection?.message === "StandAlone");
  };
  return missing.filter((one) => one.isNodeUp && (one.isStarting || !isStuck(one))).map(({ node }) => node);
}

/** One way in which DRBD may count a volume's votes. */
interface Quorum {
  readonly name: string;
  readonly voters: readonly Member[];
}

/**
 * Lists the quorums that a volume has to keep, starting with that of all voters.
 *
 * Since v1.34, a diskless member that was only added to reach the volume is a client. It has no vote from DRBD 9.3.1
 * on, but has one before: see `ConfFileBuilder.drbdVersionSupportsTiebreaker`. The answer lacks DRBD's version.
 */
function listQuorums(members: readonly Member[]): readonly Quorum[] {
  const voters = listVoters(members);
  if (voters.length === 0) return [];

  const quorum = { name: "quorum", voters };
  if (!voters.some(isClient)) return [quorum];
  return [quorum, { name: "quorum without clients", voters: voters.filter((voter) => !isClient(voter)) }];
}

function isClient({ hasDisk, resource }: Member): boolean {
  return !hasDisk && resource.layer_object.drbd?.flags?.includes("CLIENT") === true;
}

/**
 * Lists the members that may count for DRBD's quorum. Diskless members only break a tie between disks.
 * LINSTOR enables the quorum for three disks, or for two and a diskless member: see `CtrlRscAutoQuorumHelper`.
 */
function listVoters(members: readonly Member[]): readonly Member[] {
  const active = members.filter(({ resource }) => !hasFlag(resource, "INACTIVE"));
  const disks = active.filter(({ hasDisk }) => hasDisk);
  const voters = disks.length % 2 === 0 ? active : disks;
  return disks.length >= 2 && voters.length >= 3 ? voters : [];
}

/** A volume that loses its quorum stops serving, even with a healthy copy. */
function describeQuorum(volume: Volume, { name, voters }: Quorum, healthy: readonly Member[]): Volume {
  const present = voters.filter((voter) => voter.isReported && healthy.some((disk) => areConnected(voter, disk)));
  const absent = voters.filter((voter) => !present.includes(voter));
  const stateOf = (voter: Member): Copy["state"] => {
    if (present.includes(voter)) return "healthy";
    return voter.isReported ? "failed" : "unconfirmed";
  };

  const neededCopies = Math.floor(voters.length / 2) + 1;
  return {
    ...volume,
    id: `${volume.id} ${name}`,
    summary: `${volume.id} needs ${neededCopies} of ${voters.length} nodes for its ${name}, and has ${present.length}${placesOf(present)}`,
    copies: voters.map((voter) => ({ node: voter.node, state: stateOf(voter) })),
    neededCopies,
    recoversOn: listRecovering(absent, voters),
  };
}

/** The text has no percentage, because a new text counts as progress. */
function summarize(id: string, disks: readonly Member[], healthy: readonly Member[]): string {
  if (disks.length === 1 && healthy.length === 1) return `${id} has its only replica on ${healthy[0]?.node}`;

  const unconfirmed = disks.filter((disk) => !healthy.includes(disk) && mayBeCurrent(disk)).map(({ node }) => node);
  const doubt = unconfirmed.length === 0 ? "" : `, and LINSTOR can't confirm the data on ${shortList(unconfirmed, 5)}`;
  return `${id} has ${healthy.length} of ${disks.length} up-to-date replicas${placesOf(healthy)}${doubt}`;
}

function placesOf(members: readonly Member[]): string {
  const nodes = members.map(({ node }) => node);
  return nodes.length === 0 ? "" : `, on ${shortList(nodes, 5)}`;
}
