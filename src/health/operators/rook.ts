/**
 * Rook runs Ceph, and copies Ceph's health into the CephCluster. Paths refer to Rook v1.20.6, pkg/operator/ceph.
 *
 * Kubernetes doesn't show which OSDs hold a placement group, so each node with OSDs counts as one copy of all data, and
 * only one such node may be down. That never allows more than `ceph osd ok-to-stop`, which refuses if a group would
 * fall below its pool's `min_size`. See `_check_offlines_pgs` in Ceph's src/mgr/DaemonServer.cc.
 */
import * as z from "zod/mini";
import { durationSeconds } from "../../desired/cluster/operation-settings.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { KubernetesPod } from "../observation.ts";
import type { Operator, StorageSource } from "./operator.ts";
import type { Copy, Staleness, StorageFault, StorageState, Volume } from "./storage-state.ts";

const defaultIntervalSeconds = 60;
/** How late a refresh may be. Rook's interval only starts after it has queried Ceph, and its operator may restart. */
const toleranceSeconds = 120;

const osdApp = "rook-ceph-osd";
const monitorApp = "rook-ceph-mon";
const isOsd = ({ labels }: KubernetesPod) => labels["app"] === osdApp;
const isDaemon = (pod: KubernetesPod) => isOsd(pod) || pod.labels["app"] === monitorApp;

export const rook: Operator = {
  // After an OSD was down, Rook blocks the other failure domains until Ceph has recovered.
  // https://github.com/rook/rook/blob/master/design/ceph/ceph-managed-disruptionbudgets.md
  budget: {
    guards: isOsd,
    willLift: (_pod, _budget, { nodes, pods }) => nodes.length > 1 && pods.filter(isOsd).every(({ ready }) => ready),
    advice: "Wait until all OSDs are up and Ceph has recovered, because stopping more can make data unavailable.",
  },
  storage: {
    name: "Ceph",
    read: readRook,
    servesCopies: isDaemon,
    podName: /^rook-ceph-(osd-\d|mon-)/,
    // The OSDs have their own disks, but are useless without the monitors' data in `dataDirHostPath`.
    copyFolder: /\/mon-[a-z]+\/data$/,
    recoverySeconds: 1800,
    isCoveredBy: ({ kind, expr }) => kind === "CephCluster" && expr.includes("ceph"),
    refresh: { awaited: "waiting for Rook to refresh Ceph's status", typicalSeconds: defaultIntervalSeconds / 2 },
  },
};

const text = z.optional(z.string());
const count = z.optional(z.number());
const metadata = z.object({ namespace: z.string(), name: z.string() });
const time = z.string().check(z.refine((value) => !Number.isNaN(Date.parse(value))));

const clusterSchema = z.object({
  metadata,
  spec: z.optional(
    z.object({
      mon: z.optional(z.object({ count })),
      external: z.optional(z.object({ enable: z.optional(z.boolean()) })),
      healthCheck: z.optional(
        z.object({ daemonHealth: z.optional(z.object({ status: z.optional(z.object({ interval: text })) })) }),
      ),
    }),
  ),
  status: z.optional(
    z.object({
      ceph: z.optional(
        z.object({
          health: z.optional(z.enum(["HEALTH_OK", "HEALTH_WARN", "HEALTH_ERR"])),
          lastChecked: z.optional(time),
          details: z.nullish(z.record(z.string(), z.object({ message: text }))),
        }),
      ),
    }),
  ),
});

const poolSchema = z.object({
  failureDomain: text,
  replicated: z.optional(z.object({ size: count, replicasPerFailureDomain: count })),
  erasureCoded: z.optional(z.object({ dataChunks: count, codingChunks: count })),
  parameters: z.nullish(z.object({ min_size: text })),
});

/** A CephBlockPool is a pool itself. A CephFilesystem and a CephObjectStore have several. */
const poolOwnerSchema = z.object({
  kind: text,
  metadata,
  spec: z.extend(poolSchema, {
    metadataPool: z.optional(poolSchema),
    dataPool: z.optional(poolSchema),
    dataPools: z.nullish(z.array(poolSchema)),
  }),
});

