/** Plans the removal of the resources that operations have left in one cluster and on its nodes. */

import { describePending, pendingInstall } from "../../diff/install-record.ts";
import type { ObjectName } from "../../health/probes.ts";
import type { HeldLock } from "../../operations/ports/cluster-lock.ts";
import type { OwnNamespace } from "../../operations/ports/leftovers.ts";
import { stateOf } from "../../operations/state/operation-status.ts";
import { shortList } from "../../shared/plain-text.ts";
import { requireKnownFormat } from "../../shared/stored-format.ts";
import type { SetupStep } from "../setup/setup-step.ts";
import type { CommandCall } from "../terminal/command.ts";
import { holderOf } from "../terminal/with-cluster.ts";
import { type OpenedCluster, readKubernetesNodes } from "./open-clusters.ts";
import { refuseBusy } from "./refuse-busy.ts";
import { joinRemovals, type Removal } from "./removal.ts";

export interface ClusterRemoval {
  /** The removal of install records, annotations and objects, which requires the lock. */
  readonly contents: Removal;
  /** The removal of the lock and our namespaces, which must run last. */
  readonly lock: Removal;
  /** Acquires the lock if there is anything to remove, and checks again that no operation is unfinished. */
  acquire(): Promise<void>;
  /** Releases the lock if it is still held, and leaves the journal as it was. */
  release(): Promise<void>;
}

interface Planning extends OpenedCluster {
  readonly call: CommandCall;
  /** Throws if the lock was lost. */
  requireLock(): void;
}

const maxListedObjects = 5;

/** Plans the removal. Call `acquire` before you apply its steps, and `release` afterwards. */
export function planCluster(call: CommandCall, opened: OpenedCluster): ClusterRemoval {
  const { access, leftovers } = opened;
  let heldLock: HeldLock | undefined;
  const release = async () => heldLock?.release({ keep: heldLock.previous });

  const planning = { ...opened, call, requireLock: () => heldLock?.check() };
  const contents = joinRemovals([
    ...opened.nodes.map((node) => planInstallRecord(node, planning)),
    planCordonAnnotations(planning),
    planObjects(planning),
    planUnidentified(planning),
  ]);
  const needsLock = leftovers.hasLock || contents.steps.length > 0;

  const acquire = async () => {
    if (!needsLock) return;
    heldLock = await access.lock.acquire(holderOf(call), call);
    const kubernetesNodes = await readKubernetesNodes(access, call);
    // An operation may have run since planning. Our own lock must not count, so check only the journal that it found.
    refuseBusy(call, { cluster: opened.cluster, lock: { kind: "free", record: heldLock.previous }, kubernetesNodes });
  };

  const { lockNamespace } = opened.cluster.operations;
  // Acquiring the lock creates its namespace, which must then be deleted too.
  const createdByLocking = needsLock && !leftovers.hasLockNamespace ? [{ name: lockNamespace, others: [] }] : [];
  const lock = joinRemovals([
    { steps: needsLock ? [planLock(planning, release)] : [] },
    ...[...leftovers.namespaces, ...createdByLocking].map((namespace) => planNamespace(namespace, planning)),
  ]);
  return { contents, lock, acquire, release };
}

/** Plans to delete the install record, in which talos-chatops notes its last install in the node's META partition. */
function planInstallRecord({ node, reading }: OpenedCluster["nodes"][number], planning: Planning): Removal {
  const { call, access, cluster, requireLock } = planning;
  const subject = `${cluster.name}/${node.name}`;
  if (reading.kind !== "read") {
    const reason = reading.kind === "maintenance" ? "It is in maintenance mode" : reading.problem.message;
    return {
      unread: [
        {
          title: `The node ${subject}`,
          details: [`${reason}.`],
          manual: "Run uninstall again when the node is reachable.",
        },
      ],
    };
  }
  if (reading.facts.install === undefined) return {};
  requireKnownFormat("install record", reading.facts.newerInstallFormat, `on ${node.name}`);

  // Deleting the record would erase the fallback of an upgrade that is waiting for a reboot.
  const manual = "Find its key with talosctl get meta, and remove it with talosctl meta delete.";
  const pending = pendingInstall(reading.facts);
  if (pending) {
    const advice = pending.isDamaged
      ? `The record is damaged, so ${node.name} may have a staged upgrade. Reboot the node first. ${manual}`
      : `${describePending(node.name, pending)}. After that reboot, run uninstall again.`;
    return { kept: [{ title: `The install record on ${subject}`, manual: advice }] };
  }

  const apply = async () => {
    requireLock();
    await access.nodeControl.removeInstallRecord(node, call);
  };
  return { steps: [{ title: `Delete the install record in the META partition of ${subject}`, manual, apply }] };
}

/**
 * Plans to remove our cordon annotation, which remains on a Node after `kubectl uncordon`.
 *
 * `uncordon` only has the annotation to remove here, because `refuseBusy` throws if such a Node is still cordoned.
 */
function planCordonAnnotations({ call, access, cluster, kubernetesNodes, requireLock }: Planning): Removal {
  const steps = kubernetesNodes
    .filter(({ cordon }) => cordon)
    .map(({ name }) => ({
      title: `Remove the annotation talos-chatops/cordon from the Node ${name} in ${cluster.name}`,
      manual: "Use kubectl annotate.",
      apply: async () => {
        requireLock();
        await access.kubernetesControl.uncordon(name, call);
      },
    }));
  return { steps };
}

function planObjects({ call, access, cluster, leftovers, requireLock }: Planning): Removal {
  const titleOf = ({ kind, namespace, name }: ObjectName) =>
    `${kind} ${namespace ? `${namespace}/${name}` : name} in ${cluster.name}`;
  const steps = leftovers.objects.map((object) => ({
    title: `Delete the ${titleOf(object)}`,
    manual: "Use kubectl delete.",
    apply: async () => {
      requireLock();
      await access.kubernetesControl.removeObject(object, call);
    },
  }));

  const manual = "Kubernetes is still deleting it. If the deletion is stuck, check its finalizers.";
  return { steps, kept: leftovers.terminating.map((object) => ({ title: `The ${titleOf(object)}`, manual })) };
}

function planUnidentified({ cluster, unidentified }: Planning): Removal {
  const manual = "The node's role and address can't be read from its files. To see why, run talos-chatops validate.";
  return { unread: unidentified.map((name) => ({ title: `The node ${cluster.name}/${name}`, manual })) };
}

function planLock({ call, access, cluster, lock }: Planning, release: () => Promise<unknown>): SetupStep {
  const journal = lock.kind === "person" ? undefined : lock.record;
  return {
    title: `Delete the lock in ${cluster.name}: its Lease, and its annotations on the namespace ${cluster.operations.lockNamespace}`,
    details: journal
      ? [
          `The Lease stores the progress of "${journal.command}" (${stateOf(journal)}). You can't continue that operation afterwards.`,
        ]
      : [],
    manual: "Use kubectl delete and kubectl annotate.",
    apply: async () => {
      await release();
      await access.leftovers.removeLock(call);
    },
  };
}

function planNamespace({ name, others }: OwnNamespace, { call, access, cluster }: Planning): Removal {
  const subject = `namespace ${name} in ${cluster.name}`;
  if (others.length === 0) {
    const apply = () => access.leftovers.removeNamespace(name, call);
    return { steps: [{ title: `Delete the ${subject}`, manual: "Use kubectl delete.", apply }] };
  }

  return {
    kept: [{ title: `The ${subject}`, manual: `It contains ${shortList(others, maxListedObjects)}.` }],
  };
}
