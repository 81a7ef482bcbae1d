/** The state of a cluster at one moment, as the nodes, etcd and Kubernetes report it. */

import type { Node } from "../desired/cluster/cluster.ts";
import type { BootFacts } from "../diff/install-record.ts";
import type { LiveExtension, NodeProblem } from "../diff/live-nodes.ts";
import type { Problem, Product } from "../shared/errors.ts";
import type { Stored } from "../shared/stored-schema.ts";
import type { StaticPod } from "../talos/images/kubernetes-images.ts";
import type { Role } from "../talos/role.ts";
import type { cordonMarkSchema } from "./cordon-mark-schema.ts";
import type { EtcdState } from "./etcd-state.ts";

export interface ClusterObservation {
  readonly nodes: readonly ObservedNode[];
  readonly kubernetes: KubernetesReading;
  readonly access: TalosAccess;
  /** Set by `redactObservation` if it can't tell which object names came from a secret store. Reports hide them all. */
  readonly suspectNames?: readonly string[];
}

export interface TalosAccess {
  readonly endpoints: readonly string[];
  readonly roles: readonly string[];
  /** Whole days until the client certificate expires. */
  readonly daysLeft: number;
  /**
   * The certificate is valid for a day at most. Talos issues and renews these inside a cluster.
   * See Talos v1.13.9, internal/app/machined/pkg/controllers/kubeaccess/serviceaccount/crd_controller.go.
   */
  readonly shortLived?: boolean;
}

export interface ObservedNode {
  readonly node: Node;
  readonly reading: NodeReading;
}

export type NodeReading =
  | { readonly kind: "read"; readonly facts: NodeFacts }
  /** Reachable, but without a config. */
  | { readonly kind: "maintenance" }
  | { readonly kind: "problem"; readonly problem: NodeProblem };

export type MachineStage =
  | "booting"
  | "installing"
  | "maintenance"
  | "rebooting"
  | "resetting"
  | "running"
  | "shutting down"
  | "unknown"
  | "upgrading";

/**
 * A node's state as Talos reports it. The role os:reader can read everything except `stagedConfig` and `lastSave`.
 * See Talos v1.13.9, pkg/machinery/resources/config/machine_config.go.
 */
export interface NodeFacts extends BootFacts {
  readonly hostname: string;
  /** Undefined until the node has loaded its config. */
  readonly role: Role | undefined;
  /** Name of the Kubernetes Node, if the kubelet registered one. */
  readonly kubernetesName?: string;
  /** Booted Talos version, `v1.13.8`. */
  readonly version: string;
  /** `metal`, `nocloud`, `container` … */
  readonly platform: string;
  readonly secureBoot: boolean;
  /** Undefined if the booted image isn't from an image factory. */
  readonly schematicId?: string;
  /** The booted schematic's YAML, as the factory embedded it. */
  readonly schematic?: string;
  readonly extensions: readonly LiveExtension[];
  readonly stage: MachineStage;
  readonly ready: boolean;
  readonly unmetConditions: readonly { readonly name: string; readonly reason: string }[];
  /** Unix seconds. Compare it with `hasRebooted`. */
  readonly bootTime: number;
  readonly services: readonly ServiceFacts[];
  /** The enabled pods of the control plane. Undefined on workers. */
  readonly staticPods?: readonly StaticPodFacts[];
  /**
   * A failed boot would fall back to the other entry (META tag 6). Talos removes the tag once the node is ready.
   * See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/drop_upgrade_fallback.go.
   */
  readonly fallbackPending: boolean;
  /** Other tools use all the META keys that could hold the record of an install. */
  readonly isMetaFull?: boolean;
  /** The format version of the install record, if it is too new to read. */
  readonly newerInstallFormat?: number;
  /**
   * Whether the node's KubePrism reaches any API server. Undefined on workers, or if it is turned off.
   * Without the API, the kubelet can't authorize Talos, and the status of the static pods freezes.
   * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/{kubelet_spec,kubelet_static_pod}.go.
   */
  readonly reachesApi?: boolean;
  /** The config on disk differs from the active config, because a config is staged or in try mode. */
  readonly stagedConfig: boolean;
  /**
   * Changes whenever the node saves a config, which try mode doesn't do. Undefined if none was saved since boot.
   * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
   */
  readonly lastSave?: string;
  /** The cluster's virtual IPs that this node holds. */
  readonly virtualAddresses: readonly string[];
  /** The link to Omni. Undefined if neither the config nor a kernel argument sets one up. */
  readonly sideroLink?: "connected" | "disconnected";
  readonly etcdState: EtcdState;
  /** The member's own status. Undefined on workers, and if etcd doesn't respond. */
  readonly etcd?: EtcdFacts;
}

