/** Rules for changes that can lose data or break the next boot. config-rule.ts explains `lost`, `at` etc. */

import { defaultTimeServer } from "../../talos/time-servers.ts";
import { scalarAt } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasProposal } from "../limit-guesses.ts";
import { added, at, type ConfigPair, type ConfigRule, changed, lost, readMatching } from "./config-rule.ts";
import { type FoundValue, hasValue, textBelow, valuesAt, valuesBelow, type WatchedValue } from "./watched-value.ts";

const dataVolumes = [
  "UserVolumeConfig:",
  "RawVolumeConfig:",
  "ExistingVolumeConfig:",
  "ExternalVolumeConfig:",
  "LVMVolumeGroupConfig:",
  "LVMLogicalVolumeConfig:",
  "RAIDArrayConfig:",
  "StoragePoolConfig:",
];

export const machineRules: readonly ConfigRule[] = [
  {
    consent: "disks",
    change: "A volume's encryption is enabled or disabled, or loses a key",
    reason: "Talos doesn't convert a volume that has data. At the next boot, it may fail to open it.",
    find: lost(systemVolumeKeys, dataVolumeKeys),
  },
  {
    consent: "disks",
    change: "A volume is removed or renamed",
    reason: "Pods lose access to its data. A new name means a new, empty volume.",
    find: lost((config) => valuesAt(config, ...dataVolumes).map(identify)),
  },
  {
    consent: "disks",
    change: "A volume's disk, type or file system changes",
    reason: "Talos doesn't move or convert data. The volume can fail to mount, or come back empty.",
    waitsFor: "new-volume",
    find: changed(dataVolumeLayouts, systemVolumeDisks),
  },
  {
    consent: "disks",
    change: "A new volume uses entire disks",
    reason: "Talos formats what the selector matches. It doesn't recognize every kind of data.",
    find: added(wholeDisks),
  },
  {
    consent: "disks",
    change: "The extra disks change",
    reason: "Talos partitions and mounts them as soon as the config is active. A missing disk stops the boot.",
    find: changed(at("machine.disks.*")),
  },
  {
    consent: "disks",
    change: "The install disk changes",
    reason: "The existing installation isn't moved. The next fresh install overwrites the new disk.",
    waitsFor: "first-install",
    find: changed(installDisk),
  },
  {
    consent: "disks",
    change: "Wiping the install disk is enabled",
    reason: "The next fresh install erases the whole disk, including its user volumes.",
    waitsFor: "first-install",
    find: added(installWipe),
  },
  {
    consent: "boot",
    change: "A file that may not exist is overwritten or appended to",
    reason: "If it is missing, the next boot fails. For a file in /var, use `op: create`.",
    find: findMissingFiles,
  },
  {
    consent: "boot",
    change: "A PCI device's driver changes",
    reason: "If it is the network card or the disk controller, the node loses its network or disk on every boot.",
    find: added(at("PCIDriverRebindConfig:")),
  },
  {
    consent: "boot",
    change: "Support for a legacy BIOS is disabled",
    reason: "After the next install, a legacy BIOS won't find a bootable disk.",
    find: lost(readMatching(/^true$/, "machine.install.legacyBIOSSupport")),
  },
  {
    consent: "boot",
    change: "The time servers that use NTS change",
    reason:
      "Talos can't test an NTS server, and a node that gets no time doesn't start etcd or the kubelet at its next boot. Check each name, and that the nodes can reach its TCP port 4460.",
    isSafeToRevert: true,
    find: findUntestedTimeServers,
  },
];

/**
 * Finds new NTS servers, and removed ones that may have been the only ones to work. The default server has a probe.
 *
 * Talos stays "synced" when its servers change, and its API only sends plain NTP queries.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/time/sync.go.
 */
function findUntestedTimeServers(pair: ConfigPair): readonly WatchedValue[] {
  // A secret never counts as the default, so that the result doesn't reveal its value.
  const isDefault = ({ node }: WatchedValue) => node?.kind === "scalar" && node.value === defaultTimeServer;
  const desired = ntsServers(pair.desired);
  if (desired.length === 0) return [];

  const untested = added(ntsServers)(pair).filter((server) => !isDefault(server));
  return untested.length > 0 || desired.some(isDefault) ? untested : lost(ntsServers)(pair);
}

