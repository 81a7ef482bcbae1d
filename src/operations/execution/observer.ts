/**
 * Observes the cluster for the gates of a running operation, without reading every node each time.
 *
 * For example, before w50 of 200 workers changes, it reads the control plane, w50, the first and the last three changed
 * nodes, and each worker that was unhealthy or whose Node has changed. A Node doesn't show every failure, so it also
 * reads twelve more workers, those with the oldest readings first. All others keep their last reading.
 */

import pMap from "p-map";
import type { Node } from "../../desired/cluster/cluster.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { findSymptoms, nodeConditions } from "../../health/node-conditions.ts";
import type { ClusterObservation, KubernetesNode, KubernetesReading, ObservedNode } from "../../health/observation.ts";
import { type ClusterProbes, observeCluster } from "../../health/observe-cluster.ts";
import type { Timing } from "./poll.ts";

/** A bad change can take a while to show, so the latest nodes are read at each gate. So is the first one. */
export const recentCount = 3;
/** How many of the changed workers, and how many of all others, have their turn at each gate. */
const changedTurns = 4;
const otherTurns = 8;
const concurrency = 32;

interface LastReading {
  readonly observed: ObservedNode;
  /** Its Node at that time. */
  readonly known: KubernetesNode | undefined;
  /** Counts the observations. The clock may not have moved between two. */
  readonly turn: number;
  /** Unix milliseconds. */
  readonly at: number;
  /** Set while it is off: it doesn't answer, and Kubernetes doesn't show it as Ready. */
  readonly offSince: number | undefined;
  readonly isSuspect: boolean;
  /** Only its pods show when that has ended. */
  readonly lacksPodNetwork: boolean;
}

/**
 * The observer of one operation. Its first observation reads everything.
 *
 * Each observation has all nodes, and begins after the call. It rejects only if the signal aborts.
 */
export class Observer {
  readonly #nodes: readonly Node[];
  readonly #probes: ClusterProbes;
  readonly #timing: Timing;
  readonly #last = new Map<string, LastReading>();
  /** Names, from the earliest change to the latest. */
  readonly #changed = new Set<string>();
  readonly #outdated = new Set<string>();
  #turn = 0;
  #latest: ClusterObservation | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #next: { readonly currentNodes: Set<string>; readonly observing: Promise<ClusterObservation> } | undefined;

  constructor(nodes: readonly Node[], probes: ClusterProbes, timing: Timing) {
    this.#nodes = nodes;
    this.#probes = probes;
    this.#timing = timing;
  }

