/** Reads a cluster for `status`, `health` and `etcd status`, without changing anything. */

import pMap from "p-map";
import { selectNodes } from "../../chatops/select-nodes.ts";
import { type Cluster, checkJobsOf, type Node } from "../../desired/cluster/cluster.ts";
import { findOptionalWorkers } from "../../desired/cluster/optional-workers.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { type DesiredResult, desireStates } from "../../desired/layouts/desire-nodes.ts";
import { type IdentifiedNode, identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import { type Absence, isOff } from "../../health/absent-workers.ts";
import type { ClusterReport, LockReport } from "../../health/cluster-report.ts";
import { createNameRedactor } from "../../health/create-name-redactor.ts";
import { describeCluster } from "../../health/describe-cluster.ts";
import { toDrainPolicy } from "../../health/drained-pods.ts";
import { describeMismatches } from "../../health/effects/describe-mismatches.ts";
import { findStillInactive, gateStillInactive } from "../../health/effects/inactive-changes.ts";
import { unlessEtcdIsDown } from "../../health/etcd-outage.ts";
import type { GateFinding } from "../../health/gate.ts";
import { gateCluster } from "../../health/gates/gate-cluster.ts";
import { describeUnrunJob, runChecks, skippedChecks } from "../../health/gates/run-checks.ts";
import { desiredTarget, type NodeTarget } from "../../health/intent.ts";
import { describeFailedProbes } from "../../health/node-probes/describe-failed-probes.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import type { EffectProbe, KubernetesProbe, NodeProbe, OutboundProbe } from "../../health/probes.ts";
import { redactEvidence } from "../../health/redact-findings.ts";
import { redactObservation } from "../../health/redact-observation.ts";
import { readStorage } from "../../health/storage/read-storage.ts";
import { gateStorageHealth } from "../../health/storage/storage-health.ts";
import { listProtected } from "../../health/storage/system-reading.ts";
import type { ClusterLock, LockState } from "../../operations/ports/cluster-lock.ts";
import { describeBadChanges, listAffectedNodes } from "../../operations/state/bad-changes.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { effectNames } from "../../talos/changes/effect-table.ts";
import type { ImageFactory } from "../../talos/schematic/image-factory.ts";
import { describeJournal } from "../describe-journal.ts";
import { findDueJobs, findMissingApps, findUnverified } from "./journal-findings.ts";

export interface InspectRequest {
  readonly cluster: Cluster;
  readonly files: RepositoryFiles;
  /** The default branch, if `files` is another revision. */
  readonly defaultBranch?: RepositoryFiles;
  /** The nodes to report. The whole cluster is read in any case. */
  readonly selectors: readonly string[];
  /** Also reads the storage, and runs the checks from the settings and the optional probes. */
  readonly runsChecks: boolean;
}

export interface InspectAccess {
  readonly nodes: NodeProbe & EffectProbe & OutboundProbe;
  readonly liveNodes: LiveNodes;
  readonly kubernetes: KubernetesProbe;
  readonly lock: Pick<ClusterLock, "read" | "readMerges">;
  close(): void;
}

export interface InspectPorts {
  /** Called as soon as the addresses of the nodes are known. */
  readonly openAccess: (nodes: readonly Node[]) => Promise<InspectAccess>;
  readonly factory?: ImageFactory;
  /** Redacts the report. `inspectCluster` teaches it the cluster's private names. */
  readonly redactor: Redactor;
  /** Unix milliseconds. */
  readonly now: number;
}

const concurrency = 8;

/**
 * Reads the nodes, Kubernetes and the lock, and returns a redacted health report.
 *
 * An unreachable node or API is part of the report, not an error.
 * @throws UserError for invalid settings, selectors or credentials
 */
export async function inspectCluster(
  { cluster, files, defaultBranch = files, selectors, runsChecks }: InspectRequest,
  { openAccess, factory, redactor, now }: InspectPorts,
  { signal }: { readonly signal: AbortSignal },
): Promise<Safe<ClusterReport>> {
  const context = await openRenderContext(files, { signal, factory });
  const identified = await identifyNodes(cluster, context);
  const chosen = new Set(selectNodes(cluster.name, identified, selectors).map(({ name }) => name));
  const nodes = identified.filter(isNode);

  const access = await openAccess(nodes);
  try {
    const checks = runsChecks ? cluster.checks : [];
    const observing = observeCluster(nodes, access, { signal });
    // The checks and the lock need the Kubernetes API, so their results are undefined while etcd is down.
    const [observed, checkFindings = skippedChecks(checks), built, lockReading, storage] = await Promise.all([
      observing,
      unlessEtcdIsDown(observing, (abortable) => runChecks(checks, access.kubernetes, abortable), {
        signal,
      }),
      desireStates(cluster, identified, context, { concurrency }),
      unlessEtcdIsDown(observing, (abortable) => readLock(access.lock, abortable.signal), { signal }),
      runsChecks ? observing.then((observation) => readStorage(observation, access, { now, checks, signal })) : [],
    ]);
    const targets = learnTargets(built, redactor);
    const inGit = files.revision === defaultBranch.revision ? { nodes: identified, built } : undefined;
    const source = { ...access, cluster, defaultBranch, inGit, targets: [...targets.values()], redactor };
    const observation = await redactObservation(observed, source, { signal });

    const selectedNodes = observation.nodes.filter(({ node }) => chosen.has(node.name));
    const kubernetes = observation.kubernetes.kind === "read" ? access.kubernetes : undefined;
    const effectSource = { ...access, kubernetes, redactor, signal };
    const mismatches = await describeMismatches(selectedNodes, effectNames, effectSource);

    const ports = { probes: access, components: access.nodes, liveNodes: access.liveNodes };
    const probeOptions = { ports, nodes, signal, withOptional: runsChecks };
    const failedProbes = await describeFailedProbes(selectedNodes, observation.kubernetes, probeOptions);

    const knownLock = lockReading?.kind === "unknown" ? undefined : lockReading;
    const lockReport = lockReading && describeLock(lockReading, cluster, now);
    const badChangeFindings = await findBadChanges(knownLock, observation, access, signal);
    const absent = findAbsent(cluster, identified, observation, lockReport);
    const skippedJobFindings = runsChecks ? checkJobsOf(cluster).map(describeUnrunJob) : [];
    const findings = [
      ...badChangeFindings,
      ...(knownLock ? await findInactive(selectedNodes, access, signal) : []),
      ...findNewerRecords(lockReading),
      ...findUnverified(knownLock),
      ...(await findMissingApps(knownLock, { kubernetes: access.kubernetes, observation, signal })),
      ...findDueJobs(knownLock),
      ...failedProbes,
      ...gateStorageHealth(storage, observation),
      ...checkFindings,
      ...skippedJobFindings,
      ...gateCluster(observation, absent, toDrainPolicy(cluster.operations)),
    ];
    const invalid = identified.flatMap((node) =>
      "error" in node ? [{ name: node.name, reason: node.error.message }] : [],
    );
    redactor.addVisible(invalid.flatMap(({ name, reason }) => [name, reason]));
    const checkCount = checks.length + skippedJobFindings.length;
    const options = { cluster: cluster.name, chosen, targets, findings, checks: checkCount, invalid };
    const report = describeCluster(observation, {
      ...options,
      mismatches,
      lock: lockReport,
      storage: listProtected(storage),
    });
    return redactReport(report, observation, redactor);
  } finally {
    access.close();
  }
}

/** Redacts a report. Text from the cluster gets the stricter redaction first. An invalid node only has text from Git. */
function redactReport(report: ClusterReport, observation: ClusterObservation, redactor: Redactor): Safe<ClusterReport> {
  const isNode = (name: string) => observation.nodes.some(({ node }) => node.name === name);
  const members = report.etcd.members.map((member) =>
    isNode(member.name) ? member : { ...member, name: redactor.liveText(member.name) },
  );
  const findings = report.findings.map((finding) => redactEvidence(finding, observation, redactor));

  const redactNames = createNameRedactor(observation, redactor);
  const nodes = report.nodes.map((node) => (node.state === "invalid" ? node : redactNames(node)));
  return redactor.data({
    ...report,
    nodes,
    findings: redactNames(findings),
    etcd: redactNames({ ...report.etcd, members }),
  });
}

/**
 * Lists the workers that are excluded, or powered off as the settings allow. While an operation is unfinished, no
 * worker counts as powered off, because the operation may have taken the worker down.
 */
function findAbsent(
  cluster: Cluster,
  nodes: readonly IdentifiedNode[],
  observation: ClusterObservation,
  lock: LockReport | undefined,
): readonly Absence[] {
  const { excluded, mayBeOff } = findOptionalWorkers(cluster, nodes);
  const hasNoOperation = lock?.kind === "person" || (lock?.kind === "free" && lock.unfinished === undefined);

  return observation.nodes.flatMap((observed): readonly Absence[] => {
    const { name } = observed.node;
    if (excluded.includes(name)) return [{ name, reason: "excluded" }];
    return hasNoOperation && mayBeOff.includes(name) && isOff(observed, observation) ? [{ name, reason: "off" }] : [];
  });
}

type LockReading = LockState | { readonly kind: "unknown"; readonly error: UserError };

async function readLock(lock: InspectAccess["lock"], signal: AbortSignal): Promise<LockReading> {
  try {
    return await lock.read({ signal });
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof UserError) return { kind: "unknown", error };
    throw error;
  }
}

