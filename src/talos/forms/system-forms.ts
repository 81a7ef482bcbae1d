/**
 * The form pairs (see form.ts) for host settings, based on the accessors of `config/container` in Talos 1.14.
 *
 * A pair lists where each root field goes in the typed document: `keep` keeps its name, `same` renames it, and
 * `enabled` negates `disabled`.
 */

import { parse as parseToml, TomlError } from "smol-toml";
import type { MapData } from "../tree/build-map.ts";
import { type ConfigNode, itemsAt, type MapNode, nodeAt, scalarAt, scalarsOf } from "../tree/config-node.ts";
import { Secret } from "../tree/secret.ts";
import {
  enabled,
  type FormPair,
  implicitBehavior,
  keep,
  moveFields,
  namedDocumentsPair,
  type Source,
  same,
  singleDocumentPair,
} from "./form.ts";
import { diskSelectorToCel, normalizeCel } from "./selectors.ts";
import {
  asKey,
  build,
  derive,
  entriesAt,
  flagOf,
  overlay,
  revealText,
  update,
  updateItems,
  without,
  withSets,
  withValue,
  writtenAt,
} from "./values.ts";

const hostForms: readonly FormPair[] = [
  singleDocumentPair("HostnameConfig", keep("machine.network", "hostname"), {
    alsoReads: ["machine.features.stableHostname"],
    rootDefaults: ({ root }) => ({ auto: flagOf(root, "machine.features.stableHostname") ? "stable" : "addr" }),
    defaults: { auto: "off" },
    // A static hostname wins, so `auto` is compared only if there is none.
    normalize: (settings) =>
      build({ kind: "HostnameConfig", hostname: scalarAt(settings, "hostname") ?? nodeAt(settings, "auto") }),
  }),
  singleDocumentPair(
    "ResolverConfig",
    [
      { kind: "addresses", from: "machine.network.nameservers", to: "nameservers" },
      same("machine.network.searchDomains", "searchDomains.domains"),
      same("machine.network.disableSearchDomain", "searchDomains.disableDefault"),
      ...keep("machine.features", "hostDNS"),
    ],
    {
      // Preserve an empty list, which disables the search domains from DHCP.
      // See Talos v1.14.0-rc.1, pkg/machinery/config/types/network/resolver.go.
      rootDefaults: ({ root }) => ({ searchDomains: { domains: nodeAt(root, "machine.network.searchDomains") } }),
      defaults: {
        searchDomains: { disableDefault: false },
        hostDNS: { enabled: false, forwardKubeDNSToHost: false, resolveMemberNames: false },
      },
    },
  ),
  singleDocumentPair(
    "TimeSyncConfig",
    [enabled("machine.time"), ...keep("machine.time", "bootTimeout"), same("machine.time.servers", "ntp.servers")],
    { defaults: { enabled: true, ntp: { useNTS: false } }, normalize: withClocksAsServers },
  ),
  singleDocumentPair(
    "KubeSpanConfig",
    keep(
      "machine.network.kubespan",
      ...["enabled", "advertiseKubernetesNetworks", "allowDownPeerBypass", "harvestExtraEndpoints", "mtu", "filters"],
    ),
    {
      defaults: {
        enabled: false,
        advertiseKubernetesNetworks: false,
        allowDownPeerBypass: false,
        harvestExtraEndpoints: false,
        mtu: 1420,
        filters: {},
      },
    },
  ),
  namedDocumentsPair("StaticHostConfig", ["machine.network.extraHostEntries"], {
    fromRoot: staticHosts,
    normalize: withSets("hostnames"),
  }),
  singleDocumentPair("SysctlConfig", [same("machine.sysctls", "params")]),
  singleDocumentPair("SysfsConfig", [same("machine.sysfs", "params")]),
  singleDocumentPair("UdevRulesConfig", keep("machine.udev", "rules")),
  singleDocumentPair("EnvironmentConfig", [same("machine.env", "variables")]),
  namedDocumentsPair("KernelModuleConfig", ["machine.kernel.modules"], { fromRoot: modules }),
  namedDocumentsPair("SeccompProfileConfig", ["machine.seccompProfiles"], {
    fromRoot: (root) =>
      itemsAt(root, "machine.seccompProfiles").map((one) => ({
        name: nodeAt(one, "name"),
        profile: nodeAt(one, "value"),
      })),
  }),
  singleDocumentPair("SecurityProfileConfig", [], { defaults: { workloadIsolation: false } }),
];

/** Moves PTP devices to `ntp.servers`, because the root document lists them as time servers. */
function withClocksAsServers(settings: MapNode): MapNode {
  const devices = nodeAt(settings, "ptp.devices");
  return devices === undefined ? settings : withValue(without(settings, "ptp"), "ntp.servers", devices);
}

