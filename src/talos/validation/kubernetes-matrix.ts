import type { Note } from "../../shared/errors.ts";
import { parseImageReference } from "../images/image-reference.ts";
import { componentPlaces } from "../images/kubernetes-images.ts";
import { kubernetesRange } from "../releases.ts";
import { type ScalarNode, scalarAt } from "../tree/config-node.ts";
import { formatDocumentId, type MachineConfig } from "../tree/machine-config.ts";

const imagePaths = new Map<string, readonly string[]>([
  ["v1alpha1", Object.values(componentPlaces).map(({ section }) => `${section}.image`)],
  ...Object.values(componentPlaces).map(({ kind }) => [kind, ["image"]] as const),
]);

/**
 * Checks that the Kubernetes images in a config have versions that this Talos supports.
 *
 * From 1.11, Talos checks these versions when it loads the config, so an upgrade would fail after the reboot. Call this
 * with the target version first.
 * See Talos v1.11.5, pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go (`RuntimeValidate`).
 */
export function checkKubernetes(talosVersion: string | undefined, config: MachineConfig): readonly Note[] {
  const notes = config.documents.flatMap(({ id, root }) =>
    (imagePaths.get(id.kind ?? "v1alpha1") ?? []).flatMap((path) => {
      const node = scalarAt(root, path);
      const place = id.kind === undefined ? path : `${formatDocumentId(id)} ${path}`;
      return typeof node?.value === "string" ? checkImage(place, node, talosVersion) : [];
    }),
  );

  // Remove duplicate notes, because one line often sets the version of all components.
  return [...new Map(notes.map((note) => [JSON.stringify([note.message, note.location]), note])).values()];
}

function checkImage(place: string, node: ScalarNode, talosVersion: string | undefined): readonly Note[] {
  // An unresolved secret reference can't be checked.
  if (node.text.includes("://")) return [];

  const tag = parseImageReference(node.text)?.tag;
  if (tag === undefined) {
    const hint = "Add the Kubernetes version as the tag, even if there is a digest.";
    return [
      { code: "image_tag_missing", severity: "error", message: `${place} has no tag`, hint, location: node.origin },
    ];
  }

  const version = /^v?(\d{1,4})\.(\d{1,4})\./.exec(tag);
  if (version === null) {
    const hint = "Talos reads the Kubernetes version from the tag: write it as v1.36.0.";
    const message = `${place} has a tag that isn't a version`;
    return [{ code: "kubernetes_version_unknown", severity: "error", message, hint, location: node.origin }];
  }

  const range = kubernetesRange(talosVersion ?? "");
  if (range === undefined) return [];

  const [, major, minor] = version.map(Number);
  const isSupported = major === 1 && minor !== undefined && minor >= range.oldest && minor <= range.newest;
  if (isSupported) return [];

  const message = `The config has Kubernetes ${major}.${minor}, but Talos ${talosVersion} supports 1.${range.oldest} to 1.${range.newest}`;
  const hint = "Upgrade Kubernetes and Talos in steps that both support.";
  return [{ code: "kubernetes_unsupported", severity: "error", message, hint, location: node.origin }];
}