function findNewerRecords(lock: LockReading | undefined): readonly GateFinding[] {
  if (lock?.kind !== "unknown" || lock.error.code !== "format_newer") return [];
  const { message, hint } = lock.error;
  return [{ code: "records_newer", severity: "warning", message, hint, evidence: [] }];
}

function describeLock(state: LockReading, cluster: Cluster, now: number): LockReport {
  if (state.kind === "unknown") return { kind: "unknown" };

  const command = "record" in state ? state.record?.command : undefined;
  if (state.kind === "free") {
    const summary = state.record && describeJournal(state.record, { cluster, now, isRunning: false });
    const advice = summary?.kind === "stopped" ? ". It can be resumed" : "";
    return { kind: "free", unfinished: command, state: summary && `${summary.text}${advice}` };
  }

  const holder = { by: state.holder.name, since: state.since };
  if (state.kind === "person") return { kind: "person", ...holder, reason: state.reason };
  return { kind: "operation", ...holder, expired: state.expired, command };
}

/** Reports the nodes that still have a change that failed on another node. Only those nodes' configs are read. */
async function findBadChanges(
  lock: LockState | undefined,
  observation: ClusterObservation,
  { liveNodes }: InspectAccess,
  signal: AbortSignal,
) {
  if (lock?.badChanges === undefined) return [];

  const names = listAffectedNodes(lock.badChanges);
  const read = async (node: Node) => {
    const reading = await liveNodes.read(node, { signal });
    return [node.name, reading.kind === "read" ? reading.live : undefined] as const;
  };
  const affectedNodes = observation.nodes.map(({ node }) => node).filter(({ name }) => names.includes(name));
  return describeBadChanges(lock.badChanges, new Map(await pMap(affectedNodes, read, { concurrency })), observation);
}

/** Reports the changes that were applied to these nodes, but aren't active yet. */
async function findInactive(observed: ClusterObservation["nodes"], access: InspectAccess, signal: AbortSignal) {
  const { inactive = [] } = (await access.lock.readMerges({ signal }).catch(ignoreUserError)) ?? {};
  const nodes = observed.map(({ node }) => node);
  return gateStillInactive(await findStillInactive(inactive, nodes, access, { signal }));
}

/** Lists each node's desired Talos image, and shows the redactor its config. Nodes that failed to render are omitted. */
function learnTargets(built: readonly DesiredResult[], redactor: Redactor): ReadonlyMap<string, NodeTarget> {
  const targets = built.flatMap((result): [string, NodeTarget][] => {
    if (result.kind === "failed") return [];
    if (result.desired.config) redactor.addSource(result.desired.config, "proposed");
    return [[result.name, desiredTarget(result.desired)]];
  });
  return new Map(targets);
}
