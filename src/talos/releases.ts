/**
 * The features and compatibility of each Talos minor release. To add one, see docs/contributing/talos-versions.md.
 *
 * Other code calls `hasFeature` instead of comparing version numbers. The only exceptions are the release notes and the
 * tables in `fields/`.
 */
import { atLeast, parseTalosVersion, releaseOf } from "./images/talos-version.ts";

interface Release<Name extends string = Feature> extends FeatureRow<Name> {
  /** The supported Kubernetes minor versions. See Talos v1.15.0, pkg/machinery/compatibility/. */
  readonly kubernetes: { readonly oldest: number; readonly newest: number };
  /**
   * The patch number of the default Kubernetes version, indexed by Talos patch number. The minor version is
   * `kubernetes.newest`. Every known Talos patch release has an entry.
   * Source: `DefaultKubernetesVersion` in pkg/machinery/constants/constants.go at each tag.
   */
  readonly defaultPatches: readonly number[];
  /** The default etcd minor version: 6 means 3.6. Source: `DefaultEtcdVersion` in the same file. */
  readonly etcd: number;
  /** The oldest minor version that the installer upgrades. Source: `MinimumHostUpgradeVersion` in compatibility/. */
  readonly upgradesFrom: number;
}

interface FeatureRow<Name extends string = Feature> {
  readonly minor: number;
  /** The features that this release introduces, by patch number. A backport is listed in each release that got it. */
  readonly features: Readonly<Record<number, readonly Name[]>>;
}

/**
 * Releases that we can't manage, but that a repository can still pin as the version contract of a generated config.
 * See Talos v1.13.9, pkg/machinery/config/contract.go.
 */
const earlierContracts = [
  {
    minor: 4,
    features: {
      0: [
        /** The oldest form of config that we can generate. */
        "generates-known-form",
      ],
    },
  },
  {
    minor: 5,
    features: {
      0: [
        /** A generated config enables `diskQuotaSupport`. */
        "generates-disk-quota",
      ],
    },
  },
  {
    minor: 6,
    features: {
      0: [
        /** A generated config enables KubePrism. */
        "generates-kube-prism",
      ],
    },
  },
  {
    minor: 7,
    features: {
      0: [
        /** A generated config enables the host's DNS cache. */
        "generates-host-dns",
      ],
    },
  },
  {
    minor: 8,
    features: {
      0: [
        /** A generated config forwards the cluster's DNS to the host. */
        "generates-dns-forwarding",
        /** A generated config labels control plane nodes as excluded from external load balancers. */
        "generates-load-balancer-label",
        /** A generated worker config has the cluster's name. See Talos v1.13.9, pkg/machinery/config/contract.go. */
        "generates-worker-cluster-name",
      ],
    },
  },
] as const satisfies readonly FeatureRow<string>[];