const deploymentSchema = z.object({
  metadata: z.object({ name: z.string() }),
  spec: z.object({
    replicas: count,
    template: z.object({
      metadata: z.object({ labels: z.record(z.string(), z.string()) }),
      spec: z.object({ nodeSelector: z.optional(z.record(z.string(), z.string())) }),
    }),
  }),
  status: z.optional(
    z.object({ conditions: z.optional(z.array(z.object({ type: text, status: text, lastTransitionTime: text }))) }),
  ),
});

type CephCluster = z.infer<typeof clusterSchema>;
type Pool = z.infer<typeof poolSchema>;
type Deployment = z.infer<typeof deploymentSchema>;

const allOf = (kind: string, namespace?: string) => ({ apiVersion: "ceph.rook.io/v1", kind, namespace });

async function readRook(source: StorageSource, earlier: StorageState | undefined): Promise<StorageState | undefined> {
  const all = await source.list(allOf("CephCluster"), clusterSchema);
  const clusters = all.filter(({ spec }) => !spec?.external?.enable);
  if (clusters.length === 0) return undefined;

  const states = await Promise.all(clusters.map((cluster) => readCluster(cluster, source, earlier?.places)));
  const hasError = clusters.some(({ status }) => status?.ceph?.health === "HEALTH_ERR");
  return {
    volumes: states.flatMap(({ volumes }) => volumes),
    faults: states.flatMap(({ faults }) => faults),
    refreshes: states.flatMap(({ refreshes = [] }) => refreshes),
    places: new Map(states.flatMap(({ places = [] }) => [...places])),
    outage: hasError ? "Ceph reports HEALTH_ERR" : undefined,
  };
}

type Places = StorageState["places"];

async function readCluster(cluster: CephCluster, source: StorageSource, places: Places): Promise<StorageState> {
  const { namespace, name } = cluster.metadata;
  const poolKinds = ["CephBlockPool", "CephFilesystem", "CephObjectStore"];
  const [daemons, ...poolOwners] = await Promise.all([
    readDaemons(namespace, source, places),
    ...poolKinds.map((kind) => source.list(allOf(kind, namespace), poolOwnerSchema)),
  ]);

  const title = `${namespace}/${name}`;
  const codes = listHealthCodes(cluster);
  const { refresh, staleness } = judgeStatus(cluster, daemons, source.now);
  const { health, lastChecked = "" } = cluster.status?.ceph ?? {};
  const checkedAt = Date.parse(lastChecked);
  const status = { title, codes, staleness, checkedAt };

  const osds = daemons.filter(({ app }) => app === osdApp);
  const monitors = daemons.filter(({ app }) => app === monitorApp);
  const data = describeOsds(osds, status);
  const pools = poolOwners.flat().flatMap(({ kind = "pool", metadata, spec }) => {
    const own = [spec, spec.metadataPool, spec.dataPool, ...(spec.dataPools ?? [])];
    return own.flatMap((pool) => (pool && describeWeakPool(`${kind} ${metadata.name}`, pool, data, osds)) ?? []);
  });
  return {
    volumes: [data, describeMonitors(monitors, cluster.spec?.mon?.count ?? 0, status), ...pools],
    faults: health === "HEALTH_OK" ? [] : listFaults(status, health === "HEALTH_ERR"),
    refreshes: refresh && [refresh],
    places: new Map(daemons.map(({ id, node }) => [id, node])),
  };
}

/** An OSD or a monitor. */
interface Daemon {
  /** The namespace and the name of its Deployment. */
  readonly id: string;
  readonly app: string | undefined;
  /** For a portable daemon that isn't scheduled, the node on which we last saw it, or else its own name. */
  readonly node: string;
  /** `drained` means that the daemon has been evicted from a cordoned node. */
  readonly state: Copy["state"] | "drained";
  readonly hasPod: boolean;
  /** The OSD can move between nodes, so Ceph counts it as a host of its own. See cluster/osd/osd.go. */
  readonly isPortable?: boolean;
  /** Kubernetes can start the daemon again. */
  readonly mayReturn: boolean;
  /** When the daemon last became ready or unready, in Unix milliseconds. */
  readonly changedAt: number | undefined;
}

