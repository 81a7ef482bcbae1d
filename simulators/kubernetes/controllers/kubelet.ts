/** A machine's kubelet: registers the node, runs its pods and reports their status. */

import type { ApiState } from "../api/api-state.ts";
import { createObject } from "../api/create-object.ts";
import { deleteObject, finishDeletion } from "../api/delete-object.ts";
import { nodeKind, podKind } from "../objects/built-in-kinds.ts";
import { asObject } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { placeOf } from "../objects/object-store.ts";
import { nodeSchema, podSchema, viewAs } from "../objects/shapes.ts";
import { describeNode, nodeStatus } from "./describe-node.ts";
import { podStatus } from "./describe-pod.ts";
import { uncordonSelf } from "./drain-self.ts";
import { type MachineView, runsPods } from "./machine-view.ts";
import { installsCni, isNewCluster } from "./pod-network.ts";
import type { Programs } from "./programs.ts";
import { readComponents, versionOfImage } from "./read-components.ts";
import { recordWarning } from "./record-warning.ts";
import { describeResolvConf, type ResolvConf } from "./resolv-conf.ts";
import { StaticPods } from "./static-pods.ts";
import { isTestPod } from "./test-pods.ts";
import type { KubernetesTiming } from "./timing.ts";
import { setStatus, withCondition } from "./write-objects.ts";

export interface KubeletOptions {
  readonly api: ApiState;
  readonly machine: MachineView;
  readonly timing: KubernetesTiming;
  /** Pods (`namespace/name`) that are stuck terminating until their grace period is set to zero. */
  readonly heldPods: ReadonlySet<string>;
  readonly programs: Programs;
  /** Whether any API server can read and write. */
  readonly hasApi: () => boolean;
  /** Called when `sync` has something to report. */
  readonly onChange: () => void;
}

/** A pod is `crashing` or `without-network` as long as the CNI of its machine is broken. */
type PodState = "crashing" | "without-network" | "starting" | "ready" | "stopping" | "stopped";

interface LocalPod {
  readonly resolvConf: ResolvConf;
  state: PodState;
  restarts: number;
  crashedAt?: Date;
  cancel: () => void;
}

const imageOf = (machine: MachineView): string => machine.kubeletImage ?? readComponents(machine).images.kubelet;

const isOfDaemonSet = ({ metadata }: KubeObject): boolean => metadata.ownerReferences?.[0]?.kind === "DaemonSet";

export class Kubelet {
  readonly machine: MachineView;
  readonly static: StaticPods;
  /** A fault: the node never reports itself Ready again. */
  neverReady = false;
  /** A fault: the conditions that it reports, such as `DiskPressure`. It evicts nothing. */
  pressure: readonly string[] = [];
  /** Makes pods ready immediately. Used during setup. */
  isHurried = false;
  readonly #options: KubeletOptions;
  readonly #pods = new Map<string, LocalPod>();
  #isUp = false;
  /** The machine is shutting down, and the kubelet hasn't reported it yet. */
  #isLeaving = false;
  #image: string;
  /** The limit that it has started with. */
  #maxPods: number;
  #nodeReady = false;
  #cancelReady: () => void = () => undefined;