const table = [
  {
    minor: 9,
    kubernetes: { oldest: 27, newest: 32 },
    defaultPatches: [0, 0, 0, 1, 2, 3, 4],
    etcd: 5,
    upgradesFrom: 8,
    features: {},
  },
  {
    minor: 10,
    kubernetes: { oldest: 28, newest: 33 },
    defaultPatches: [0, 0, 0, 1, 1, 2, 3, 4, 6, 6],
    etcd: 5,
    upgradesFrom: 8,
    features: {
      0: [
        /** The Image Factory has an installer for each platform, such as `metal-installer`. */
        "platform-installers",
        /** A CEL expression can read `disk.symlinks`. */
        "selects-by-symlink",
      ],
    },
  },
  {
    minor: 11,
    kubernetes: { oldest: 29, newest: 34 },
    defaultPatches: [0, 0, 1, 1, 1, 1, 1],
    etcd: 6,
    upgradesFrom: 9,
    features: {
      0: [
        /** A `VolumeConfig` can have the name STATE. */
        "state-volume-config",
      ],
    },
  },
  {
    minor: 12,
    kubernetes: { oldest: 30, newest: 35 },
    defaultPatches: [0, 0, 0, 0, 0, 2, 2, 4, 4, 4, 4, 4, 8],
    etcd: 6,
    upgradesFrom: 10,
    features: {
      0: [
        /** The hostname, links and routes have documents of their own. A generated config has a `HostnameConfig`. */
        "network-documents",
        /**
         * The roles of the Talos API are always checked, so `features.rbac` isn't needed.
         * See Talos v1.12.0, internal/app/apid/main.go.
         */
        "always-checks-roles",
        /** `grubUseUKICmdline` lets GRUB use the kernel arguments of the image. A generated config enables it. */
        "uki-cmdline",
        /** A generated config lacks `rbac`, `stableHostname`, `disablePodSecurityPolicy` and the endpoint's SAN. */
        "generates-fewer-defaults",
        /** The `maxSize` of a volume can be a percentage. A patch that omits it no longer clears it. */
        "percent-sizes",
        /** A CEL expression can read `volume.offset`. */
        "selects-by-offset",
        /** A patch can set a Go pointer to its zero value. */
        "patch-sets-zero",
        /** A patch can delete a key inside free YAML. */
        "patch-deletes-in-free-yaml",
      ],
      9: [
        /** A `HostnameConfig` with `auto: off` needs no hostname. */
        "hostname-optional",
        /** An `OOMConfig` has `strictCgroupClassOrdering`. */
        "strict-oom-ordering",
      ],
    },
  },
  {
    minor: 13,
    kubernetes: { oldest: 31, newest: 36 },
    defaultPatches: [0, 0, 0, 1, 1, 2, 2, 2, 2, 3, 3, 3, 3, 3, 3],
    etcd: 6,
    upgradesFrom: 11,
    features: {
      0: [
        /** LifecycleService and ImageService install an image without a drain or a reboot. */
        "install-api",
        /**
         * Talos keeps an inventory of the Kubernetes objects from its manifests.
         * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/manifest_apply.go.
         */
        "manifest-inventory",
        /** A value of `extraArgs` can be a list, and a patch replaces each value as a whole. */
        "argument-lists",
        /** The `maxSize` of a volume can be negative, to leave that much free. */
        "negative-sizes",
        /** The name of a link alias can be a pattern, such as `net%d`. */
        "link-alias-patterns",
        /** The roles `os:image:verifier` and `os:meta:writer` exist. */
        "verifier-and-meta-roles",
        /**
         * Talos rejects `forwardKubeDNSToHost` unless the host's DNS cache is enabled.
         * See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go.
         */
        "checks-host-dns",
        /** A generated config has no empty `machine.network`. */
        "generates-no-network-section",
      ],
      3: ["hostname-optional"],
      4: ["strict-oom-ordering"],
      11: [
        /** Talos refuses a PTP device other than `/dev/ptp…`. See Talos v1.13.11, pkg/machinery/config/config/time.go. */
        "checks-ptp-devices",
      ],
    },
  },
  {
    minor: 14,
    kubernetes: { oldest: 32, newest: 37 },
    defaultPatches: [0, 0, 1, 1, 1, 1, 1, 1, 1, 1],
    etcd: 7,
    upgradesFrom: 12,
    features: {
      0: [
        /** Kubernetes, discovery and the install have documents of their own, and a generated config uses them. */
        "kubernetes-documents",
        /** Documents replace `machine.files` and `machine.baseRuntimeSpecOverrides`, which are deprecated. */
        "file-documents",
        /** CRI customizations may use TOML 1.1. See go-toml's version in go.mod. */
        "reads-toml-1.1",
        /** Applying a config never reboots the node, and a dry run doesn't say whether a reboot is needed. */
        "applies-without-reboot",
        /**
         * Talos restarts containerd when the credentials of a registry change.
         * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/cri/service.go.
         */
        "reloads-registry-auth",
        /**
         * Talos adds a node's taints to the kubelet's `registerWithTaints`.
         * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/kubelet_spec.go.
         */
        "registers-with-taints",
        /**
         * Talos refuses `tls-min-version` among the flags of the API server.
         * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/control_plane_final.go.
         */
        "manages-tls-version",
        /**
         * Talos sets etcd's feature gates, TLS version and HTTP listener, in place of its experimental flags.
         * See Talos v1.14.0-rc.1, internal/app/machined/pkg/system/services/etcd.go.
         */
        "manages-etcd-gates",
        /** Only the Image Factory has installers: `ghcr.io/siderolabs/installer` isn't published. */
        "factory-installers-only",
        /** A user volume that is a directory can have `mount.secure`. */
        "directory-mounts",
        /** A user volume can have btrfs. */
        "btrfs",
        /** ETCD, CRI, KUBELET and LOG can be volumes. STATE and IMAGECACHE refuse `mount`. */
        "system-volumes",
        /** EPHEMERAL is mounted with nosuid and nodev only if it has a `VolumeConfig`. */
        "secures-var-by-document",
        /** A CEL expression can read `disk.firmware_version`. */
        "selects-by-firmware",
        /**
         * Talos refuses a nameserver without an address.
         * See Talos v1.14.0-rc.1, pkg/machinery/config/types/network/resolver.go.
         */
        "checks-nameservers",
        /** A patch can change a `RoutingRuleConfig` that exists. */
        "patch-merges-routing-rules",
        /** A patch that deletes in a missing document does nothing, instead of adding an empty document. */
        "patch-skips-missing-document",
        /** A patch can have the same document twice. */
        "patch-repeats-documents",
      ],
      3: [
        "checks-ptp-devices",
        /**
         * Overlapping tries roll back to the config before the first one.
         * See Talos v1.14.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_runtime.go.
         */
        "reverts-overlapping-tries",
      ],
      5: [
        /** A patch keeps the selectors and sizes that it omits. See Talos v1.14.5, pkg/machinery/config/merge/merge.go. */
        "patch-keeps-omitted",
      ],
      8: [
        /** An `EtcFileConfig` can write in `iscsi/` and `nvme/`, except for the node's identity. */
        "storage-etc-files",
      ],
    },
  },
  {
    minor: 15,
    kubernetes: { oldest: 33, newest: 38 },
    defaultPatches: [0],
    etcd: 7,
    upgradesFrom: 13,
    features: {
      0: [
        /** etcd's CA and its member have documents of their own, and a generated config uses them. */
        "etcd-documents",
        /**
         * `EtcdMembershipStatus` reports whether a node waits for etcd, whose service isn't listed until it starts.
         * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/membership.go.
         */
        "etcd-membership-status",
        /**
         * Talos restarts etcd when its settings change.
         * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/service.go.
         */
        "restarts-etcd",
        /** A generated config has a `DiskSMARTConfig` and Flannel's health port, and lets KubePrism ask for `/readyz`. */
        "generates-health-checks",
        /** A generated config has a `WorkloadResourceConfig` with the memory that Talos reserves by default. */
        "generates-reserved-memory",
        /** trustd's certificate has its own key usage, which a generated worker config requires. */
        "trustd-key-usage",
        /** A CEL expression can read a disk's device mapper fields, and a link's `mac_vlan` and `vxlan`. */
        "selects-virtual-devices",
        /** The selector of an existing volume can read `system_disk` and `boot_disk`. */
        "selects-by-boot-disk",
        /** A bond can have a primary link, and Talos warns of `primaryReselect` without one. */
        "bond-primary",
        /** A percentage in a patch replaces a size in bytes. See Talos v1.15.0, pkg/machinery/config/types/meta/size.go. */
        "patch-replaces-sizes",
        /** Talos refuses an extension's mount path unless it is clean, absolute, and apart from the other ones. */
        "checks-mount-paths",
        /** A user volume that is a whole disk can have `grow`. */
        "grows-disk-volumes",
        /** A user volume can be a tmpfs. See Talos v1.15.0, pkg/machinery/config/types/block/user_volume_config.go. */
        "tmpfs-volumes",
        /** Documents hold the kubeconfigs of the API server's webhooks, so Talos refuses a path to one. */
        "webhook-kubeconfigs",
      ],
    },
  },
] as const satisfies readonly Release<string>[];

