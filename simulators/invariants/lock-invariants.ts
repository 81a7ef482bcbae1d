/** Invariants of the cluster lock: no writes without it, and no cordons left after its release. */

import { testPodPrefix } from "../../src/operations/ports/test-pod-control.ts";
import { leaseKind, nodeKind } from "../kubernetes/objects/built-in-kinds.ts";
import type { KubeObject } from "../kubernetes/objects/kube-object.ts";
import type { StoreChange } from "../kubernetes/objects/object-store.ts";
import { leaseSchema, viewAs } from "../kubernetes/objects/shapes.ts";
import { isWrite, type RecordedRequest } from "../kubernetes/server/request-log.ts";
import type { SimulatedKubernetes } from "../kubernetes/simulated-kubernetes.ts";
import type { ClusterView } from "../talos/state/machine.ts";
import type { Invariants } from "./cluster-invariants.ts";
import { isLeaderLease } from "./listed-writes.ts";

export interface LockedCluster {
  readonly invariants: Invariants;
  readonly kubernetes: SimulatedKubernetes;
  readonly view: Pick<ClusterView, "etcd" | "machines" | "writes">;
}

export interface LockOptions {
  readonly namespace?: string;
  /** The lock holder's clock, not the machines'. Used to check heartbeats. */
  readonly now?: () => Date;
}

const leaseName = "talos-chatops";
const lockNames = [leaseName, "talos-chatops-permit", "talos-chatops-history"];
/** The default namespace of the lock. */
export const lockNamespace = "talos-chatops";
const personNote = "talos-chatops/person";
const recordNote = "talos-chatops/record";
const cordonNote = "talos-chatops/cordon";

/** Talos methods that are read-only, or that run before a lock can exist. */
const freeMethods = ["EtcdSnapshot", "Bootstrap", "EtcdRecover"];
const freeResources = ["leases.coordination.k8s.io", "events", "pods/proxy"];

/** Checks for a write that is neither informational, nor to the lock's Lease, ConfigMap or namespace. */
export function changesCluster(request: RecordedRequest): boolean {
  const belongsToLock = ["configmaps", "namespaces"].includes(request.resource) && lockNames.includes(request.name);
  const isFree = freeResources.includes(request.resource) && !isLeaderLease(request);
  return isWrite(request) && !isFree && !belongsToLock;
}

/** Checks for a request that creates or deletes a test pod, or the Job that owns it. */
export function writesTestPod({ verb, resource, name }: RecordedRequest): boolean {
  return (
    ["create", "delete"].includes(verb) && ["pods", "jobs.batch"].includes(resource) && name.startsWith(testPodPrefix)
  );
}

/**
 * Requires that an operation holds the lock during every write to Talos or Kubernetes. It can't check which one: all
 * operations share a certificate, and requests don't identify them.
 */
export function requireLock({ invariants, kubernetes, view }: LockedCluster, options: LockOptions = {}): void {
  const { namespace = lockNamespace, now = () => new Date() } = options;
  const lease = () => kubernetes.get(leaseKind.plural, leaseName, namespace);
  const check = (write: string) => {
    const problem = problemOf(lease(), now());
    if (problem !== undefined) invariants.violate("write-without-lock", `${write} while ${problem}`);
  };
  kubernetes.log.onRequest((request) => {
    if (changesCluster(request)) check(describeRequest(request));
  });
  view.writes.onWrite(({ node, method }) => {
    const isEmpty = view.machines.some(({ name, inMaintenance }) => name === node && inMaintenance);
    const rebuildsEtcd = !kubernetes.canWrite && (isEmpty || method === "Reset");
    const repairsApi =
      !kubernetes.canWrite && view.machines.some(({ name, role }) => name === node && role === "controlplane");
    const freesSpace = view.etcd.isOutOfSpace && ["EtcdDefragment", "EtcdAlarmDisarm"].includes(method);
    if (!freeMethods.includes(method) && !rebuildsEtcd && !repairsApi && !freesSpace)
      check(`${node} received ${method}`);
  });
  kubernetes.api.store.onChange((change) => {
    if (!isReleased(change, namespace)) return;
    const nodes = cordonedByUs(kubernetes);
    if (nodes.length > 0)
      invariants.violate("left-cordoned", `the lock was released with ${nodes.join(", ")} cordoned`);
  });
}

/** The journal as JSON, if an operation holds the lock and can keep it up to date. */
export function runningJournal(kubernetes: SimulatedKubernetes): string | undefined {
  const lease = kubernetes.get(leaseKind.plural, leaseName, lockNamespace);
  const isHeld = kubernetes.canWrite && problemOf(lease, new Date()) === undefined;
  return isHeld ? lease?.metadata.annotations?.[recordNote] : undefined;
}

/** Why writes aren't allowed, or undefined if an operation holds and renews the lock. */
function problemOf(object: KubeObject | undefined, now: Date): string | undefined {
  if (object === undefined) return "there is no lock";
  const { spec, metadata } = viewAs(leaseSchema, object);
  if (!spec.holderIdentity) return "nobody holds the lock";
  if (metadata.annotations[personNote] !== undefined) return `a person holds the lock: ${spec.holderIdentity}`;
  const expiry = Date.parse(spec.renewTime ?? "") + (spec.leaseDurationSeconds ?? 0) * 1000;
  return expiry > now.getTime() ? undefined : `the lock of ${spec.holderIdentity} has expired`;
}

/** The lock was released without a journal to resume from. */
function isReleased({ kind, before, after }: StoreChange, namespace: string): boolean {
  if (kind.plural !== leaseKind.plural || before === undefined || after === undefined) return false;
  if (after.metadata.name !== leaseName || after.metadata.namespace !== namespace) return false;
  const [was, is] = [viewAs(leaseSchema, before), viewAs(leaseSchema, after)];
  const wasOperation = Boolean(was.spec.holderIdentity) && was.metadata.annotations[personNote] === undefined;
  return wasOperation && !is.spec.holderIdentity && is.metadata.annotations[recordNote] === undefined;
}

function cordonedByUs(kubernetes: SimulatedKubernetes): readonly string[] {
  const nodes = kubernetes.list(nodeKind.plural);
  return nodes
    .filter(({ metadata }) => metadata.annotations?.[cordonNote] !== undefined)
    .map(({ metadata }) => metadata.name);
}

function describeRequest({ server, verb, resource, namespace, name }: RecordedRequest): string {
  return `${server} was asked to ${verb} ${[resource, namespace, name].filter((part) => part !== "").join(" ")}`;
}

/** Records the Kubernetes writes that may explain a violation. */
export function noteKubernetesWrites(invariants: Invariants, { log }: SimulatedKubernetes): void {
  log.onRequest((request) => {
    if (changesCluster(request)) invariants.note(describeRequest(request));
  });
}