/**
 * A static pod's status. Talos polls the kubelet every 15 seconds, so `state` and `restarts` can be that old.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/kubelet_static_pod.go.
 */
export interface StaticPodFacts {
  readonly name: StaticPod;
  /** `unknown`: Talos can't ask the kubelet, and sees no other sign of a failure. See `withMirrorPods`. */
  readonly state: "ready" | "not ready" | "absent" | "unknown";
  readonly restarts: number;
  /** The `talos.dev/*-version` annotations of the manifest for the active config: `config/config-file/secrets`. */
  readonly manifestVersion?: string;
}

export interface ServiceFacts {
  readonly id: string;
  readonly state: string;
  readonly healthy: boolean;
  /** The number of consecutive times that the process failed right after starting. Undefined if it runs normally. */
  readonly failedStarts?: number;
}

/** One member's view. Ids are hexadecimal, as etcd prints them. */
export interface EtcdFacts {
  readonly memberId: string;
  readonly leaderId: string;
  readonly isLearner: boolean;
  readonly raftIndex: bigint;
  readonly raftAppliedIndex: bigint;
  readonly databaseBytes: number;
  /** The size that the database would have after a defragmentation. */
  readonly usedBytes: number;
  /** The data format's version, such as `3.6.0`. It increases once all members have been upgraded. */
  readonly storageVersion?: string;
  readonly errors: readonly string[];
  /** Undefined if unknown. A learner, or a member without a leader, gives neither members nor alarms. */
  readonly members?: readonly EtcdMember[];
  readonly alarms?: readonly EtcdAlarm[];
}

export interface EtcdAlarm {
  readonly memberId: string;
  readonly kind: "NOSPACE" | "CORRUPT";
}

export interface EtcdMember {
  readonly id: string;
  readonly hostname: string;
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
}

export type KubernetesReading =
  | { readonly kind: "read"; readonly facts: KubernetesFacts }
  | { readonly kind: "problem"; readonly problem: KubernetesProblem };

/** The reason that Kubernetes couldn't be read. Contains no secrets and no text from a server. */
export interface KubernetesProblem extends Problem {
  readonly kind: "unreachable" | "credential" | "refused" | "timeout";
}

export interface KubernetesFacts {
  /** The API server's version, such as `v1.34.1`. */
  readonly version: string;
  readonly nodes: readonly KubernetesNode[];
  readonly pods: readonly KubernetesPod[];
  readonly budgets: readonly DisruptionBudget[];
  /** Undefined in a reading of one Node. */
  readonly upgraders?: UpgradersReading;
}

export type UpgradersReading =
  | { readonly kind: "read"; readonly found: readonly Upgrader[] }
  | { readonly kind: "problem"; readonly problem: KubernetesProblem };

/** An object that tells another tool to upgrade nodes. */
export interface Upgrader {
  readonly tool: "tuppr" | "system-upgrade-controller";
  /** The object's kind, such as `TalosUpgrade`. */
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
  /** What the object upgrades. Undefined if that is neither Talos nor Kubernetes. */
  readonly product?: Product;
  /** The target version, such as `v1.13.8`. */
  readonly version?: string;
  /** Selects Nodes. Undefined if it selects none. */
  readonly selector?: LabelSelector;
  /** The tool's controller is running, and the object isn't suspended. */
  readonly isActive: boolean;
  readonly isUpgrading: boolean;
  /** The Nodes being upgraded. Can be empty during an upgrade, such as between two Nodes. */
  readonly upgradingNodes: readonly string[];
}