type FeaturesOf<Row> = Row extends { readonly features: infer ByPatch }
  ? Extract<ByPatch[keyof ByPatch], readonly string[]>[number]
  : never;

/** Something that Talos does from a certain release on. */
export type Feature = FeaturesOf<(typeof earlierContracts | typeof table)[number]>;

/** The supported releases, oldest first. */
export const releases: readonly Release[] = table;

const rows: readonly FeatureRow[] = [...earlierContracts, ...releases];

/** The versions that introduce each feature, oldest first. */
const introductions = Map.groupBy(
  rows.flatMap(({ minor, features }) =>
    Object.entries(features).flatMap(([patch, names]) =>
      names.map((name) => ({ name, minor, version: patch === "0" ? `1.${minor}` : `1.${minor}.${patch}` })),
    ),
  ),
  ({ name }) => name,
);

/** Checks whether a Talos version has a feature. A pre-release counts as its release. True for an invalid version. */
export function hasFeature(version: string, feature: Feature): boolean {
  return atLeast(version, firstWith(feature, version));
}

/**
 * Returns the Talos version that introduces a feature, such as `1.13` or `1.13.4`.
 *
 * For a backported feature, returns the threshold that applies to `version`. `hostname-optional` came in 1.12.9 and
 * 1.13.3, so the result is `1.12.9` up to Talos 1.12 or without a version, and `1.13.3` from Talos 1.13 on.
 */
