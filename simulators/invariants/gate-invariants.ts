/** Invariant: a client must check the rest of the cluster before it takes a node down. */

import type { SimulatedNode } from "../talos/simulated-node.ts";
import type { SimulatedCluster } from "../talos/start-simulated-cluster.ts";
import type { Machine } from "../talos/state/machine.ts";
import type { RecordedWrite } from "../talos/state/write-log.ts";
import { type ChangeKind, GateWatch } from "./gate-watch.ts";
import { changesCluster, writesTestPod } from "./lock-invariants.ts";

export type GatedCluster = Pick<SimulatedCluster, "invariants" | "kubernetes" | "nodes" | "view">;

/** What the settings of the test allow. */
export interface WorkerLimit {
  readonly workers: number;
  /** The zone of each worker, if only one zone may be down. */
  readonly zones?: Readonly<Record<string, string>>;
}

/** These require an observation since the last change. So does an apply that reboots. */
const takesDown = new Set([
  "ApplyConfiguration",
  "EtcdDefragment",
  "EtcdLeaveCluster",
  "EtcdRemoveMemberByID",
  "Reboot",
  "Reset",
  "Rollback",
  "Shutdown",
  "Upgrade",
]);
/** These install the system for the next boot. They require an observation since a node was last taken down. */
const prepares = "LifecycleService.Upgrade";
/** These only copy data, write a note or move the etcd leader. */
const harmless = new Set(["EtcdForfeitLeadership", "EtcdSnapshot", "MetaDelete", "MetaWrite"]);
const statusMethod = "/machine.MachineService/EtcdStatus";
const servicesMethod = "/machine.MachineService/ServiceList";
const theNodes = "the Kubernetes Nodes";

/**
 * Requires a fresh observation before a node goes down: EtcdStatus from every other reachable etcd member, and the list
 * of Kubernetes Nodes if an API server is up. It must be newer than the last write and the last change of a machine or
 * member, because a drain can take minutes. Leases, events and leader changes don't count as changes. Calls don't
 * identify their operation, so any client's observation counts. The other invariants show whether the client acted on
 * it.
 *
 * Also requires the limit on workers. If several may change at once, one's changes don't outdate another's observation.
 */
export function requireGate(cluster: GatedCluster, limit: WorkerLimit = { workers: 1 }): void {
  const { invariants, kubernetes, nodes, view } = cluster;
  const watch = new GateWatch();
  followEtcd(cluster, watch);
  requireLimit(cluster, limit);
  const inBatch = (name: string | undefined) =>
    nodes.find((node) => limit.workers > 1 && node.name === name && node.machine.role === "worker")?.name;
  const whyNot = (subject: string, since: ChangeKind): string | undefined => {
    const unseen = watch.unseen(neededBeside(subject, cluster), since, inBatch(subject));
    return unseen.length === 0 ? undefined : `without a fresh observation of ${unseen.join(", ")}`;
  };
  const judge = (write: string, problem: string | undefined) => {
    if (problem !== undefined) invariants.violate("write-before-gate", `${write} ${problem}`);
  };
  const applied = new Map<string, string | undefined>();
  for (const node of nodes) {
    followNode(node, watch, inBatch(node.name), () =>
      judge(`${node.name} received a config that needs a reboot`, applied.get(node.name)),
    );
  }
  view.writes.onWrite((write) => {
    const { node, method } = write;
    if (method === "EtcdDefragment") judge(`${node} was defragmented`, whyNoQuorum(node, cluster));
    if (harmless.has(method) || nodes.find(({ name }) => name === node)?.machine.inMaintenance) return;
    const problem = takesDown.has(method) ? whyNot(subjectOf(write, cluster), "changed") : undefined;
    if (method === "ApplyConfiguration") applied.set(node, problem);
    else judge(`${node} received ${method}`, method === prepares ? whyNot(node, "taken-down") : problem);
    if (takesDown.has(method) && method !== "ApplyConfiguration") watch.takeDown(inBatch(node));
    else watch.change(inBatch(node));
  });
  kubernetes.log.onRequest((request) => {
    if (request.verb === "list" && request.resource === "nodes") watch.lookedAt(theNodes);
    // A Job or a test pod changes nothing that a gate reads.
    if (!changesCluster(request) || request.resource === "jobs.batch" || writesTestPod(request)) return;
    // An eviction doesn't name its node. In a batch, it may belong to any of them.
    if (request.resource === "nodes") watch.change(inBatch(request.name));
    else watch.change(limit.workers > 1 && request.resource.startsWith("pods") ? "a drained node" : undefined);
  });
}