/** Reads the pods, and the Deployments for the daemons that have no pod on a node. */
async function readDaemons(namespace: string, source: StorageSource, places: Places): Promise<readonly Daemon[]> {
  const [allPods, deployments] = await Promise.all([
    source.podsIn(namespace),
    source.list({ apiVersion: "apps/v1", kind: "Deployment", namespace }, deploymentSchema),
  ]);
  const pods = allPods.filter((pod) => isDaemon(pod) && pod.node && !["Succeeded", "Failed"].includes(pod.phase));
  // A Deployment's pod is named after it, with the hash of its ReplicaSet and a random suffix.
  const owns = ({ metadata }: Deployment, { name }: KubernetesPod) => name.startsWith(`${metadata.name}-`);
  const hasPod = (deployment: Deployment) => pods.some((pod) => owns(deployment, pod));
  const missing = deployments.filter((one) => [osdApp, monitorApp].includes(appOf(one) ?? "") && !hasPod(one));

  const areAllUp = missing.length === 0 && pods.every(({ ready, deleting }) => ready && !deleting);
  const nodes = areAllUp ? [] : await source.readNodes();
  const nodesByName = new Map(nodes.map((node) => [node.name, node]));
  const namesByLabel = new Map(nodes.map(({ name, labels }) => [labels?.[hostnameLabel], name]));
  // No container outlives a reboot. Kubernetes may only notice that a pod is gone after its node has booted again.
  const isStoppedByReboot = (node: string, unreadyAt = Number.POSITIVE_INFINITY) =>
    unreadyAt < (source.bootedAt(node) ?? 0) + nodeGraceMs;

  const fromPod = (pod: KubernetesPod): Daemon => {
    const { labels, node = "", ready, deleting, phase, trouble, readyChangedAt } = pod;
    const id = `${namespace}/${deployments.find((deployment) => owns(deployment, pod))?.metadata.name}`;
    const { ready: isNodeReady = false, unschedulable } = nodesByName.get(node) ?? {};
    // A daemon serves before its pod is ready. It also outlives its kubelet, which only makes the pod look unready.
    const mayRun = ready || isNodeReady || !isStoppedByReboot(node, readyChangedAt);
    const mayServe = phase === "Running" && trouble === undefined && mayRun;
    const stateIfDown = mayServe ? "unconfirmed" : "failed";
    const isDrained = deleting && unschedulable && isNodeReady;
    const state = ready && !deleting ? "healthy" : stateIfDown;
    const daemon = { id, app: labels["app"], node, hasPod: true, mayReturn: isNodeReady, changedAt: readyChangedAt };
    return { ...daemon, state: isDrained ? "drained" : state, isPortable: labels["portable"] === "true" };
  };
  const fromDeployment = (deployment: Deployment): Daemon => {
    const { metadata, spec, status } = deployment;
    const id = `${namespace}/${metadata.name}`;
    const label = spec.template.spec.nodeSelector?.[hostnameLabel];
    const node = label === undefined ? (places?.get(id) ?? metadata.name) : (namesByLabel.get(label) ?? label);
    const { ready, unschedulable = false } = nodesByName.get(node) ?? {};
    const isWanted = spec.replicas !== 0;
    const since = status?.conditions?.find(({ type, status }) => type === "Available" && status === "False");
    const changedAt = Date.parse(since?.lastTransitionTime ?? "") || undefined;
    // Rook force-deletes the pods of a node that isn't Ready, which doesn't stop their containers.
    const mayServe = isWanted && ready === false && !isStoppedByReboot(node, changedAt);
    const stateIfMissing = mayServe ? "unconfirmed" : "failed";
    return {
      id,
      app: appOf(deployment),
      node,
      state: isWanted && unschedulable ? "drained" : stateIfMissing,
      hasPod: false,
      mayReturn: isWanted && (label === undefined || (ready === true && !unschedulable)),
      changedAt,
    };
  };
  return [...pods.map(fromPod), ...missing.map(fromDeployment)];
}

