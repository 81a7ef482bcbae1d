/** Plans `restore`: which machines get a config, and which *survivors* (nodes with old etcd data) are wiped. */

import type { OperationCommandOf } from "../../chatops/command.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { etcdSources } from "../../health/etcd-members.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import { gateLatest, gateSnapshot, gateUnsigned } from "../engine/gates/gate-snapshots.ts";
import { planInstalls } from "../engine/installs/plan-installs.ts";
import { type PlannedWipe, planWipe } from "../engine/planning/plan-wipe.ts";
import { plannedTask, type RecoveryPlan, type RecoverySource } from "../engine/recovery-plan.ts";
import type { HashedSnapshot, SnapshotSource, StoredSnapshot } from "../ports/snapshot-store.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import { findEtcdStart, firstControlPlane } from "../steps/bootstrap-etcd.ts";
import { gateEtcdSettings } from "./gate-etcd-settings.ts";
import { gateWipedCopies } from "./gate-wiped-copies.ts";
import { gateRestore, restoreEtcd, waitForNodes } from "./restore-etcd.ts";

/** Plans the restore of the named snapshot. While etcd has a quorum, the plan contains only an error. */
export async function planRestore(
  command: OperationCommandOf<"restore">,
  source: RecoverySource,
): Promise<RecoveryPlan> {
  const { snapshot: name } = command;
  const { access, observation, revision, redactor, previous } = source;
  // This must precede `gateRestore`, which would refuse because the restored etcd has a quorum.
  if (previous?.nodes.some(({ attempt }) => attempt?.etcd === "restored")) return planResumedRestore(previous, source);

  const refusals = gateRestore(observation);
  if (refusals.length > 0)
    return { tasks: [], findings: refusals, consequences: [], pending: {}, run: throwRefusedPlan };

  const snapshot = await access.storedSnapshots.find(name, revision.context);
  redactor.allow(snapshot.name);
  const snapshotProblem = await access.storedSnapshots.whyNotRestored(snapshot, revision.context);

  const [{ installs, findings, missing, pending }, { survivors, survivorFindings }] = await Promise.all([
    planInstalls(observation.nodes, source),
    findSurvivors(source),
  ]);
  const wipedCopies = await gateWipedCopies(survivors, access.machines, { ...revision.context, consents: command });
  const survivingNodes = survivors.map(({ node }) => node);
  const settingsFindings = await gateEtcdSettings(survivingNodes, source, command);
  const controlPlanes = observation.nodes.map(({ node }) => node).filter(({ role }) => role === "controlplane");
  const restoreNode = firstControlPlane(controlPlanes);
  const affectedNodes = new Set([restoreNode, ...controlPlanes, ...installs.map(({ node }) => node)]);
  const tasks = [...affectedNodes].map((node) => {
    const wipe = survivors.find((survivor) => survivor.node === node);
    const install = installs.find((candidate) => candidate.node.name === node.name);
    const wipeStep = wipe && `wipes ${wipe.partitions.join()}`;
    const lastStep = node === restoreNode ? "restores the snapshot" : "joins";
    return plannedTask(node, [install?.summary, wipeStep, lastStep], { wipes: wipe !== undefined });
  });

  return {
    tasks,
    findings: [
      ...missing.map((finding) => explainMissing(finding, controlPlanes)),
      ...gateSnapshot(snapshotProblem),
      ...gateUnsigned(snapshot),
      ...(name === "latest" ? gateLatest(snapshot, source.now) : []),
      ...survivorFindings,
      ...settingsFindings,
      ...wipedCopies,
      ...findings,
    ],
    consequences: [
      ...describeDataLoss(snapshot, survivors, source),
      ...installs.flatMap(({ consequences }) => consequences),
    ],
    pending: {
      ...pending,
      ...Object.fromEntries(survivors.map(({ node, partitions }) => [`wipe/${node.name}`, partitions.join()])),
      ...Object.fromEntries(wipedCopies.map(toDigestPart)),
      snapshot: `${snapshot.name} ${snapshot.fileHash}`,
    },
    risksEtcd: true,
    run: (execution) => {
      const fetchSnapshot = () => fetchPlanned(snapshot, access.storedSnapshots, execution);
      return restoreEtcd({ observation, installs, survivors, fetchSnapshot }, execution);
    },
  };
}