/** Lists the root document's kernel modules without duplicates, which patches often create. */
function modules(root: MapNode | undefined): readonly MapData[] {
  const all = itemsAt(root, "machine.kernel.modules");
  const byText = new Map(all.map((one) => [JSON.stringify(scalarsOf(one).map(({ text }) => text)), one]));
  return [...byText.values()].map((one) => ({ name: nodeAt(one, "name"), parameters: nodeAt(one, "parameters") }));
}

function staticHosts(root: MapNode | undefined): readonly MapData[] {
  const entries = itemsAt(root, "machine.network.extraHostEntries");
  return [...Map.groupBy(entries, (entry) => scalarAt(entry, "ip")?.text).values()].map((sameIp) => ({
    name: nodeAt(sameIp[0], "ip"),
    hostnames: sameIp.flatMap((entry) => itemsAt(entry, "aliases")),
  }));
}

const registryForms: readonly FormPair[] = [
  singleDocumentPair("ImageCacheConfig", [same("machine.features.imageCache.localEnabled", "local.enabled")], {
    defaults: { local: { enabled: false } },
  }),
  singleDocumentPair("CRIBaseRuntimeSpecConfig", [same("machine.baseRuntimeSpecOverrides", "overrides")]),
  namedDocumentsPair("RegistryMirrorConfig", ["machine.registries.mirrors"], {
    fromRoot: (root) =>
      entriesAt(root, "machine.registries.mirrors").map(([name, mirror]) => ({
        name,
        endpoints: itemsAt(mirror, "endpoints").map((url) => ({ url, overridePath: nodeAt(mirror, "overridePath") })),
        skipFallback: nodeAt(mirror, "skipFallback"),
      })),
    replaces: true,
    defaults: { skipFallback: false },
    normalize: (settings) => updateItems(settings, "endpoints", (one) => overlay(build({ overridePath: false }), one)),
  }),
  namedDocumentsPair("RegistryAuthConfig", ["machine.registries.config"], {
    fromRoot: ofRegistries("auth"),
    replaces: true,
  }),
  namedDocumentsPair("RegistryTLSConfig", ["machine.registries.config"], {
    fromRoot: ofRegistries("tls"),
    replaces: true,
    defaults: { insecureSkipVerify: false },
    normalize: (settings) => {
      const cert = nodeAt(settings, "clientIdentity.cert") ?? nodeAt(settings, "clientIdentity.crt");
      const identity = () => build({ cert: asKey(cert), key: asKey(nodeAt(settings, "clientIdentity.key")) });
      return update(update(settings, "ca", asKey), "clientIdentity", identity);
    },
  }),
];

function ofRegistries(section: string) {
  return (root: MapNode | undefined): readonly MapData[] =>
    entriesAt(root, "machine.registries.config").flatMap(([name, config]) => {
      const settings = nodeAt(config, section);
      return settings?.kind === "map" ? [{ ...Object.fromEntries(settings.entries), name }] : [];
    });
}

const criCustomizationPath = "/etc/cri/conf.d/20-customization.part";

const fileForms: readonly FormPair[] = [
  { kinds: ["EtcFileConfig", "machine.files"], fields: ["machine.files"], needsBootToMoveBack: true, read: readFiles },
  { kinds: ["CRICustomizationConfig"], fields: ["machine.files"], read: readCriCustomization },
];

const pathOf = (file: ConfigNode) => revealText(nodeAt(file, "path"));

/**
 * Returns the configured files. An entry of `machine.files` that writes a whole file in /etc becomes an EtcFileConfig.
 * Other entries have no equivalent document, and get the pseudo-kind `machine.files`.
 */