/** Kubernetes waits at least this long for a silent kubelet, by the default of `--node-monitor-grace-period`. */
const nodeGraceMs = 40_000;
const hostnameLabel = "kubernetes.io/hostname";
const appOf = ({ spec }: Deployment) => spec.template.metadata.labels["app"];

interface Status {
  readonly title: string;
  /** Ceph's health codes, each with the number of daemons that it is about, or 1 if it isn't counted. */
  readonly codes: ReadonlyMap<string, number>;
  readonly staleness: readonly Staleness[];
  /** The time of the status in Unix milliseconds, or NaN. */
  readonly checkedAt: number;
}

/** Matches the count in the message of a code such as `OSD_DOWN` ("2 osds down") or `MON_DOWN` ("1/3 mons down"). */
const daemonsDown = /^(\d{1,3})\b.* down\b/;

/**
 * Lists Ceph's health codes. Muted codes are included, because Rook doesn't mark them.
 * See https://docs.ceph.com/en/latest/rados/operations/health-checks/.
 */
function listHealthCodes({ status }: CephCluster): Status["codes"] {
  const details = Object.entries(status?.ceph?.details ?? {}).filter(([code]) => /^[A-Z0-9_]{1,60}$/.test(code));
  return new Map(
    details.map(([code, { message = "" }]) => [
      code,
      (code.endsWith("_DOWN") && Number(daemonsDown.exec(message)?.[1])) || 1,
    ]),
  );
}

const staleHint =
  "Rook normally refreshes the status every minute. If it doesn't, check that the rook-ceph-operator pod is running, that the CephCluster's status check is enabled, and that the runner's clock is correct.";

/**
 * Finds the reasons why a CephCluster's status is outdated, and its last refresh unless the next one is overdue.
 *
 * Rook copies Ceph's health at an interval, and the copy stays while its operator is down. A node can reboot between
 * two refreshes, so the status must also be newer than the last readiness change of each monitor and OSD.
 * See cluster/cephstatus.go.
 */
function judgeStatus({ metadata, spec, status }: CephCluster, daemons: readonly Daemon[], now: number | undefined) {
  const title = `${metadata.namespace}/${metadata.name}`;
  const overdue = (reason: string) => ({
    refresh: undefined,
    staleness: [{ id: `${title} is overdue`, text: `${title}: ${reason}`, hint: staleHint, isOverdue: true }],
  });

  const { lastChecked, health, details } = status?.ceph ?? {};
  if (lastChecked === undefined || health === undefined) return overdue("Rook hasn't reported a status yet");
  if (details?.["error"] !== undefined) return overdue("Rook can't query Ceph");

  const interval = durationSeconds(spec?.healthCheck?.daemonHealth?.status?.interval ?? "") ?? defaultIntervalSeconds;
  const maxAgeSeconds = interval + toleranceSeconds;
  const checkedAt = Date.parse(lastChecked);
  const problem = "Rook hasn't refreshed the status since";
  if (now !== undefined && now - checkedAt > maxAgeSeconds * 1000) {
    return overdue(`${problem} ${new Date(checkedAt).toISOString()}`);
  }

  const staleness = daemons.flatMap(({ app, node, state, changedAt = 0 }): readonly Staleness[] => {
    if (changedAt <= checkedAt) return [];

    const event = `a ${app} pod on ${node} became ${state === "healthy" ? "ready" : "unready"}`;
    const text = `${title}: ${problem} ${event} at ${new Date(changedAt).toISOString()}`;
    return [{ id: text, text, hint: staleHint, isOverdue: false, node }];
  });
  return { refresh: { id: `${title} ${lastChecked}`, maxAgeSeconds }, staleness };
}

/** The codes for placement groups that are inactive, or lack a current copy. */
const degradedCodes = ["OSD_DOWN", "PG_AVAILABILITY", "PG_DEGRADED", "PG_DAMAGED", "OBJECT_UNFOUND"];

