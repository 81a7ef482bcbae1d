import { kept, list, map, merged, object, pointer, required, requiredString, shown, since, uint } from "./field.ts";

const configFile = object({ content: shown("text", requiredString), mountPath: requiredString });

const registryEndpoint = object({ url: shown("url", required(kept("url"))), overridePath: pointer("bool") });

const certificateAndKey = object({
  cert: shown("certificate", required("pem-certificate")),
  key: shown("secret", required("pem-key")),
});

const provisioning = object({ diskSelector: required(object({ match: required("cel") })), wipe: pointer("bool") });

/** The schemas of the host, registry and runtime documents, by kind. field.ts explains the builders. */
export const systemFields = {
  CPUScalingConfig: since(
    "1.15",
    object({
      name: requiredString,
      selector: object({ match: "cel" }),
      governor: "string",
      energyPerformancePreference: "string",
      minFrequencyKhz: uint,
      maxFrequencyKhz: uint,
    }),
  ),
  CRIBaseRuntimeSpecConfig: since("1.14", object({ overrides: merged("replace", shown("opaque", map("any"))) })),
  CRICustomizationConfig: since("1.14", object({ name: requiredString, content: shown("text", kept("string")) })),
  EnvironmentConfig: since("1.13", object({ variables: shown("text", kept(map("string"))) })),
  EtcFileConfig: since(
    "1.14",
    object({ name: requiredString, mode: kept("file-mode"), contents: shown("text", kept("string")) }),
  ),
  EventSinkConfig: object({ endpoint: shown("url", required(kept("host-port"))) }),
  ExtensionServiceConfig: object({
    name: requiredString,
    configFiles: merged({ key: "mountPath" }, list(configFile)),
    environment: shown("text", list("string")),
  }),
  ImageCacheConfig: since("1.14", object({ local: kept(object({ enabled: pointer("bool") })) })),
  ImageVerificationConfig: since(
    "1.13",
    object({
      rules: merged(
        "images",
        list(
          object({
            image: required("string"),
            skip: pointer("bool"),
            deny: pointer("bool"),
            keyless: pointer(object({ issuer: required("string"), subject: "string", subjectRegex: "string" })),
            publicKey: shown("certificate", pointer(object({ certificate: required("string") }))),
          }),
        ),
      ),
    }),
  ),
  KernelModuleConfig: since("1.14", object({ name: requiredString, parameters: shown("arguments", list("string")) })),
  KmsgLogConfig: object({
    name: requiredString,
    url: shown("url", required(kept("url"))),
    extraTags: since("1.15", shown("text", map("string"))),
  }),
  OOMConfig: since(
    "1.12",
    object({
      triggerExpression: "cel",
      cgroupRankingExpression: "cel",
      strictCgroupClassOrdering: since("1.12.9", pointer("bool")),
      sampleInterval: "duration",
    }),
  ),
  PCIDriverRebindConfig: since("1.10", object({ name: kept("string"), targetDriver: kept("string") })),
  RegistryAuthConfig: since(
    "1.12",
    object({
      name: requiredString,
      username: shown("text", "string"),
      password: shown("secret", "string"),
      auth: shown("secret", "string"),
      identityToken: shown("secret", "string"),
    }),
  ),
  RegistryMirrorConfig: since(
    "1.12",
    object({ name: requiredString, endpoints: list(registryEndpoint), skipFallback: pointer("bool") }),
  ),
  RegistryTLSConfig: since(
    "1.12",
    object({
      name: requiredString,
      clientIdentity: pointer(certificateAndKey),
      ca: shown("certificate", "pem-certificate"),
      insecureSkipVerify: pointer("bool"),
    }),
  ),
  SeccompProfileConfig: since(
    "1.15",
    object({ name: requiredString, profile: merged("replace", required(kept(map("any")))) }),
  ),
  SecurityProfileConfig: since(
    "1.14",
    object({
      workloadIsolation: pointer("bool"),
      ignoreCtrlAltDelete: since("1.15", pointer("bool")),
      selinuxCategories: since("1.15", pointer("bool")),
    }),
  ),
  SideroLinkConfig: object({
    apiUrl: shown("url", required(kept("url"))),
    uniqueToken: since("1.10", shown("secret", "string")),
  }),
  StaticEndpointsConfig: since("1.15", object({ addresses: list("ip"), hostnames: list("string") })),
  SysctlConfig: since("1.14", object({ params: kept(map("string")) })),
  SysfsConfig: since("1.14", object({ params: kept(map("string")) })),
  TrustedRootsConfig: object({ name: kept("string"), certificates: shown("certificate", kept("string")) }),
  UdevRulesConfig: since("1.14", object({ rules: shown("public", list("string")) })),
  UnattendedInstallConfig: since(
    "1.14",
    object({
      reboot: pointer("bool"),
      installer: kept(object({ image: "string" })),
      provisioning: required(kept(provisioning)),
    }),
  ),
  WatchdogTimerConfig: object({ device: requiredString, timeout: "duration" }),
};
