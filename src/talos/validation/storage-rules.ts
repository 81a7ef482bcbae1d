import { parseByteSize } from "../fields/parse-scalar.ts";
import type { Feature } from "../releases.ts";
import { requireFeature } from "./check-fields.ts";
import type { ConfigValue } from "./config-value.ts";
import { matching } from "./formats.ts";
import {
  atLeastOne,
  atLeastTenSeconds,
  each,
  expression,
  forbidden,
  isUsed,
  needs,
  notNegative,
  onlyWith,
  type Rule,
  type Rules,
  requireUnique,
  when,
  withFeature,
} from "./rule.ts";

const checkVolumeName = each("name", matching(/^[a-z\d-]{0,34}$/i, "at most 34 letters, digits or dashes"));
const checkLvmName = each("name", matching(/^[\w-]{0,63}$/, "at most 63 letters, digits, dashes or underscores"));
const checkMembers = each("provisioning.volumeSelector.match", expression("memberSelector"));
const requireSize = atLeastOne("provisioning.minSize", "provisioning.maxSize");
const requireDisk = atLeastOne("provisioning.diskSelector.match");

const volumeRules = [
  each(
    "provisioning",
    checkSizes,
    each("minSize", notNegative),
    each("diskSelector.match", expression("diskSelector")),
  ),
  each("encryption", checkEncryption),
  each("trim.interval", notNegative),
  each("scrub.interval", atLeastTenSeconds),
];

const hasType =
  (...types: string[]) =>
  (volume: ConfigValue) =>
    volume.at("volumeType").is(...types);
const hasName =
  (...names: string[]) =>
  (volume: ConfigValue) =>
    names.includes(volume.at("name").text);
const needsFeature =
  (feature: Feature): Rule =>
  (value) =>
    requireFeature(value, feature);

/** The validation rules for disk and volume documents. rule.ts explains the builders. */
export const storageRules: Rules = {
  ExistingVolumeConfig: [
    ...volumeRules,
    each("name", matching(/^[a-z\d-]*$/i, "letters, digits or dashes")),
    each("discovery.volumeSelector.match", expression("volumeSelector")),
  ],
  ExternalVolumeConfig: [
    checkVolumeName,
    each("mount", atLeastOne("virtiofs", "nfs")),
    onlyWith("mount.virtiofs", "filesystemType", "virtiofs"),
    onlyWith("mount.nfs", "filesystemType", "nfs"),
  ],
  FilesystemScrubConfig: [each("interval", atLeastTenSeconds)],
  FilesystemTrimConfig: [each("interval", notNegative)],
  LVMLogicalVolumeConfig: [
    checkLvmName,
    onlyWith("mirrors", "type", "raid1", "raid10"),
    onlyWith("stripes", "type", "raid0", "raid10"),
    each("provisioning", checkSizes, each("maxSize", notNegative)),
  ],
  LVMVolumeGroupConfig: [checkLvmName, checkMembers],
  RAIDArrayConfig: [
    each("name", matching(/^[\w-]{0,32}$/, "at most 32 letters, digits, dashes or underscores")),
    checkMembers,
  ],
  RawVolumeConfig: [...volumeRules, checkVolumeName, requireSize],
  SwapVolumeConfig: [...volumeRules, checkVolumeName, requireSize],
  UserVolumeConfig: [
    ...volumeRules,
    checkVolumeName,
    each("filesystem", onlyWith("projectQuotaSupport xfs", "type", "", "none", "xfs")),
    each("filesystem.type", (type) => {
      if (type.is("btrfs")) requireFeature(type, "btrfs", "set to btrfs");
    }),
    // "" matches an unset type.
    when(hasType("", "partition"), requireDisk, requireSize),
    when(hasType("disk"), requireDisk, each("provisioning", checkWholeDisk)),
    when(hasType("directory"), checkDirectory),
    when(hasType("tmpfs"), checkTmpfs),
  ],
  VolumeConfig: [
    ...volumeRules,
    when(
      hasName("STATE"),
      needsFeature("state-volume-config"),
      forbidden("provisioning", "for this volume"),
      each(
        "encryption.keys.*.lockToState",
        when(isUsed, (lock) => lock.forbid("for this volume")),
      ),
    ),
    when(hasName("STATE", "IMAGECACHE"), withFeature("system-volumes", forbidden("mount", "for this volume"))),
    when(hasName("IMAGECACHE"), forbidden("filesystem", "for this volume")),
    when(hasName("ETCD", "CRI", "KUBELET", "LOG"), needsFeature("system-volumes"), needs("mount", "provisioning")),
  ],
};

/** Checks that each encryption key has its own slot and a source. */
export function checkEncryption(encryption: ConfigValue): void {
  const keys = encryption.all("keys.*");
  requireUnique(keys.map((key) => key.at("slot")));
  keys.forEach(atLeastOne("nodeID", "static", "kms", "tpm"));
}

function checkWholeDisk(provisioning: ConfigValue): void {
  const keys = provisioning.lacks("grows-disk-volumes") ? "minSize maxSize grow" : "minSize maxSize";
  forbidden(keys, "with volumeType disk")(provisioning);
}

function checkDirectory(volume: ConfigValue): void {
  const mount = volume.lacks("directory-mounts") ? "mount" : "mount.disableAccessTime";
  forbidden(`provisioning encryption filesystem ${mount}`, "with volumeType directory")(volume);
}

function checkTmpfs(volume: ConfigValue): void {
  requireFeature(volume.at("volumeType"), "tmpfs-volumes", "set to tmpfs");
  atLeastOne("provisioning.maxSize")(volume);
  each("provisioning.maxSize", notNegative)(volume);

  const provisioning = "provisioning.minSize provisioning.grow provisioning.diskSelector";
  forbidden(`${provisioning} encryption filesystem trim scrub`, "with volumeType tmpfs")(volume);
}

function checkSizes(provisioning: ConfigValue): void {
  const [min, max] = [provisioning.at("minSize"), provisioning.at("maxSize")];
  if (max.text.startsWith("-")) requireFeature(max, "negative-sizes", "as a negative size");
  else if (max.text.endsWith("%")) requireFeature(max, "percent-sizes", "as a percentage");
  else if (isLarger(min, max)) min.error("value_conflict", `is greater than ${max.reference}`);
}

/** Compares two sizes in bytes. False if either is missing or invalid. */
function isLarger(one: ConfigValue, other: ConfigValue): boolean {
  return Number(parseByteSize(one.text)) > Number(parseByteSize(other.text));
}
