import type { DesiredState } from "../desired/config/desired-node.ts";
import type { Note } from "../shared/errors.ts";
import { isSecureBootInstaller, parseImageReference } from "../talos/images/image-reference.ts";
import { type InstallImage, readInstallImage } from "../talos/images/read-install-image.ts";
import { compareSchematics, runsSchematic } from "../talos/schematic/compare-schematics.ts";
import { checkVersionPath } from "../talos/validation/version-path.ts";
import { pendingInstall, revertsUpgrade } from "./install-record.ts";
import type { LiveNode } from "./live-nodes.ts";
import type { ImageComparison } from "./node-diff.ts";
import { runsVersion } from "./runs-version.ts";

/** Compares the desired Talos version and schematic with those that the node runs, and names the upgrade it needs. */
export function compareImages(desired: DesiredState, live: LiveNode): ImageComparison {
  const image = desiredImage(desired);
  const desiredVersion = image?.tag;
  const desiredSchematic = image?.schematic ?? desired.schematic?.id;

  const versionDiffers =
    desiredVersion !== undefined && !runsVersion(live, { version: desiredVersion, image: image?.reference });
  // The repository's schematic file says nothing about an image that names another schematic.
  const schematicText = desired.schematic?.id === desiredSchematic ? desired.schematic?.text : undefined;
  const schematicDiffers = !runsSchematic(live, { schematicId: desiredSchematic, schematic: schematicText });
  const isPending = image !== undefined && pendingInstall(live) !== undefined;

  return {
    liveVersion: live.version,
    desiredVersion,
    liveSchematic: live.schematicId,
    desiredSchematic,
    desiredImage: image?.reference,
    upgrade: nameUpgrade({ version: versionDiffers, schematic: schematicDiffers, isPending }),
    reasons: schematicDiffers ? explainSchematics(schematicText, live) : [],
  };
}

/** Returns the config's install image or, without a config, the image derived from the node's desired versions. */
function desiredImage({ config, image = "" }: DesiredState): InstallImage | undefined {
  if (config !== undefined) return readInstallImage(config);

  const reference = parseImageReference(image);
  return reference && { ...reference, schematic: reference.installer?.schematic };
}

/** Returns the kind of upgrade that a node needs, given what differs and whether an install is pending. */
export function nameUpgrade({
  version,
  schematic,
  isPending,
}: Readonly<Record<"version" | "schematic" | "isPending", boolean>>): ImageComparison["upgrade"] {
  if (version) return schematic ? "version-and-schematic" : "version";
  if (schematic) return "schematic";
  return isPending ? "discard" : "none";
}

/** Explains how the schematics differ. This needs the text of the desired schematic, not only its id. */
function explainSchematics(desired: string | undefined, live: LiveNode): readonly string[] {
  if (live.schematicId === undefined) return ["replaces one that isn't from an Image Factory"];
  return desired === undefined ? [] : compareSchematics(live.schematic, desired);
}

/** Returns notes about problems with upgrading from a node's current Talos image to the desired image. */
export function checkImageChange(
  desired: DesiredState,
  current: Pick<LiveNode, "version" | "secureBoot" | "schematicId" | "install">,
  { isOffline = false } = {},
): readonly Note[] {
  const image = desiredImage(desired);
  const notes: Note[] = [];
  if (current.secureBoot && image !== undefined && isSecureBootInstaller(image.reference) === false) {
    notes.push({
      code: "secureboot_installer_lost",
      severity: "warning",
      message: "The node boots with secure boot, but its install image is not a secure-boot installer",
      hint: "Use the installer whose name ends in -secureboot. Otherwise the command requires `--allow hardware`.",
    });
  }
  if (image?.tag !== undefined) {
    const isRevert = revertsUpgrade(current, image.tag);
    notes.push(...checkVersionPath(current.version, image.tag, { isOffline, isRevert }));
  }
  return notes;
}
