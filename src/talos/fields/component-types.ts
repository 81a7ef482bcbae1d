/**
 * The Kubernetes types that Talos converts free-form YAML into, such as the kubelet's config, as of Kubernetes 1.38.
 * Talos validates with the Kubernetes library that it was built with, regardless of the version that the node runs.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/kubelet_spec.go.
 */

export type ComponentType =
  | ScalarType
  | "any"
  | { readonly kind: "list" | "map"; readonly item: ComponentType }
  | { readonly kind: "struct"; readonly fields: ReadonlyMap<string, ComponentType> };

export type ScalarType = "bool" | "int" | "float" | "string" | "duration" | "duration-or-int" | "quantity" | "time";

const list = (item: ComponentType): ComponentType => ({ kind: "list", item });
const map = (item: ComponentType): ComponentType => ({ kind: "map", item });
const struct = (fields: Readonly<Record<string, ComponentType>>): ComponentType => ({
  kind: "struct",
  fields: new Map(Object.entries(fields)),
});

/** Declares several keys of the same type. `names` is separated by whitespace. */
const keys = (type: ComponentType, names: string) => Object.fromEntries(names.split(/\s+/).map((name) => [name, type]));

const typeMeta = keys("string", "apiVersion kind");
const logStreams = struct({ splitStream: "bool", infoBufferSize: "quantity" });

/** https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/ */
export const kubeletType = struct({
  ...typeMeta,
  ...keys(
    "bool",
    `cgroupsPerQOS cpuCFSQuota enableContentionProfiling enableControllerAttachDetach enableDebugFlagsHandler
    enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler enableSystemLogQuery
    failCgroupV1 failSwapOn kernelMemcgNotification localStorageCapacityIsolation makeIPTablesUtilChains
    mergeDefaultEvictionSettings protectKernelDefaults registerNode rotateCertificates runOnce seccompDefault
    serializeImagePulls serverTLSBootstrap singleProcessOOMKill`,
  ),
  ...keys(
    "int",
    `containerLogMaxFiles containerLogMaxWorkers eventBurst eventRecordQPS evictionMaxPodGracePeriod healthzPort
    imageGCHighThresholdPercent imageGCLowThresholdPercent iptablesDropBit iptablesMasqueradeBit kubeAPIBurst
    kubeAPIQPS maxOpenFiles maxParallelImagePulls maxPods nodeLeaseDurationSeconds nodeStatusMaxImages
    oomScoreAdj podPidsLimit podsPerCore port readOnlyPort registryBurst registryPullQPS`,
  ),
  ...keys(
    "string",
    `address cgroupDriver cgroupRoot clientCertificateKeyAlgorithm clusterDomain
    configMapAndSecretChangeDetectionStrategy containerLogMaxSize containerRuntimeEndpoint contentType
    cpuManagerPolicy hairpinMode healthzBindAddress imagePullCredentialsVerificationPolicy imageServiceEndpoint
    kubeReservedCgroup kubeletCgroups memoryManagerPolicy memoryReservationPolicy podCIDR podLogsDir providerID
    reservedSystemCPUs resolvConf serverCertificateKeyAlgorithm showHiddenMetricsForVersion staticPodPath staticPodURL
    systemCgroups systemReservedCgroup tlsCertFile tlsMinVersion tlsPrivateKeyFile topologyManagerPolicy
    topologyManagerScope volumePluginDir`,
  ),
  ...keys(
    "duration",
    `containerLogMonitorInterval cpuCFSQuotaPeriod cpuManagerReconcilePeriod evictionPressureTransitionPeriod
    fileCheckFrequency httpCheckFrequency imageMaximumGCAge imageMinimumGCAge nodeStatusReportFrequency
    nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod shutdownGracePeriodCriticalPods
    streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod`,
  ),
  ...keys(
    list("string"),
    `allowedUnsafeSysctls clusterDNS enforceNodeAllocatable preloadedImagesVerificationAllowlist tlsCipherSuites`,
  ),
  ...keys(
    map("string"),
    `cpuManagerPolicyOptions defaultPodSysctls evictionHard evictionMinimumReclaim evictionSoft
    evictionSoftGracePeriod kubeReserved qosReserved systemReserved topologyManagerPolicyOptions`,
  ),
  // Talos manages these two, and `talosctl validate` refuses them. See Talos v1.13.9, pkg/machinery/kubelet/kubelet.go.
  ...keys("any", "authentication authorization"),
  crashLoopBackOff: struct({ maxContainerRestartPeriod: "duration" }),
  featureGates: map("bool"),
  logging: struct({
    format: "string",
    flushFrequency: "duration-or-int",
    verbosity: "int",
    vmodule: list(struct({ filePattern: "string", verbosity: "int" })),
    options: struct(keys(logStreams, "text json")),
  }),
  memorySwap: struct({ swapBehavior: "string" }),
  memoryThrottlingFactor: "float",
  registerWithTaints: list(struct({ ...keys("string", "key value effect"), timeAdded: "time" })),
  reservedMemory: list(struct({ numaNode: "int", limits: map("quantity") })),
  shutdownGracePeriodByPodPriority: list(struct(keys("int", "priority shutdownGracePeriodSeconds"))),
  staticPodURLHeader: map(list("string")),
  tlsCurvePreferences: list("int"),
  tracing: struct({ endpoint: "string", samplingRatePerMillion: "int" }),
  userNamespaces: struct({ idsPerPod: "int" }),
});

