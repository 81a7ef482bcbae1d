/** Durations in simulated milliseconds, typical for small machines. */
export interface KubernetesTiming {
  /** From a new ReplicaSet until its first pods exist. */
  readonly replicaSetMs: number;
  /** From the deletion of a namespace until its contents are deleted. */
  readonly namespaceMs: number;
  /** From being assigned to a node until ready. */
  readonly podStartMs: number;
  /** From the creation of a test pod until it has ended. */
  readonly testPodMs: number;
  /** From SIGTERM until a well-behaved pod is gone. */
  readonly podStopMs: number;
  /** From the start of the kubelet until its node is Ready. */
  readonly nodeReadyMs: number;
  /** From the kubelet's last heartbeat until its node counts as lost. */
  readonly nodeLostMs: number;
  /** From a new manifest, or the kubelet's start, until a static pod is ready. */
  readonly staticPodMs: number;
  /** How much longer than that the API server takes. */
  readonly apiServerExtraMs: number;
  /** From a change of a static pod until Talos asks the kubelet about it. */
  readonly podStatusMs: number;
  /** From a failed attempt to replace a mirror pod until the next one. */
  readonly mirrorRetryMs: number;
  /** How long a request waits while etcd has no leader. */
  readonly etcdTimeoutMs: number;
}

export const usualTiming: KubernetesTiming = {
  replicaSetMs: 100,
  namespaceMs: 5000,
  podStartMs: 4000,
  testPodMs: 2000,
  podStopMs: 2000,
  nodeReadyMs: 3000,
  nodeLostMs: 40_000,
  staticPodMs: 8000,
  apiServerExtraMs: 0,
  podStatusMs: 15_000,
  mirrorRetryMs: 80_000,
  etcdTimeoutMs: 7000,
};

/** Real static pods on a busy machine took 19 to 62 seconds. Tests choose it if the length of an outage matters. */
export const measuredTiming: Partial<KubernetesTiming> = { staticPodMs: 19_000, apiServerExtraMs: 43_000 };