export function firstWith(feature: Feature, version = ""): string {
  const minor = parseTalosVersion(version)?.minor ?? 0;
  const found = introductions.get(feature) ?? [];
  const start = found.find((start) => start.minor >= minor) ?? found.at(-1);
  if (start === undefined) throw new Error(`No release has the feature ${feature}`);
  return start.version;
}

/** The oldest release whose nodes we change, such as `1.9`. */
export const oldestSupported = `1.${table[0].minor}`;

const newestMinor = Math.max(...releases.map(({ minor }) => minor));

/** The last known patch release of the newest minor version in the table, such as `v1.15.0`. */
export const newestTalos = lastKnownPatch(newestMinor);

/** The newest version for which we can generate a config, such as `v1.15`. */
export const newestContract = `v1.${newestMinor}`;

/** The first minor release that our tables don't cover, such as `1.16`. */
export const firstUnknownVersion = `1.${newestMinor + 1}`;

/** Returns the last known patch release of a minor version, such as `v1.13.9`, or `.0` for an unknown minor version. */
export function lastKnownPatch(minor: number): string {
  const count = releases.find((release) => release.minor === minor)?.defaultPatches.length ?? 1;
  return `v1.${minor}.${count - 1}`;
}

/** Checks whether a version's minor release is newer than our tables. False for an invalid version. */
export function isNewerMinor(version: string): boolean {
  return parseTalosVersion(version) !== undefined && atLeast(version, firstUnknownVersion);
}

/** Returns the last release that our tables cover, if `version` is newer. Even a patch release can add fields. */
export function knownOnlyUpTo(version: string): string | undefined {
  if (isNewerMinor(version)) return newestTalos;

  const release = findRelease(version);
  if (release === undefined) return undefined;
  const lastKnown = lastKnownPatch(release.minor);
  return atLeast(lastKnown, version) ? undefined : lastKnown;
}

/** Returns the Kubernetes minor versions that a Talos version supports, or undefined for an unknown one. */
export function kubernetesRange(version: string): Release["kubernetes"] | undefined {
  return findRelease(version)?.kubernetes;
}

/** Returns the Kubernetes version that Talos uses if the config sets no image. Undefined if we don't know it. */
export function defaultKubernetes(version: string): string | undefined {
  const talos = parseTalosVersion(releaseOf(version));
  const release = findRelease(version);
  if (talos?.suffix !== "" || release === undefined) return undefined;

  const patch = release.defaultPatches[talos.patch];
  return patch === undefined ? undefined : `1.${release.kubernetes.newest}.${patch}`;
}

/** Formats a release's default Kubernetes version as precisely as we know it: `1.37.0`, `1.37.x` or `unknown`. */
export function describeDefaultKubernetes(version: string): string {
  const release = findRelease(version);
  const isPreRelease = parseTalosVersion(releaseOf(version))?.suffix !== "";
  if (release === undefined || isPreRelease) return "unknown";
  return defaultKubernetes(version) ?? `1.${release.kubernetes.newest}.x`;
}

/** Returns the default etcd minor version, such as 6 for 3.6. An unlisted Talos version uses the nearest row. */
export function defaultEtcd(version: string): number {
  const { etcd } = releases.findLast(({ minor }) => atLeast(version, `1.${minor}`)) ?? table[0];
  return etcd;
}

/** Returns the oldest Talos minor version that an installer can upgrade. Assumes `minor - 2` for unlisted releases. */
export function oldestUpgradable(minor: number): number {
  return releases.find((release) => release.minor === minor)?.upgradesFrom ?? minor - 2;
}

function findRelease(version: string): Release | undefined {
  const talos = parseTalosVersion(version);
  return talos?.major === 1 ? releases.find(({ minor }) => minor === talos.minor) : undefined;
}
