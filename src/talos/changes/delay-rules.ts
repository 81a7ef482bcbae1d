/** The changes that Talos accepts at once, but that take effect, or are safe, only after something else has happened. */

import { listLinkKinds } from "../fields/network-fields.ts";
import { withBothForms } from "../forms/spellings.ts";
import type { Feature } from "../releases.ts";
import { dropsLinkSetting } from "./drops-link-setting.ts";
import {
  changesEtcd,
  changesIpv6,
  forwardsPodDns,
  ipv6Key,
  isolatesWorkloads,
  type Transition,
} from "./transitions.ts";

export type Trigger =
  | "reboot"
  | "restart"
  | "dns-restart"
  | "manifests"
  | "upgrade"
  | "schematic"
  | "first-install"
  | "new-volume";

export interface DelayRule {
  readonly waitsFor: Trigger;
  /** Each covers everything below it. It starts with the document's kind, if that has one. `*` is any key or position. */
  readonly fields: readonly string[];
  /** It takes effect at once if this is new: the value, the entry that has the field, or the document. */
  readonly unlessNew?: "value" | "parent" | "document";
  /** With this feature, the change takes effect at once. */
  readonly until?: Feature;
  /** Below the fields, only the values with such a key count. */
  readonly key?: RegExp;
  /** The rule holds only if the diff as a whole does this. A setting may move to another document in the same diff. */
  readonly when?: (transition: Transition) => boolean;
  /** Explains a reboot that would be a surprise. */
  readonly reason?: { readonly message: string; readonly hint?: string };
}

/** The command that gives CoreDNS' pods their new upstream. */
export const restartCoreDns = "kubectl -n kube-system rollout restart deployment coredns";

const hostDns = ["machine.features.hostDNS"];

const ofUserVolumes = (...fields: readonly string[]) =>
  ["UserVolumeConfig", "RawVolumeConfig", "SwapVolumeConfig"].flatMap((kind) =>
    fields.map((field) => `${kind}.${field}`),
  );

const ofLinks = (field: string) => [...listLinkKinds().map((kind) => `${kind}.${field}`), `VethConfig.peer.${field}`];

/** Builds the rule for link settings that Talos writes only while the config has them. */
function keptUntilBoot(what: string, fields: readonly string[], rootFields: readonly string[] = []): DelayRule {
  return {
    waitsFor: "reboot",
    fields: [...fields, ...rootFields.map((field) => `machine.network.interfaces.*.${field}`)],
    when: (transition) => fields.some((field) => dropsLinkSetting(transition, field)),
    reason: {
      message: `Removing ${what} needs a reboot, because the link keeps a value that the config no longer sets`,
      hint: "To avoid the reboot, set the value that the link should have.",
    },
  };
}

const listedRules: readonly DelayRule[] = [
  // Read by a task of the boot sequence, or by a service that Talos never restarts.
  { waitsFor: "reboot", fields: ["machine.type", "machine.files", "machine.disks", "machine.env"] },
  { waitsFor: "reboot", fields: ["cluster.etcd", "EtcdCAConfig", "EtcdMemberConfig"], when: changesEtcd },
  {
    waitsFor: "reboot",
    fields: ["SecurityProfileConfig"],
    when: ({ live, desired }) => isolatesWorkloads(live) && !isolatesWorkloads(desired),
  },
  {
    waitsFor: "reboot",
    fields: ["SecurityProfileConfig"],
    when: ({ live, desired }) => !isolatesWorkloads(live) && isolatesWorkloads(desired),
    reason: {
      message:
        "Workload isolation takes effect after a reboot, and hides the host's processes and mounts from all pods",
      hint: "That breaks in-tree iSCSI volumes, and can break node-exporter and GPU plugins. To keep it disabled, set `workloadIsolation: false`.",
    },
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
  // Source: `syncLink` in `controllers/network/link_spec.go` of Talos.
  keptUntilBoot("an MTU", ofLinks("mtu"), ["mtu", "vlans.*.mtu", "interface", "ignore"]),
  keptUntilBoot("`multicast`", ofLinks("multicast")),
  keptUntilBoot(
    "`hardwareAddr`",
    listLinkKinds("hardwareAddr").map((kind) => `${kind}.hardwareAddr`),
  ),
  // Talos resets a bond's other options. Source: `Encode` in `adapters/network/bond_master_spec.go`.
  keptUntilBoot("a bond's `primary`", ["BondConfig.primary"], ["bond.primary"]),
  keptUntilBoot("a bond's `adLACPActive`", ["BondConfig.adLACPActive"]),
  // Source: `apply` in `controllers/network/ethernet_spec.go`.
  keptUntilBoot(
    "an Ethernet setting",
    ["features", "rings", "channels", "wakeOnLan", "flowControl"].map((field) => `EthernetConfig.${field}`),
  ),
  // containerd reads credentials at its start. Since 1.14, Talos restarts it.
  {
    waitsFor: "reboot",
    fields: ["machine.registries.config.*.auth", "RegistryAuthConfig"],
    until: "reloads-registry-auth",
  },
  // A running API server goes on calling itself at [::1]. It then refuses new pods, but still reports that it is ready.
  {
    waitsFor: "reboot",
    fields: ["machine.sysctls"],
    key: ipv6Key,
    when: changesIpv6,
    reason: {
      message: "A change of disable_ipv6 needs a reboot, because running programs keep using their old addresses",
    },
  },
  // A CoreDNS pod keeps the upstream that it started with: https://github.com/siderolabs/talos/issues/9200
  {
    waitsFor: "reboot",
    fields: hostDns,
    when: ({ live, desired }) => forwardsPodDns(live) && !forwardsPodDns(desired),
    reason: {
      message: "Disabling forwardKubeDNSToHost needs a reboot, because CoreDNS loses its upstream until it restarts",
      hint: `If you apply the config without a reboot, run \`${restartCoreDns}\` immediately.`,
    },
  },
  {
    waitsFor: "dns-restart",
    fields: hostDns,
    when: ({ live, desired }) => !forwardsPodDns(live) && forwardsPodDns(desired),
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
    fields: ["machine.install.disk", "machine.install.diskSelector", "UnattendedInstallConfig.provisioning"],
  },
  { waitsFor: "new-volume", fields: ["VolumeConfig.provisioning", "VolumeConfig.filesystem"] },
  {
    waitsFor: "new-volume",
    fields: [...ofUserVolumes("provisioning"), "UserVolumeConfig.filesystem"],
    unlessNew: "document",
  },
];

export const delayRules = listedRules.map(withBothForms);