/** How long Ceph may need to notice a stopped OSD. Its default heartbeat grace is 20 seconds. */
const noticeMs = 120_000;

const advice =
  "To see the cause, run `ceph health detail` in Rook's toolbox. If you have removed an OSD from Ceph, delete its Deployment too.";

/**
 * Describes the data on the OSDs.
 *
 * Ceph doesn't say which OSDs lack data, so no node counts as healthy while Ceph is degraded. The exception is a
 * problem that a stopped node explains, such as the one that we are draining.
 */
function describeOsds(all: readonly Daemon[], status: Status): Volume {
  const { title, codes, checkedAt } = status;
  const reported = degradedCodes.filter((code) => codes.has(code));
  // If Ceph is clean without an OSD, that OSD has been marked out, and its data is elsewhere.
  const isClean = reported.length === 0 && status.staleness.length === 0;
  const isOut = ({ state, hasPod, changedAt = checkedAt }: Daemon) =>
    isClean && (state === "failed" || !hasPod) && changedAt + noticeMs < checkedAt;
  const osds = all.filter((osd) => !isOut(osd));
  const copies = toCopies(osds);

  const hasStoppedNode = copies.some(({ state }) => state === "failed") && !codes.has("PG_AVAILABILITY");
  const isExplained =
    (hasStoppedNode || osds.some(isDrained)) && (codes.get("OSD_DOWN") ?? 0) <= osds.filter(isDown).length;
  const isUnexplained = reported.length > 0 && !isExplained;
  return {
    ...describeDaemons(`${title} OSDs`, osds, isUnexplained, status),
    summary: `${title}: ${describeDown("OSDs", osds, reported)}`,
    neededCopies: Math.max(1, copies.length - 1),
    lostCopies: Math.max(codes.get("OSD_DOWN") ?? 0, osds.filter(isDown).length) - osds.filter(isDrained).length,
    // The last of several nodes is no single copy, even if the other OSDs are gone without a trace.
    isSingle: copies.length === 1 && !isUnexplained,
  };
}

/** Describes the monitors, which stop all I/O without a majority. Fewer than three can never spare one. */
function describeMonitors(monitors: readonly Daemon[], wanted: number, status: Status): Volume {
  const { title, codes } = status;
  // A monitor that may still vote can't explain the count, which may be about one whose pod is ready.
  const isUnexplained = (codes.get("MON_DOWN") ?? 0) > monitors.filter(isStopped).length;
  const volume = describeDaemons(`${title} monitors`, monitors, isUnexplained, status);
  return {
    ...volume,
    summary: `${title}: ${describeDown("monitors", monitors, codes.has("MON_DOWN") ? ["MON_DOWN"] : [])}`,
    // Several monitors can share a node, and each of them has a vote.
    copies: monitors.map((monitor) => distrustIf(isUnexplained, { node: monitor.node, state: stateOf([monitor]) })),
    neededCopies: Math.floor(monitors.length / 2) + 1,
    isSingle: !isUnexplained && monitors.length >= wanted && (monitors.length < 3 || volume.copies.length === 1),
  };
}

const isDown = ({ state }: Daemon) => state !== "healthy";
const isDrained = ({ state }: Daemon) => state === "drained";
const isStopped = (daemon: Daemon) => daemon.state === "failed" || isDrained(daemon);

/** @param isUnexplained Ceph reports a problem that may be on any node */
function describeDaemons(id: string, daemons: readonly Daemon[], isUnexplained: boolean, { staleness }: Status) {
  const copies = toCopies(daemons).map((copy) => distrustIf(isUnexplained, copy));
  const recovering = isUnexplained ? daemons : daemons.filter((daemon) => isDown(daemon) && daemon.mayReturn);
  return { id, copies, recoversOn: recovering.map(({ node }) => node), staleness, advice };
}

function toCopies(daemons: readonly Daemon[]): readonly Copy[] {
  return [...Map.groupBy(daemons, ({ node }) => node)].map(([node, own]) => ({ node, state: stateOf(own) }));
}