/** Binds the approval to the copies that a wipe erases. An error's text may change without changing the risk. */
function toDigestPart({ code, node, evidence }: GateFinding, index: number): readonly [name: string, text: string] {
  return [`last-copy/${node}/${index}`, code === "storage_unreadable" ? code : evidence.join()];
}

async function fetchPlanned({ name, fileHash }: HashedSnapshot, snapshots: SnapshotSource, abortable: Abortable) {
  const verified = await snapshots.fetch(name, abortable);
  if (verified.fileHash === fileHash) return verified;

  const hint = "Find out who replaced it before you restore it.";
  throw new UserError(`The snapshot ${name} has changed since the plan`, { code: "plan_changed", hint });
}

async function throwRefusedPlan(): Promise<never> {
  throw new Error("a refused plan was executed");
}

/** Plans the rest of an interrupted restore. etcd is already restored, so the plan only waits for the nodes. */
function planResumedRestore({ nodes }: OperationRecord, { observation }: RecoverySource): RecoveryPlan {
  const planned = observation.nodes.filter(({ node }) => nodes.some(({ name }) => name === node.name));
  const tasks = planned.map(({ node }) => plannedTask(node, ["joins"]));
  return {
    tasks,
    findings: [],
    consequences: [],
    pending: {},
    run: (execution) => waitForNodes(observation, execution),
  };
}

/** Plans a wipe for each readable control plane node with etcd data. If that is unknown for one, reports an error. */
async function findSurvivors({ observation, access, revision }: RecoverySource) {
  const readableControlPlanes = observation.nodes.filter(
    ({ node, reading }) => node.role === "controlplane" && reading.kind === "read",
  );
  const starts = readableControlPlanes.map((observed) => findEtcdStart([observed]));
  const unknownReasons = starts.flatMap((start) => (start.kind === "unknown" ? [start.why] : []));
  const message = "Cannot determine which nodes have etcd data";
  const unknownDataError: GateFinding = {
    code: "etcd_unreadable",
    severity: "error",
    message,
    evidence: unknownReasons,
    hint: "If they have just booted, try again. Otherwise fix the cause first, because it would also stop the restored etcd.",
  };

  const started = starts.flatMap((start) => (start.kind === "started" ? [start.node] : []));
  const survivors = await Promise.all(started.map((node) => planWipe(node, "etcd", access.machines, revision.context)));
  const survivorFindings =
    unknownReasons.length === 0 ? survivors.flatMap(({ findings }) => findings) : [unknownDataError];
  return { survivors, survivorFindings };
}

/**
 * Adds a hint to the finding for a missing machine, and lowers it to a warning for a worker.
 *
 * A missing control plane node remains an error, because it could come back as a second cluster.
 */
function explainMissing(finding: GateFinding, controlPlanes: readonly Node[]): GateFinding {
  if (!controlPlanes.some(({ name }) => name === finding.node))
    return {
      ...finding,
      severity: "warning",
      hint: `Run \`replace ${finding.node}\` after the restore, unless it comes back.`,
    };
  return { ...finding, hint: `${finding.hint} To restore without it, unplug it and remove it from the repository.` };
}

function describeDataLoss(
  { name, takenAt, signed }: StoredSnapshot,
  survivors: readonly PlannedWipe[],
  { observation }: RecoverySource,
): readonly string[] {
  const namesOf = (wipes: readonly PlannedWipe[]) => wipes.map(({ node }) => node.name).join(", ");
  const names = namesOf(survivors);
  const onEphemeral = namesOf(survivors.filter(({ partitions }) => partitions.includes("EPHEMERAL")));
  const backupAdvice =
    etcdSources(observation.nodes).length > 0
      ? "take an etcd snapshot first and restore that"
      : "copy /var/lib/etcd/member/snap/db from there first";
  const restorePoint = signed && takenAt ? `${takenAt.slice(0, 16).replace("T", " ")} UTC, the time` : "the state";

  return [
    `All Kubernetes objects are restored to ${restorePoint} of ${name}.`,
    onEphemeral &&
      `Wipes EPHEMERAL on ${onEphemeral}, with the pods' local data: host paths, local volumes and container images.`,
    names && `The etcd data on ${names} is lost too. If it is newer than the snapshot, ${backupAdvice}.`,
  ].filter((line) => line !== "");
}
