import type { Feature } from "../releases.ts";
/** The changes that Talos accepts at once, but that take effect only after something else has happened. */

export type Trigger = "reboot" | "restart" | "manifests" | "upgrade" | "schematic" | "first-install" | "new-volume";

export interface DelayRule {
  readonly waitsFor: Trigger;
  /** Each covers everything below it. It starts with the document's kind, if that has one. `*` is any key or position. */
  readonly fields: readonly string[];
  /** It takes effect at once if this is new: the value, the entry that has the field, or the document. */
  readonly unlessNew?: "value" | "parent" | "document";
  /** With this feature, the change takes effect at once. */
  readonly until?: Feature;
}

const ofUserVolumes = (...fields: readonly string[]) =>
  ["UserVolumeConfig", "RawVolumeConfig", "SwapVolumeConfig"].flatMap((kind) =>
    fields.map((field) => `${kind}.${field}`),
  );

export const delayRules: readonly DelayRule[] = [
  // Read by a task of the boot sequence, or by a service that Talos never restarts.
  {
    waitsFor: "reboot",
    fields: [
      "machine.type",
      "machine.files",
      "machine.disks",
      "machine.env",
      "cluster.etcd",
      "EnvironmentConfig",
      "SecurityProfileConfig",
    ],
  },
  // Read when a volume is opened and mounted.
  {
    waitsFor: "reboot",
    fields: ["machine.systemDiskEncryption", "machine.features.diskQuotaSupport", "VolumeConfig.encryption"],
  },
  { waitsFor: "reboot", fields: ofUserVolumes("encryption"), unlessNew: "document" },
  // Talos loads a new module, but never unloads one.
  {
    waitsFor: "reboot",
    fields: ["machine.kernel.modules.*.parameters", "KernelModuleConfig.parameters"],
    unlessNew: "parent",
  },
  { waitsFor: "reboot", fields: ["machine.kernel.modules", "KernelModuleConfig"], unlessNew: "value" },
  // containerd reads credentials at its start. Since 1.14, Talos restarts it.
  {
    waitsFor: "reboot",
    fields: ["machine.registries.config.*.auth", "RegistryAuthConfig"],
    until: "reloads-registry-auth",
  },
  { waitsFor: "restart", fields: ["TrustedRootsConfig", "VolumeConfig.mount"] },
  // Talos creates missing objects, but never changes or deletes one. A Kubernetes upgrade covers kube-proxy's image.
  {
    waitsFor: "manifests",
    fields: [
      "cluster.inlineManifests",
      "cluster.extraManifests",
      "cluster.externalCloudProvider.manifests",
      "KubeInlineManifestConfig",
      "KubeExternalManifestConfig",
    ],
    unlessNew: "value",
  },
  {
    waitsFor: "manifests",
    fields: [
      ...["disabled", "mode", "extraArgs"].map((field) => `cluster.proxy.${field}`),
      ...["enabled", "mode", "config", "extraArgs", "resources"].map((field) => `KubeProxyConfig.${field}`),
      "cluster.coreDNS",
      "cluster.network",
      "KubeCoreDNSConfig",
      "KubeFlannelCNIConfig",
      "KubeNetworkConfig",
    ],
  },
  { waitsFor: "upgrade", fields: ["machine.install.grubUseUKICmdline", "machine.install.legacyBIOSSupport"] },
  { waitsFor: "schematic", fields: ["machine.install.extraKernelArgs", "machine.install.extensions"] },
  {
    waitsFor: "first-install",
    fields: [
      "machine.install.disk",
      "machine.install.diskSelector",
      "machine.install.wipe",
      "UnattendedInstallConfig.provisioning",
    ],
  },
  { waitsFor: "new-volume", fields: ["VolumeConfig.provisioning", "VolumeConfig.filesystem"] },
  {
    waitsFor: "new-volume",
    fields: [...ofUserVolumes("provisioning"), "UserVolumeConfig.filesystem"],
    unlessNew: "document",
  },
];
