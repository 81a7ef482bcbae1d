/** Runs the kubelets and controllers after every change, as long as the API is writable. */

import type { Clock } from "../../clock.ts";
import type { ApiState } from "../api/api-state.ts";
import { namespaceKind, nodeKind } from "../objects/built-in-kinds.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import type { StoreChange } from "../objects/object-store.ts";
import { isReady, nodeSchema, viewAs } from "../objects/shapes.ts";
import { collectGarbage, emptyNamespace } from "./collect-garbage.ts";
import { countBudgets } from "./count-budgets.ts";
import { Election } from "./election.ts";
import { JobExpiry } from "./job-expiry.ts";
import { Kubelet } from "./kubelet.ts";
import type { MachineView } from "./machine-view.ts";
import { Programs } from "./programs.ts";
import { publishEndpoints } from "./publish-endpoints.ts";
import { runWorkloads } from "./run-workloads.ts";
import { schedulePods } from "./schedule-pods.ts";
import { type ElectedComponent, electedComponents } from "./static-components.ts";
import type { PodStatus } from "./static-pods.ts";
import { TestPods } from "./test-pods.ts";
import type { KubernetesTiming } from "./timing.ts";
import { watchNodes } from "./watch-nodes.ts";

export interface ClusterLifeOptions {
  readonly api: ApiState;
  readonly machines: readonly MachineView[];
  readonly timing: KubernetesTiming;
  /** The clock of the clients. */
  readonly networkClock: Clock;
  /** Whether any API server can read and write. */
  readonly canWrite: () => boolean;
  /** Called after machines or static pods changed. */
  readonly onMachines: () => void;
  readonly onNode?: (nodeName: string, state: NodeState) => void;
}

/** What a machine sees of its own node. */
export interface NodeState {
  readonly ready: boolean;
  readonly unschedulable: boolean;
  /** Whether its own API server runs. */
  readonly servesApi: boolean;
  /** No API server has answered since its boot. */
  readonly awaitsApi: boolean;
  readonly staticPodsReady: boolean;
  readonly staticPods: readonly PodStatus[];
}

/** Stops controllers that never converge. */
const mostRounds = 500;

export class ClusterLife {
  readonly kubelets: readonly Kubelet[];
  readonly heldPods = new Set<string>();
  readonly programs: Programs;
  readonly #jobExpiry: JobExpiry;
  readonly #options: ClusterLifeOptions;
  readonly #elections: readonly Election[];
  /** The index of the machine whose API server the kubelets are connected to. */
  #server = 0;
  /** The last state reported to each machine since its kubelet started, by node name. */
  readonly #told = new Map<string, NodeState>();
  /** The last boot of each machine in which an API server answered, by node name. */
  readonly #bootsWithApi = new Map<string, string>();
  readonly #silentSince = new Map<string, number>();
  readonly #cleanups: (() => void)[] = [];
  readonly #wakes = new Map<number, () => void>();
  /** By uid: when a controller starts to work on an object. */
  readonly #dueAt = new Map<string, number>();
  #removed: StoreChange[] = [];
  #isDirty = false;
  #isRunning = false;
  #isStopped = false;
  #isHurried = false;

  constructor(options: ClusterLifeOptions) {
    this.#options = options;
    const { api, timing } = options;
    const onChange = () => this.wake();
    this.programs = new Programs(new TestPods(options));
    this.#jobExpiry = new JobExpiry(options.networkClock, onChange);
    this.kubelets = options.machines.map(
      (machine) =>
        new Kubelet({
          api,
          machine,
          timing,
          heldPods: this.heldPods,
          programs: this.programs,
          hasApi: options.canWrite,
          onChange,
        }),
    );
    this.#elections = electedComponents.map((component) => {
      const candidates = () => this.kubelets.flatMap((kubelet) => kubelet.static.candidate(component) ?? []);
      return new Election({ api, component, candidates, again: (delayMs) => this.#wakeAfter(delayMs) });
    });
    for (const machine of options.machines) this.#cleanups.push(machine.onChange(() => this.wake()));
    this.#cleanups.push(api.store.onChange((change) => this.#noteChange(change)));
  }