function ntsServers(config: MachineConfig): readonly WatchedValue[] {
  const isEnabled = !hasValue(config, "false", "TimeSyncConfig:enabled");
  const usesNts = isEnabled && hasValue(config, "true", "TimeSyncConfig:ntp.useNTS");
  return usesNts ? valuesAt(config, "TimeSyncConfig:ntp.servers.*") : [];
}

/** Identifies a document by its place, which is its kind and its name in Git. */
const identify = ({ place, origin }: FoundValue): WatchedValue => ({ text: place, place, origin });

/** The volumes that exist even without a VolumeConfig. */
const systemVolumes = ["STATE", "EPHEMERAL", "ETCD", "CRI", "KUBELET", "LOG"];

function inSystemVolume(config: MachineConfig, name: string, path: string): readonly FoundValue[] {
  const volume = valuesAt(config, "VolumeConfig:").find((document) => textBelow(document, "name") === name);
  return volume === undefined ? [] : valuesBelow(volume, path);
}

function systemVolumeKeys(config: MachineConfig): readonly WatchedValue[] {
  return systemVolumes.flatMap((name) => {
    const inRoot = valuesAt(config, `machine.systemDiskEncryption.${name.toLowerCase()}.keys.*`);
    return describeKeys([...inRoot, ...inSystemVolume(config, name, "encryption.keys.*")], {
      scope: name,
      place: name,
    });
  });
}

function dataVolumeKeys(config: MachineConfig): readonly WatchedValue[] {
  return valuesAt(config, ...dataVolumes, "SwapVolumeConfig:").flatMap((volume) =>
    describeKeys(valuesBelow(volume, "encryption.keys.*"), { scope: volume.place, place: volume.place }),
  );
}

/**
 * Reads one value for each encryption key. Without keys it is `unencrypted`, so `lost` finds enabled encryption too.
 *
 * Leaves out the options of a TPM key, which matter only when it is enrolled.
 */
function describeKeys(keys: readonly FoundValue[], volume: Omit<WatchedValue, "text">): readonly WatchedValue[] {
  if (keys.length === 0) return [{ ...volume, text: "unencrypted" }];

  return keys.map((key) => {
    const text = summarize(key, { slot: "0", static: "", nodeID: "", kms: "", lockToState: "false" });
    return { ...volume, text, origin: key.origin, node: key.node };
  });
}

/**
 * The fields of a volume's layout, with their defaults. Sizes are omitted, because Talos only ever grows a volume.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/block/internal/volumes/grow.go.
 */
const layoutDefaults = {
  volumeType: "partition",
  "filesystem.type": "xfs",
  "provisioning.diskSelector": "",
  "provisioning.volumeSelector": "",
  "provisioning.volumeGroup": "",
  "mount.virtiofs": "",
  "mount.nfs.server": "",
  "mount.nfs.path": "",
  "volume.name": "",
  discovery: "",
  type: "linear",
  mirrors: "",
  stripes: "",
  level: "raid1",
  metadata: "1.0",
};

function dataVolumeLayouts(config: MachineConfig): readonly WatchedValue[] {
  return valuesAt(config, ...dataVolumes).map((document) => ({
    ...document,
    scope: document.place,
    text: summarize(document, layoutDefaults),
  }));
}

/** Joins the fields that `defaults` lists into one comparable text. An omitted field equals its default. */
function summarize(parent: FoundValue, defaults: Readonly<Record<string, string>>): string {
  return JSON.stringify(Object.entries(defaults).map(([path, fallback]) => textBelow(parent, path) ?? fallback));
}

/**
 * Reads the disk of each system volume.
 *
 * Without `provisioning`, all system volumes but STATE and EPHEMERAL are folders, and get an empty text.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/block/internal/volumes/volumeconfig/system_volumes.go.
 */