/** The minimum Talos version for each kubelet config key that was added after Talos 1.9. */
export const kubeletKeysSince: ReadonlyMap<string, string> = new Map([
  ["imagePullCredentialsVerificationPolicy", "1.10"],
  ["mergeDefaultEvictionSettings", "1.10"],
  ["preloadedImagesVerificationAllowlist", "1.10"],
  ["userNamespaces", "1.10"],
  // Talos 1.13.0 was still built with Kubernetes 1.35. See Talos v1.13.0, go.mod.
  ["memoryReservationPolicy", "1.13.1"],
  ["tlsCurvePreferences", "1.13.1"],
  ["defaultPodSysctls", "1.14"],
  ["clientCertificateKeyAlgorithm", "1.15"],
  ["serverCertificateKeyAlgorithm", "1.15"],
]);

const omissions = { omitStages: list("string"), omitManagedFields: "bool" } as const;

/** https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/ */
export const auditPolicyType = struct({
  ...typeMeta,
  ...omissions,
  metadata: struct({
    ...keys("string", "name generateName namespace selfLink uid resourceVersion"),
    ...keys("int", "generation deletionGracePeriodSeconds"),
    ...keys("time", "creationTimestamp deletionTimestamp"),
    ...keys(map("string"), "labels annotations"),
    ...keys(list("any"), "ownerReferences managedFields"),
    finalizers: list("string"),
  }),
  rules: list(
    struct({
      ...omissions,
      ...keys(list("string"), "users userGroups verbs namespaces nonResourceURLs"),
      level: "string",
      resources: list(struct({ group: "string", ...keys(list("string"), "resources resourceNames") })),
    }),
  ),
});

const pluginSet = struct(keys(list(struct({ name: "string", weight: "int" })), "enabled disabled"));
const extensionPoints = `preEnqueue queueSort preFilter filter postFilter preScore score reserve permit preBind bind
  postBind multiPoint`;

/**
 * https://kubernetes.io/docs/reference/config-api/kube-scheduler-config.v1/
 *
 * Talos ignores unknown scheduler keys, so this type lists only the keys that every Talos version knows.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/control_plane_final.go.
 */
export const schedulerType = struct({
  ...typeMeta,
  ...keys("bool", "enableProfiling enableContentionProfiling delayCacheUntilActive"),
  ...keys("int", "parallelism percentageOfNodesToScore podInitialBackoffSeconds podMaxBackoffSeconds"),
  clientConnection: struct({
    ...keys("string", "kubeconfig acceptContentTypes contentType"),
    qps: "float",
    burst: "int",
  }),
  extenders: list(
    struct({
      ...keys("string", "urlPrefix filterVerb preemptVerb prioritizeVerb bindVerb"),
      ...keys("bool", "enableHTTPS nodeCacheCapable ignorable"),
      httpTimeout: "duration",
      managedResources: list(struct({ name: "string", ignoredByScheduler: "bool" })),
      tlsConfig: struct({ insecure: "bool", ...keys("string", "serverName certFile keyFile caFile") }),
      weight: "int",
    }),
  ),
  leaderElection: struct({
    leaderElect: "bool",
    ...keys("duration", "leaseDuration renewDeadline retryPeriod"),
    ...keys("string", "resourceLock resourceName resourceNamespace"),
  }),
  profiles: list(
    struct({
      schedulerName: "string",
      percentageOfNodesToScore: "int",
      plugins: struct(keys(pluginSet, extensionPoints)),
      pluginConfig: list(struct({ name: "string" })),
    }),
  ),
});
