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
      /** Kubernetes evicts no pod that has more than one budget. */
      readonly hasSeveralBudgets?: boolean;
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
  /** Forced server-side apply. The default field manager is `talos`, the one that Talos uses. */
  applyObject(
    object: ManifestObject,
    options: Abortable & { readonly manager?: string },
  ): Promise<"changed" | "unchanged" | "unknown-kind">;
  /** Creates or replaces the object. */
  putObject(object: ManifestObject, abortable: Abortable): Promise<"changed" | "unchanged" | "unknown-kind">;
  /** Succeeds if the object is already gone. */
  removeObject(name: ObjectName, abortable: Abortable): Promise<void>;
}

/** All methods throw a UserError `kubernetes_failed` or `kubernetes_unreachable`. */
export interface KubernetesControl extends ManifestControl, JobControl, TestPodControl {
  /** An admin's kubeconfig. Its server is the cluster's endpoint if that answers, and else a control plane node. */
  kubeconfig(abortable: Abortable): Promise<AdminKubeconfig>;
  /** Cordons the node and adds our mark. An existing cordon without our mark isn't changed. */
  cordon(nodeName: string, mark: CordonMark, abortable: Abortable): Promise<"cordoned" | "cordoned-by-other">;
  /** Does nothing without our mark. */
  uncordon(nodeName: string, abortable: Abortable): Promise<void>;
  /**
   * Starts a new election, by putting our name into the component's Lease. We never renew it.
   *
   * The leader exits after 10 seconds, and another instance takes the Lease after 15. So two never lead at once.
   */
  startElection(component: ElectedComponent, abortable: Abortable): Promise<void>;
  podsOn(nodeName: string, abortable: Abortable): Promise<readonly KubernetesPod[]>;
  /** The volumes in the Node's status. `inUse` are those that the kubelet hasn't unmounted. */
  volumesOn(nodeName: string, abortable: Abortable): Promise<Readonly<Record<"attached" | "inUse", readonly string[]>>>;
  /** Doesn't evict a newer pod with the same name. */
  evict(pod: Pick<KubernetesPod, "namespace" | "name" | "uid">, abortable: Abortable): Promise<Eviction>;
  /** Deletes a pod with its own grace period, regardless of budgets. Leaves a newer pod with the same name alone. */
  deletePod(pod: Pick<KubernetesPod, "namespace" | "name" | "uid">, abortable: Abortable): Promise<void>;
}
