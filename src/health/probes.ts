/** The read-only ports for observing a cluster. */
import type { Node } from "../desired/cluster/cluster.ts";
import type { StaticPod } from "../talos/images/kubernetes-images.ts";
import type { KubernetesPod, KubernetesReading, NodeFacts, NodeReading, TalosAccess } from "./observation.ts";

export interface Abortable {
  readonly signal: AbortSignal;
}

export interface NodeProbe {
  readonly access: TalosAccess;
  /** Reads a node's full state. Failures are returned in the reading, so this rejects only if the signal aborts. */
  observe(node: Node, abortable: Abortable): Promise<NodeReading>;
  /**
   * Reads just the stage and readiness, with one API call instead of the twenty that `observe` makes.
   * Returns undefined if they can't be read. Rejects only if the signal aborts.
   */
  machineStatus(node: Node, abortable: Abortable): Promise<MachineStatus | undefined>;
}

export type MachineStatus = Pick<NodeFacts, "stage" | "ready">;

/** Inspects a node's components, and needs os:admin. Methods throw UserError `unreachable` or `credential_invalid`. */
export interface ComponentProbe extends EffectProbe, OutboundProbe {
  components(node: Node, abortable: Abortable): Promise<ComponentFacts>;
  /** The bootstrap manifests that a control plane node generates from its config. */
  manifests(node: Node, abortable: Abortable): Promise<readonly Manifest[]>;
  /** The last lines of a log. They are untrusted and can contain secrets. */
  logTail(node: Node, source: LogSource, abortable: Abortable): Promise<readonly string[]>;
}

/** Shows whether a node's config is in effect. Methods throw UserError `unreachable` or `credential_invalid`. */
export interface EffectProbe {
  /** The controllers that are stopped by a failure, or have failed since the node got its active config. */
  controllers(node: Node, abortable: Abortable): Promise<readonly ControllerFailure[]>;
  /** Lists the Talos resources of one type. Empty if the node doesn't have the type, or the role can't read it. */
  resources(
    node: Node,
    kind: { readonly namespace: string; readonly type: string },
    abortable: Abortable,
  ): Promise<readonly TalosResource[]>;
  endpointsOf(node: Node, hostname: string, abortable: Abortable): Promise<NodeEndpoints>;
  /** Checks that each of these endpoints accepts a new connection, and that a new run would reach the node. */
  acceptsConnection(node: Node, endpoints: readonly string[], abortable: Abortable): Promise<boolean>;
}

/**
 * Tests a node's connections to other hosts. Nothing is stored on the node, and no call takes over ten seconds.
 *
 * The `reaches…` methods return whether the host responded to the node.
 * @throws UserError `unreachable` or `credential_invalid` if the request to the node itself fails
 */
export interface OutboundProbe {
  /** Makes the node resolve a new name, which can't be cached. "No such host" counts as success. */
  reachesNameserver(node: Node, abortable: Abortable): Promise<boolean>;
  reachesTimeServer(node: Node, server: string, abortable: Abortable): Promise<boolean>;
  /**
   * Makes the node request a nonexistent tag with its mirrors and credentials. Only "not found" counts as success.
   * @param repository such as `ghcr.io/siderolabs/kubelet`
   */
  reachesRegistry(node: Node, repository: string, abortable: Abortable): Promise<boolean>;
  /** Checks from the runner, without credentials, that a mirror URL returns 404. Rejects only if the signal aborts. */
  isNotFound(url: string, abortable: Abortable): Promise<boolean>;
}

export interface NodeEndpoints {
  /** The talosconfig endpoints that lead directly to the node with the given hostname, and accept a new connection. */
  readonly own: readonly string[];
  /** Another endpoint was unreachable, and might lead to the node too. */
  readonly hasUnreachable: boolean;
}

export interface ControllerFailure {
  /** The controller's name, such as `k8s.KubeletSpecController`. */
  readonly controller: string;
  /** The errors with the active config, oldest first, or else the last earlier error. They can contain secrets. */
  readonly errors: readonly string[];
  /** Unix milliseconds, by the node's clock. */
  readonly failedAt: number;
  /**
   * The controller is waiting for Talos to restart it, which takes up to 90 seconds.
   * See cosi-project/runtime v1.14.1, pkg/controller/runtime/internal/rruntime/rruntime.go.
   */
  readonly isStopped: boolean;
  readonly hasTriedConfig: boolean;
}

/** A Talos resource. `id` and `spec` can contain secrets. Times are Unix milliseconds, by the node's clock. */
export interface TalosResource<Spec = unknown> {
  readonly id: string;
  /** Starts at 1 with each boot. */
  readonly version: number;
  readonly createdAt: number;
  readonly updatedAt: number;
  readonly spec: Spec;
}

export interface LogSource {
  /** A Talos service, or a container of `pod`. */
  readonly name: string;
  /** `namespace/name` */
  readonly pod?: string;
}

/** Limits what is read from Kubernetes. The reading may still contain more than was requested. */
export interface KubernetesScope {
  /** Only this Node, and no budgets or upgraders. Default: all Nodes. */
  readonly node?: string;
  /** Only the pods on these Nodes. The empty name selects those that have no node yet. Default: all pods. */
  readonly podsOn?: readonly string[];
  /** Only the pods in this namespace. Default: all namespaces. */
  readonly namespace?: string;
  /** With `podsOn`: also the pods in kube-system whose label `k8s-app` is one of these, wherever they are. */
  readonly systemApps?: readonly string[];
}