  kubelet(machine: MachineView): Kubelet | undefined {
    return this.kubelets.find((kubelet) => kubelet.machine === machine);
  }

  /** Call this before a client reads a Lease. */
  renewLeases(): void {
    if (this.#options.canWrite()) for (const election of this.#elections) election.renew();
  }

  /** Schedules a reconciliation before the next I/O event and before the clock advances. */
  wake(): void {
    if (this.#isDirty) return;
    this.#isDirty = true;
    if (this.#isRunning) return;
    const react = () => {
      cancel();
      if (this.#isDirty) this.run();
    };
    const cancel = this.#options.api.clock.after(0, react);
    queueMicrotask(react);
  }

  /** Reconciles until nothing changes. */
  run(): void {
    if (this.#isRunning || this.#isStopped) return;
    this.#isRunning = true;
    try {
      for (let round = 0; this.#isDirty || round === 0; round += 1) {
        if (round > mostRounds) throw new Error("the simulated cluster doesn't converge");
        this.#isDirty = false;
        this.#react();
      }
    } finally {
      this.#isRunning = false;
    }
  }

  /** Like `run`, but skips delays, so that all pods become ready. */
  settle(): void {
    for (const kubelet of this.kubelets) {
      kubelet.isHurried = true;
      kubelet.hurry();
    }
    this.#isHurried = true;
    this.run();
    this.#isHurried = false;
    for (const kubelet of this.kubelets) kubelet.isHurried = false;
  }

  stop(): void {
    this.#isStopped = true;
    this.#jobExpiry.stop();
    for (const clean of this.#cleanups.splice(0)) clean();
    for (const kubelet of this.kubelets) kubelet.stop();
    for (const cancel of this.#wakes.values()) cancel();
  }

  #noteChange(change: StoreChange): void {
    if (change.after === undefined) this.#removed.push(change);
    this.wake();
  }

  #react(): void {
    for (const kubelet of this.kubelets) kubelet.follow();
    const areHeard = this.#connectKubelets();
    for (const kubelet of this.kubelets) this.#noteSilence(kubelet, areHeard);
    for (const kubelet of this.kubelets) kubelet.static.followApi();
    this.#options.onMachines();
    if (this.#options.canWrite()) this.#runControllers(areHeard);
    for (const kubelet of this.kubelets) if (kubelet.isUp) this.#tell(kubelet);
  }

  /**
   * Kubelets leave an API server that stops, and stay with the next one, even if it refuses them.
   * @returns whether it admits them
   */
  #connectKubelets(): boolean {
    const ring = [...this.kubelets.slice(this.#server), ...this.kubelets.slice(0, this.#server)];
    const server = ring.find((kubelet) => kubelet.static.isRunning("kube-apiserver"));
    if (server === undefined) return true;

    this.#server = this.kubelets.indexOf(server);
    return server.static.authorizers.includes("Node");
  }

  /** The work goes on during an election, so that tests don't wait for it. It stops only if no instance can or may lead. */
  #canLead(component: ElectedComponent): boolean {
    if (this.#elections[electedComponents.indexOf(component)]?.isHeldByClient) return false;

    const failures = this.kubelets.map((kubelet) => kubelet.static.failsAsLeader(component));
    return failures.includes(false) || !failures.includes(true);
  }

  #runControllers(areKubeletsHeard: boolean): void {
    if (areKubeletsHeard) for (const kubelet of this.kubelets) kubelet.sync();
    for (const election of this.#elections) election.follow();
    if (this.#canLead("kube-controller-manager")) this.#runControllerManager();
    if (this.#canLead("kube-scheduler")) schedulePods(this.#options.api);
  }

  #runControllerManager(): void {
    const { api } = this.#options;
    for (const change of this.#removed.splice(0)) collectGarbage(api, change);
    watchNodes(api, {
      nodeLostMs: this.#options.timing.nodeLostMs,
      silentMs: (name) => this.#silentMs(name),
      again: (delayMs) => this.#wakeAfter(delayMs),
    });
    this.#emptyNamespaces();
    runWorkloads(api, (replicaSet) => this.#isDue(replicaSet, this.#options.timing.replicaSetMs));
    this.#jobExpiry.follow(api);
    countBudgets(api);
    publishEndpoints(api);
  }

  #emptyNamespaces(): void {
    const { api, timing } = this.#options;
    const terminating = api.store.list(namespaceKind).filter(({ metadata }) => metadata.deletionTimestamp);
    for (const namespace of terminating) if (this.#isDue(namespace, timing.namespaceMs)) emptyNamespace(api, namespace);
  }

  #isDue({ metadata: { uid } }: KubeObject, delayMs: number): boolean {
    const now = this.#options.api.clock.now().getTime();
    const dueAt = this.#isHurried ? now : (this.#dueAt.get(uid) ?? now + delayMs);
    this.#dueAt.set(uid, dueAt);
    if (dueAt > now) this.#wakeAfter(dueAt - now);
    return dueAt <= now;
  }

  #tell({ machine: { nodeName, bootId }, static: pods }: Kubelet): void {
    if (this.#options.canWrite()) this.#bootsWithApi.set(nodeName, bootId);

    const object = this.#options.api.store.get(nodeKind, { namespace: "", name: nodeName });
    const node = object && viewAs(nodeSchema, object);
    // Without the API, a machine keeps what it has seen since its kubelet started.
    const hasSeenNode = this.#options.canWrite() || this.#told.get(nodeName)?.ready === true;
    const state = {
      ready: hasSeenNode && node !== undefined && isReady(node),
      unschedulable: node?.spec.unschedulable ?? false,
      servesApi: pods.isRunning("kube-apiserver"),
      awaitsApi: this.#bootsWithApi.get(nodeName) !== bootId,
      staticPodsReady: pods.reported.areReady,
      staticPods: pods.reported.pods,
    };
    if (JSON.stringify(this.#told.get(nodeName)) === JSON.stringify(state)) return;
    this.#told.set(nodeName, state);
    this.#options.onNode?.(nodeName, state);
  }

  #noteSilence({ isUp, machine: { nodeName } }: Kubelet, isHeard: boolean): void {
    if (!isUp) this.#told.delete(nodeName);
    if (isUp && isHeard) this.#silentSince.delete(nodeName);
    else if (!this.#silentSince.has(nodeName)) this.#silentSince.set(nodeName, this.#options.api.clock.now().getTime());
  }

  #silentMs(nodeName: string): number | undefined {
    const since = this.#silentSince.get(nodeName);
    if (since !== undefined) return this.#options.api.clock.now().getTime() - since;
    return this.kubelets.some(({ machine }) => machine.nodeName === nodeName)
      ? undefined
      : this.#heartbeatAgeMs(nodeName);
  }

  /** For a Node that no machine registered. */
  #heartbeatAgeMs(name: string): number {
    const { store, clock } = this.#options.api;
    const object = store.get(nodeKind, { namespace: "", name });
    const ready = object && viewAs(nodeSchema, object).status.conditions.find(({ type }) => type === "Ready");
    const heartbeat = ready?.["lastHeartbeatTime"];
    return typeof heartbeat === "string" ? clock.now().getTime() - Date.parse(heartbeat) : Number.POSITIVE_INFINITY;
  }

  /** Nodes that wait for the same moment share a timer. */
  #wakeAfter(delayMs: number): void {
    const at = Math.ceil(this.#options.api.clock.now().getTime() + delayMs);
    if (this.#wakes.has(at)) return;
    const cancel = this.#options.api.clock.after(delayMs, () => {
      this.#wakes.delete(at);
      this.wake();
    });
    this.#wakes.set(at, cancel);
  }
}
