/**
 * miroir replicates volumes with DRBD. Each node's agent reports on its own replica in `status.perNode`, and that entry
 * stays as it is while the agent or the node is down. `status.phase` only notices this after ten minutes.
 * Paths refer to home-operations/miroir 0.12.17, whose types are in api/v1alpha1/miroirvolume_types.go.
 */
import * as z from "zod/mini";
import { plural, shortList } from "../../shared/plain-text.ts";
import { invalidObjectHint, type Operator, type StorageSource } from "./operator.ts";
import type { Copy, Staleness, StorageFault, StorageState, Volume } from "./storage-state.ts";

const group = "miroir.home-operations.com";
const apiVersion = `${group}/v1alpha1`;

export const miroir: Operator = {
  storage: {
    name: "miroir",
    installedPath: `/apis/${group}`,
    read: readMiroir,
    // The kernel serves the replicas, and the agents belong to a DaemonSet. See charts/miroir/templates/agent.tpl.
    servesCopies: () => false,
    podName: /miroir[^/]*-agent-/,
    // A loopfile pool can be in any folder, but is usually named like this. See internal/backend/loopfile.go.
    copyFolder: /\/miroir[^/]*\/volumes$/,
    recoverySeconds: 3600,
    isCoveredBy: (check) => check.apiVersion.startsWith(`${group}/`) && check.kind === "MiroirVolume",
  },
};

const text = z.optional(z.string());
const flag = z.optional(z.boolean());
const time = z.optional(z.string().check(z.refine((value) => !Number.isNaN(Date.parse(value)))));

const reportSchema = z.object({
  deviceCreated: flag,
  diskState: text,
  /** The node is connected to all the other replicas that have a disk. */
  connected: flag,
  splitBrain: flag,
  diskFailed: flag,
  /** The agent's last error. It is free text, so it is never shown. */
  message: text,
  primarySince: text,
  lastProbedAt: time,
});

const volumeSchema = z.object({
  metadata: z.object({ name: z.string(), deletionTimestamp: text }),
  // `spec.drbd` can have the peers' shared secret. Parsing drops it.
  spec: z.object({
    quorumPolicy: z.optional(z.enum(["freeze", "last-man-standing"])),
    replicas: z.array(z.object({ node: z.string(), diskless: flag, backend: text, pool: text })),
  }),
  status: z._default(z.object({ activated: flag, perNode: z.optional(z.record(z.string(), reportSchema)) }), {}),
});

const nodeSchema = z.object({
  metadata: z.object({ name: z.string() }),
  spec: z.object({ pools: z.array(z.object({ name: text, loopfile: z.optional(z.object({ baseDir: text })) })) }),
});

const conditionSchema = z.object({ type: text, status: text, lastTransitionTime: z.nullish(z.string()) });
const agentSchema = z.object({
  spec: z.object({ nodeName: text }),
  status: z._default(z.object({ conditions: z.optional(z.array(conditionSchema)) }), {}),
});

type MiroirVolume = z.infer<typeof volumeSchema>;
type Report = z.infer<typeof reportSchema>;
type Miroir = Awaited<ReturnType<typeof readSurroundings>>;

interface Replica {
  readonly node: string;
  /** A tie-breaker has no data, and only votes. */
  readonly isTieBreaker: boolean;
  readonly folder: string | undefined;
  readonly report: Report;
  /** Set if the report may be outdated. */
  readonly staleness: Staleness | undefined;
  /** The report is so recent that its agent may be running, even if it isn't ready. */
  readonly hasJustReported: boolean;
}

async function readMiroir(source: StorageSource): Promise<StorageState | undefined> {
  // If a later release drops this API version, the read fails instead of finding no volumes.
  const all = await source.list({ apiVersion, kind: "MiroirVolume", requiresKind: true }, volumeSchema);
  const objects = all.filter((volume) => !volume.metadata.deletionTimestamp && hasData(volume));
  if (objects.length === 0) return undefined;

  const surroundings = await readSurroundings(objects, source);
  const states = objects.map((object) => describeVolume(object, listReplicas(object, surroundings)));
  const faults = states.flatMap((state) => state.faults);
  const lost = faults.filter(({ isOutage }) => isOutage).length;
  return {
    volumes: states.flatMap(({ volumes }) => volumes),
    faults,
    outage: lost === 0 ? undefined : `miroir has ${plural(lost, "volume")} without a current replica`,
  };
}

