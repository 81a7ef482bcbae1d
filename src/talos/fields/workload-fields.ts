/** The schemas for containers and VMs that Talos runs without Kubernetes. field.ts explains the builders. */
import {
  hidesKeys,
  kept,
  list,
  map,
  merged,
  object,
  oneOf,
  pointer,
  replacedSince,
  requiredString,
  shorthand,
  shown,
  since,
  uint16,
  uint32,
  zero,
} from "./field.ts";

const containerRunAs = object({ uid: pointer(uint32), gid: pointer(uint32) });

const mountOptions = list(oneOf("ro", "rw", "noexec", "nosuid", "nodev", "noatime", "rbind", "rshared"));

const volumeMount = object({ name: requiredString, destination: requiredString, options: mountOptions });

const containerMount = object({
  volume: since("1.15", pointer(volumeMount)),
  userVolume: pointer(volumeMount),
  tmpfs: pointer(object({ destination: requiredString, size: "string", options: mountOptions })),
  hostPath: pointer(object({ source: requiredString, destination: requiredString, options: mountOptions })),
});

const containerDevice = object({ rawVolume: pointer(object({ name: requiredString, destination: requiredString })) });

const seccompProfile = object({ type: "string", localhostProfile: "string" });

const containerSecurity = object({
  profile: oneOf("restricted", "privileged"),
  capabilities: pointer(object({ add: list("string"), drop: list("string") })),
  machinedAccess: "bool",
  seccompProfile: since("1.15", merged("replace", shorthand("type", pointer(seccompProfile)))),
  readOnlyRootFS: since("1.15", pointer("bool")),
});

const containerLimits = object({
  cpu: "string",
  memory: merged("replace", "byte-size"),
  swap: since("1.15", "byte-size"),
});

const networkConditions = list(oneOf("addresses", "connectivity", "hostname", "etcfiles"));

const containerDependsOn = object({
  paths: list("string"),
  network: since("1.15", networkConditions),
  networks: networkConditions,
  time: pointer("bool"),
  containers: list(shorthand("name", object({ name: since("1.15", "string"), condition: since("1.15", "string") }))),
});

const healthCheck = object({
  tcp: pointer(object({ port: kept(uint16) })),
  http: pointer(object({ port: kept(uint16), path: shown("url", "string") })),
  grpc: pointer(object({ port: kept(uint16), service: "string" })),
  initialDelay: "duration",
  interval: "duration",
  timeout: "duration",
  failureThreshold: uint32,
});

const containerLifecycle = object({
  dependsOn: pointer(containerDependsOn),
  healthCheck: merged("replace", pointer(healthCheck)),
  stopTimeout: pointer("duration"),
  restart: pointer(
    object({ policy: "string", maxRetries: pointer("int"), delay: pointer("duration"), maxDelay: pointer("duration") }),
  ),
});

const cpuSet = pointer(object({ cpus: kept("string") }));

const cpuSlice = object({ name: kept("string"), cpus: kept("string"), exclusive: pointer("bool") });

const memoryLimit = pointer(object({ memory: pointer(object({ limit: "byte-size-or-percent" })) }));

const inlineFile = object({ mode: pointer("file-mode"), contents: shown("text", kept("string")) });

const toggle = object({ enabled: pointer("bool") });

const guestTopology = object({
  sockets: pointer(uint32),
  cores: pointer(uint32),
  threads: pointer(uint32),
  pinning: object({
    vcpus: merged("replace", list(object({ vcpu: kept(uint32), cpus: kept("string") }))),
    emulator: "string",
  }),
});

const guestMemory = object({
  size: kept("byte-size"),
  ballooning: pointer(toggle),
  numa: pointer(object({ mode: oneOf("strict", "preferred", "interleave"), nodes: kept("string") })),
});

const guestImage = object({
  library: kept("string"),
  file: kept("string"),
  digest: shown("public", "string"),
});