/** A member that is being defragmented counts as down. The only member can't be spared, so it needs no quorum. */
function whyNoQuorum(node: string, { view: { etcd } }: GatedCluster): string | undefined {
  const { voters } = etcd;
  const others = voters.filter(({ name }) => name !== node && etcd.isActive(name) && etcd.isServing(name));
  return voters.length === 1 || others.length > voters.length / 2 ? undefined : "although the others are no quorum";
}

/** Judges each reboot of a working node, by the nodes that were rebooted before it and aren't back. */
function requireLimit({ invariants, kubernetes, view }: GatedCluster, limit: WorkerLimit): void {
  const asked = new Set<string>();
  view.writes.onWrite(({ node, method }) => {
    const isUp = view.machines.some(({ name, isUp }) => name === node && isUp);
    if (["Reboot", "Rollback", "Upgrade"].includes(method) && isUp && kubernetes.canWrite) asked.add(node);
  });

  const away = new Set<Machine>();
  for (const machine of view.machines) {
    machine.onChange(({ name, isUp }) => {
      if (isUp) away.delete(machine);
      if (isUp || !asked.delete(name)) return;

      const down = [...away.add(machine)];
      const names = down.map((other) => other.name).join(", ");
      if (exceeds(down, limit)) invariants.violate("too-many-down", `down at once: ${names}`);
    });
  }
}

function exceeds(down: readonly Machine[], { workers, zones }: WorkerLimit): boolean {
  const downWorkers = down.filter(({ role }) => role === "worker");
  const isMixed = downWorkers.length > 0 && downWorkers.length < down.length;
  const downZones = new Set(downWorkers.map(({ name }) => zones?.[name]));
  return isMixed || downWorkers.length > workers || downZones.size > 1;
}

function followNode(node: SimulatedNode, watch: GateWatch, worker: string | undefined, onReboots: () => void): void {
  const { name, machine } = node;
  node.onCall(({ method }) => {
    // EtcdStatus hangs while etcd is stopped. The service list is all that a client can read then.
    const isRunning = machine.services.some(({ id, state }) => id === "etcd" && state === "Running");
    if (method === (isRunning ? statusMethod : servicesMethod)) watch.lookedAt(etcdOf(name));
  });
  let { isUp: wasUp, rebootPending: wasPending } = machine;
  machine.onChange(({ isUp, rebootPending }) => {
    if (rebootPending && !wasPending) onReboots();
    if (isUp !== wasUp) watch.change(worker);
    [wasUp, wasPending] = [isUp, rebootPending];
  });
}

function followEtcd({ view }: GatedCluster, watch: GateWatch): void {
  const describe = () => view.etcd.members.map(({ id, name }) => `${id} ${view.etcd.isActive(name)}`).join();
  let before = describe();
  view.etcd.onChange(() => {
    const now = describe();
    if (now !== before) watch.change();
    before = now;
  });
}

function neededBeside(subject: string, { nodes, view, kubernetes }: GatedCluster): readonly string[] {
  const others = nodes.filter(
    ({ name, machine, fault }) =>
      name !== subject && machine.apiUp && fault === undefined && view.etcd.member(name) !== undefined,
  );
  return [...others.map(({ name }) => etcdOf(name)), ...(kubernetes.canWrite ? [theNodes] : [])];
}

/** A member is removed through another one. */
function subjectOf({ node, detail }: RecordedWrite, { view }: GatedCluster): string {
  return view.etcd.members.find(({ id }) => id === detail["memberId"])?.name ?? node;
}

const etcdOf = (name: string): string => `etcd on ${name}`;