function stateOf(daemons: readonly Daemon[]): Copy["state"] {
  if (!daemons.some(isDown)) return "healthy";
  return daemons.every(isStopped) ? "failed" : "unconfirmed";
}

function distrustIf(isUnexplained: boolean, copy: Copy): Copy {
  return isUnexplained && copy.state === "healthy" ? { ...copy, state: "unconfirmed" } : copy;
}

function describeDown(noun: string, daemons: readonly Daemon[], codes: readonly string[]): string {
  const nodes = [...new Set(daemons.filter(isDown).map(({ node }) => node))];
  const running = `${daemons.filter((daemon) => !isDown(daemon)).length} of ${daemons.length} ${noun} are running`;
  const places = nodes.length === 0 ? "" : `, but not on ${shortList(nodes, 5)}`;
  return `${running}${places}${codes.length === 0 ? "" : `, and Ceph reports ${codes.join(", ")}`}`;
}

/**
 * Describes a pool that stops even if just one node of a healthy cluster goes down. Undefined for any other pool.
 *
 * For example, three copies need two for I/O. With the failure domain `osd`, a node with two OSDs can have two of them.
 * Ceph's default `min_size` is half of the size, rounded up, or `k + min(1, m - 1)` with erasure coding.
 */
function describeWeakPool(title: string, pool: Pool, data: Volume, osds: readonly Daemon[]): Volume | undefined {
  const { size: replicas = 0, replicasPerFailureDomain = 1 } = pool.replicated ?? {};
  const { dataChunks = 0, codingChunks = 0 } = pool.erasureCoded ?? {};
  const size = replicas || dataChunks + codingChunks;
  if (size === 0 || data.isSingle) return undefined;

  const defaultMinSize = replicas > 0 ? Math.ceil(size / 2) : dataChunks + Math.min(1, codingChunks - 1);
  const minSize = Number(pool.parameters?.min_size) || defaultMinSize;
  const mostOsds = Math.max(0, ...[...Map.groupBy(osds, ({ node }) => node).values()].map(({ length }) => length));
  const { failureDomain = "" } = pool;
  const isPerHost = failureDomain === "" || failureDomain === "host";
  const isPerOsd = failureDomain === "osd" || (isPerHost && osds.some(({ isPortable }) => isPortable));
  const perNode = isPerOsd ? mostOsds : 1;
  const placed = isPerOsd ? size : Math.min(size, data.copies.length * replicasPerFailureDomain);
  if (placed - perNode >= minSize) return undefined;

  const layout = `needs ${minSize} of its ${placed} copies, and one node can have ${Math.min(perNode, size)} of them`;
  return {
    ...data,
    id: `${data.id} ${title}`,
    summary: `${title} ${size === 1 ? "has only one copy" : layout}`,
    neededCopies: data.copies.length,
    isSingle: size === 1,
    recoversOn: [],
    advice:
      "Give the pool a failure domain that spans whole nodes, such as `host`, and more copies than its `min_size`.",
  };
}

/** Flags such as `noout` are set on purpose during maintenance, by Rook or by a hook. */
const flagCodes = ["OSDMAP_FLAGS", "OSD_FLAGS"];

const errorCode = "HEALTH_ERR";

/** A slow operation and a dead OSD are both `HEALTH_WARN`, so only the codes tell a new problem from an old one. */
function listFaults({ title, codes }: Status, hasError: boolean): readonly StorageFault[] {
  const hint =
    "To see the cause, run `ceph health detail` in Rook's toolbox. If the warnings are harmless, mute each of them there with `ceph health mute <code> --sticky`, but never mute a missing OSD or degraded data.";
  const isOnlyDegraded = (code: string) => code === "PG_DEGRADED" && !codes.has("OSD_DOWN");
  return [...(hasError ? [[errorCode, 1] as const] : []), ...codes]
    .filter(([code]) => !flagCodes.includes(code))
    .map(([code, count]) => {
      const id = `${title} reports ${code}`;
      return {
        id,
        volume: `${title} OSDs`,
        count,
        text: id,
        hint,
        isRecovering: isOnlyDegraded(code),
        isOutage: code === errorCode,
      };
    });
}