function hasData({ status }: MiroirVolume): boolean {
  return status.activated === true || Object.values(status.perNode ?? {}).some(({ deviceCreated }) => deviceCreated);
}

const agentLabels = "app.kubernetes.io/name=miroir,app.kubernetes.io/component=agent";

async function readSurroundings(volumes: readonly MiroirVolume[], { list, now, bootedAt }: StorageSource) {
  const replicas = volumes.flatMap(({ spec }) => spec.replicas);
  const hasFiles = replicas.some(({ backend }) => backend === "loopfile");
  const [agents, nodes] = await Promise.all([
    list({ apiVersion: "v1", kind: "Pod", labels: agentLabels }, agentSchema),
    hasFiles ? list({ apiVersion, kind: "MiroirNode" }, nodeSchema) : [],
  ]);

  const readyAgents = agents.flatMap(({ spec, status }) => {
    const ready = status.conditions?.find(({ type, status }) => type === "Ready" && status === "True");
    return ready ? [[spec.nodeName, Date.parse(ready.lastTransitionTime ?? "")] as const] : [];
  });
  const names = [...new Set(replicas.map(({ node }) => node))];
  return {
    now,
    bootTimes: new Map(names.map((node) => [node, bootedAt(node)])),
    /** When each agent became ready, in Unix milliseconds. Undefined if the chart's `nameOverride` hides the agents. */
    agentsReadyAt: agents.length === 0 ? undefined : new Map(readyAgents),
    poolsByNode: new Map(nodes.map(({ metadata, spec }) => [metadata.name, spec.pools])),
  };
}

function listReplicas({ spec, status }: MiroirVolume, miroir: Miroir): readonly Replica[] {
  return spec.replicas.map(({ node, diskless = false, pool }) => {
    const report = status.perNode?.[node] ?? {};
    const folder = miroir.poolsByNode.get(node)?.find(({ name }) => name === (pool || "default"))?.loopfile?.baseDir;
    const staleness = findStaleness(node, report, miroir);
    const hasJustReported = miroir.now !== undefined && miroir.now - Date.parse(report.lastProbedAt ?? "") < settleMs;
    return { node, isTieBreaker: diskless, folder, report, staleness, hasJustReported };
  });
}

/**
 * A starting agent reports, but stays unready for up to two minutes while a replica is disconnected or syncing. Its
 * readiness probe adds a delay. See `StartupSettleTimeout` in internal/agent/startupgate.go.
 */
const settleMs = 150_000;

/** A healthy agent stamps its reports every five minutes. See `StaleProbeThreshold` in internal/agent/reconciler.go. */
const maxAgeMs = 600_000;
/** Twice the interval at which an agent asks DRBD. See `drbdPollInterval` in the same file. */
const agentStartMs = 60_000;

/**
 * Explains why an agent's report may be outdated.
 *
 * For example, m02 reports UpToDate at 10:00 and boots at 10:02. It is Ready at 10:03, and its entry still says
 * UpToDate, although it has missed three minutes of writes. A starting agent reports on all its volumes at once.
 */
function findStaleness(node: string, report: Report, { now, bootTimes, agentsReadyAt }: Miroir): Staleness | undefined {
  const because = (cause: string, isOverdue: boolean, id = `${node} ${cause}`): Staleness => {
    const text = `the status may be outdated, because miroir's agent on ${node} ${cause}`;
    const hint = `To see why, run \`kubectl describe pod -A -l ${agentLabels}\`, and check \`status.perNode\` of the MiroirVolumes.`;
    return { id, text, hint, isOverdue, node };
  };

  const readyAt = agentsReadyAt?.get(node);
  if (agentsReadyAt !== undefined && readyAt === undefined) return because("isn't ready", true);
  // After an error, the agent repeats its previous report. See `reportError` and `parkWithMessage`.
  if (report.message && !report.diskFailed) return because("reports an error", true);

  if (report.lastProbedAt === undefined) {
    // Older agents don't stamp their reports.
    if (readyAt === undefined) return because("doesn't say when it has reported", true);
    const hasSettled = now === undefined || now - readyAt >= agentStartMs;
    return hasSettled ? undefined : because("has only just started", false, `${node} ${readyAt}`);
  }

  const probedAt = Date.parse(report.lastProbedAt);
  if (now !== undefined && now - probedAt > maxAgeMs) return because("hasn't reported for ten minutes", true);

  const bootedAt = bootTimes.get(node) ?? 0;
  return probedAt < bootedAt ? because("hasn't reported since the reboot", false, `${node} ${bootedAt}`) : undefined;
}

