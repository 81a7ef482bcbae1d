/** Predicts the bootstrap manifests that a node will have once its Talos version, config or kube-proxy has changed. */

import { isDeepStrictEqual } from "node:util";
import { parseAllDocuments } from "yaml";
import * as z from "zod/mini";
import type { Node } from "../../desired/cluster/cluster.ts";
import { canonicalText } from "../../diff/compare-trees.ts";
import type { Manifest, ManifestObject, ObjectName } from "../../health/probes.ts";
import { isProxyDisabled } from "../../talos/images/kubernetes-images.ts";
import { itemsAt, nodeAt, revealScalar, type ScalarNode, scalarAt } from "../../talos/tree/config-node.ts";
import { type MachineConfig, rootDocument } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { objectKey, objectName } from "./inventory.ts";

export interface ExpectedManifest extends Manifest {
  /** The objects that come from the desired config. Their secrets are placeholders. */
  readonly edited?: readonly ManifestObject[];
  /** The event that may change the objects unpredictably, such as `the Talos upgrade`. */
  readonly unknownUntil?: string;
}

/** What changes on the node before its manifests are applied. */
export interface ChangesBefore {
  readonly proxyImage: string | undefined;
  readonly upgradesTalos?: boolean;
  readonly configs?: { readonly live: MachineConfig; readonly desired: MachineConfig } | undefined;
}

const proxyManifest = "10-kube-proxy";
const configAppliedEvent = "the config is applied";

/** Predicts a node's manifests after the given changes, and marks those that can't be known in advance. */
export function forecastManifests(
  current: readonly Manifest[],
  { proxyImage, upgradesTalos, configs }: ChangesBefore,
): readonly ExpectedManifest[] {
  const manifests = configs ? withConfig(current, configs.live, configs.desired) : current;

  return manifests.map((manifest) => {
    if (!isGenerated(manifest)) return manifest;
    const objects = manifest.objects.map((object) => withProxyImage(object, proxyImage));
    return upgradesTalos ? { ...manifest, objects, unknownUntil: "the Talos upgrade" } : { ...manifest, objects };
  });
}

/**
 * Chooses the node to read manifests from: the first control plane node by name.
 *
 * The rollout order isn't stable enough for this, because the etcd leader can change.
 */
export function manifestSource<Item>(items: readonly Item[], nodeOf: (item: Item) => Node): Item | undefined {
  const controlPlanes = items.filter((item) => nodeOf(item).role === "controlplane");
  const [first] = controlPlanes.map((item) => nodeOf(item).name).sort();
  return controlPlanes.find((item) => nodeOf(item).name === first);
}

/**
 * Checks whether Talos generated the manifest. A user's manifests are named `99-<name>` or `<priority>-<URL>`.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/manifest.go, and extra_manifest.go next to it.
 */
export const isGenerated = ({ id }: Manifest): boolean => /^[01]\d-[a-z0-9-]+$/.test(id);

/** Checks whether the object is the DaemonSet of kube-proxy. */
export function isProxy({ kind, namespace, name }: ObjectName): boolean {
  return kind === "DaemonSet" && namespace === "kube-system" && name === "kube-proxy";
}

function withProxyImage(object: ManifestObject, image: string | undefined): ManifestObject {
  if (image === undefined || !isProxy(objectName(object))) return object;
  return JSON.parse(JSON.stringify(object), (key, value) => (key === "image" ? image : value));
}

/** The config paths and kinds that affect generated manifests. kube-proxy is omitted, because it changes anyway. */
const generatorSettings = [
  ...["cluster.controlPlane", "cluster.coreDNS", "cluster.network", "cluster.token", "machine.features"],
  ...["KubeClusterConfig", "KubeCoreDNSConfig", "KubeFlannelCNIConfig", "KubeNetworkConfig"],
];

/**
 * The config paths and kinds that list manifests for Talos to download.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/control_plane.go.
 */
