/** Compares the Talos version and the schematic of one node between two revisions. */
import type { DesiredNode } from "../../desired/config/desired-node.ts";
import { emptySchematic, isCustomInstaller, parseImageReference } from "../../talos/images/image-reference.ts";
import { readInstallImage } from "../../talos/images/read-install-image.ts";
import {
  compareSchematics,
  haveOtherKernelArguments,
  runsSchematic,
} from "../../talos/schematic/compare-schematics.ts";
import { nameUpgrade } from "../compare-images.ts";
import type { ImageComparison } from "../node-diff.ts";

interface KnownSchematic {
  readonly id: string;
  readonly text?: string;
}

/** Describes the upgrade from the base's image to the head's. Returns undefined if there is none. */
export function compareDesiredImages(head: DesiredNode, base: DesiredNode): ImageComparison | undefined {
  const [from, to] = [talosVersionOf(base), talosVersionOf(head)];
  const [before, after] = chooseSchematics(base, head);

  const changesVersion = from !== undefined && to !== undefined && from !== to;
  const changesSchematic =
    before !== undefined &&
    after !== undefined &&
    !runsSchematic(
      { schematicId: before.id, schematic: before.text },
      { schematicId: after.id, schematic: after.text },
    );
  if (!changesVersion && !changesSchematic) return undefined;

  return {
    liveVersion: from ?? "unknown",
    desiredVersion: to,
    liveSchematic: before?.id,
    desiredSchematic: after?.id,
    desiredImage: head.image,
    upgrade: nameUpgrade({ version: changesVersion, schematic: changesSchematic, isPending: false }),
    reasons: changesSchematic && before.text && after.text ? compareSchematics(before.text, after.text) : [],
  };
}

/** Checks whether the schematic's kernel arguments change. False unless Git has the text of both schematics. */
export function changesKernelArguments(head: DesiredNode, base: DesiredNode): boolean {
  const [before, after] = chooseSchematics(base, head);
  if (!before?.text || !after?.text || before.id === after.id) return false;
  return haveOtherKernelArguments(before.text, after.text);
}

/** Returns the tag of the install image, or else the version that the layout names. */
export function talosVersionOf({ config, talosVersion }: DesiredNode): string | undefined {
  return readInstallImage(config)?.tag ?? talosVersion?.replace(/^(?=\d)/, "v");
}

/**
 * Returns the base's and the head's schematic: from the schematic files if they differ, or else from the images.
 *
 * A changed file counts even if the image is unchanged, because the user's scripts may compute the id at upgrade time.
 */
function chooseSchematics(base: DesiredNode, head: DesiredNode): readonly (KnownSchematic | undefined)[] {
  const isFileChanged = base.schematic && head.schematic && base.schematic.id !== head.schematic.id;
  return isFileChanged ? [base.schematic, head.schematic] : [schematicInImage(base), schematicInImage(head)];
}

function schematicInImage({ image: reference = "", schematic }: DesiredNode): KnownSchematic | undefined {
  // Strip a tag that is an unresolved reference.
  const image = reference.replace(/:v?ref\+.*/, "");
  if (isCustomInstaller(image)) return undefined;

  // Sidero's stock installer has no extensions.
  const id = parseImageReference(image)?.installer?.schematic ?? emptySchematic;
  if (id === schematic?.id) return schematic;
  return id === emptySchematic ? { id, text: "customization: {}" } : { id };
}