export interface KubernetesNode {
  readonly name: string;
  /** Internal and external IP addresses. A dual-stack node has several. */
  readonly addresses: readonly string[];
  readonly controlPlane: boolean;
  readonly labels?: Readonly<Record<string, string>>;
  readonly ready: boolean;
  /** The kubelet runs, and reports that the pod network is missing. */
  readonly awaitsCni?: true;
  /** The active pressure conditions, such as `DiskPressure`. Undefined if there are none. */
  readonly pressure?: readonly string[];
  /** How many pods its kubelet admits. */
  readonly maxPods?: number;
  readonly unschedulable: boolean;
  /** The taints that repel pods, except those caused by a cordon or a condition. Undefined if there are none. */
  readonly taints?: readonly Taint[];
  /** Set if talos-chatops has marked the cordon as its own. */
  readonly cordon?: CordonMark;
  /** Set if the node has cordoned itself, or if a client such as talosctl has marked the cordon as its own. */
  readonly talosCordon?: "node" | "client";
  readonly kubeletVersion: string;
  /** The Talos version that the kubelet last reported, such as `v1.13.8`. */
  readonly talosVersion?: string;
  /** Changes with each boot. */
  readonly bootId?: string;
}

export interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

export type CordonMark = Stored<typeof cordonMarkSchema>;

export interface KubernetesPod {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly node?: string;
  readonly phase: string;
  readonly ready: boolean;
  readonly labels: Readonly<Record<string, string>>;
  /** Kind of the controlling owner, `DaemonSet`. */
  readonly owner?: string;
  readonly ownerName?: string;
  readonly ownerApiVersion?: string;
  /** When the kubelet accepted the pod, in Unix milliseconds. */
  readonly startedAt?: number;
  /** When `ready` last changed, in Unix milliseconds. */
  readonly readyChangedAt?: number;
  /** When a container last started again after it had crashed, in Unix milliseconds. A reboot isn't a crash. */
  readonly recoveredAt?: number;
  /** A static pod's mirror. */
  readonly mirror: boolean;
  /** For a mirror: the manifest that runs, as in `StaticPodFacts`. */
  readonly manifestVersion?: string;
  /** The total restart count of the pod's containers. */
  readonly restarts?: number;
  readonly deleting: boolean;
  /** The grace period of a terminating pod. `endsAt` is in Unix milliseconds, by the API server's clock. */
  readonly grace?: { readonly seconds: number; readonly endsAt: number };
  readonly hasEmptyDir?: boolean;
  readonly hasHostPath?: boolean;
  readonly hostNetwork?: boolean;
  /** The pod's IP address. */
  readonly address?: string;
  readonly priorityClass?: string;
  /** The pod mounts the node's CNI config directory. */
  readonly installsCni?: boolean;
  readonly tolerations?: readonly (Partial<Taint> & { readonly operator?: string })[];
  /** Why the pod isn't running, if Kubernetes reports a reason. `no-node` means that the pod is unschedulable. */
  readonly trouble?: "crashes" | "lacks-image" | "no-node";
  /** The pod's PersistentVolumeClaims, as `namespace/name`. */
  readonly claims?: readonly string[];
  /** By container name. */
  readonly images: Readonly<Record<string, string>>;
}

export interface DisruptionBudget {
  readonly namespace: string;
  readonly name: string;
  readonly selector: LabelSelector;
  readonly disruptionsAllowed: number;
  readonly currentHealthy: number;
  readonly desiredHealthy: number;
  /** Set if some of its pods are missing or unhealthy. */
  readonly lacksPods?: boolean;
}

/** An empty selector matches every pod in the namespace. */
export interface LabelSelector {
  readonly matchLabels: Readonly<Record<string, string>>;
  readonly matchExpressions: readonly {
    readonly key: string;
    readonly operator: "In" | "NotIn" | "Exists" | "DoesNotExist";
    readonly values: readonly string[];
  }[];
}
