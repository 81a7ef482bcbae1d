/** What the nodes of a world do for the cluster. A node that lacks one of these looks healthy all the same. */
import type { KubernetesPod, StaticPodFacts } from "../../../src/health/observation.ts";
import type { ElectedComponent, LeaderLease, TalosResource } from "../../../src/health/probes.ts";
import { isRunning, pod, type World, type WorldNode } from "./world.ts";

/**
 * `agent`, `app` and `cni` are its pods. A node that lacks a component crashes it as soon as that leads.
 * Only a new pod shows that it lacks `admission`, `cluster-dns`, `forwarding`, `image`, `new-pods` or `pod-network`.
 * Without `search-list`, one of its search domains has a wildcard record. Without `search-answers`, one is silent.
 */
export type Skill =
  | "admission"
  | "agent"
  | "api-clients"
  | "app"
  | "cluster-dns"
  | "cni"
  | "forwarding"
  | "image"
  | "memory"
  | "names"
  | "new-pods"
  | "pod-network"
  | "registry"
  | "search-answers"
  | "search-list"
  | "time"
  | "virtual-ip"
  | ElectedComponent;

/** The time in which one instance holds a Lease. */
interface Term {
  readonly holder: string;
  readonly one?: WorldNode;
  /** What runs the component. Another value is another process. */
  readonly process?: string;
  readonly from: number;
  endedAt?: number;
}

const leaseMs = 15_000;
const crashMs = 2_000;

export class NodeWork {
  lacks: (one: WorldNode, skill: Skill) => boolean = () => false;
  /** The runner reaches each node's own API server. */
  hasRouteToApi = true;
  /** The runner's DNS knows the name of the cluster's endpoint. */
  resolvesEndpoint = true;
  /** The version of the DaemonSet `agent` that a node's pod has. */
  agentRevision: (one: WorldNode) => string = () => "1";
  /** Default: a control plane of one node takes no pods beside its workers. Larger ones do, as in most home clusters. */
  isTainted = ({ node }: WorldNode): boolean =>
    node.role === "controlplane" && this.#world.members.size === 1 && this.#world.nodes.length > 1;
  /** The key of the taint on a tainted node. */
  taintKey = "dedicated";
  /** The spec of a node's TimeServerStatus. */
  timeOf: (one: WorldNode) => object = () => ({ timeServers: ["time.example.com"] });
  /** The node stays in its boot, because it has no time. */
  waitsForTime: (one: WorldNode) => boolean = () => false;
  /** The pods that no node can take. */
  waitingPods: () => readonly KubernetesPod[] = () => this.#world.apps.waiting;
  readonly #world: World;
  readonly #terms = new Map<ElectedComponent, Term>();
  /** By pod: when it was first seen not ready. */
  readonly #downSince = new Map<string, number>();
  #random = 7;

  constructor(world: World) {
    this.#world = world;
  }