function readFiles({ root, documents }: Source): readonly MapNode[] {
  const inRoot = itemsAt(root, "machine.files").flatMap((file) => {
    if (file.kind !== "map" || pathOf(file) === criCustomizationPath) return [];
    const path = nodeAt(file, "path");
    const isWholeEtcFile = pathOf(file).startsWith("/etc/") && revealText(nodeAt(file, "op")) !== "append";
    if (!isWholeEtcFile) return [overlay(build({ kind: "machine.files", name: path }), without(file, "path"))];

    const name = derive([path], (text) => text.replace(/^\/etc\//, ""));
    // Without `permissions`, an entry has the mode 0, instead of the document's default below.
    return [
      overlay(build({ name, mode: 0 }), moveFields(file, [same("content", "contents"), same("permissions", "mode")])),
    ];
  });
  return [...inRoot, ...documents("EtcFileConfig")].map((file) =>
    writtenAt(file, "kind") === "machine.files" ? file : overlay(build({ kind: "EtcFileConfig", mode: "0o644" }), file),
  );
}

/**
 * Merges all CRI customizations into one document, in order of name. Talos merges them too, so only the combined TOML
 * matters. At most one entry of `machine.files` is used.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/cri/customization.go.
 */
function readCriCustomization({ root, documents }: Source): readonly MapNode[] {
  const kind = "CRICustomizationConfig";
  const inRoot = itemsAt(root, "machine.files")
    .filter((file) => pathOf(file) === criCustomizationPath)
    .slice(0, 1);
  const rootEntryName = derive([], () => "customization");
  const parts = [...inRoot.map((file) => withValue(file, "name", rootEntryName)), ...documents(kind)]
    .toSorted((a, b) => (writtenAt(a, "name") < writtenAt(b, "name") ? -1 : 1))
    .map((part) => nodeAt(part, "content"));
  // Don't parse text with a secret. Whether it is valid TOML would reveal something about the secret.
  const hasSecret = parts.some((part) => part?.kind === "scalar" && part.value instanceof Secret);
  return parts.length === 0 ? [] : [build({ kind, content: derive(parts, hasSecret ? joinParts : normalizeToml) })];
}

/** Merges TOML texts into a comparable string of sorted keys. Falls back to the raw text for invalid TOML. */
function normalizeToml(...parts: readonly string[]): string {
  try {
    const values = new Map(parts.flatMap((part) => flatten(parseToml(part))));
    return JSON.stringify([...values].sort());
  } catch (error) {
    // Deeply nested keys overflow the stack.
    if (!(error instanceof TomlError || error instanceof RangeError)) throw error;
    return joinParts(...parts);
  }
}

const joinParts = (...parts: readonly string[]) => parts.map((part) => part.trim()).join("\n");

function flatten(value: unknown, path = ""): readonly (readonly [string, string])[] {
  const isTable = typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Date);
  if (!isTable) return [[path, JSON.stringify(value)]];
  return Object.entries(value).flatMap(([key, child]) => flatten(child, `${path}\n${key}`));
}

const diskForms: readonly FormPair[] = [
  singleDocumentPair(
    "UnattendedInstallConfig",
    [same("machine.install.image", "installer.image"), same("machine.install.wipe", "provisioning.wipe")],
    {
      alsoReads: ["machine.install.disk", "machine.install.diskSelector"],
      isEnabledInRoot: (root) => nodeAt(root, "machine.install") !== undefined,
      rootDefaults: ({ root }) => ({ provisioning: { wipe: false, diskSelector: { match: installDisk(root) } } }),
      defaults: { provisioning: { wipe: true } },
      normalize: (settings) => update(settings, "provisioning.diskSelector.match", normalizeCel),
    },
  ),
  // `grubUseUKICmdline` makes a difference only if there are extra kernel arguments.
  implicitBehavior(
    "machine.install.extraKernelArgs for GRUB",
    { fields: ["machine.install.grubUseUKICmdline"] },
    ({ root }) =>
      itemsAt(root, "machine.install.extraKernelArgs").length > 0 && !flagOf(root, "machine.install.grubUseUKICmdline"),
  ),
  { kinds: ["VolumeConfig"], fields: ["machine.systemDiskEncryption"], read: systemVolumes },
  implicitBehavior(
    "nosuid and nodev for /var",
    { affectedByKinds: ["VolumeConfig"], since: "secures-var-by-document" },
    ({ documents }) =>
      documents("VolumeConfig").some(
        (volume) => writtenAt(volume, "name") === "EPHEMERAL" && flagOf(volume, "mount.secure") !== false,
      ),
  ),
];

/** Returns the root document's install disk as a CEL expression. `diskSelector` wins over `disk`. */
function installDisk(root: MapNode | undefined): ConfigNode | undefined {
  const selector = nodeAt(root, "machine.install.diskSelector");
  if (selector !== undefined) return diskSelectorToCel(selector);

  const disk = scalarAt(root, "machine.install.disk");
  const select = (path: string) =>
    path.startsWith("/dev/disk/") ? `"${path}" in disk.symlinks` : `disk.dev_path == "${path}"`;
  return disk && derive([disk], select);
}

/** Returns all VolumeConfigs. STATE and EPHEMERAL always get one, which includes their encryption in the root form. */
function systemVolumes({ root, documents }: Source): readonly MapNode[] {
  const kind = "VolumeConfig";
  const namesInRoot = ["STATE", "EPHEMERAL"];

  const combined = namesInRoot.map((name) => {
    const encryption = nodeAt(root, `machine.systemDiskEncryption.${name.toLowerCase()}`);
    const written = documents(kind).filter((one) => writtenAt(one, "name") === name);
    const volume = overlay(build({ kind, name, encryption, mount: { secure: true } }), ...written);
    return updateItems(volume, "encryption.keys", (key) => overlay(build({ lockToState: false }), key));
  });
  return [...combined, ...documents(kind).filter((one) => !namesInRoot.includes(writtenAt(one, "name")))];
}

export const systemForms = [...hostForms, ...registryForms, ...fileForms, ...diskForms];
