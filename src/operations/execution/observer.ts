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

/** How many recently changed nodes are read in every observation, because a faulty change can take a while to show. */
const recentCount = 3;
/** How many additional workers are read in rotation in each observation: changed workers first, and then any others. */
const changedPerRotation = 4;
const othersPerRotation = 8;
const concurrency = 32;
const currentMs = 10_000;

interface LastReading {
  readonly observed: ObservedNode;
  /** The Kubernetes Node at the time of the reading. */
  readonly kubernetesNode: KubernetesNode | undefined;
  /** The observation's sequence number. Timestamps can't order observations, because two may have the same time. */
  readonly turn: number;
  /** Unix milliseconds. */
  readonly at: number;
  /** Since when the node has been both unreachable and not Ready, in Unix milliseconds. */
  readonly offSince: number | undefined;
  readonly isUnhealthy: boolean;
  /** The node was unhealthy, or someone else had cordoned it. */
  readonly isSuspect: boolean;
  /** The node's pod network wasn't ready. Its pods must be read to see when the network recovers. */
  readonly lacksPodNetwork: boolean;
}

/**
 * Observes the cluster for one operation. The first observation reads everything.
 *
 * Every observation includes all nodes, and starts after it was requested. The methods reject only if the signal
 * aborts.
 */
export class Observer {
  readonly #nodes: readonly Node[];
  readonly #probes: ClusterProbes;
  readonly #timing: Timing;
  readonly #last = new Map<string, LastReading>();
  /** The names of the changed nodes, in the order of their changes. */
  readonly #changed = new Set<string>();
  /** The nodes that were changed since the latest observation began. */
  readonly #outdated = new Set<string>();
  #turn = 0;
  #latest: ClusterObservation | undefined;
  #latestAt = 0;
  #queue: Promise<unknown> = Promise.resolve();
  /** The queued `around` observation. Further callers add their nodes to it until it starts. */
  #queuedAround: { readonly currentNodes: Set<string>; readonly observing: Promise<ClusterObservation> } | undefined;

  constructor(nodes: readonly Node[], probes: ClusterProbes, timing: Timing) {
    this.#nodes = nodes;
    this.#probes = probes;
    this.#timing = timing;
  }