/** DRBD's disk states. A `Consistent` disk may be current, but DRBD can't tell until it reaches a peer. */
const behindStates = ["Inconsistent", "Outdated", "Diskless", "Failed", "Detaching"];
const knownStates = [...behindStates, "UpToDate", "Consistent", "Attaching", "Negotiating", "DUnknown", ""];

function describeVolume(object: MiroirVolume, replicas: readonly Replica[]): StorageState {
  const id = object.metadata.name;
  const [first, second] = replicas;
  if (first && !second) return { volumes: [describeSingle(id, first)], faults: [] };
  if (replicas.every(({ report }) => knownStates.includes(report.diskState ?? "")))
    return describeReplicated(object, replicas);

  const text = `The MiroirVolume ${id} has an unexpected diskState in status.perNode`;
  const holds = replicas.map(({ node }) => node);
  const fault = { id: text, text, hint: invalidObjectHint, isRecovering: true, isUnreadable: true, holds };
  return { volumes: [], faults: [fault] };
}

const single = { neededCopies: 1, isSingle: true, recoversOn: [], staleness: [] };

function describeSingle(id: string, { node, folder }: Replica): Volume {
  return {
    ...single,
    id,
    summary: `${id} has its only replica on ${node}`,
    copies: [{ node, folder, state: "healthy" }],
    advice: "Back the volume up, or restore a snapshot of it into a replicated StorageClass.",
  };
}

/**
 * With the `freeze` policy, a volume needs two of its three votes. At most one of them is a tie-breaker's, so two
 * votes always include a copy of the data. See docs/src/content/docs/replication.md.
 */
function describeReplicated({ metadata, spec, status }: MiroirVolume, replicas: readonly Replica[]): StorageState {
  const id = metadata.name;
  const freezes = spec.quorumPolicy === "freeze";
  const needsQuorum = freezes && replicas.length > 2;
  const judged = replicas
    .filter(({ isTieBreaker }) => needsQuorum || !isTieBreaker)
    .map((replica) => ({ ...replica, state: judgeReplica(replica, replicas) }));
  const lacking = judged.filter(({ state }) => state !== "healthy");
  const isLost = judged.every(({ isTieBreaker, state }) => isTieBreaker || state === "failed");

  const toCopy = ({ node, folder, state, report }: JudgedReplica): Copy => {
    if (isLost) return { node, folder, state: "failed" };
    const votesWhileSyncing = needsQuorum && report.connected && report.diskState === "Inconsistent";
    return { node, folder, state: votesWhileSyncing ? "unconfirmed" : state };
  };
  // A split brain and a failed disk both need the user. See replication.md and resilience.md in the docs.
  const recovering = isLost || hasSplitBrain(replicas) ? [] : lacking.filter(({ report }) => !report.diskFailed);
  const volume: Volume = {
    id,
    summary: summarize(id, judged),
    copies: judged.map(toCopy),
    neededCopies: needsQuorum ? 2 : 1,
    // A consent to lose the quorum doesn't cover a later loss of data.
    lostCopies: lacking.filter(({ isTieBreaker }) => !isTieBreaker).length,
    isSingle: false,
    recoversOn: recovering.map(({ node }) => node),
    staleness: judged.flatMap(({ staleness }) => staleness ?? []),
    advice: chooseAdvice(id, replicas),
  };

  const volumes = freezes && !needsQuorum ? [volume, describeMissingTieBreaker(volume)] : [volume];
  const fault = { id, volume: id, text: volume.summary, hint: volume.advice };
  // A new volume has no current replica until its first sync.
  if (isLost && status.activated)
    return { volumes, faults: [{ ...fault, id: `${id} lost`, isRecovering: false, isOutage: true }] };

  const degraded: StorageFault = { ...fault, count: lacking.length, isRecovering: recovering.length > 0 };
  return { volumes, faults: isLost || lacking.length === 0 ? [] : [degraded] };
}

