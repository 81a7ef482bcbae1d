/**
 * What a release of Talos changes on a node whose config stays the same. Each note says whom it concerns.
 * Source: `hack/release.toml` of each release in siderolabs/talos and siderolabs/extensions, and Talos' NVIDIA guide.
 */

import type { Note } from "../../shared/errors.ts";
import { effectiveConfig, effectiveSettings } from "../../talos/forms/effective-config.ts";
import { defaultDhcp, linkForms } from "../../talos/forms/link-forms.ts";
import { flagOf, writtenAt } from "../../talos/forms/values.ts";
import { isSecureBootInstaller } from "../../talos/images/image-reference.ts";
import { atLeast, parseTalosVersion } from "../../talos/images/talos-version.ts";
import { extensionName } from "../../talos/schematic/compare-schematics.ts";
import { itemsAt, nodeAt, scalarsOf } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { kubeletFlag, kubeletSetting } from "./config-rule.ts";
import type { ImagePair } from "./image-pair.ts";
import { valuesAt } from "./watched-value.ts";

/** The code of these notes and their findings. */
export const releaseCode = "release_changes";

/** A node's images before and after an upgrade, and the config that it ends with. */
interface Upgrade extends ImagePair {
  readonly config: MachineConfig;
}

interface ReleaseNote {
  /** The first release with the change, such as `1.15`, or `1.14.9` for a backport. */
  readonly since: string;
  /** The rest of a sentence that starts with the release, such as "Talos 1.15". */
  readonly text: string;
  readonly concerns: (upgrade: Upgrade) => boolean;
}

const rulePorts = "NetworkRuleConfig:portSelector.ports.*";

const releaseNotes: readonly ReleaseNote[] = [
  {
    since: "1.13",
    text: "exposes NVIDIA GPUs to pods through CDI. Follow its upgrade guide for the GPU Operator",
    concerns: hasExtension("nvidia-container-toolkit"),
  },
  {
    since: "1.14",
    text: "applies the search domains from DHCP, also in pods. If one has a wildcard record, set `searchDomains` yourself",
    concerns: usesDhcpSearchDomains,
  },
  {
    since: "1.14",
    text: "uses NTS for its default time server, so the node has to reach TCP port 4460 of time.cloudflare.com",
    concerns: usesDefaultTime,
  },
  {
    since: "1.14",
    text: "starts multipathd only with /etc/multipath.conf. Add an EtcFileConfig for it in the same commit",
    concerns: (upgrade) =>
      hasExtension("multipath-tools")(upgrade) && !hasMatchingValue(upgrade, /^multipath\.conf$/, "EtcFileConfig:name"),
  },
  {
    since: "1.14",
    text: "lowers the kernel lockdown of Secure Boot images. To keep it, add `lockdown=confidentiality` to the schematic",
    concerns: ({ image, schematic }) =>
      isSecureBootInstaller(image.reference) === true &&
      !schematic?.extraKernelArgs.some((one) => one.includes("lockdown")),
  },
  {
    since: "1.14",
    text: "serves etcd's metrics on port 2383 instead of 2379. Add that port to your firewall rule for etcd",
    concerns: (upgrade) =>
      hasMatchingValue(upgrade, /^2379\b/, rulePorts) && !hasMatchingValue(upgrade, /\b2383\b/, rulePorts),
  },
  {
    since: "1.14.9",
    text: "doesn't start the kubelet until every volume with a TPM key is ready. Check them with `talosctl get volumestatus`",
    concerns: hasOptionalTpmVolume,
  },
  {
    since: "1.15",
    text: "installs routes from BGP with metric 20, so another route to the same destination wins if its metric is lower",
    concerns: ({ config }) => valuesAt(config, "BGPInstanceConfig:").length > 0,
  },
  {
    since: "1.15",
    text: "denies pods access to /etc/kubernetes on the host if SELinux is enforcing",
    concerns: ({ schematic, live }) => (schematic ?? live.schematic)?.extraKernelArgs.includes("enforcing=1") === true,
  },
  {
    since: "1.15",
    text: "replaces NVIDIA's proprietary LTS driver with the open one, which supports no GPU older than Turing",
    concerns: hasExtension("nonfree-kmod-nvidia-lts"),
  },
  {
    since: "1.15",
    text: "no longer includes the toolkit in the extension nvidia-container-toolkit. Let NVIDIA's GPU Operator install it",
    concerns: hasExtension("nvidia-container-toolkit"),
  },
  {
    since: "1.15",
    text: "doesn't load IPVS, which your kube-proxy uses. Add `ip_vs`, its scheduler and `xt_ipvs` to the kernel modules of all nodes",
    concerns: lacksIpvs,
  },
  {
    since: "1.15",
    text: "ignores `[metrics]`, `[grpc]` and `[ttrpc]` in your containerd config. Rewrite them for version 4 of that format",
    concerns: ({ config }) => listCriParts(config).some((text) => /^[ \t]*\[(metrics|grpc|ttrpc)\]/m.test(text)),
  },
  {
    since: "1.15",
    text: "deletes unused images once the disk is 75% full, instead of 85%",
    concerns: ({ config }) => valuesAt(config, ...imageThresholds).length === 0,
  },
];

