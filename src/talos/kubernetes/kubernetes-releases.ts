/**
 * What each minor version of Kubernetes has added, locked and removed. A component exits if it gets a name that it
 * doesn't have, or the other value of a locked feature gate.
 *
 * The sources are in the Go modules k8s.io/kubernetes, apiserver, apiextensions-apiserver, client-go, component-base
 * and controller-manager. A minor version has a name if its first or a late patch release has it.
 * - gates: the constants in each `features` package. Locks: `versioned_feature_list.yaml` in `test/`
 * - flags: each command's `options` package. The list isn't complete
 * - plugins: `pkg/kubeapiserver/options/plugins.go`. APIs: the `install` package of each group in `pkg/apis`
 * - kinds: https://kubernetes.io/docs/reference/using-api/deprecation-guide/ and the changelogs
 */
import type { Component } from "../images/kubernetes-images.ts";

/**
 * Whitespace-separated lists of names. Flags are listed by component, and feature `gates` apply to all components.
 * `plugins` are admission plugins, and `apis` are the versions in the API server's `--runtime-config`.
 */
export type Names = Readonly<Partial<Record<Component | "gates" | "plugins" | "apis", string>>>;

export interface KubernetesRelease {
  readonly minor: number;
  /** The patch release that a sync uses as an intermediate step. Sidero Labs must have published its kubelet image. */
  readonly patch: number;
  /** The names that this release added. Recorded from 1.31 on. */
  readonly added?: Names;
  /** The newly locked feature gates, as `Name=onlyAcceptedValue`. The row for 1.32 includes all earlier locks. */
  readonly locked?: string;
  readonly removed: Names;
  /** Objects of these kinds can no longer be read. */
  readonly removedKinds?: readonly { readonly apiVersion: string; readonly kind: string }[];
}

