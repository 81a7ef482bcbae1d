import {
  int,
  kept,
  list,
  object,
  oneOf,
  pointer,
  required,
  requiredString,
  shown,
  since,
  uint,
  uint8,
  uint16,
  uint32,
  zero,
} from "./field.ts";

const volumeDiscovery = object({ volumeSelector: required(object({ match: required("cel") })) });

const existingMount = object({
  readOnly: pointer("bool"),
  disableAccessTime: since("1.13", pointer("bool")),
  secure: since("1.13", pointer("bool")),
});

const trim = object({
  enabled: pointer("bool"),
  interval: "duration",
  chunkSize: since("1.15", "byte-size"),
  chunkDelay: since("1.15", pointer("duration")),
  minLength: since("1.15", "byte-size"),
});

const scrub = object({ enabled: pointer("bool"), interval: "duration" });

const nfsTransport = pointer(oneOf("tcp", "tcp6", "udp", "udp6"));

const nfs = object({
  server: requiredString,
  path: requiredString,
  version: zero("3", kept(oneOf("3", "4", "4.1", "4.2"))),
  port: uint16,
  transport: nfsTransport,
  mountPort: uint16,
  mountTransport: nfsTransport,
  locking: pointer(oneOf("local", "remote")),
  recovery: pointer(oneOf("hard", "soft", "soft-error")),
  timeout: uint32,
  retransmissions: pointer(uint32),
  readSize: uint32,
  writeSize: uint32,
  connections: uint8,
  reservedPort: pointer("bool"),
  security: pointer(oneOf("none", "sys")),
});

const externalMount = object({
  readOnly: pointer("bool"),
  disableAccessTime: pointer("bool"),
  secure: pointer("bool"),
  virtiofs: pointer(object({ tag: requiredString })),
  nfs: since("1.15", pointer(nfs)),
});

const lvmLogicalVolumeProvisioning = object({
  volumeGroup: requiredString,
  minSize: "byte-size",
  maxSize: required("byte-size-or-percent"),
});

const raidProvisioning = object({ volumeSelector: required(kept(object({ match: required("cel") }))) });

const provisioning = object({
  diskSelector: required(object({ match: required("cel") })),
  grow: pointer("bool"),
  minSize: "byte-size",
  maxSize: "byte-size-or-percent",
});

const encryptionKeyTPM = object({
  options: since("1.12", pointer(object({ pcrs: list(int(0, 23)) }))),
  checkSecurebootStatusOnEnroll: pointer("bool"),
});

const encryptionKey = object({
  slot: kept("int"),
  static: shown("secret", pointer(object({ passphrase: "string" }))),
  nodeID: pointer(object({})),
  kms: pointer(object({ endpoint: shown("url", kept("string")) })),
  tpm: pointer(encryptionKeyTPM),
  lockToState: since("1.11", pointer("bool")),
});

const encryption = object({
  provider: zero("none", required(kept(oneOf("luks2")))),
  keys: required(kept(list(encryptionKey))),
  cipher: "string",
  keySize: uint,
  blockSize: uint,
  options: list("string"),
  allowDiscards: since("1.14", pointer("bool")),
});

const optionalProvisioning = object({
  diskSelector: object({ match: "cel" }),
  grow: pointer("bool"),
  minSize: "byte-size",
  maxSize: "byte-size-or-percent",
});

const xfs = object({ minAllocationGroupSize: "byte-size" });

const filesystem = object({
  type: zero("none", oneOf("none", "xfs", "ext4", "btrfs")),
  projectQuotaSupport: since("1.11", pointer("bool")),
  xfs: since("1.14", pointer(xfs)),
});

const userMount = object({
  disableAccessTime: pointer("bool"),
  secure: pointer("bool"),
  owner: since("1.15", pointer(uint32)),
  group: since("1.15", pointer(uint32)),
  mode: since("1.15", pointer("file-mode")),
});

const mount = object({ secure: pointer("bool"), disableAccessTime: since("1.14", pointer("bool")) });

/** The schemas of the disk and volume documents, by kind. field.ts explains the builders. */
export const storageFields = {
  DiskSMARTConfig: since("1.15", object({ interval: "duration" })),
  ExistingVolumeConfig: since(
    "1.11",
    object({
      name: requiredString,
      discovery: required(volumeDiscovery),
      mount: existingMount,
      trim: since("1.14", pointer(trim)),
      scrub: since("1.14", pointer(scrub)),
    }),
  ),
  ExternalVolumeConfig: since(
    "1.13",
    object({
      name: requiredString,
      filesystemType: zero("none", required(kept(oneOf("virtiofs", "nfs")))),
      mount: required(externalMount),
    }),
  ),
  FilesystemScrubConfig: since("1.14", object({ interval: "duration" })),
  FilesystemTrimConfig: since(
    "1.14",
    object({
      interval: "duration",
      chunkSize: since("1.15", "byte-size"),
      chunkDelay: since("1.15", "duration"),
      minLength: since("1.15", "byte-size"),
    }),
  ),
  LVMLogicalVolumeConfig: since(
    "1.14",
    object({
      name: requiredString,
      type: zero("linear", kept(oneOf("linear", "raid1", "raid0", "raid10"))),
      mirrors: pointer(int(1)),
      stripes: pointer(int(2)),
      provisioning: required(kept(lvmLogicalVolumeProvisioning)),
    }),
  ),
  LVMVolumeGroupConfig: since("1.14", object({ name: requiredString, provisioning: required(kept(volumeDiscovery)) })),
  RAIDArrayConfig: since(
    "1.14",
    object({
      name: requiredString,
      level: zero("raid1", kept(oneOf("raid1"))),
      metadata: zero("1.0", oneOf("1.0", "1.2")),
      provisioning: required(kept(raidProvisioning)),
    }),
  ),
  RawVolumeConfig: since("1.11", object({ name: requiredString, provisioning: required(provisioning), encryption })),
  SwapVolumeConfig: since("1.11", object({ name: requiredString, provisioning: required(provisioning), encryption })),
  UserVolumeConfig: since(
    "1.10",
    object({
      name: requiredString,
      volumeType: since("1.12", pointer(oneOf("partition", "disk", "directory", "tmpfs"))),
      provisioning: optionalProvisioning,
      filesystem,
      encryption,
      mount: since("1.13", userMount),
      trim: since("1.14", pointer(trim)),
      scrub: since("1.14", pointer(scrub)),
    }),
  ),
  VolumeConfig: object({
    name: required(kept(oneOf("EPHEMERAL", "IMAGECACHE", "STATE", "ETCD", "CRI", "KUBELET", "LOG"))),
    provisioning: optionalProvisioning,
    filesystem: since("1.14", object({ xfs: pointer(xfs) })),
    encryption: since("1.11", encryption),
    mount: since("1.13", mount),
    trim: since("1.14", pointer(trim)),
    scrub: since("1.14", pointer(scrub)),
  }),
  ZswapConfig: since("1.11", object({ maxPoolPercent: pointer(int(0, 100)), shrinkerEnabled: pointer("bool") })),
};
