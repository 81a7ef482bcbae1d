/** Runs a control plane node's static pods. It restarts them when their settings change and recreates deleted mirror pods. */

import { createHash } from "node:crypto";
import { failsAsLeader } from "../../defects.ts";
import { type ApiState, nowText } from "../api/api-state.ts";
import { createObject } from "../api/create-object.ts";
import { nodeKind, podKind } from "../objects/built-in-kinds.ts";
import { equalJson, type JsonObject } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { podStatus } from "./describe-pod.ts";
import { LeaseHolder } from "./lease-holder.ts";
import type { MachineView, PodManifest } from "./machine-view.ts";
import { readAuthorizers } from "./read-authorizers.ts";
import { readComponents } from "./read-components.ts";
import { type StaticComponent, staticComponents } from "./static-components.ts";
import { staticPodMetadata } from "./static-pod-metadata.ts";
import type { KubernetesTiming } from "./timing.ts";
import { ownedBy, setStatus } from "./write-objects.ts";

export interface StaticPodsOptions {
  readonly api: ApiState;
  readonly machine: MachineView;
  readonly timing: KubernetesTiming;
  readonly isUp: () => boolean;
  readonly hasApi: () => boolean;
  readonly onChange: () => void;
}

export interface PodStatus {
  readonly name: StaticComponent;
  readonly ready: boolean;
  readonly restarts: number;
  /** It isn't ready because an election has ended its lead. */
  readonly hasSteppedDown?: boolean;
}

interface PodReport {
  readonly areReady: boolean;
  readonly pods: readonly PodStatus[];
}

interface StaticPod {
  readonly manifest: PodManifest;
  /** The machine config at its start. */
  readonly config: Uint8Array | undefined;
  readonly restarts: number;
  /** Its manifest has changed, even if it has changed back since. */
  isOutdated?: boolean;
  ready: boolean;
  cancel: () => void;
  /** Set while the controller manager or the scheduler runs. */
  lease?: LeaseHolder | undefined;
  /** The kubelet couldn't replace the mirror pod, and hasn't tried again yet. */
  keepsOldMirror?: boolean;
}

/** After a boot, Talos knows of no pod until it has asked the kubelet. */
const noReport: PodReport = { areReady: false, pods: [] };

export class StaticPods {
  /** What Talos knows. It lags behind. */
  reported = noReport;
  #cancelReport: (() => void) | undefined;
  readonly #options: StaticPodsOptions;
  readonly #pods = new Map<StaticComponent, StaticPod>();

