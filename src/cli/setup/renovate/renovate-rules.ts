/** What `setup` adds to Renovate's configuration: https://docs.renovatebot.com/configuration-options/ */
import type { Product } from "../../../shared/errors.ts";
import { renovateSources } from "../../init/versions-file.ts";
import type { RenovateAnswer } from "../choose.ts";
import type { VersionPattern } from "./find-versions.ts";

export type Entry = Record<string, string | number | boolean | string[]>;
export type RenovateRules = Readonly<Record<"customManagers" | "packageRules", readonly Entry[]>>;

/** The description prefix that identifies the entries that `setup` maintains. */
export const managedEntryPrefix = "talos-chatops setup: ";

/** The package names under which the user's managers may find the same version, to group in one pull request. */
const packages: Readonly<Record<Product, string[]>> = {
  Talos: ["siderolabs/talos", "ghcr.io/siderolabs/{talos,installer}", "factory.talos.dev/**"],
  Kubernetes: ["ghcr.io/siderolabs/kubelet"],
};

const kubernetesPackages = ["registry.k8s.io/kube-*", "kubernetes/kubernetes"];

const neverAutomergeActions: Entry = {
  description: `${managedEntryPrefix}never automerge these actions, because they have admin access to the nodes`,
  matchManagers: ["github-actions"],
  matchPackageNames: ["*/talos-chatops", "tailscale/github-action", "1password/install-cli-action"],
  groupName: "talos-chatops",
  automerge: false,
  minimumGroupSize: 1,
};

/**
 * A rule that resets the minimum size of the user's groups. Our groups take packages out of them, so the remaining
 * packages, such as talosctl, could never reach the minimum.
 */
const resetMinimumGroupSize: Entry = {
  description: `${managedEntryPrefix}don't hold other update groups for the node versions, which have their own pull requests`,
  matchPackageNames: [...Object.values(packages).flat(), ...kubernetesPackages, "/(talosctl|kubectl)$/"],
  minimumGroupSize: 1,
};

/** Returns the entries for an answer. They go last in their lists, because a later rule wins. */
export function renovateRules(answer: RenovateAnswer, versions: readonly VersionPattern[]): RenovateRules {
  if (answer === "none") return { customManagers: [], packageRules: [] };

  const byProduct = [...Map.groupBy(versions, ({ product }) => product)];
  const merges = answer === "merge" && versions.length > 0 ? [automergePatchReleases(versions)] : [];
  return {
    customManagers: byProduct.flatMap(([product, found]) => customManagersFor(product, found)),
    packageRules: [
      ...(versions.length > 0 ? [resetMinimumGroupSize] : []),
      ...byProduct.map(([product, found]) => proposeReleases(product, found)),
      ...disableSeparateImageUpdates(versions),
      // Must follow `proposeReleases`, whose `automerge: false` it overrides.
      ...merges,
      neverAutomergeActions,
    ],
  };
}

/**
 * Creates the custom managers that find a product's version.
 *
 * Files share a manager only if they have the same patterns, because each pattern was only tested against its own file.
 */
function customManagersFor(product: Product, versions: readonly VersionPattern[]): readonly Entry[] {
  const patternsOf = (file: string) => [
    ...new Set(versions.filter((one) => one.file === file).map((one) => one.pattern)),
  ];
  const filesByPatterns = Map.groupBy(filesOf(versions), (file) => patternsOf(file).join("\n"));

  return [...filesByPatterns].map(([patterns, files]) => ({
    description: `${managedEntryPrefix}find the ${product} version`,
    customType: "regex",
    managerFilePatterns: files,
    matchStrings: patterns.split("\n"),
    datasourceTemplate: renovateSources[product].datasource,
    depNameTemplate: renovateSources[product].name,
    extractVersionTemplate: "^v(?<version>.+)$",
    versioningTemplate: "semver",
  }));
}

function proposeReleases(product: Product, versions: readonly VersionPattern[]): Entry {
  return {
    description: `${managedEntryPrefix}propose each minor and patch release of ${product} separately`,
    matchFileNames: filesOf(versions),
    matchPackageNames: packages[product],
    // The group name determines the branch. Sharing a branch with a user's "talos" group would disable automerge.
    groupName: `${product} on the nodes`,
    automerge: false,
    pinDigests: false,
    separateMajorMinor: true,
    separateMinorPatch: true,
    separateMultipleMinor: true,
    // Each rebase starts our workflows. With "auto", only automerge branches are rebased after every push.
    rebaseWhen: "auto",
  };
}

/**
 * Creates a rule that disables separate updates of the Kubernetes images.
 *
 * Otherwise, the user's managers would update four of the five images before the kubelet image is published.
 */
function disableSeparateImageUpdates(versions: readonly VersionPattern[]): readonly Entry[] {
  const rule = {
    description: `${managedEntryPrefix}update all Kubernetes images with the kubelet image, which is published last`,
    matchFileNames: filesOf(versions.filter(({ product }) => product === "Kubernetes")),
    matchPackageNames: kubernetesPackages,
    enabled: false,
  };
  return rule.matchFileNames.length > 0 ? [rule] : [];
}

function automergePatchReleases(versions: readonly VersionPattern[]): Entry {
  return {
    description: `${managedEntryPrefix}merge patch releases once their checks pass`,
    matchFileNames: filesOf(versions),
    matchPackageNames: Object.values(packages).flat(),
    matchUpdateTypes: ["patch"],
    automerge: true,
    automergeType: "pr",
    ignoreTests: false,
    platformAutomerge: false,
  };
}

function filesOf(versions: readonly VersionPattern[]): string[] {
  return [...new Set(versions.map(({ file }) => file))].sort();
}