type JudgedReplica = Replica & Pick<Copy, "state">;

const hasSplitBrain = (replicas: readonly Replica[]) => replicas.some(({ report }) => report.splitBrain);
const isUpToDate = ({ staleness, report }: Replica) => staleness === undefined && report.diskState === "UpToDate";

function judgeReplica(replica: Replica, replicas: readonly Replica[]): Copy["state"] {
  const { report, isTieBreaker, staleness } = replica;
  if (report.diskFailed) return "failed";
  if (staleness !== undefined) return "unconfirmed";
  if (isTieBreaker) return report.diskState && isInTouch(replica, replicas) ? "healthy" : "unconfirmed";
  if (!report.deviceCreated || behindStates.includes(report.diskState ?? "")) return "failed";

  const isCurrent = isUpToDate(replica) && !hasSplitBrain(replicas) && isInTouch(replica, replicas);
  return isCurrent ? "healthy" : "unconfirmed";
}

/**
 * Checks that a replica hasn't missed any writes. One that is cut off from its peers can still call itself UpToDate.
 *
 * A report doesn't say which peer is disconnected (see `diskfulPeersConnected`). If a peer is down or behind, that
 * peer explains it, unless it was last seen writing. A peer that has just reported the same disconnection isn't down.
 */
function isInTouch(replica: Replica, replicas: readonly Replica[]): boolean {
  if (replica.report.connected) return true;

  const peers = replicas.filter((other) => other !== replica);
  const isWriting = ({ report }: Replica) => report.primarySince !== undefined;
  if (isWriting(replica)) return !peers.some((peer) => isWriting(peer) && peer.staleness === undefined);

  const isCutOff = ({ report, hasJustReported }: Replica) =>
    hasJustReported && report.diskState === "UpToDate" && !report.connected;
  const absent = peers.filter((peer) => !peer.isTieBreaker && !isUpToDate(peer) && !isCutOff(peer));
  return absent.length > 0 && !absent.some((peer) => isWriting(peer) && peer.staleness !== undefined);
}

function summarize(id: string, replicas: readonly JudgedReplica[]): string {
  const data = replicas.filter(({ isTieBreaker }) => !isTieBreaker);
  if (hasSplitBrain(replicas)) return `${id} has a split brain`;

  const healthy = data.filter(({ state }) => state === "healthy").map(({ node }) => node);
  const places = healthy.length === 0 ? "" : `, on ${shortList(healthy, 5)}`;
  const votes = replicas
    .filter(({ isTieBreaker }) => isTieBreaker)
    .map(({ node, state }) => `, and ${state === "healthy" ? "needs" : "lacks"} its tie-breaker on ${node} for quorum`);
  return `${id} has ${healthy.length} of ${data.length} healthy replicas${places}${votes.join("")}`;
}

function chooseAdvice(id: string, replicas: readonly Replica[]): string {
  if (hasSplitBrain(replicas))
    return "The replicas have diverged, and miroir doesn't resolve that. Inspect each replica, and choose the one to discard.";

  const broken = replicas.find(({ report }) => report.diskFailed);
  if (broken) return `Replace the disk on ${broken.node}. Then remove that replica from the volume, and add it again.`;
  return `To see the state of each replica, run \`kubectl get miroirvolume ${id} -o jsonpath='{.status.perNode}'\`.`;
}

/** Two votes have no majority once either node is down. No wait can change that, so it counts like a single replica. */
function describeMissingTieBreaker({ id, copies }: Volume): Volume {
  return {
    ...single,
    id: `${id} quorum`,
    summary: `${id} has no tie-breaker, so it fails all I/O while one of its two nodes is down`,
    copies,
    advice: "Add a third storage node, or use the quorum policy `last-man-standing`.",
  };
}
