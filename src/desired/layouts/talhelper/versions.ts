import { atLeast, parseTalosVersion } from "../../../talos/images/talos-version.ts";
import { hasFeature } from "../../../talos/releases.ts";
import { buildScalar } from "../../../talos/tree/build-map.ts";
import { type ScalarNode, withGuess, withText } from "../../../talos/tree/config-node.ts";
import { hasPlaceholder, placeholder } from "../../../talos/tree/placeholder.ts";
import { refusal } from "../../config/remarks.ts";
import { type Talconfig, talconfigPlainAt } from "./talconfig.ts";
import { hasMark } from "./variables.ts";

/** The newest Talos version whose config format the last talhelper release generates. */
const newestContract = "v1.13.0";
/** The oldest Talos version that our config generator supports. */
const oldestContract = "v1.4.0";

/** Reads `talosVersion`, with a leading `v`. In an offline diff, it may be unknown. */
export function talosVersion(talconfig: Talconfig): ScalarNode {
  const node = readVersion("talosVersion", talconfig, talconfig.defaultVersion);
  return isUnknown(node) ? node : withText(node, node.text.replace(/^v?/, "v"));
}

/** Reads `kubernetesVersion`. In an offline diff, it may be unknown. */
export const kubernetesVersion = (talconfig: Talconfig): ScalarNode => readVersion("kubernetesVersion", talconfig);

/** Checks whether a version is a secret or a placeholder. */
export const isUnknown = ({ text }: ScalarNode): boolean => hasMark(text) || hasPlaceholder(text);

/**
 * Reads a version. If it is missing and there is no `fallback`, throws, or returns a placeholder in an offline diff.
 *
 * There is no built-in default, because talhelper's default depends on the installed talhelper release.
 */
function readVersion(key: string, talconfig: Talconfig, fallback?: string): ScalarNode {
  const { root, file, allowsPlaceholders } = talconfig;
  const node = talconfigPlainAt(root, key, talconfig);
  if (node !== undefined && !isUnknown(node) && parseTalosVersion(node.text) === undefined) {
    throw refusal(node, `Cannot use ${file}: ${key} isn't a version`, "Write it like v1.2.3, with a lowercase v.");
  }
  if (node !== undefined) return withText(node, node.text);
  if (fallback !== undefined || allowsPlaceholders) return buildScalar(fallback ?? placeholder(key), { file });
  throw refusal(root, `Cannot use ${file}: ${key} is missing`, "Add the version that the nodes run.");
}

/**
 * Returns the Talos version whose config format is generated.
 *
 * As in talhelper, this is the version in Git, unless the node runs an older Talos, which would reject newer document
 * kinds. See Talos v1.13.9, pkg/machinery/config/internal/registry/registry.go.
 */
export function versionContract(talconfig: Talconfig): ScalarNode {
  const { runningVersion, assumedVersion = newestContract } = talconfig;
  const desired = talosVersion(talconfig);
  if (isUnknown(desired)) return withGuess(desired, clampContract(assumedVersion, talconfig));

  const isBehind = runningVersion !== undefined && !atLeast(runningVersion, desired.text);
  return withText(desired, clampContract(isBehind ? runningVersion : desired.text, talconfig));
}

/** Caps a version at `newestContract`. In an offline diff, also raises an unsupported version to `oldestContract`. */
function clampContract(version: string, { allowsPlaceholders }: Talconfig): string {
  if (hasFeature(version, "kubernetes-documents")) return newestContract;

  const isTooOld = version.startsWith("v1.") && !hasFeature(version, "generates-known-form");
  return isTooOld && allowsPlaceholders ? oldestContract : version;
}