  /**
   * Reads the control plane, the given nodes, and each worker that may differ from its last reading.
   *
   * It has all Nodes and budgets. In a cluster too large to read every node, it has only the pods of the control plane,
   * of the given nodes, and of those that were last seen without their pod network.
   * Calls that wait for their turn share one observation, so a batch of nodes doesn't multiply the reads.
   */
  around(nodes: readonly Node[]): Promise<ClusterObservation> {
    if (this.#next === undefined) {
      const currentNodes = new Set<string>();
      const observing = this.#inOrder(() => {
        this.#next = undefined;
        return this.#turn === 0 ? this.#readAll() : this.#readAround(currentNodes);
      });
      this.#next = { currentNodes, observing };
    }

    for (const { name } of nodes) this.#next.currentNodes.add(name);
    return this.#next.observing;
  }

  /** Reads every node and every pod. A new series of changes starts after it. */
  all(): Promise<ClusterObservation> {
    return this.#inOrder(() => {
      this.#changed.clear();
      return this.#readAll();
    });
  }

  /** Tells that the work on a node has ended. Its last reading is out of date, and it may still fail. */
  noteChange({ name }: Node): void {
    this.#changed.delete(name);
    this.#changed.add(name);
    this.#outdated.add(name);
  }

  /** Returns the most recent observation, without reading anything. */
  latest(): ClusterObservation | undefined {
    return this.#latest;
  }

  /** Runs one observation at a time, so that a slow one can't replace a later reading. */
  #inOrder(observe: () => Promise<ClusterObservation>): Promise<ClusterObservation> {
    const observing = this.#queue.then(async () => {
      this.#latest = await observe();
      return this.#latest;
    });
    this.#queue = observing.catch(() => undefined);
    return observing;
  }

  async #readAll(): Promise<ClusterObservation> {
    this.#outdated.clear();
    const observation = await observeCluster(this.#nodes, this.#probes, { signal: this.#timing.signal });
    this.#remember(observation.nodes, observation.kubernetes);
    return observation;
  }

  async #readAround(currentNodes: ReadonlySet<string>): Promise<ClusterObservation> {
    const { signal } = this.#timing;
    const isCentral = ({ name, role }: Node) => role === "controlplane" || currentNodes.has(name);
    const due = this.#dueWorkers(this.#nodes.filter((node) => !isCentral(node)));
    const chosen = new Set(this.#nodes.filter((node) => isCentral(node) || due.has(node.name)));
    this.#outdated.clear();

    const needsPods = (node: Node) => isCentral(node) || this.#lastOf(node).lacksPodNetwork;
    const names = this.#nodes.filter(needsPods).map((node) => kubernetesNameOf(this.#lastOf(node)));
    const podsOn = chosen.size === this.#nodes.length ? undefined : names;
    const first = await observeCluster([...chosen], this.#probes, { signal, podsOn });
    // A node may have registered, or got another name, since its last reading.
    const lacksPods = first.nodes.some((observed) => {
      const known = findKubernetesNode(observed, first.kubernetes);
      return isCentral(observed.node) && known !== undefined && podsOn?.includes(known.name) === false;
    });
    const kubernetes = lacksPods ? await this.#probes.kubernetes.observe({ signal }) : first.kubernetes;

    const revealed = this.#nodes.filter((node) => !chosen.has(node) && mayDiffer(this.#lastOf(node), kubernetes));
    const observe = async (node: Node) => ({ node, reading: await this.#probes.nodes.observe(node, { signal }) });
    this.#remember([...first.nodes, ...(await pMap(revealed, observe, { concurrency, signal }))], kubernetes);
    return { ...first, kubernetes, nodes: this.#nodes.map((node) => this.#lastOf(node).observed) };
  }

  /** Names the workers that are read whatever Kubernetes says. */
  #dueWorkers(workers: readonly Node[]): ReadonlySet<string> {
    const changed = [...this.#changed];
    const due = new Set([...this.#outdated, ...changed.slice(0, 1), ...changed.slice(-recentCount)]);
    const readings = workers.map((node) => this.#lastOf(node));
    const now = this.#timing.clock.now();
    for (const last of readings) if (needsAnotherLook(last, now)) due.add(last.observed.node.name);

    const stalestFirst = readings
      .filter(({ observed, isSuspect }) => !isSuspect && !due.has(observed.node.name))
      .sort((a, b) => a.turn - b.turn)
      .map(({ observed }) => observed.node.name);
    for (const name of stalestFirst.filter((name) => this.#changed.has(name)).slice(0, changedTurns)) due.add(name);
    for (const name of stalestFirst.filter((name) => !due.has(name)).slice(0, otherTurns)) due.add(name);
    return due;
  }

  #remember(fresh: readonly ObservedNode[], kubernetes: KubernetesReading): void {
    const turn = ++this.#turn;
    const at = this.#timing.clock.now();
    for (const observed of fresh) {
      const { name } = observed.node;
      const known = findKubernetesNode(observed, kubernetes);
      const isOff = observed.reading.kind !== "read" && kubernetes.kind === "read" && known?.ready !== true;
      const offSince = isOff ? (this.#last.get(name)?.offSince ?? at) : undefined;
      // A node with our own cordon is under way, and its own steps watch it.
      const isCordonedByOther = known?.unschedulable === true && known.cordon === undefined;
      const isSuspect = isCordonedByOther || findSymptoms(observed, kubernetes).length > 0;
      const lacksPodNetwork = nodeConditions(observed, kubernetes).some(({ type }) => type === "PodNetworkReady");
      this.#last.set(name, { observed, known, turn, at, offSince, isSuspect, lacksPodNetwork });
    }
  }

  #lastOf({ name }: Node): LastReading {
    const last = this.#last.get(name);
    if (last === undefined) throw new Error(`${name} was not observed`);
    return last;
  }
}

function kubernetesNameOf({ observed: { node, reading }, known }: LastReading): string {
  const registered = reading.kind === "read" ? reading.facts.kubernetesName : undefined;
  return registered ?? known?.name ?? node.name;
}

/**
 * Checks whether a worker was unhealthy or cordoned by someone else, and is due again.
 *
 * Asking one that is off costs a timeout, so the pause doubles each time. Its Node shows when it is back.
 */
function needsAnotherLook({ isSuspect, offSince, at }: LastReading, now: number): boolean {
  return offSince === undefined ? isSuspect : now - at >= at - offSince;
}

/** Checks whether a worker's Node has changed since its last reading. Without Kubernetes, nothing vouches for it. */
function mayDiffer({ observed, known }: LastReading, kubernetes: KubernetesReading): boolean {
  if (kubernetes.kind === "problem") return true;

  const current = findKubernetesNode(observed, kubernetes);
  return watchedFields.some((field) => current?.[field] !== known?.[field]);
}

const watchedFields = ["name", "ready", "unschedulable", "bootId", "kubeletVersion"] as const;