/** Lists the notes that affect a node, for each release in its upgrade. The notes contain no config text. */
export function findReleaseNotes(upgrade: Upgrade): readonly Note[] {
  const [from, to] = [upgrade.live.version, upgrade.image.tag ?? ""];
  if (parseTalosVersion(from) === undefined || parseTalosVersion(to) === undefined) return [];

  return releaseNotes
    .filter(({ since, concerns }) => !atLeast(from, since) && atLeast(to, since) && concerns(upgrade))
    .map(({ since, text }) => ({ code: releaseCode, severity: "warning", message: `Talos ${since} ${text}` }));
}

/** Returns a test for an extension in the first that is known: the new schematic, the live one, the running system. */
function hasExtension(prefix: string): ReleaseNote["concerns"] {
  return ({ schematic, live }) => {
    const running = live.extensions?.map(({ name }) => `siderolabs/${name}`) ?? [];
    const names = (schematic ?? live.schematic)?.officialExtensions ?? running;
    return names.some((name) => extensionName(name).startsWith(`siderolabs/${prefix}`));
  };
}

/** Checks whether a value matches `pattern`. Secrets are read as references, so no note depends on their values. */
function hasMatchingValue({ config }: Upgrade, pattern: RegExp, ...places: readonly string[]): boolean {
  return valuesAt(config, ...places).some(({ node }) => scalarsOf(node).some(({ text }) => pattern.test(text)));
}

/**
 * Checks whether the node gets its search domains from DHCP.
 * Talos also tries DHCP on unconfigured links, but that only counts here if no link is configured.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/network/operator_config.go.
 */
function usesDhcpSearchDomains({ config }: Upgrade): boolean {
  if (nodeAt(effectiveSettings(config, "ResolverConfig"), "searchDomains.domains") !== undefined) return false;

  const kinds = effectiveConfig(config, linkForms).documents.map(({ id }) => id.kind);
  const namesNoLink = kinds.includes(defaultDhcp) && valuesAt(config, "machine.network.interfaces.*").length === 0;
  return namesNoLink || kinds.includes("DHCPv4Config");
}

function usesDefaultTime({ config }: Upgrade): boolean {
  const time = effectiveSettings(config, "TimeSyncConfig");
  return flagOf(time, "enabled") !== false && itemsAt(time, "ntp.servers").length === 0;
}

/** Checks for a volume with a TPM key that a node could boot without. It always needs STATE and EPHEMERAL. */
function hasOptionalTpmVolume({ config }: Upgrade): boolean {
  return config.documents.some(
    ({ id, root }) =>
      id.kind?.endsWith("VolumeConfig") &&
      !(id.kind === "VolumeConfig" && ["STATE", "EPHEMERAL"].includes(id.name ?? "")) &&
      itemsAt(root, "encryption.keys").some((key) => nodeAt(key, "tpm") !== undefined),
  );
}

function lacksIpvs(upgrade: Upgrade): boolean {
  const proxy = effectiveSettings(upgrade.config, "KubeProxyConfig");
  const usesIpvs = ["mode", "config.mode", "extraArgs.proxy-mode"].some((path) => writtenAt(proxy, path) === "ipvs");
  return usesIpvs && !hasMatchingValue(upgrade, /^ip_vs$/, "machine.kernel.modules.*.name", "KernelModuleConfig:name");
}

function listCriParts(config: MachineConfig): readonly string[] {
  const files = valuesAt(config, "machine.files.*").filter(({ node }) =>
    writtenAt(node, "path").startsWith("/etc/cri/"),
  );
  return [...files, ...valuesAt(config, "CRICustomizationConfig:")].map(({ node }) => writtenAt(node, "content"));
}

const imageThresholds = [
  ...["imageGCHighThresholdPercent", "imageGCLowThresholdPercent"].map(kubeletSetting),
  kubeletFlag("image-gc-high-threshold"),
];
