/** Decides which flags and feature gates of the repository have to wait for the Kubernetes upgrade. */

import type { DesiredState } from "../../desired/config/desired-node.ts";
import { desiredVersionOf, readVersion } from "../../diff/compare-kubernetes.ts";
import { imagePlace } from "../../talos/images/kubernetes-images.ts";
import { parseTalosVersion } from "../../talos/images/talos-version.ts";
import { findKubernetesRelease, historyOf } from "../../talos/kubernetes/judge-option.ts";
import { type ComponentOption, readOptions } from "../../talos/kubernetes/read-options.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";

export interface PostponedOption extends ComponentOption {
  /** The minor version of Kubernetes that the component needs first. */
  readonly needsMinor: number;
}

/** Returns NaN for an invalid version, so that every comparison with it is false. */
export const minorOf = (version = "") => parseTalosVersion(version)?.minor ?? Number.NaN;

/**
 * Lists the options that a component only supports after the Kubernetes upgrade.
 * @param config the desired config, but with the node's current Kubernetes versions
 */
export function findPostponed(
  desired: DesiredState,
  config: MachineConfig,
  live: MachineConfig,
): readonly PostponedOption[] {
  const { role } = desired.node;
  const inUse = readOptions(live, role);

  return readOptions(config, role).flatMap((option) => {
    const { component } = option;
    const running = readVersion(imagePlace(config, component).node);
    const target = desiredVersionOf(desired, component).desired ?? "";
    const addedInMinor = firstMinorWith(option, target, inUse);
    if (addedInMinor === undefined || addedInMinor > minorOf(target)) return [];

    // kube-proxy's options take effect with the manifests, which also bring its next version.
    const needsMinor = component === "kube-proxy" ? addedInMinor - 1 : addedInMinor;
    return minorOf(running) < needsMinor ? [{ ...option, needsMinor }] : [];
  });
}

/** Returns the options that remain postponed after an upgrade to `version`. */
export function stillPostponed(options: readonly PostponedOption[], version: string): readonly PostponedOption[] {
  return options.filter(({ needsMinor }) => minorOf(version) < needsMinor);
}

/**
 * Finds the minor version of Kubernetes that adds an option. Undefined if the option needn't wait for any.
 *
 * Our table can't know the feature gates of a Kubernetes that is newer than talos-chatops. So if a commit raises
 * Kubernetes to such a version and adds an unknown gate, we assume that the gate needs the new version.
 */
function firstMinorWith(option: ComponentOption, target: string, inUse: readonly ComponentOption[]) {
  const history = historyOf(option);
  if (history.length > 0) return history.find(({ kind }) => kind === "added")?.minor;

  const isNew = !inUse.some(({ component, name }) => component === option.component && name === option.name);
  const mayBeFromTarget = option.kind !== "flag" && isNew && findKubernetesRelease(target) === undefined;
  return mayBeFromTarget ? minorOf(target) : undefined;
}
