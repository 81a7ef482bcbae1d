/** Checks the cluster after an operation has ended, so that the notice can say how urgent a problem is. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { findOptionalWorkers } from "../../desired/cluster/optional-workers.ts";
import { appTitle } from "../../health/apps/evicted-apps.ts";
import { type Availability, type AvailabilityContext, assessAvailability } from "../../health/assess-availability.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { factsIn, observeCluster } from "../../health/observe-cluster.ts";
import { readStorage } from "../../health/storage/read-storage.ts";
import { findStorageOutage } from "../../health/storage/storage-health.ts";
import type { OperatePorts, OperationPlan, OperationResult } from "../../operations/engine/planning/operation-spec.ts";
import type { NodeProgress } from "../../operations/state/operation.ts";
import { UserError } from "../../shared/errors.ts";
import type { Reader } from "../complete-hint.ts";
import { describeJournal } from "../describe-journal.ts";
import { eventOf } from "../operation/ending-status.ts";
import { isActionRequired } from "../status.ts";
import type { Aftermath } from "./describe-ending.ts";

interface AftermathContext extends Pick<OperatePorts, "access" | "clock"> {
  readonly cluster: Cluster;
  readonly reader: Reader;
  /** Aborts the check, because a cancelled run has no time for it. */
  readonly signal: AbortSignal;
}

/** The time limit for the check, which is long enough for the connection to a dead node to time out. */
export const observeMs = 30_000;

/** Reads the cluster state for a result's notice. Reads nothing if no notice is sent, and omits what is unreachable. */
export async function readAftermath(result: OperationResult, options: AftermathContext): Promise<Aftermath> {
  const { cluster, reader } = options;
  const event = eventOf(result.progress, reader);
  const hasSubscriber = cluster.notifications?.some(({ also }) => also.some((wanted) => wanted === event));
  if (event === undefined || !(isActionRequired({ event }) || hasSubscriber)) return {};

  const context = { ...options, signal: AbortSignal.any([options.signal, AbortSignal.timeout(observeMs)]) };
  const ignoreUnreachable = (error: unknown) => {
    if (error instanceof UserError || context.signal.aborted) return undefined;
    throw error;
  };
  const nodes = result.prepared.observation.nodes.map(({ node }) => node);
  const [observation, record] = await Promise.all([
    observeCluster(nodes, context.access, { signal: context.signal }).catch(ignoreUnreachable),
    readJournalIfPaused(result, context).catch(ignoreUnreachable),
  ]);

  if (observation === undefined && options.signal.aborted) return { changes: listChanges(result.prepared) };

  const { redactor } = result.prepared;
  const overdueApps = record?.carryover.evictedApps.filter(({ isOverdue }) => isOverdue);
  const missingApps = overdueApps?.map((app) => redactor.text(redactor.liveText(appTitle(app))));
  const storageOptions = {
    earlier: result.prepared.storage,
    now: undefined,
    checks: cluster.checks,
    signal: context.signal,
  };
  const storage =
    observation && (await readStorage(observation, context.access, storageOptions).catch(ignoreUnreachable));
  const storageOutage = storage && findStorageOutage(storage);
  const service: Availability =
    observation && storage
      ? availabilityOf(observation, cluster, { ...listSuspectNodes(result.progress.nodes), missingApps, storageOutage })
      : { kind: "unknown" };

  const waitsForWindow = record !== undefined && result.progress.reason?.code === "outside_window";
  const waitsFor = waitsForWindow
    ? describeJournal(record, { cluster, now: options.clock.now(), isRunning: false }).text
    : undefined;
  const { prepared, lastObservation = prepared.observation } = result;
  const isReachableNow = (name: string) => observation && factsIn(observation, name);
  const recovered = listUnread(lastObservation).filter(isReachableNow);
  return { service, changes: listChanges(prepared), waitsFor, recovered: redactor.data(recovered) };
}

/** Derives the availability and the changes from a plan, for a notice that is sent before any node changes. */
export function beforeChanges(plan: OperationPlan, cluster: Cluster): Required<Pick<Aftermath, "service" | "changes">> {
  return {
    service: availabilityOf(plan.observation, cluster, {
      unverified: listUnreachable(plan),
      storageOutage: findStorageOutage(plan.storage ?? []),
    }),
    changes: listChanges(plan),
  };
}

/** Lists the nodes whose config or health a plan couldn't read. */
export function listUnreachable({ findings, observation }: OperationPlan): readonly string[] {
  const reported = findings.flatMap(({ code, node }) => (code === "node_unreachable" && node ? node : []));
  return [...reported, ...listUnread(observation)];
}

function listUnread({ nodes }: ClusterObservation): readonly string[] {
  return nodes.filter(({ reading }) => reading.kind !== "read").map(({ node }) => node.name);
}

async function readJournalIfPaused({ progress }: OperationResult, { access, signal }: AftermathContext) {
  if (progress.state !== "paused") return undefined;

  const state = await access.lock.read({ signal });
  return state.kind === "free" ? state.record : undefined;
}

/** Assesses the availability without the optional workers that are off. */
export function availabilityOf(
  observation: ClusterObservation,
  cluster: Cluster,
  knownNodes: AvailabilityContext = {},
): Availability {
  const nodes = observation.nodes.map(({ node }) => node);
  return assessAvailability(observation, { ...knownNodes, optional: listOptional(cluster, nodes) });
}

function listSuspectNodes(nodes: readonly NodeProgress[]): AvailabilityContext {
  const harmed = nodes.filter(hasFaultyChange).map(({ name }) => name);
  return { harmed, unverified: nodes.filter(hasFailedVerification).map(({ name }) => name) };
}

/** Checks whether the node has a change that has failed, there or on another node. */
function hasFaultyChange(node: NodeProgress): boolean {
  return node.state === "keeps-bad-change" || (node.state === "failed" && hasFailedVerification(node));
}

function hasFailedVerification({ steps }: NodeProgress): boolean {
  return steps.findLast(({ name }) => name === "verify" || name === "revert")?.state === "failed";
}

/** Lists the optional workers. Empty if the settings name an unidentified worker, so that the notice is still sent. */
function listOptional(...args: Parameters<typeof findOptionalWorkers>): readonly string[] {
  try {
    const { excluded, mayBeOff } = findOptionalWorkers(...args);
    return [...excluded, ...mayBeOff];
  } catch (error) {
    if (error instanceof UserError) return [];
    throw error;
  }
}

function listChanges({ nodes, redactor }: OperationPlan): ReadonlyMap<string, string> {
  const changing = nodes.filter(({ unchanged }) => !unchanged);
  return new Map(changing.map(({ node, summary }) => [node.name, redactor.text(summary)]));
}