  /** Starts in a steady state, with all assigned pods ready. */
  constructor(options: KubeletOptions) {
    this.#options = options;
    this.machine = options.machine;
    this.#isUp = options.machine.kubeletRunning;
    this.#nodeReady = this.#isUp;
    this.#image = imageOf(options.machine);
    this.#maxPods = readComponents(options.machine).maxPods;
    this.static = new StaticPods({ ...options, isUp: () => runsPods(this.machine) });
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  /** Follows the machine's state. Works without the API. */
  follow(): void {
    this.static.follow();
    if (!runsPods(this.machine)) this.#stopAll();
    const { kubeletRunning, power } = this.machine;
    if (power !== "on") this.#isLeaving = false;
    if (kubeletRunning === this.#isUp) return;
    this.#isLeaving = !kubeletRunning && power === "on";
    this.#isUp = kubeletRunning;
    this.#nodeReady = false;
    this.#cancelReady();
    if (kubeletRunning) this.#readSettings();
    if (kubeletRunning)
      this.#cancelReady = this.#later(this.#options.timing.nodeReadyMs, () => (this.#nodeReady = true));
    this.#options.onChange();
  }

  /** Reconciles the running pods with the API. Call it only while the API is reachable. */
  sync(): void {
    if (this.#isUp) {
      this.#syncNode();
      this.static.sync();
      const assigned = this.#assigned();
      const surplus = this.#findSurplus(assigned);
      for (const object of assigned) {
        if (surplus.includes(object)) this.#reject(object);
        else if (this.#lacksImage(object)) this.#keepPending(object, "ErrImagePull");
        else this.#syncPod(object);
      }
    } else if (this.#isLeaving && this.machine.stage !== "running") {
      this.#isLeaving = false;
      this.#reportShutdown();
      this.#endDaemonPods();
    }
  }

  /** Makes all starting pods ready. */
  hurry(): void {
    for (const local of this.#pods.values()) {
      if (local.state !== "starting") continue;
      local.cancel();
      local.state = "ready";
    }
  }

  /** Lets the containers of a pod crash once, if it runs here. They start again as a new pod's would. */
  crash({ metadata }: KubeObject): void {
    const local = this.#pods.get(metadata.uid);
    if (local?.state !== "ready") return;

    local.state = "starting";
    local.restarts += 1;
    local.crashedAt = this.#options.api.clock.now();
    local.cancel = this.#later(this.#options.timing.podStartMs, () => (local.state = "ready"));
  }

  /** Undefined unless the pod has started here. */
  resolvConfOf({ metadata }: KubeObject): ResolvConf | undefined {
    return this.#pods.get(metadata.uid)?.resolvConf;
  }

  stop(): void {
    this.#cancelReady();
    this.#stopAll();
    this.static.stop();
  }

  #readSettings(): void {
    const [before, after] = [this.#image, imageOf(this.machine)];
    this.#image = after;
    this.#maxPods = readComponents(this.machine).maxPods;
    // A real cluster did that at this step. Other steps weren't tried.
    const isStepTo134 = versionOfImage(before).startsWith("v1.33.") && versionOfImage(after).startsWith("v1.34.");
    if (isStepTo134) this.static.recreate();
  }

  /** Lists the pods above its limit. Static pods get their room first, then those of DaemonSets, then those that run. */
  #findSurplus(assigned: readonly KubeObject[]): readonly KubeObject[] {
    const rank = (object: KubeObject) =>
      (isOfDaemonSet(object) ? 0 : 2) + (this.#pods.has(object.metadata.uid) ? 0 : 1);
    const active = assigned.filter((object) => {
      const hasEnded = ["Succeeded", "Failed"].includes(viewAs(podSchema, object).status.phase);
      return !hasEnded && object.metadata.deletionTimestamp === undefined;
    });
    return active.toSorted((a, b) => rank(a) - rank(b)).slice(Math.max(0, this.#maxPods - this.static.count));
  }

  /** In Kubernetes, a controller replaces a rejected pod, perhaps again and again. Here its one pod waits for room. */
  #reject(object: KubeObject): void {
    if (object.metadata.ownerReferences?.some(({ controller }) => controller)) this.#keepPending(object);
    else setStatus(this.#options.api, podKind, object, { phase: "Failed", reason: "OutOfpods" }, "kubelet");
  }

  /** Only a test pod has to pull its image. */
  #lacksImage(object: KubeObject): boolean {
    const image = viewAs(podSchema, object).spec.containers[0]?.image ?? "";
    return isTestPod(object) && this.machine.pullImage?.(image) === false;
  }

  #keepPending(object: KubeObject, reason?: string): void {
    const { api } = this.#options;
    this.#pods.get(object.metadata.uid)?.cancel();
    this.#pods.delete(object.metadata.uid);
    const status = podStatus(api, object, { machine: this.machine, ready: false, restarts: 0, reason });
    setStatus(api, podKind, object, { ...status, phase: "Pending" }, "kubelet");
  }

  #assigned(): readonly KubeObject[] {
    const all = this.#options.api.store.list(podKind);
    return all.filter((object) => {
      const { spec, metadata } = viewAs(podSchema, object);
      return (
        spec.nodeName === this.machine.nodeName && metadata.annotations["kubernetes.io/config.mirror"] === undefined
      );
    });
  }

  #syncNode(): void {
    const { api } = this.#options;
    const found = api.store.get(nodeKind, { namespace: "", name: this.machine.nodeName });
    const write = { manager: "kubelet", dryRun: false, subresource: "" };
    const registered = () => createObject(api, nodeKind, "", describeNode(this.machine), write);
    const current = found ?? registered();
    const node = this.machine.stage === "running" ? uncordonSelf(api, current) : current;
    const facts = {
      kubeletVersion: versionOfImage(this.#image),
      pressure: this.pressure,
      maxPods: this.#maxPods,
      ready: this.#nodeReady && !this.neverReady && !this.machine.broken?.has("node") && this.#hasNetwork(),
    };
    setStatus(api, nodeKind, node, nodeStatus(api, this.machine, node, facts), "kubelet");
  }

  #hasNetwork(): boolean {
    return (
      !readComponents(this.machine).cniDisabled ||
      !isNewCluster(this.#options.api) ||
      this.#assigned().some(installsCni)
    );
  }

  /** A kubelet reports a graceful shutdown, but not a crash. */
  #reportShutdown(): void {
    const { api } = this.#options;
    const node = api.store.get(nodeKind, { namespace: "", name: this.machine.nodeName });
    if (node === undefined) return;
    const { conditions } = viewAs(nodeSchema, node).status;
    const ready = {
      type: "Ready",
      status: "False",
      reason: "KubeletNotReady",
      message: "node is shutting down",
    } as const;
    setStatus(
      api,
      nodeKind,
      node,
      { ...asObject(node["status"]), conditions: withCondition(api, conditions, ready) },
      "kubelet",
    );
  }

  /** A graceful shutdown ends these pods for good, so their DaemonSets replace them. After a power cut, they restart. */
  #endDaemonPods(): void {
    for (const object of this.#assigned().filter(isOfDaemonSet)) {
      deleteObject(this.#options.api, podKind, placeOf(object), { gracePeriodSeconds: 0, dryRun: false });
    }
  }

  #syncPod(object: KubeObject): void {
    const { api } = this.#options;
    const { metadata, status } = viewAs(podSchema, object);
    if (["Succeeded", "Failed"].includes(status.phase) && metadata.deletionTimestamp === undefined) return;
    const local = this.#pods.get(metadata.uid) ?? this.#start(object);
    if (metadata.deletionTimestamp !== undefined) this.#end(object, local);
    else if (this.machine.broken?.has("cni")) this.#loseCni(object, local);
    else if (local.state === "crashing" || local.state === "without-network") this.#startContainers(object, local);
    if (local.state === "stopped") {
      finishDeletion(api, podKind, placeOf(object));
      return;
    }
    const facts = { machine: this.machine, ready: local.state === "ready", restarts: local.restarts };
    const reason = local.state === "crashing" ? "CrashLoopBackOff" : undefined;
    const { exitCode, message } = facts.ready ? this.#options.programs.run(object, this.machine, local.resolvConf) : {};
    setStatus(
      api,
      podKind,
      object,
      podStatus(api, object, { ...facts, crashedAt: local.crashedAt, exitCode, message, reason }),
      "kubelet",
    );
  }