const guestDisk = object({
  name: kept("string"),
  pool: "string",
  size: "byte-size",
  format: oneOf("raw", "qcow2"),
  bus: oneOf("virtio", "scsi", "sata", "nvme"),
  type: oneOf("disk", "cdrom"),
  bootOrder: uint32,
  provision: kept(object({ blank: pointer(object({})), fromImage: pointer(guestImage) })),
});

const guestInterface = object({
  name: kept("string"),
  link: kept("string"),
  hardwareAddr: "mac",
  trustGuestRxFilters: pointer("bool"),
  attachment: zero("macvtap", oneOf("macvtap", "bridge")),
});

const guestTimers = object({
  hpet: toggle,
  rtc: object({ tickPolicy: oneOf("catchup", "delay") }),
  pit: object({ tickPolicy: oneOf("delay", "discard") }),
});

const cloudInit = object({
  pool: kept("string"),
  metaData: shown("text", "string"),
  userData: shown("text", "string"),
  networkConfig: shown("text", "string"),
});

const cpuModel = object({
  mode: kept(oneOf("host-model", "host-passthrough", "custom")),
  model: "string",
  fallback: "string",
  features: list(
    object({ name: kept("string"), policy: kept(oneOf("require", "disable", "optional", "force", "forbid")) }),
  ),
});

export const workloadFields = {
  ContainerConfig: since(
    "1.14",
    object({
      name: requiredString,
      image: requiredString,
      entrypoint: replacedSince("1.15", shown("text", list("string"))),
      args: replacedSince("1.15", shown("text", list("string"))),
      workingDir: "string",
      runAs: pointer(containerRunAs),
      environment: shown("text", list("string")),
      mounts: list(containerMount),
      devices: since("1.15", list(containerDevice)),
      security: pointer(containerSecurity),
      network: pointer(object({ mode: oneOf("none", "host") })),
      resources: pointer(object({ limits: pointer(containerLimits) })),
      dependsOn: pointer(containerDependsOn),
      lifecycle: since("1.15", pointer(containerLifecycle)),
    }),
  ),
  ContentLibraryConfig: since(
    "1.15",
    object({ name: requiredString, backing: kept(object({ volume: kept("string") })) }),
  ),
  CPUPartitionConfig: since(
    "1.15",
    object({
      init: cpuSet,
      system: cpuSet,
      podruntime: cpuSet,
      kubepods: cpuSet,
      taloscontainers: cpuSet,
      virtualMachines: pointer(object({ cpus: kept("string"), slices: merged("replace", list(cpuSlice)) })),
    }),
  ),
  InlineDataVolumeConfig: since(
    "1.15",
    object({ name: requiredString, secret: "bool", files: hidesKeys(kept(map(inlineFile))) }),
  ),
  StoragePoolConfig: since("1.15", object({ name: requiredString, volume: kept(object({ name: kept("string") })) })),
  VirtualMachineConfig: since(
    "1.15",
    object({
      name: requiredString,
      profile: pointer("string"),
      powerState: kept(oneOf("running", "stopped", "suspended")),
      cpu: kept(object({ count: kept(uint32), limit: "string", topology: guestTopology, slice: "string" })),
      memory: kept(guestMemory),
      firmware: kept(object({ type: kept(oneOf("uefi", "bios")), secureBoot: toggle })),
      disks: merged({ key: "name" }, list(guestDisk)),
      console: object({ serial: toggle, vnc: toggle }),
      networking: object({ interfaces: merged("replace", list(guestInterface)) }),
      guest: object({ cloudInit: pointer(cloudInit), agent: pointer(toggle) }),
      video: object({ model: "string", vramMiB: uint32 }),
    }),
  ),
  VirtualMachineProfileConfig: since(
    "1.15",
    object({ name: requiredString, machine: kept("string"), cpu: kept(cpuModel), timers: guestTimers }),
  ),
  WorkloadResourceConfig: since(
    "1.15",
    object({
      reserved: pointer(object({ memory: "byte-size" })),
      kubepods: memoryLimit,
      taloscontainers: memoryLimit,
      virtualMachines: memoryLimit,
    }),
  ),
};