export const kubernetesReleases: readonly KubernetesRelease[] = [
  {
    minor: 28,
    patch: 15,
    removed: {
      gates: `AdvancedAuditing CSIMigrationGCE CSIStorageCapacity DelegateFSGroupToCSIDriver DevicePlugins
        DisableAcceleratorUsageMetrics DryRun EndpointSliceTerminatingCondition KubeletCredentialProviders
        MixedProtocolLBService NetworkPolicyStatus PodHasNetworkCondition PodSecurity ServiceIPStaticSubrange
        ServiceInternalTrafficPolicy UserNamespacesStatelessPodsSupport WindowsHostProcessContainers`,
      "kube-scheduler": "lock-object-name lock-object-namespace",
    },
  },
  {
    minor: 29,
    patch: 14,
    removed: {
      gates: `CSIMigrationvSphere CronJobTimeZone DownwardAPIHugePages GRPCContainerProbe
        JobMutableNodeSchedulingDirectives JobTrackingWithFinalizers LegacyServiceAccountTokenNoAutoGeneration
        MultiCIDRRangeAllocator OpenAPIV3 ProbeTerminationGracePeriod RetroactiveDefaultStorageClass SeccompDefault
        TopologyManager`,
    },
    removedKinds: [{ apiVersion: "networking.k8s.io/v1alpha1", kind: "ClusterCIDR" }],
  },
  {
    minor: 30,
    patch: 14,
    removed: {
      gates: `APISelfSubjectReview CSIMigrationAzureFile ExpandedDNSConfig ExperimentalHostUserNamespaceDefaulting
        IPTablesOwnershipCleanup KubeletPodResources KubeletPodResourcesGetAllocatable
        LegacyServiceAccountTokenTracking MinimizeIPTablesRestore ProxyTerminatingEndpoints RemoveSelfLink
        SecurityContextDeny`,
      plugins: "SecurityContextDeny",
    },
  },
  {
    minor: 31,
    patch: 14,
    added: {
      gates: `AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests AnonymousAuthConfigurableEndpoints
        AuthorizeNodeWithSelectors AuthorizeWithSelectors ConcurrentWatchObjectDecode CoordinatedLeaderElection
        DRAControlPlaneController DisableAllocatorDualWrite ImageVolume ReloadKubeletServerCertificateFile
        ResilientWatchCacheInitialization ResourceHealthStatus SupplementalGroupsPolicy
        WatchCacheInitializationPostStartHook`,
      "kube-apiserver": "disable-http2-serving emulated-version storage-initialization-timeout",
      kubelet: "fail-cgroupv1",
      apis: "coordination.k8s.io/v1alpha1 resource.k8s.io/v1alpha3",
    },
    removed: {
      gates: `APIPriorityAndFairness CSIMigrationRBD CSINodeExpandSecret ConsistentHTTPGetHandlers
        CustomResourceValidationExpressions DefaultHostNetworkHostPortsInPodTemplates InTreePluginAWSUnregister
        InTreePluginAzureDiskUnregister InTreePluginAzureFileUnregister InTreePluginGCEUnregister
        InTreePluginOpenStackUnregister InTreePluginRBDUnregister InTreePluginvSphereUnregister JobReadyPods
        ReadWriteOncePod ServiceNodePortStaticSubrange SkipReadOnlyValidationGCE`,
      "kube-controller-manager": `horizontal-pod-autoscaler-downscale-delay horizontal-pod-autoscaler-upscale-delay
        volume-host-allow-local-loopback volume-host-cidr-denylist`,
      "kube-proxy": "proxy-port-range",
      kubelet: "iptables-drop-bit iptables-masquerade-bit keep-terminated-pod-volumes",
      plugins: "PersistentVolumeLabel",
      apis: "resource.k8s.io/v1alpha2",
    },
  },
  {
    minor: 32,
    patch: 13,
    added: {
      gates: `AllowOverwriteTerminationGracePeriodSeconds AllowUnsafeMalformedObjectDeletion BtreeWatchCache
        CBORServingAndStorage ClientsAllowCBOR ClientsPreferCBOR ComponentFlagz ComponentStatusz DRAAdminAccess
        DRAResourceClaimDeviceStatus ExternalServiceAccountTokenSigner InPlacePodVerticalScalingAllocatedStatus
        InPlacePodVerticalScalingExclusiveCPUs KubeletCrashLoopBackOffMax KubeletFineGrainedAuthz
        KubeletRegistrationGetOnExistsOnly PodLevelResources PodLifecycleSleepActionAllowZero PodLogsQuerySplitStreams
        RelaxedDNSSearchValidation RemoteRequestHeaderUID SELinuxChangePolicy SchedulerAsyncPreemption
        ServiceAccountNodeAudienceRestriction SystemdWatchdog WindowsCPUAndMemoryAffinity WindowsGracefulNodeShutdown`,
      "kube-apiserver": "requestheader-uid-headers service-account-signing-endpoint",
      "kube-controller-manager": "concurrent-daemonset-syncs",
      apis: "coordination.k8s.io/v1alpha2 resource.k8s.io/v1beta1",
    },
    locked: `APIListChunking=true AdmissionWebhookMatchConditions=true AggregatedDiscoveryEndpoint=true
      AllowServiceLBStatusOnNonLB=false AppArmor=true AppArmorFields=true CPUManager=true ComponentSLIs=true
      CronJobsScheduledAnnotation=true CustomResourceFieldSelectors=true DevicePluginCDIDevices=true
      DisableCloudProviders=true DisableKubeletCloudCredentialProviders=true EfficientWatchResumption=true
      ElasticIndexedJob=true JobPodFailurePolicy=true KubeProxyDrainingTerminatingNodes=true LoadBalancerIPMode=true
      LogarithmicScaleDown=true MemoryManager=true PDBUnhealthyPodEvictionPolicy=true
      PersistentVolumeLastPhaseTransitionTime=true PodDisruptionConditions=true PodIndexLabel=true
      PodSchedulingReadiness=true RemainingItemCount=true RetryGenerateName=true ServiceAccountTokenJTI=true
      ServiceAccountTokenNodeBindingValidation=true ServiceAccountTokenPodNodeInfo=true SizeMemoryBackedVolumes=true
      StatefulSetAutoDeletePVC=true StatefulSetStartOrdinal=true StrictCostEnforcementForVAP=true
      StrictCostEnforcementForWebhooks=true StructuredAuthorizationConfiguration=true WatchBookmark=true`,
    removed: {
      gates: `CloudDualStackNodeIPs DRAControlPlaneController HPAContainerMetrics KMSv2 KMSv2KDF
        LegacyServiceAccountTokenCleanUp MinDomainsInPodTopologySpread NewVolumeManagerReconstruction
        NodeOutOfServiceVolumeDetach PodHostIPs ServerSideApply ServerSideFieldValidation StableLoadBalancerNodeSet
        ValidatingAdmissionPolicy ZeroLimitedNominalConcurrencyShares`,
      apis: "coordination.k8s.io/v1alpha1",
    },
    removedKinds: [{ apiVersion: "resource.k8s.io/v1alpha3", kind: "PodSchedulingContext" }],
  },
  {
    minor: 33,
    patch: 6,
    added: {
      gates: `AggregatedDiscoveryRemoveBetaType AllowParsingUserUIDFromCertAuth ContainerStopSignals DRADeviceTaints
        DRAPartitionableDevices DRAPrioritizedList DeclarativeValidation DeclarativeValidationTakeover
        DeploymentReplicaSetTerminatingReplicas DisableCPUQuotaWithExclusiveCPUs GitRepoVolumeDriver
        HPAConfigurableTolerance InOrderInformers KubeletEnsureSecretPulledImages KubeletPSI
        KubeletServiceAccountTokenForCredentialProviders LegacySidecarContainers ListFromCacheSnapshot
        MutableCSINodeAllocatableCount PodObservedGenerationTracking PodTopologyLabelsAdmission
        PreferSameTrafficDistribution ReduceDefaultCrashLoopBackOffDecay SchedulerPopFromBackoffQ
        StorageCapacityScoring StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
        StrictIPCIDRValidation`,
      "kube-apiserver": "emulation-forward-compatible runtime-config-emulation-forward-compatible",
      plugins: "PodTopologyLabels",
      apis: "resource.k8s.io/v1beta2",
    },
    locked: `AnyVolumeDataSource=true BtreeWatchCache=true CPUManagerPolicyOptions=true CRDValidationRatcheting=true
      CSIMigrationPortworx=true HonorPVReclaimPolicy=true JobBackoffLimitPerIndex=true JobSuccessPolicy=true
      MatchLabelKeysInPodAffinity=true NFTablesProxyMode=true NodeInclusionPolicyInPodTopologySpread=true
      RecursiveReadOnlyMounts=true ServiceAccountTokenNodeBinding=true ServiceTrafficDistribution=true
      SidecarContainers=true TopologyAwareHints=true WatchFromStorageWithoutResourceVersion=false`,
    removed: {
      gates: `APIListChunking AdmissionWebhookMatchConditions AggregatedDiscoveryEndpoint AppArmor AppArmorFields
        CPUManager DisableCloudProviders DisableKubeletCloudCredentialProviders EfficientWatchResumption
        JobPodFailurePolicy KubeProxyDrainingTerminatingNodes PDBUnhealthyPodEvictionPolicy
        PersistentVolumeLastPhaseTransitionTime RemainingItemCount VolumeCapacityPriority WatchBookmark`,
      "kube-apiserver": "cloud-config cloud-provider",
    },
  },
  {
    minor: 34,
    patch: 3,
    added: {
      gates: `ClearingNominatedNodeNameAfterBinding ContainerRestartRules DRAConsumableCapacity
        DRADeviceBindingConditions DRAExtendedResource DRASchedulerFilterTimeout DetectCacheInconsistency EnvFiles
        HostnameOverride InPlacePodVerticalScalingExclusiveMemory KubeletPodResourcesListUseActivePods
        MatchLabelKeysInPodTopologySpreadSelectorMerge NominatedNodeNameForExpectation PodCertificateRequest
        PreventStaticPodAPIReferences ProbeHostPodSecurityStandards RelaxedServiceNameValidation
        SchedulerAsyncAPICalls SizeBasedListCostEstimate StatefulSetSemanticRevisionComparison
        StructuredAuthenticationConfigurationEgressSelector TokenRequestServiceAccountUIDValidation`,
      "kube-apiserver": `coordinated-leadership-lease-duration coordinated-leadership-renew-deadline
        coordinated-leadership-retry-period`,
      apis: "resource.k8s.io/v1",
    },
    locked: `APIServerTracing=true AnonymousAuthConfigurableEndpoints=true AuthorizeNodeWithSelectors=true
      AuthorizeWithSelectors=true ConsistentListFromCache=true JobPodReplacementPolicy=true
      KubeletCgroupDriverFromCRI=true KubeletTracing=true MultiCIDRServiceAllocator=true NodeSwap=true
      OrderedNamespaceDeletion=true PodLifecycleSleepAction=true PodLifecycleSleepActionAllowZero=true
      ProbeHostPodSecurityStandards=true RecoverVolumeExpansionFailure=true RelaxedDNSSearchValidation=true
      RelaxedEnvironmentVariableValidation=true ResilientWatchCacheInitialization=true SchedulerQueueingHints=true
      SeparateTaintEvictionController=true StreamingCollectionEncodingToJSON=true
      StreamingCollectionEncodingToProtobuf=true StructuredAuthenticationConfiguration=true WinDSR=true
      WinOverlay=true`,
    removed: {
      gates: `DevicePluginCDIDevices ElasticIndexedJob LegacySidecarContainers PodDisruptionConditions
        StatefulSetStartOrdinal`,
      kubelet: "cloud-config register-schedulable",
      apis: "networking.k8s.io/v1alpha1",
    },
  },
  {
    minor: 35,
    patch: 4,
    added: {
      gates: `AuthorizePodWebsocketUpgradeCreatePermission CRDObservedGenerationTracking CSIServiceAccountTokenSecrets
        ChangeContainerStatusOnKubeletRestart CloudControllerManagerWatchBasedRoutesReconciliation
        ConstrainedImpersonation DRADeviceTaintRules GangScheduling GenericWorkload InOrderInformersBatchProcess
        InPlacePodLevelResourcesVerticalScaling MutablePVNodeAffinity MutablePodResourcesForSuspendedJobs
        MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures OpportunisticBatching
        RestartAllContainersOnContainerExits StructuredAuthenticationConfigurationJWKSMetrics
        TaintTolerationComparisonOperators UserNamespacesHostNetworkSupport VolumeLimitScaling`,
      "kube-apiserver": "min-compatibility-version",
      "kube-controller-manager": `concurrent-device-taint-eviction-syncs controller-shutdown-timeout
        min-compatibility-version`,
      "kube-scheduler": "min-compatibility-version",
      plugins: "NodeDeclaredFeatureValidator",
      apis: "storagemigration.k8s.io/v1beta1",
    },
    locked: `AggregatedDiscoveryRemoveBetaType=true AllowOverwriteTerminationGracePeriodSeconds=false
      DisableAllocatorDualWrite=true DynamicResourceAllocation=true ExecProbeTimeout=true ImageMaximumGCAge=true
      InPlacePodVerticalScaling=true JobManagedBy=true PodObservedGenerationTracking=true
      PreferSameTrafficDistribution=true SupplementalGroupsPolicy=true SystemdWatchdog=true`,
    removed: {
      gates: `AllowServiceLBStatusOnNonLB ComponentSLIs CronJobsScheduledAnnotation LoadBalancerIPMode PodIndexLabel
        ProbeHostPodSecurityStandards SizeMemoryBackedVolumes StatefulSetAutoDeletePVC StrictCostEnforcementForVAP
        StrictCostEnforcementForWebhooks UserNamespacesPodSecurityStandards`,
      kubelet: "pod-infra-container-image",
      apis: "storagemigration.k8s.io/v1alpha1",
    },
  },
  {
    minor: 36,
    patch: 4,
    added: {
      gates: `AllowServiceExternalIPs AtomicFIFO CRIListStreaming ClientsAllowCARotation ClientsAllowTLSCacheGC
        ControllerManagerReleaseLeaderElectionLockOnExit DRAListTypeAttributes DRANodeAllocatableResources
        DRAResourceClaimGranularStatusAuthorization DRAResourcePoolStatus DRAWorkloadResourceClaims
        DeclarativeValidationBeta ExtendWebSocketsToKubelet ImageVolumeWithDigest
        InPlacePodVerticalScalingInitContainers ManifestBasedAdmissionControlConfig NativeHistograms
        PLEGOnDemandRelist PersistentVolumeClaimUnusedSinceTime PodLevelResourceManagers PodsAPI
        ReloadKubeletClientCAFile ResourceHealthStatusMessage ServiceCIDRStatusFieldWiping ShardedListAndWatch
        StaleControllerConsistencyDaemonSet StaleControllerConsistencyJob StaleControllerConsistencyReplicaSet
        StaleControllerConsistencyStatefulSet TopologyAwareWorkloadScheduling UnlockWhileProcessingFIFO
        WorkloadAwarePreemption WorkloadWithJob`,
      "kube-apiserver": "tls-curve-preferences",
      "kube-controller-manager": "concurrent-node-status-updates concurrent-resourceclaim-syncs tls-curve-preferences",
      "kube-scheduler": "tls-curve-preferences",
      plugins: "JobValidation PodGroupProtection PodGroupWorkloadExists PodResizeValidator",
      apis: "scheduling.k8s.io/v1alpha2",
    },
    locked: `CSIServiceAccountTokenSecrets=true DRAAdminAccess=true DeclarativeValidation=true
      DisableNodeKubeProxyVersion=true ExternalServiceAccountTokenSigner=true GitRepoVolumeDriver=false
      ImageVolume=true KubeletFineGrainedAuthz=true KubeletPSI=true KubeletPodResourcesDynamicResources=true
      KubeletPodResourcesGet=true MutableCSINodeAllocatableCount=true NodeLogQuery=true ProcMountType=true
      SELinuxChangePolicy=true SELinuxMountReadWriteOncePod=true SeparateCacheWatchRPC=false
      TopologyManagerPolicyOptions=true UserNamespacesSupport=true VolumeAttributesClass=true`,
    removed: {
      gates: `CSIMigrationPortworx HonorPVReclaimPolicy InPlacePodVerticalScalingAllocatedStatus
        InTreePluginPortworxUnregister MemoryManager ServiceTrafficDistribution StructuredAuthorizationConfiguration
        TopologyAwareHints WatchFromStorageWithoutResourceVersion`,
      apis: "autoscaling/v2beta1 autoscaling/v2beta2 scheduling.k8s.io/v1alpha1",
    },
  },
  {
    minor: 37,
    patch: 1,
    added: {
      gates: `APIServerWebhookAuthenticationToken AtomicWriteVolumeUserFields CompositePodGroup
        ConsistentListFromCacheSkipTimeoutFallback DRADerivedAttributes DRADeviceCompatibilityGroups
        DRAFractionalCapacityRange DRAOptionalNodeOperations DRAPartitionableDevicesType DefaultPodSysctls
        EmptyDirVolumeMode EtcdRangeStream EvictionRequestAPI ExcludeAdmissionWebhookVirtualResources
        GRPCContainerProbeTLS H2CContainerProbe HPAGeneration HPAOptimizedSelectorStore HugepageAwareEviction
        InPlacePodVerticalScalingMemoryBackedVolumes InPlacePodVerticalScalingSchedulerPreemption
        InterPodAffinityHostnameFastPath KubeProxyIPVS KubeProxyNFTablesLocalhostNodePorts
        KubeletAllocatedPodsEndpoint NFTablesNetlink NodeControllerLeaseCircuitBreaker NodeLifecycleConditions
        PodGroupPreemptionPolicy PodLevelResourcesFixDefaulting PodLevelResourcesFixKubeletQOSClass
        SchedulerPreQueueingHints StaleControllerConsistencyHPA StatefulSetRecreateStrategy VolumeBindMountOptions
        WatchListCompression WebhookRoundTripLoadBalancing`,
      "kube-controller-manager": "concurrent-disruption-syncs concurrent-node-lifecycle-syncs",
      apis: "scheduling.k8s.io/v1alpha3 storagemigration.k8s.io/v1",
    },
    locked: `DRAExtendedResource=true DRAPrioritizedList=true DRAResourceClaimDeviceStatus=true
      DeclarativeValidationTakeover=false DisableCPUQuotaWithExclusiveCPUs=true HPAConfigurableTolerance=true
      HostnameOverride=true InPlacePodVerticalScalingInitContainers=true NodeDeclaredFeatures=true
      PLEGOnDemandRelist=true PodReadyToStartContainersCondition=true RelaxedServiceNameValidation=true
      WatchCacheInitializationPostStartHook=true`,
    removed: {
      gates: `APIServerTracing AnonymousAuthConfigurableEndpoints AnyVolumeDataSource AuthorizeNodeWithSelectors
        AuthorizeWithSelectors BtreeWatchCache ConsistentListFromCache GangScheduling JobBackoffLimitPerIndex
        JobPodReplacementPolicy JobSuccessPolicy LogarithmicScaleDown OrderedNamespaceDeletion PodLifecycleSleepAction
        PodLifecycleSleepActionAllowZero PreventStaticPodAPIReferences RelaxedDNSSearchValidation
        ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints SidecarContainers
        StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf StructuredAuthenticationConfiguration
        WorkloadAwarePreemption`,
      kubelet: `application-metrics-count-limit boot-id-file container-hints containerd containerd-namespace
        enable-load-reader event-storage-age-limit event-storage-event-limit global-housekeeping-interval
        log-cadvisor-usage machine-id-file storage-driver-buffer-duration storage-driver-db storage-driver-host
        storage-driver-password storage-driver-secure storage-driver-table storage-driver-user`,
      plugins: "JobValidation PodGroupWorkloadExists",
      apis: "scheduling.k8s.io/v1alpha2",
    },
    removedKinds: [
      { apiVersion: "scheduling.k8s.io/v1alpha2", kind: "Workload" },
      { apiVersion: "scheduling.k8s.io/v1alpha2", kind: "PodGroup" },
    ],
  },
  {
    // The module k8s.io/kubernetes was read at v1.38.0-rc.0, and the others at v0.38.0.
    minor: 38,
    patch: 0,
    added: {
      gates: `AllocatorPoolBufferCap CSIControllerGetNodeInfo CSIGlobalMountReconstruction
        CertificateSigningRequestMLDSA CgroupNamespacesSupport CgroupOptions ClientsAllowConnectionPool
        ClientsAllowConnectionPoolFailureAvoidance CloudNodeAdditionalLabelsReconciliation ConditionalAuthorization
        ConsistentGetFromCache ContainerScopedProbes DRAExtendedResourceCapacity DRAPreemption
        DRASharedConsumableCapacity DynamicContainers DynamicNodeLocalEphemeralVolumes InPlaceNodeResourceResize
        KubeAPIServerWorkloadsTrust KubeServingCertificatesSigner LeaderElectionRecovery ManagedFieldsOptOut
        ManagedFieldsOptOutClient NetworkIsolatedPods NodeMemoryReservationPolicy OpenAPIV2LazyBuild PerPodPIDLimit
        PodCertificateMLDSA PodFailurePolicyName PodLevelResourcesFixInitContainerLimits RequestCostAggregation
        SecurityProfileOCI ServiceAccountTokenMLDSA WatchCacheStallResume WatchFromStorageWithoutPrevKV
        WatchListClientConcurrentDecoding WorkloadControlledSwap WorkloadWithDeployment`,
      "kube-apiserver": `disable-pod-subresources enable-endpoint-load-metrics storage-compression-config
        watch-cache-max-events`,
      "kube-controller-manager": `cluster-domain concurrent-eviction-request-syncs
        concurrent-imperative-eviction-responder-syncs leader-elect-recovery-deadline service-serving-signer-cert
        service-serving-signer-key service-serving-trust-bundle`,
      plugins: "AuthorizationConditionsEnforcer",
      apis: "authorization.k8s.io/v1alpha1",
    },
    locked: `AuthorizePodWebsocketUpgradeCreatePermission=true DRADeviceBindingConditions=true
      DRADeviceTaintRules=true DRADeviceTaints=true DRAPartitionableDevices=true ExtendWebSocketsToKubelet=true
      HPAGeneration=true InPlacePodLevelResourcesVerticalScaling=true PodCertificateRequest=true
      PodLevelResources=true PodLevelResourcesFixDefaulting=true PodLevelResourcesFixKubeletQOSClass=true
      PortForwardWebsockets=true StrictIPCIDRValidation=true TranslateStreamCloseWebsocketRequests=true WatchList=true
      WatchListClient=true`,
    removed: {
      gates: `AggregatedDiscoveryRemoveBetaType AllowOverwriteTerminationGracePeriodSeconds CRDValidationRatcheting
        CustomResourceFieldSelectors DisableAllocatorDualWrite DynamicResourceAllocation ExecProbeTimeout
        InPlacePodVerticalScaling JobManagedBy KubeletTracing MatchLabelKeysInPodAffinity MultiCIDRServiceAllocator
        NFTablesProxyMode NodeSwap PodGroupPreemptionPolicy PodSchedulingReadiness PreferSameTrafficDistribution
        RecoverVolumeExpansionFailure RecursiveReadOnlyMounts RelaxedEnvironmentVariableValidation
        SeparateTaintEvictionController ServiceAccountTokenJTI ServiceAccountTokenNodeBinding
        ServiceAccountTokenNodeBindingValidation ServiceAccountTokenPodNodeInfo SupplementalGroupsPolicy
        SystemdWatchdog WinDSR WinOverlay WindowsHostNetwork`,
    },
  },
];