function systemVolumeDisks(config: MachineConfig): readonly WatchedValue[] {
  return systemVolumes.map((name) => {
    const [selector] = inSystemVolume(config, name, "provisioning.diskSelector.match");
    // STATE needs no case: it can't have `provisioning`, so its text never changes.
    // See Talos v1.13.9, pkg/machinery/config/types/block/volume_config.go.
    const isPartition = name === "EPHEMERAL" || inSystemVolume(config, name, "provisioning.*").length > 0;
    const fallback = isPartition ? "system_disk" : "";
    return { scope: name, place: name, text: selector?.text ?? fallback, origin: selector?.origin };
  });
}

function wholeDisks(config: MachineConfig): readonly WatchedValue[] {
  const disks = valuesAt(config, "UserVolumeConfig:").filter((volume) => textBelow(volume, "volumeType") === "disk");
  const groups = valuesAt(config, "LVMVolumeGroupConfig:", "RAIDArrayConfig:");
  return [...disks, ...groups].map(identify);
}

/**
 * Reads the install disk.
 *
 * A path, a selector and an expression can name the same disk, so each form is compared only with itself.
 */
function installDisk(config: MachineConfig): readonly WatchedValue[] {
  const [expression] = valuesAt(config, "UnattendedInstallConfig:provisioning.diskSelector.match");
  if (expression !== undefined) {
    const path = /^disk\.dev_path=="([^"]+)"$/.exec(expression.text)?.[1];
    return [{ ...expression, text: path ?? expression.text, scope: path === undefined ? "expression" : "path" }];
  }

  const [selector] = valuesAt(config, "machine.install.diskSelector");
  if (selector !== undefined) return [{ ...selector, scope: "selector" }];
  return valuesAt(config, "machine.install.disk").map((disk) => ({ ...disk, scope: "path" }));
}

/**
 * Finds the settings that wipe the install disk.
 *
 * The root document doesn't wipe by default, but an UnattendedInstallConfig does.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/runtime/unattended_install.go.
 */
function installWipe(config: MachineConfig): readonly WatchedValue[] {
  // This place also finds `provisioning.wipe` of an UnattendedInstallConfig.
  const written = valuesAt(config, "machine.install.wipe");
  if (written.length > 0) return written.filter(({ text }) => text === "true");

  return valuesAt(config, "UnattendedInstallConfig:").map((document) => {
    return { ...document, place: `${document.place} provisioning.wipe`, text: "true" };
  });
}

/**
 * Files that exist in the root file system of Talos 1.13 and 1.14.
 * See Talos v1.13.9, Dockerfile. In 1.14, controllers write some of them.
 */
const shippedFiles = [
  "/etc/containerd/config.toml",
  "/etc/cri/conf.d/00-base.part",
  "/etc/cri/containerd.toml",
  "/etc/hosts",
  "/etc/localtime",
  "/etc/lvm/lvm.conf",
  "/etc/nfsmount.conf",
  "/etc/resolv.conf",
  "/etc/ssl/certs/ca-certificates",
  "/etc/ssl/certs/ca-certificates.crt",
];

/** Finds new `machine.files` entries that overwrite or append to a file that isn't known to exist. */
function findMissingFiles({ live, desired }: ConfigPair): readonly WatchedValue[] {
  const existing = new Set(shippedFiles);
  const livePaths = new Set(valuesAt(live, "machine.files.*.path").map(({ text }) => text));

  const missing: WatchedValue[] = [];
  for (const file of valuesAt(desired, "machine.files.*")) {
    // Use the unresolved path. Otherwise a pull request could guess a secret by comparing it with its own paths.
    const path = scalarAt(file.node, "path");
    const text = path?.text ?? "";
    // A live path may be a secret too, so a path that a pull request wrote isn't looked up.
    const isLive = !hasProposal(path) && (livePaths.has(text) || isInLiveConfig(file, live));
    if (textBelow(file, "op") === "create") existing.add(text);
    else if (!existing.has(text) && !isLive) missing.push(file);
  }
  return missing;
}

/** Checks whether the node has the whole entry already. This recognizes an entry whose path is a secret. */
function isInLiveConfig(file: FoundValue, live: MachineConfig): boolean {
  return !hasProposal(file.node) && hasValue(live, file.text, "machine.files.*");
}