  /** Gives each node the pod `cni`, without which no new pod starts there. */
  addNetworkAgent(): void {
    const agent = { namespace: "kube-system", hostNetwork: true, installsCni: true };
    for (const one of this.#world.nodes)
      one.pods = [...one.pods, { ...pod(one.node.name, "cni", "DaemonSet"), ...agent }];
  }

  /** Ties each app to its node, so that it waits once it is evicted, for as long as the node doesn't take it. */
  pinApps(): void {
    this.#world.apps.isPinned = () => true;
  }

  podsOn(one: WorldNode): readonly KubernetesPod[] {
    return one.pods.map((placed) => {
      const pod = this.#world.apps.withStatus(placed, one);
      if (pod.ownerName !== "agent" && pod.ownerName !== "app" && pod.ownerName !== "cni") return pod;
      const revision = pod.ownerName === "agent" ? { "controller-revision-hash": this.agentRevision(one) } : undefined;
      const current = { ...pod, labels: { ...pod.labels, ...revision } };

      if (!this.lacks(one, pod.ownerName)) this.#downSince.delete(pod.uid);
      else if (!this.#downSince.has(pod.uid)) this.#downSince.set(pod.uid, this.#world.time.now());
      const readyChangedAt = this.#downSince.get(pod.uid);
      return readyChangedAt === undefined ? current : { ...current, ready: false, readyChangedAt };
    });
  }

  /** The first node that can hold a virtual IP does. */
  virtualAddressesOf(one: WorldNode): readonly string[] {
    const holder = one.node.role === "controlplane" && this.#world.nodes.find((any) => this.#candidacyOf(any));
    return holder === one ? [this.#candidacyOf(one) ?? ""] : [];
  }

  resourcesOf(one: WorldNode, type: string): readonly TalosResource[] {
    const resource = (id: string, spec: object) => [{ id, version: 1, createdAt: 0, updatedAt: 0, spec }];
    if (type.startsWith("TimeServerStatuses")) return resource("timeservers", this.timeOf(one));

    const ip = /^(OperatorSpecs|LinkStatuses)/.test(type) ? this.#candidacyOf(one) : undefined;
    return ip === undefined ? [] : resource("eth0", { linkName: "eth0", vip: { ip }, operationalState: "up" });
  }

  #candidacyOf(one: WorldNode): string | undefined {
    if (one.phase !== "running" || one.node.role !== "controlplane") return undefined;
    const address = /kind: Layer2VIPConfig\nname: (\S+)/.exec(String(one.config))?.[1];
    return address && !this.lacks(one, "virtual-ip") ? address : undefined;
  }

  /** Undefined if no node runs the component. */
  leaseOf(component: ElectedComponent): LeaderLease | undefined {
    const now = this.#world.time.now();
    let term = this.#terms.get(component);
    if (term !== undefined) term.endedAt ??= this.#endOf(term, component);
    if (term === undefined || now >= (term.endedAt ?? now) + leaseMs) term = this.#elect(component, term) ?? term;
    return (
      term && {
        holder: term.holder,
        renewedAt: String(Math.floor((term.endedAt ?? now) / 2000)),
        seconds: leaseMs / 1000,
      }
    );
  }

  /** The only instance takes the Lease after each start. If it crashes as the leader, it restarts again and again. */
  withLeaderCrashes(one: WorldNode, pod: StaticPodFacts): StaticPodFacts {
    const isAlone = this.#world.nodes.every((any) => any === one || any.node.role !== "controlplane");
    if (!isAlone || pod.name === "kube-apiserver" || !this.lacks(one, pod.name)) return pod;
    return { ...pod, restarts: pod.restarts + Math.floor(this.#world.time.now() / (leaseMs + crashMs)) };
  }

  startElection(component: ElectedComponent): void {
    const now = this.#world.time.now();
    const { one } = this.#terms.get(component) ?? {};
    this.#terms.set(component, { holder: "talos-chatops", one, from: now, endedAt: now });
    if (component === "kube-scheduler") this.#world.apps.pause(leaseMs);
  }

  #endOf({ one, process, from }: Term, component: ElectedComponent): number | undefined {
    const now = this.#world.time.now();
    if (one === undefined || processOf(one, component) !== process) return now;
    return this.lacks(one, component) && now >= from + crashMs ? from + crashMs : undefined;
  }

  /** The last leader has just restarted, so it wins only if it is alone. */
  #elect(component: ElectedComponent, last: Term | undefined): Term | undefined {
    const running = this.#world.nodes.filter((one) => processOf(one, component) !== undefined);
    const candidates = running.length > 1 ? running.filter((one) => one !== last?.one) : running;
    this.#random = (this.#random * 48_271) % 2_147_483_647;
    const one = candidates[(this.#random >> 8) % candidates.length];
    if (one === undefined) return undefined;

    const holder = `${one.hostname ?? one.node.name}_${this.#random}`;
    const term = { holder, one, process: processOf(one, component), from: this.#world.time.now() };
    this.#terms.set(component, term);
    return term;
  }
}

function processOf(one: WorldNode, component: ElectedComponent): string | undefined {
  const running = one.components.get(component);
  if (running === undefined || one.phase !== "running" || !isRunning(one, component)) return undefined;
  return `${one.bootTime} ${running.image} ${running.settings}`;
}