  constructor(options: StaticPodsOptions) {
    this.#options = options;
    if (!this.#applies) return;
    for (const name of staticComponents) {
      const manifest = this.#manifestOf(name);
      if (manifest !== undefined)
        this.#pods.set(name, {
          manifest,
          config: options.machine.activeConfig,
          restarts: 0,
          ready: options.isUp(),
          cancel: () => undefined,
        });
    }
    this.reported = this.#report();
  }

  /** The image of the running or starting pod. */
  imageOf(name: StaticComponent): string | undefined {
    return this.#pods.get(name)?.manifest.image;
  }

  /** As in Talos, only pods that exist count. */
  get areReady(): boolean {
    return this.#applies && this.#options.isUp() && this.#existing().every(([name]) => this.isRunning(name));
  }

  isRunning(name: StaticComponent): boolean {
    const pod = this.#pods.get(name);
    return pod?.ready === true && !pod.lease?.isBackingOff && !this.#options.machine.broken?.has(name);
  }

  get count(): number {
    return this.#existing().length;
  }

  /** The types of the authorizers that its API server has started with. */
  get authorizers(): readonly string[] {
    return readAuthorizers(this.#pods.get("kube-apiserver")?.config);
  }

  /** Its instance of the controller manager or the scheduler, if that runs. */
  candidate(name: StaticComponent): LeaseHolder | undefined {
    return this.isRunning(name) ? this.#pods.get(name)?.lease : undefined;
  }

  /** Undefined if it has no such pod. */
  failsAsLeader(name: StaticComponent): boolean | undefined {
    const pod = this.#pods.get(name);
    return pod && failsAsLeader(pod.config, name);
  }

  /** Replaces all pods, although their manifests are the same. */
  recreate(): void {
    this.#stopAll();
    this.#pods.clear();
  }

  /** Starts and stops pods to match the machine and its config. Works without the API. */
  follow(): void {
    if (!this.#applies) return;
    if (!this.#options.isUp()) this.#stopAll();
    else {
      for (const name of staticComponents) this.#followOne(name);
      this.#reportLater();
    }
  }

  /** Lets the pods that hold a lease notice an outage of the API. Call it after every machine's `follow`. */
  followApi(): void {
    const { api, machine, hasApi, onChange } = this.#options;
    for (const [name, pod] of this.#pods) {
      if (name === "kube-apiserver" || !pod.ready) continue;
      pod.lease ??= new LeaseHolder({
        clock: api.clock,
        hostname: machine.hostname,
        failsAsLeader: failsAsLeader(pod.config, name),
        hasApi,
        onChange,
      });
      pod.lease.follow();
    }
  }

  /** Writes the mirror pods. */
  sync(): void {
    if (this.#applies) for (const name of staticComponents) this.#mirror(name, this.#pods.get(name));
  }

  stop(): void {
    this.#stopAll();
  }

  get #applies(): boolean {
    return this.#options.machine.role === "controlplane" && this.#options.machine.activeConfig !== undefined;
  }

  #existing(): readonly (readonly [StaticComponent, StaticPod])[] {
    return [...this.#pods].filter(([name]) => !this.#options.machine.broken?.isAbsent(name));
  }

  #report(): PodReport {
    const pods = this.#existing().map(([name, pod]) => ({
      name,
      ready: this.isRunning(name),
      restarts: restartsOf(pod),
      ...(pod.lease?.hasSteppedDown && { hasSteppedDown: true }),
    }));
    return { areReady: this.areReady, pods };
  }

  #reportLater(): void {
    if (JSON.stringify(this.reported) === JSON.stringify(this.#report())) return;
    this.#cancelReport ??= this.#options.api.clock.after(this.#options.timing.podStatusMs, () => {
      this.#cancelReport = undefined;
      this.reported = this.#report();
      this.#options.onChange();
    });
  }

  #followOne(name: StaticComponent): void {
    const manifest = this.#manifestOf(name);
    if (manifest === undefined) {
      this.#pods.delete(name);
      return;
    }

    const current = this.#pods.get(name);
    const waits = current !== undefined && !current.ready && current.cancel === stopped;
    const isNew = !equalJson({ ...current?.manifest }, { ...manifest });
    if (current !== undefined && isNew) current.isOutdated = true;
    if (current !== undefined && !current.isOutdated && !waits) return;
    // Only a running kubelet picks up a new manifest.
    if (current !== undefined && !this.#options.machine.kubeletRunning) return;
    current?.cancel();
    current?.lease?.stop();
    const pod: StaticPod = {
      manifest,
      config: this.#options.machine.activeConfig,
      restarts: isNew ? 0 : (current?.restarts ?? 0) + 1,
      ready: false,
      cancel: () => undefined,
    };
    const { staticPodMs, apiServerExtraMs } = this.#options.timing;
    pod.cancel = this.#options.api.clock.after(staticPodMs + (name === "kube-apiserver" ? apiServerExtraMs : 0), () => {
      pod.ready = true;
      this.#options.onChange();
    });
    this.#pods.set(name, pod);
    if (current !== undefined && !waits && !this.#options.hasApi()) this.#delayMirror(pod);
    this.#options.onChange();
  }

  /** The kubelet tries at once, which is before the only API server is back. */
  #delayMirror(pod: StaticPod): void {
    pod.keepsOldMirror = true;
    this.#options.api.clock.after(this.#options.timing.mirrorRetryMs, () => {
      pod.keepsOldMirror = false;
      this.#options.onChange();
    });
  }

  #manifestOf(name: StaticComponent): PodManifest | undefined {
    const { machine } = this.#options;
    if (machine.manifestOf !== undefined) return machine.manifestOf(name);

    const image = readComponents(machine).images[name];
    return { image, ...staticPodMetadata(name, image, { version: 1, fileVersion: "1111" }) };
  }

  #stopAll(): void {
    for (const pod of this.#pods.values()) {
      pod.cancel();
      pod.cancel = stopped;
      pod.ready = false;
      pod.lease?.stop();
      pod.lease = undefined;
    }
    this.#cancelReport?.();
    this.#cancelReport = undefined;
    this.reported = this.#options.isUp() ? this.#report() : noReport;
  }

  #mirror(name: StaticComponent, pod: StaticPod | undefined): void {
    const { api, machine } = this.#options;
    const place = { namespace: "kube-system", name: `${name}-${machine.nodeName}` };
    const found = api.store.get(podKind, place);
    if (pod === undefined || machine.broken?.isAbsent(name)) {
      if (found !== undefined) api.store.remove(podKind, place);
      return;
    }

    const hash = createHash("md5").update(JSON.stringify(pod.manifest)).digest("hex");
    const isOld = !pod.keepsOldMirror && found?.metadata.annotations?.["kubernetes.io/config.hash"] !== hash;
    if (found !== undefined && (isOld || found.metadata.deletionTimestamp !== undefined))
      api.store.remove(podKind, place);
    const isKept = found !== undefined && !isOld && found.metadata.deletionTimestamp === undefined;
    const object = isKept ? found : this.#create(name, pod, hash);
    if (object === undefined) return;
    setStatus(
      api,
      podKind,
      object,
      podStatus(api, object, {
        machine,
        ready: this.isRunning(name),
        restarts: restartsOf(pod),
        crashedAt: pod.lease?.exitedAt,
      }),
      "kubelet",
    );
  }

  #create(name: StaticComponent, pod: StaticPod, hash: string): KubeObject | undefined {
    const { api, machine } = this.#options;
    const node = api.store.get(nodeKind, { namespace: "", name: machine.nodeName });
    if (node === undefined) return undefined;
    const write = { manager: "kubelet", dryRun: false, subresource: "" };
    return createObject(
      api,
      podKind,
      "kube-system",
      describeMirror(name, pod, { hash, node, seen: nowText(api) }),
      write,
    );
  }
}

const restartsOf = ({ restarts, lease }: StaticPod): number => restarts + (lease?.restarts ?? 0);

/** A stopped pod has no timer to cancel. */
const stopped = () => undefined;

function describeMirror(
  name: StaticComponent,
  { manifest: { image, labels, annotations } }: StaticPod,
  { hash, node, seen }: { readonly hash: string; readonly node: KubeObject; readonly seen: string },
): JsonObject {
  const nodeName = node.metadata.name;
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: `${name}-${nodeName}`,
      namespace: "kube-system",
      labels,
      annotations: {
        "kubernetes.io/config.hash": hash,
        "kubernetes.io/config.mirror": hash,
        "kubernetes.io/config.seen": seen,
        "kubernetes.io/config.source": "file",
        ...annotations,
      },
      ownerReferences: [{ ...ownedBy(node), blockOwnerDeletion: false }],
    },
    spec: {
      nodeName,
      hostNetwork: true,
      priorityClassName: "system-cluster-critical",
      containers: [{ name, image }],
      tolerations: [{ effect: "NoExecute", operator: "Exists" }],
    },
  };
}