/** `unreachable` means that the API server can't reach the kubelet, or that the request hangs. */
export type KubeletResponse =
  { readonly kind: "read"; readonly text: string } | { readonly kind: "unreachable" | "failed" };

export interface KubernetesProbe {
  /** Rejects only if the signal aborts. */
  observe(options: Abortable & KubernetesScope): Promise<KubernetesReading>;
  /** Lists at least the pods in these namespaces. @throws UserError `kubernetes_failed`, `kubernetes_unreachable` */
  podsIn(namespaces: readonly string[], abortable: Abortable): Promise<readonly KubernetesPod[]>;
  /** Checks that this node's own API server responds over a new connection. Rejects only if the signal aborts. */
  isServing(node: Node, abortable: Abortable): Promise<boolean>;
  /** Checks that the cluster's endpoint answers over a new connection. Rejects only if the signal aborts. */
  reachesEndpoint(abortable: Abortable): Promise<boolean | "unresolved">;
  /**
   * Checks that this node's own API server authorizes the client's request. Rejects only if the signal aborts.
   * @returns undefined if the API server is unreachable
   */
  admits(node: Node, client: ApiClient, abortable: Abortable): Promise<boolean | undefined>;
  /**
   * Reads the Lease by which the instances of a component elect their leader.
   * @returns undefined if there is none
   * @throws UserError `kubernetes_failed`, `kubernetes_unreachable`
   */
  leaderLease(component: ElectedComponent, abortable: Abortable): Promise<LeaderLease | undefined>;
  /**
   * Asks the kubelet of a Node through the API server, as `kubectl logs` does. Rejects only if the signal aborts.
   * @param options.server the control plane node whose API server asks (default: any that answers)
   */
  askKubelet(
    nodeName: string,
    path: "healthz" | "pods",
    options: Abortable & { readonly server?: Node },
  ): Promise<KubeletResponse>;
  /**
   * Checks whether the API serves a path, such as that of an API group. The answer is kept for the whole connection.
   * @throws UserError `kubernetes_failed`, `kubernetes_unreachable`
   */
  hasPath(path: string, abortable: Abortable): Promise<boolean>;
  /**
   * Sends a GET request to a pod through the API server's proxy.
   * @returns the parsed JSON, or undefined if the body is something else
   * @throws UserError `kubernetes_failed`, `kubernetes_unreachable`
   */
  askPod(request: PodRequest, abortable: Abortable): Promise<unknown>;
  /** Reads objects for the checks. A missing object or kind gives an empty list. @throws UserError `kubernetes_failed` */
  resources(
    query: {
      readonly apiVersion: string;
      readonly kind: string;
      readonly name?: string;
      readonly namespace?: string;
      /** A label selector, such as `owner=helm`. */
      readonly labels?: string;
      /** Throw if the cluster has no such kind (default: it has no objects). */
      readonly requiresKind?: boolean;
    },
    abortable: Abortable,
  ): Promise<readonly unknown[]>;
}

export type PodName = Pick<KubernetesPod, "namespace" | "name">;

export interface PodRequest {
  readonly pod: PodName;
  readonly port: number;
  /** The API server accepts any certificate of the pod, and presents none of its own. */
  readonly usesTls?: boolean;
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
}

/** A Kubernetes component's identity at the API server, and a request that the component depends on. */
export interface ApiClient {
  readonly user: string;
  readonly group?: string;
  /** A list or an object: `/api/v1/nodes/talos-m01`. */
  readonly path: string;
}

/** A component with leader election. Standby instances are ready even if their config is broken. */
export type ElectedComponent = Exclude<StaticPod, "kube-apiserver">;

export interface LeaderLease {
  /** The leader's hostname, `_`, and an id that is new with each start. Empty if there is no leader. */
  readonly holder: string;
  /** The last renewal, which a running leader updates every two seconds. */
  readonly renewedAt: string;
  /** How long after the last renewal another instance may take over the Lease. */
  readonly seconds: number;
}

/** Reads single Kubernetes objects. Both methods throw UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface ObjectProbe {
  /** Reads an object. Returns undefined if the object or its kind doesn't exist. */
  readObject(name: ObjectName, abortable: Abortable): Promise<ManifestObject | undefined>;
  /** Returns the object after a dry run of a forced server-side apply (with `applies`) or of a replace. */
  previewObject(
    object: ManifestObject,
    options: Abortable & { readonly applies: boolean },
  ): Promise<ManifestObject | "rejected">;
}

export interface ImageRegistry {
  /**
   * Checks whether an image exists.
   * @returns `later` if the registry is only queried after approval. Undefined or a `UserError` means unknown.
   */
  hasImage(reference: string, abortable: Abortable): Promise<boolean | "later" | undefined>;
  /** Lists an image's architectures, such as `arm64`. Empty or undefined if the registry doesn't report them. */
  architecturesOf(reference: string, abortable: Abortable): Promise<readonly string[] | undefined>;
}

export interface ComponentFacts {
  /** The enabled components, as Talos is configured to run them. */
  readonly images: Readonly<Partial<Record<StaticPod | "kubelet", string>>>;
}

export interface ObjectName {
  /** Empty for the core group. */
  readonly group: string;
  /** Default: the server's preferred version. */
  readonly version?: string;
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
}

export interface Manifest {
  /** Priority and name: `10-kube-proxy`. */
  readonly id: string;
  readonly objects: readonly ManifestObject[];
}

export interface ManifestObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly annotations?: Readonly<Record<string, string>> | null;
    readonly [field: string]: unknown;
  };
  readonly [field: string]: unknown;
}
