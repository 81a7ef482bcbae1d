/** The port that writes to Kubernetes. Search for `kubernetesControl` to find its callers. */
import type { CordonMark, KubernetesPod } from "../../health/observation.ts";
import type { Abortable, ElectedComponent, ManifestObject, ObjectName, ObjectProbe } from "../../health/probes.ts";
import type { JobControl } from "./job-control.ts";
import type { TestPodControl } from "./test-pod-control.ts";

export type Eviction =
  | { readonly kind: "evicted" }
  | { readonly kind: "gone" }
  | {
      readonly kind: "blocked";
      readonly budget?: string;
      /** The pod matches more than one disruption budget, so Kubernetes refuses to evict it. */
      readonly hasSeveralBudgets?: boolean;
      /** The message of the admission webhook that refused the eviction. It is untrusted. */
      readonly denial?: string;
      readonly retryAfterSeconds?: number;
    };

export interface AdminKubeconfig {
  /** Contains a private key. */
  readonly text: string;
  readonly server: string;
  /** The cluster's endpoint, usually a virtual IP. */
  readonly endpoint: string;
}

/** Changes the objects of the bootstrap manifests. It throws the same errors as `KubernetesControl`. */
export interface ManifestControl extends ObjectProbe {
  /**
   * Applies an object with forced server-side apply. The field manager defaults to `talos`, as in Talos itself.
   * See `KubernetesFieldManagerName` in Talos v1.13.9, pkg/machinery/constants/constants.go.
   */
  applyObject(
    object: ManifestObject,
    options: Abortable & { readonly manager?: string },
  ): Promise<"changed" | "unchanged" | "unknown-kind">;
  /** Creates or replaces the object. */
  putObject(object: ManifestObject, abortable: Abortable): Promise<"changed" | "unchanged" | "unknown-kind">;
  /** Deletes an object. Succeeds if the object is already gone. */
  removeObject(name: ObjectName, abortable: Abortable): Promise<void>;
}

/** All methods throw a UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface KubernetesControl extends ManifestControl, JobControl, TestPodControl {
  /** Returns an admin kubeconfig for the cluster endpoint or, if that is unreachable, for a control plane node. */
  kubeconfig(abortable: Abortable): Promise<AdminKubeconfig>;
  /** Cordons the node and adds our mark. An existing cordon without our mark isn't changed. */
  cordon(nodeName: string, mark: CordonMark, abortable: Abortable): Promise<"cordoned" | "cordoned-by-other">;
  /** Uncordons the node, but only if the cordon has our mark. */
  uncordon(nodeName: string, abortable: Abortable): Promise<void>;
  /**
   * Forces a leader election by writing our name into the component's Lease, without ever renewing it.
   *
   * The leader exits after 10 seconds, and another instance acquires the Lease after 15, so two never lead at once.
   */
  startElection(component: ElectedComponent, abortable: Abortable): Promise<void>;
  podsOn(nodeName: string, abortable: Abortable): Promise<readonly KubernetesPod[]>;
  /** Lists the volumes in the Node's status. `inUse` holds the volumes that the kubelet hasn't unmounted. */
  volumesOn(nodeName: string, abortable: Abortable): Promise<Readonly<Record<"attached" | "inUse", readonly string[]>>>;
  /** Requests a pod's eviction. A newer pod with the same name isn't evicted. */
  evict(pod: Pick<KubernetesPod, "namespace" | "name" | "uid">, abortable: Abortable): Promise<Eviction>;
  /** Deletes a pod with its own grace period, regardless of budgets. Leaves a newer pod with the same name alone. */
  deletePod(pod: Pick<KubernetesPod, "namespace" | "name" | "uid">, abortable: Abortable): Promise<void>;
}