const downloadSettings = [
  ...["cluster.externalCloudProvider", "cluster.extraManifests", "cluster.network.cni"],
  "KubeExternalManifestConfig",
];

/** Predicts the manifests after the config changes from `live` to `desired`. */
function withConfig(current: readonly Manifest[], live: MachineConfig, desired: MachineConfig) {
  const before = inlineManifests(live);
  const after = inlineManifests(desired);
  const differs = (setting: string) => settingText(live, setting) !== settingText(desired, setting);

  const generatedOrDownloaded = current
    .filter(({ id }) => !before.has(id) && !(id === proxyManifest && isProxyDisabled(desired)))
    .map((manifest): ExpectedManifest => {
      const settings = isGenerated(manifest) ? generatorSettings : downloadSettings;
      return settings.some(differs) ? { ...manifest, unknownUntil: configAppliedEvent } : manifest;
    });

  const inline = [...after].map(([id, contents]) => {
    const manifest = current.find((candidate) => candidate.id === id) ?? { id, objects: [] };
    return revealed(before.get(id)) === revealed(contents) ? manifest : withContents(manifest, contents);
  });
  return [...generatedOrDownloaded, ...inline];
}

function settingText(config: MachineConfig, setting: string): string {
  const documents = config.documents.filter(({ id }) => id.kind === setting).map(({ root }) => root);
  const values = [nodeAt(rootDocument(config)?.root, setting), ...documents];
  return values.map((value) => value && canonicalText(value)).join();
}

/** Returns the contents of the inline manifests, by the id that Talos gives them. */
function inlineManifests(config: MachineConfig): ReadonlyMap<string, ScalarNode | undefined> {
  const entries = [
    ...itemsAt(rootDocument(config)?.root, "cluster.inlineManifests"),
    ...config.documents.filter(({ id }) => id.kind === "KubeInlineManifestConfig").map(({ root }) => root),
  ];
  return new Map(
    entries.map((entry) => [
      `99-${revealed(scalarAt(entry, "name"))}`,
      scalarAt(entry, "contents") ?? scalarAt(entry, "manifest"),
    ]),
  );
}

function revealed(node: ScalarNode | undefined): string | undefined {
  return node && revealScalar(node).trim();
}

const placeholder = "TALOS-CHATOPS-SECRET";

/**
 * Replaces a manifest's objects by those in the new contents.
 *
 * The plan shows the names of objects, so they are read from the text without its secrets.
 */
function withContents(manifest: Manifest, contents: ScalarNode | undefined): ExpectedManifest {
  const pieces = contents?.value instanceof Secret ? contents.value.revealPieces() : [{ text: contents?.text ?? "" }];
  const objects = parseObjects(pieces.map(({ text, reference }) => (reference ? placeholder : text)).join(""));
  if (objects === undefined || objects.some((object) => objectKey(object).includes(placeholder))) {
    return { ...manifest, unknownUntil: configAppliedEvent };
  }

  // If the contents come from a pull request, mark all objects as edited. An object that is missing from the plan would
  // confirm the author's guess at part of a secret manifest.
  if (contents?.isProposed) return { ...manifest, objects, edited: objects };

  const edited = objects.filter((object) => !manifest.objects.some((old) => isDeepStrictEqual(old, object)));
  return { ...manifest, objects, edited };
}

const objectSchema = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({ name: z.string(), namespace: z.optional(z.string()) }),
});

/** Parses a manifest. Returns undefined if it isn't valid. */
function parseObjects(text: string): readonly ManifestObject[] | undefined {
  const documents = parseAllDocuments(text, { merge: true, uniqueKeys: false, logLevel: "error" });
  if (documents.some(({ errors }) => errors.length > 0)) return undefined;

  try {
    const values = documents.map((document) => document.toJS()).filter((value) => value !== null);
    return z.array(objectSchema).parse(values.flatMap((value) => value.items ?? value));
  } catch {
    // The error could quote the manifest.
    return undefined;
  }
}
