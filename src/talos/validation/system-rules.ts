import { posix } from "node:path";
import { existsIn } from "../fields/find-field.ts";
import { parseImageReference } from "../images/image-reference.ts";
import { requireFeature } from "./check-fields.ts";
import type { ConfigValue } from "./config-value.ts";
import { matching, urlScheme, urlWith, urlWithoutPath } from "./formats.ts";
import { labelNameFormat } from "./kubernetes-rules.ts";
import {
  atLeastOne,
  atLeastTenSeconds,
  atMostOne,
  each,
  exactlyOne,
  expression,
  keyFormat,
  notNegative,
  type Rules,
  reportConflict,
  requireUnique,
  withFeature,
} from "./rule.ts";

const absolutePath = matching(/^\//, "an absolute path");
const mountPath = matching(/^(\/(?!\.\.?(\/|$))[^/]+)*$/, "a file's absolute path, without ., .. or extra slashes");
const checkParameters = each("params", keyFormat(matching(/./, "the name of a kernel parameter")));

/** The validation rules for host, registry and container documents. rule.ts explains the builders. */
export const systemRules: Rules = {
  ContainerConfig: [
    each("name", matching(/^[a-z\d-]{0,63}$/, "at most 63 lower-case letters, digits or dashes")),
    each("image", checkContainerImage),
    each("environment.*", matching(/=/, "written as NAME=value")),
    each("mounts", checkMounts, each("*.*.options", checkMountOptions)),
    each("mounts.*.*.destination mounts.*.hostPath.source dependsOn.paths.*", absolutePath),
    atMostOne("dependsOn", "lifecycle.dependsOn"),
    each(
      "security.capabilities",
      checkCapabilities,
      each("*.*", matching(/^(?!CAP_)[A-Z_]+$/, "a name like NET_ADMIN, without CAP_")),
    ),
    each("resources.limits.memory", notNegative),
    each("resources.limits.cpu", matching(/^(0*[1-9]\d*m)?$/, "millicores like 1500m")),
  ],
  CRIBaseRuntimeSpecConfig: [each("overrides", checkRuntimeSpec)],
  CRICustomizationConfig: [
    each("name", labelNameFormat, matching(/^(?!customization$)/, "a name that Talos doesn't reserve")),
  ],
  EnvironmentConfig: [
    each("variables", keyFormat(matching(/^[a-z_]\w*$/i, "letters, digits and underscores, with no digit first"))),
  ],
  EtcFileConfig: [each("name", checkEtcPath)],
  ExtensionServiceConfig: [
    atLeastOne("configFiles", "environment"),
    withFeature("checks-mount-paths", each("configFiles.*.mountPath", mountPath), checkMountPaths),
  ],
  ImageVerificationConfig: [
    each("rules.*", exactlyOne("skip", "deny", "keyless", "publicKey"), each("image", checkImagePattern)),
    each("rules.*.keyless", atLeastOne("subject", "subjectRegex")),
  ],
  KmsgLogConfig: [
    each(
      "url",
      urlScheme("tcp", "udp"),
      urlWithoutPath,
      urlWith("a port", ({ port }) => port !== ""),
    ),
  ],
  OOMConfig: [
    each("triggerExpression", expression("oomTrigger")),
    each("cgroupRankingExpression", expression("oomRanking")),
    each("sampleInterval", notNegative),
    // This field was added in both 1.12.9 and 1.13.4. The field table reports versions before 1.12.9, and this rule
    // reports the rest: 1.13.0 to 1.13.3.
    each("strictCgroupClassOrdering", (value) => {
      if (existsIn(value.field ?? {}, value.validation.talosVersion)) requireFeature(value, "strict-oom-ordering");
    }),
  ],
  RegistryAuthConfig: [atMostOne("username", "identityToken", "auth")],
  RegistryMirrorConfig: [each("endpoints.*.url", urlScheme("http", "https"))],
  SideroLinkConfig: [each("apiUrl", urlScheme("https", "grpc"), urlWithoutPath)],
  SysctlConfig: [checkParameters],
  SysfsConfig: [checkParameters],
  UnattendedInstallConfig: [each("provisioning.diskSelector.match", expression("diskSelector")), checkInstaller],
  WatchdogTimerConfig: [each("timeout", atLeastTenSeconds)],
};

function checkContainerImage(image: ConfigValue): void {
  if (image.isSecret || !image.isSet) return;
  if (parseImageReference(image.text) === undefined) image.invalid("an image reference");
  else if (!image.text.includes("@")) image.warn("value_doubtful", "has no digest, so it can change on a restart");
}

function checkMounts(mounts: ConfigValue): void {
  // Talos ignores the older `userVolume` next to `volume`.
  const sourcesOf = (mount: ConfigValue) => [mount.at("volume").isSet ? "volume" : "userVolume", "tmpfs", "hostPath"];
  const destinationsOf = (mount: ConfigValue) => mount.all(...sourcesOf(mount).map((key) => `${key}.destination`));

  for (const mount of mounts.all("*")) exactlyOne(...sourcesOf(mount))(mount);
  requireUnique(mounts.all("*").flatMap(destinationsOf));
}

function checkMountOptions({ children }: ConfigValue): void {
  const [readOnly, writable] = ["ro", "rw"].map((name) => children.find((option) => option.is(name)));
  if (readOnly && writable) reportConflict(writable, readOnly);
}

function checkCapabilities(capabilities: ConfigValue): void {
  const dropped = new Map(capabilities.all("drop.*").map((value) => [value.text, value]));
  for (const added of capabilities.all("add.*")) {
    const other = dropped.get(added.text);
    if (added.is("all")) added.invalid("a single capability", "Use the privileged profile to get all.");
    else if (other) reportConflict(added, other);
  }
}

/** The commonly used parts of the OCI runtime spec, by JSON type. The node checks the rest. */
const runtimeSpecTypes = {
  map: "process root hooks annotations linux process.user process.capabilities process.rlimits.* mounts.*",
  list: "mounts process.args process.env process.rlimits process.capabilities.*",
  number: "process.rlimits.*.hard process.rlimits.*.soft process.user.uid process.user.gid process.oomScoreAdj",
  string: "ociVersion hostname annotations.* process.cwd process.args.* process.env.* process.rlimits.*.type",
  boolean: "process.terminal process.noNewPrivileges root.readonly",
};

/** Checks the types of the common fields in an OCI runtime spec. */
export function checkRuntimeSpec(spec: ConfigValue): void {
  for (const [type, patterns] of Object.entries(runtimeSpecTypes)) {
    for (const value of spec.all(...patterns.split(" "))) {
      const { node } = value;
      const actual = node?.kind === "scalar" ? (typeof node.value).replace("bigint", "number") : node?.kind;
      if (actual !== type && !value.isSecret) value.error("type_wrong", `must be a ${type}`);
    }
  }
}

/**
 * Checks that no file of an extension is mounted at or below another one.
 * See Talos v1.15.0, pkg/machinery/config/types/runtime/extensions/service_config.go.
 */
function checkMountPaths(service: ConfigValue): void {
  const paths = service.all("configFiles.*.mountPath").filter(({ isSet, isSecret }) => isSet && !isSecret);
  requireUnique(paths);

  // With a slash at its end, a path sorts directly before the paths below it.
  const sorted = paths.map((value) => ({ value, folder: `${value.text}/` }));
  sorted.sort((a, b) => (a.folder < b.folder ? -1 : 1));
  for (const [index, { value }] of sorted.entries()) {
    const previous = sorted[index - 1];
    if (previous && value.text.startsWith(previous.folder))
      value.error("value_conflict", `is below the file ${previous.value.reference}`);
  }
}

// See Talos v1.15.0, pkg/machinery/config/types/runtime/etc_file.go.
const managedFiles = /^(resolv\.conf|hosts|machine-id|extensions\.yaml|localtime|os-release|xattr\.conf)$/;
const managedFolders = /^(apparmor(\.d)?|ca-certificates|cni|cri|kubernetes|lvm|pki|selinux|ssl)(\/|$)/;
const storageIdentities = /^(iscsi(\/initiatorname\.iscsi)?|nvme(\/hostid|\/hostnqn)?)$/;

function checkEtcPath(name: ConfigValue): void {
  const { text } = name;
  if (/^[./]/.test(text) || posix.normalize(text).startsWith("..")) name.invalid("a relative path inside /etc");

  const isManaged = [managedFiles, managedFolders, storageIdentities].some((pattern) => pattern.test(text));
  if (isManaged) name.error("value_forbidden", "is managed by Talos");
  else if (/^(iscsi|nvme)\//.test(text)) requireFeature(name, "storage-etc-files", "in this folder");
}

function checkImagePattern(image: ConfigValue): void {
  // Such as `ghcr.io/siderolabs/*`.
  const isWildcardOrRepository = /^(\*?|[^@/]*\/[^@:]*)$/.test(image.text);
  if (isWildcardOrRepository) return;
  image.warn("value_doubtful", "may never match", "Name the registry and repository, without a tag or digest.");
}

function checkInstaller(install: ConfigValue): void {
  const image = install.at("installer.image");
  if (!image.isSet) image.warn("value_doubtful", "isn't set, so only Image Factory boot media can install the node");
}