  /**
   * Reads the control plane, the given nodes, and each worker that may differ from its last reading.
   *
   * The result has all Nodes and disruption budgets. If not every node is read, it only has the pods of the control
   * plane, of the given nodes, and of nodes whose pod network wasn't ready. Queued calls share one observation, so a
   * batch of nodes doesn't multiply the reads.
   */
  around(nodes: readonly Node[]): Promise<ClusterObservation> {
    if (this.#queuedAround === undefined) {
      const currentNodes = new Set<string>();
      const observing = this.#inOrder(() => {
        this.#queuedAround = undefined;
        return this.#turn === 0 ? this.#readAll() : this.#readAround(currentNodes);
      });
      this.#queuedAround = { currentNodes, observing };
    }

    for (const { name } of nodes) this.#queuedAround.currentNodes.add(name);
    return this.#queuedAround.observing;
  }

  /** Reads every node and every pod, and resets the list of changed nodes. */
  all(): Promise<ClusterObservation> {
    return this.#inOrder(() => {
      this.#changed.clear();
      return this.#readAll();
    });
  }

  /** Records that a node was changed, so that the next observations read the node again. */
  noteChange({ name }: Node): void {
    this.#changed.delete(name);
    this.#changed.add(name);
    this.#outdated.add(name);
  }

  /**
   * Picks the changed nodes to check every time: the first one and the most recent ones.
   * @param changed node names. Nodes that were changed before the last full observation count as the oldest.
   */
  watchedNodes(changed: readonly string[]): readonly string[] {
    const older = changed.filter((name) => !this.#changed.has(name));
    const candidates = new Set(changed);
    const ordered = [...older, ...[...this.#changed].filter((name) => candidates.has(name))];
    return [...ordered.slice(0, 1), ...ordered.slice(-recentCount)];
  }

  /** Returns the most recent observation, without reading anything. */
  latest(): ClusterObservation | undefined {
    return this.#latest;
  }

  /** Returns the most recent observation if it is only seconds old and no node was changed since, or else a new one. */
  async current(): Promise<ClusterObservation> {
    const isCurrent = this.#outdated.size === 0 && this.#timing.clock.now() - this.#latestAt <= currentMs;
    return isCurrent && this.#latest ? this.#latest : this.around([]);
  }

  /** Checks whether a node had a symptom at its last reading. */
  wasUnhealthy(name: string): boolean {
    return this.#last.get(name)?.isUnhealthy === true;
  }

  /** Runs one observation at a time, so that a slow one can't replace a later reading. */
  #inOrder(observe: () => Promise<ClusterObservation>): Promise<ClusterObservation> {
    const observing = this.#queue.then(async () => {
      this.#latest = await observe();
      this.#latestAt = this.#timing.clock.now();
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
    const isAlwaysRead = ({ name, role }: Node) => role === "controlplane" || currentNodes.has(name);
    const due = this.#dueWorkers(this.#nodes.filter((node) => !isAlwaysRead(node)));
    const chosen = new Set(this.#nodes.filter((node) => isAlwaysRead(node) || due.has(node.name)));
    this.#outdated.clear();

    const first = await this.#readWithPods(chosen, isAlwaysRead);
    const { kubernetes } = first;
    const withChangedNodeObject = this.#nodes.filter(
      (node) => !chosen.has(node) && mayDiffer(this.#lastOf(node), kubernetes),
    );
    const observe = async (node: Node) => ({ node, reading: await this.#probes.nodes.observe(node, { signal }) });
    const further = await pMap(withChangedNodeObject, observe, { concurrency, signal });
    this.#remember([...first.nodes, ...further], kubernetes);
    return { ...first, nodes: this.#nodes.map((node) => this.#lastOf(node).observed) };
  }

  async #readWithPods(chosen: ReadonlySet<Node>, isAlwaysRead: (node: Node) => boolean): Promise<ClusterObservation> {
    const { signal } = this.#timing;
    const needsPods = (node: Node) => isAlwaysRead(node) || this.#lastOf(node).lacksPodNetwork;
    const readsAllPods = chosen.size === this.#nodes.length;
    const podHosts = this.#nodes.filter(needsPods).map((node) => kubernetesNameOf(this.#lastOf(node)));
    const podsOn = readsAllPods ? undefined : podHosts;
    const first = await observeCluster([...chosen], this.#probes, { signal, podsOn });

    // If a node has registered or been renamed since its last reading, its pods were requested under the wrong name.
    const hasNewName = (observed: ObservedNode) => {
      const kubernetesNode = findKubernetesNode(observed, first.kubernetes);
      return kubernetesNode !== undefined && !podHosts.includes(kubernetesNode.name);
    };
    const lacksPods = !readsAllPods && first.nodes.filter(({ node }) => isAlwaysRead(node)).some(hasNewName);
    return lacksPods ? { ...first, kubernetes: await this.#probes.kubernetes.observe({ signal }) } : first;
  }

  /** Returns the names of the workers to read even if their Kubernetes Node is unchanged. */
  #dueWorkers(workers: readonly Node[]): ReadonlySet<string> {
    const due = new Set([...this.#outdated, ...this.watchedNodes([...this.#changed])]);
    const readings = workers.map((node) => this.#lastOf(node));
    const now = this.#timing.clock.now();
    for (const last of readings) if (needsReread(last, now)) due.add(last.observed.node.name);

    const stalestFirst = readings
      .filter(({ observed, isSuspect }) => !isSuspect && !due.has(observed.node.name))
      .sort((a, b) => a.turn - b.turn)
      .map(({ observed }) => observed.node.name);
    for (const name of stalestFirst.filter((name) => this.#changed.has(name)).slice(0, changedPerRotation))
      due.add(name);
    for (const name of stalestFirst.filter((name) => !due.has(name)).slice(0, othersPerRotation)) due.add(name);
    return due;
  }

  #remember(fresh: readonly ObservedNode[], kubernetes: KubernetesReading): void {
    const turn = ++this.#turn;
    const at = this.#timing.clock.now();
    for (const observed of fresh) {
      const { name } = observed.node;
      const kubernetesNode = findKubernetesNode(observed, kubernetes);
      const isOff = observed.reading.kind !== "read" && kubernetes.kind === "read" && kubernetesNode?.ready !== true;
      const offSince = isOff ? (this.#last.get(name)?.offSince ?? at) : undefined;
      // Our own cordon isn't suspicious, because the steps that are changing the node also watch it.
      const isCordonedByOther = kubernetesNode?.unschedulable === true && kubernetesNode.cordon === undefined;
      const isUnhealthy = findSymptoms(observed, kubernetes).length > 0;
      const isSuspect = isCordonedByOther || isUnhealthy;
      const unmetConditions = nodeConditions(observed, kubernetes);
      const lacksPodNetwork = unmetConditions.some(({ type }) => type === "PodNetworkReady");
      this.#last.set(name, { observed, kubernetesNode, turn, at, offSince, isUnhealthy, isSuspect, lacksPodNetwork });
    }
  }

  #lastOf({ name }: Node): LastReading {
    const last = this.#last.get(name);
    if (last === undefined) throw new Error(`${name} was not observed`);
    return last;
  }
}

function kubernetesNameOf({ observed: { node, reading }, kubernetesNode }: LastReading): string {
  const registered = reading.kind === "read" ? reading.facts.kubernetesName : undefined;
  return registered ?? kubernetesNode?.name ?? node.name;
}

/**
 * Checks whether a worker that was unhealthy, or cordoned by someone else, should be read again.
 *
 * Reading a powered-off worker costs a timeout, so the interval doubles each time. `mayDiffer` notices its return.
 */
function needsReread({ isSuspect, offSince, at }: LastReading, now: number): boolean {
  if (offSince === undefined) return isSuspect;
  const knownOffMs = at - offSince;
  return now - at >= knownOffMs;
}

/** Checks whether a worker's Node has changed since its last reading. Returns true if Kubernetes is unreachable. */
function mayDiffer({ observed, kubernetesNode }: LastReading, kubernetes: KubernetesReading): boolean {
  if (kubernetes.kind === "problem") return true;

  const current = findKubernetesNode(observed, kubernetes);
  return watchedFields.some((field) => current?.[field] !== kubernetesNode?.[field]);
}

const watchedFields = ["name", "ready", "unschedulable", "bootId", "kubeletVersion"] as const;
