/** Lists the config changes that Talos accepts immediately, but that are only effective or safe after a later event. */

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
  stayInMemory,
  type Transition,
} from "./transitions.ts";

/**
 * The event that activates a delayed change. diff/describe-inactive.ts has the advice for users.
 *
 * - `reboot`: the change requires a reboot.
 * - `restart`: no reboot is required, but running services and mounted volumes can keep the old value until one.
 * - `dns-restart`: CoreDNS restarts.
 * - `manifests`: `upgrade-k8s` updates the objects from the bootstrap manifests.
 * - `upgrade`, `first-install`: the Talos installer runs.
 * - `schematic`: the user moves the setting to the schematic and installs the new image.
 * - `new-volume`: the volume is wiped and recreated.
 */
export type Trigger =
  "reboot" | "restart" | "dns-restart" | "manifests" | "upgrade" | "schematic" | "first-install" | "new-volume";

export interface DelayRule {
  readonly waitsFor: Trigger;
  /**
   * The field paths that the rule covers, including their children. `*` matches any key or index. Outside the root
   * document, a path starts with the document's kind, as in `VolumeConfig.encryption`.
   */
  readonly fields: readonly string[];
  /**
   * Skips the rule for a change that Talos applies immediately:
   * - `value`: the value is new, such as another kernel module.
   * - `parent`: the entry around the value is new, such as the module that a parameter belongs to.
   * - `document`: the whole document is added or removed.
   */
  readonly unlessNew?: "value" | "parent" | "document";
  /** Skips the rule on Talos versions that have this feature. */
  readonly until?: Feature;
  /** Limits the rule to the values below `fields` whose key matches. */
  readonly key?: RegExp;
  /** A condition on the whole diff, which is needed because a setting may just be moving to another document. */
  readonly when?: (transition: Transition) => boolean;
  /** The explanation for a reboot that users wouldn't expect. */
  readonly reason?: { readonly message: string; readonly hint?: string };
}

/** The command that makes CoreDNS pick up a new upstream resolver. */
export const restartCoreDns = "kubectl -n kube-system rollout restart deployment coredns";

const hostDns = ["machine.features.hostDNS"];

const ofUserVolumes = (...fields: readonly string[]) =>
  ["UserVolumeConfig", "RawVolumeConfig", "SwapVolumeConfig"].flatMap((kind) =>
    fields.map((field) => `${kind}.${field}`),
  );

const ofLinks = (field: string) => [...listLinkKinds().map((kind) => `${kind}.${field}`), `VethConfig.peer.${field}`];
const ofInterfaces = (...fields: readonly string[]) => fields.map((field) => `machine.network.interfaces.*.${field}`);

/**
 * Builds the rule for a link setting that stays active until the next boot when it is removed from the config.
 *
 * @param what the setting's name in the message
 * @param otherFields further fields whose change can remove the setting. `when` needs only `fields`, because
 * `dropsLinkSetting` converts the entries of `machine.network.interfaces` to documents.
 */
function keptUntilBoot(what: string, fields: readonly string[], otherFields: readonly string[] = []): DelayRule {
  return {
    waitsFor: "reboot",
    fields: [...fields, ...otherFields],
    when: (transition) => fields.some((field) => dropsLinkSetting(transition, field)),
    reason: {
      message: `Removing ${what} needs a reboot, because the link keeps a value that the config no longer sets`,
      hint: "To avoid the reboot, set the value that the link should have.",
    },
  };
}

const listedRules: readonly DelayRule[] = [
  // These fields are read at boot, or when a service starts.
  // See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go.
  // `machine.disks` is the exception: a controller provisions a new disk as soon as the config is active, which needs
  // no reboot from 1.14 on. See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/block/user_disk_config.go.
  { waitsFor: "reboot", fields: ["machine.type", "machine.files", "machine.disks", "machine.env"] },
  {
    waitsFor: "reboot",
    fields: ["cluster.etcd", "EtcdCAConfig", "EtcdMemberConfig"],
    when: changesEtcd,
    until: "restarts-etcd",
  },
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
  // See Talos v1.15.0, internal/app/machined/pkg/controllers/runtime/cpu_partition_config.go.
  { waitsFor: "reboot", fields: ["CPUPartitionConfig"] },
  // These fields are read when a volume is opened and mounted.
  {
    waitsFor: "reboot",
    fields: ["machine.systemDiskEncryption", "machine.features.diskQuotaSupport", "VolumeConfig.encryption"],
  },
  { waitsFor: "reboot", fields: ofUserVolumes("encryption"), unlessNew: "document" },
  // Talos loads new modules, but never unloads a module.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/kernel_module_spec.go.
  {
    waitsFor: "reboot",
    fields: ["machine.kernel.modules.*.parameters", "KernelModuleConfig.parameters"],
    unlessNew: "parent",
  },
  { waitsFor: "reboot", fields: ["machine.kernel.modules", "KernelModuleConfig"], unlessNew: "value" },
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/network/link_spec.go (`syncLink`).
  keptUntilBoot("an MTU", ofLinks("mtu"), ofInterfaces("mtu", "vlans.*.mtu", "interface", "ignore")),
  keptUntilBoot("`multicast`", ofLinks("multicast")),
  keptUntilBoot(
    "`hardwareAddr`",
    listLinkKinds("hardwareAddr").map((kind) => `${kind}.hardwareAddr`),
  ),
  // Talos resets a bond's other options.
  // See Talos v1.13.9, internal/app/machined/pkg/adapters/network/bond_master_spec.go (`Encode`).
  keptUntilBoot("a bond's `primary`", ["BondConfig.primary"], ofInterfaces("bond.primary")),
  keptUntilBoot("a bond's `adLACPActive`", ["BondConfig.adLACPActive"]),
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/network/ethernet_spec.go (`apply`).
  keptUntilBoot(
    "an Ethernet setting",
    ["features", "rings", "channels", "wakeOnLan", "flowControl"].map((field) => `EthernetConfig.${field}`),
    ["EthernetConfig.selector"],
  ),
  // containerd reads credentials at startup. Since 1.14, Talos restarts containerd when they change.
  // See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/cri/service.go.
  {
    waitsFor: "reboot",
    fields: ["machine.registries.config.*.auth", "RegistryAuthConfig"],
    until: "reloads-registry-auth",
  },
  // Without IPv6, a running API server still calls itself at [::1]. It then rejects new pods, but reports as ready.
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
  // Talos creates missing objects, but never changes or deletes them. A Kubernetes upgrade covers kube-proxy's image.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/manifest_apply.go.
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
    when: (transition) => stayInMemory(transition).includes(false),
  },
  // A tmpfs gets its size when it is mounted. See Talos v1.15.0, internal/app/machined/pkg/controllers/block/mount.go.
  {
    waitsFor: "restart",
    fields: ["UserVolumeConfig.provisioning.maxSize"],
    unlessNew: "document",
    when: (transition) => stayInMemory(transition).includes(true),
  },
];

export const delayRules = listedRules.map(withBothForms);