  #start(object: KubeObject): LocalPod {
    const { metadata, status } = viewAs(podSchema, object);
    const wasRunning = status.phase === "Running";
    const restarts = status.containerStatuses[0]?.restartCount ?? 0;
    const local: LocalPod = {
      resolvConf: describeResolvConf(this.machine, placeOf(object).namespace),
      state: "starting",
      restarts: wasRunning ? restarts + 1 : restarts,
      cancel: () => undefined,
    };
    this.#startContainers(object, local);
    this.#pods.set(metadata.uid, local);
    if (this.isHurried && !this.machine.broken?.has("cni")) this.hurry();
    return local;
  }

  #startContainers(object: KubeObject, local: LocalPod): void {
    const { podStartMs, testPodMs } = this.#options.timing;
    local.state = "starting";
    local.cancel = this.#later(isTestPod(object) ? testPodMs : podStartMs, () => {
      if (local.state === "starting") local.state = "ready";
    });
  }

  /** A pod that already runs keeps its network. */
  #loseCni(object: KubeObject, local: LocalPod): void {
    if (local.state === "crashing") return;

    if (installsCni(object)) {
      local.cancel();
      local.state = "crashing";
      local.restarts += 1;
      local.crashedAt = this.#options.api.clock.now();
    } else if (local.state === "starting" && !viewAs(podSchema, object).spec.hostNetwork) {
      local.cancel();
      local.state = "without-network";
      const message = "Failed to create pod sandbox: failed to setup network for sandbox: plugin failed (add)";
      recordWarning(this.#options.api, object, { manager: "kubelet", reason: "FailedCreatePodSandBox", message });
    }
  }

  #end(object: KubeObject, local: LocalPod): void {
    const { namespace, name } = placeOf(object);
    const grace = (object.metadata.deletionGracePeriodSeconds ?? 0) * 1000;
    const isHeld = this.#options.heldPods.has(`${namespace}/${name}`);
    if (grace === 0) local.state = "stopped";
    if (local.state === "stopping" || local.state === "stopped") return;
    local.cancel();
    local.state = "stopping";
    if (isHeld) return;
    local.cancel = this.#later(Math.min(grace, this.#options.timing.podStopMs), () => (local.state = "stopped"));
  }

  #stopAll(): void {
    for (const { cancel } of this.#pods.values()) cancel();
    this.#pods.clear();
  }

  #later(delayMs: number, action: () => void): () => void {
    return this.#options.api.clock.after(delayMs, () => {
      action();
      this.#options.onChange();
    });
  }
}
